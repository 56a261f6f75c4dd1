package lnhub.actors.funding;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.StageFailure;
import lnhub.actors.api.Refused;
import lnhub.actors.funding.FundingCalls.Batch;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Errand;
import lnhub.actors.services.Refusals;
import lnhub.protocol.channel.AwaitingSignature;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect.Outcome;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Unfunded;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;

/**
 * Opens several channels with one transaction. Only the last of them gets that, and only once all the others have
 * recorded their peer's signature: so it is published when the last one has, too, as for any channel, by that channel
 * itself, whatever becomes of this actor. Until the last one has it nobody can publish it, and the others are ended.
 * So one journal decides, and a batch needs no record of its own. After a crash the operator abandons the channels that
 * still wait, because the hub cannot be sure that nobody else holds the transaction.
 */
final class BatchOpening extends AbstractBehavior<BatchOpening.Message> {
    /** A peer may ask a program whether it takes the channel. */
    private static final Duration ACCEPTED_WITHIN = Duration.ofMinutes(2);
    /** Much less than that for which the wallet keeps coins for a channel that it has not heard of. */
    private static final Duration AGREED_WITHIN = Duration.ofMinutes(1);
    /** By then the last channel has given up by itself. */
    private static final Duration ENDED_WITHIN = Duration.ofMinutes(15);
    private static final Duration LOOK_EVERY = Duration.ofSeconds(5);

    sealed interface Message {
    }

    private record Found(int part, PeerCommand.Status status, Throwable failure) implements Message {
    }

    private record Told(int part, Outcome outcome) implements Message {
    }

    private record Funded(SharedFunding.Made made, Throwable failure) implements Message {
    }

    private record TooLate(Phase phase) implements Message {
    }

    private record GivenUp() implements Message {
    }

    private record Look() implements Message {
    }

    /** @param withdrawn whether the last channel had been told to forget it before */
    private record Looked(boolean withdrawn, ChannelCommand.Snapshot last, Throwable failure) implements Message {
    }

    private record Signing(Boolean withheld, Throwable failure) implements Message {
    }

    private record Checked(Part part, ChannelCommand.Snapshot channel, Throwable failure) implements Message {
    }

    /** FUNDING: the wallet makes the transaction. PUBLISHING: the last channel has it. */
    private enum Phase { NEGOTIATING, FUNDING, AGREEING, PUBLISHING, FAILED }

    private static final class Part {
        private final OpenOrder order;
        private Optional<Outcome.FundingWanted> wanted = Optional.empty();
        private boolean agreed;
        /** It may have recorded a funding that it cannot publish, and would wait for that for ever. */
        private boolean pending;
        /** Nothing has begun, or it has come to nothing by itself. */
        private boolean idle = true;

        private Part(OpenOrder order) {
            this.order = order;
        }
    }

    private final ApiServices services;
    private final Batch batch;
    private final SharedFunding funding;
    private final Errand<?> errand;
    private final CompletableFuture<List<OutPoint>> answer;
    private final TimerScheduler<Message> timers;
    private final List<Part> parts;
    private Phase phase = Phase.NEGOTIATING;
    private Optional<SharedFunding.Made> made = Optional.empty();
    /** Whether the wallet is making it. */
    private boolean making;
    /** When the last channel was given it. */
    private int height;
    /** Whether that was told to forget it, since it seems not to have it. */
    private boolean withdrawn;
    private String why = "";

    static Behavior<Message> create(ApiServices services, Batch batch, SharedFunding funding, Errand<?> errand,
            CompletableFuture<List<OutPoint>> answer) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers ->
                new BatchOpening(context, timers, services, batch, funding, errand, answer)));
    }

    private BatchOpening(ActorContext<Message> context, TimerScheduler<Message> timers, ApiServices services,
            Batch batch, SharedFunding funding, Errand<?> errand, CompletableFuture<List<OutPoint>> answer) {
        super(context);
        this.timers = timers;
        this.services = services;
        this.batch = batch;
        this.funding = funding;
        this.errand = errand;
        this.answer = answer;
        this.parts = batch.channels().stream().map(Part::new).toList();
        timers.startSingleTimer(phase, new TooLate(phase), ACCEPTED_WITHIN);
        ActorRef<Message> self = context.getSelf();
        errand.whenGivenUp(() -> self.tell(new GivenUp()));
        for (int i = 0; i < parts.size(); i++) {
            int part = i;
            context.pipeToSelf(services.ask(parts.get(part).order.peer(), PeerCommand.Query::new, LOOK_EVERY),
                    (known, failure) -> new Found(part, known, failure));
        }
    }

    private void tell(Part part, Command command) {
        services.tell(part.wanted.orElseThrow().ref(), command);
    }

    @Override
    public Receive<Message> createReceive() {
        return newReceiveBuilder().onMessage(Message.class, this::onMessage)
                .onSignal(PostStop.class, signal -> stopped()).build();
    }

    private Behavior<Message> onMessage(Message message) {
        if (errand.isGivenUp() && phase != Phase.PUBLISHING) {
            fail(Errand.GIVEN_UP);
        }
        switch (message) {
            case Found found when phase == Phase.NEGOTIATING -> open(found);
            case Found late -> { }
            case Told told -> told(told.part, parts.get(told.part), told.outcome);
            case Funded funded -> funded(funded);
            case TooLate late when late.phase == Phase.FAILED -> {
                return Behaviors.stopped();
            }
            case TooLate late when late.phase == Phase.PUBLISHING -> answer.completeExceptionally(uncertain());
            case TooLate late when late.phase == phase || late.phase == Phase.NEGOTIATING && phase == Phase.FUNDING ->
                    fail("not all peers have agreed in time");
            case TooLate over -> { }
            // No list shows it until its peer has signed. Only the channel knows whether he has.
            case GivenUp gone when phase == Phase.PUBLISHING ->
                    tell(parts.getLast(), new Command.GiveUpOpening(Errand.GIVEN_UP));
            case GivenUp failed -> { }
            case Look look when phase == Phase.FAILED -> checkWithdrawals();
            case Checked checked -> checked(checked);
            case Look look -> look();
            case Looked looked -> looked(looked);
            case Signing over when phase == Phase.PUBLISHING && over.failure == null && !over.withheld -> published();
            case Signing _ -> { }
        }
        boolean over = phase == Phase.FAILED && !making && parts.stream().noneMatch(part -> part.pending)
                && parts.stream().allMatch(part -> part.idle || part.wanted.isPresent());
        return over || answer.isDone() && phase != Phase.FAILED ? Behaviors.stopped() : this;
    }

    // --- before the last channel has the transaction ---

    private void open(Found found) {
        Part part = parts.get(found.part);
        if (found.failure != null || !found.status.connected()) {
            fail("peer " + part.order.peer() + " is not online");
            return;
        }
        ActorRef<Message> self = getContext().getSelf();
        ActorRef<Outcome> outcomes = getContext().spawnAnonymous(Behaviors.receiveMessage(outcome -> {
            self.tell(new Told(found.part, outcome));
            return Behaviors.same();
        }));
        part.idle = false;
        services.channels().peers().apply(part.order.peer()).tell(new PeerCommand.OpenUnfunded(
                part.order.toPeer(part.order.request(), services, found.status, outcomes)));
    }

    private void told(int index, Part part, Outcome outcome) {
        boolean last = index == parts.size() - 1;
        switch (outcome) {
            case Outcome.FundingWanted wanted -> wanted(part, wanted);
            case Outcome.Agreed agreed -> {
                part.agreed = true;
                publishWhenAgreed();
            }
            // Others, too, may be told so: what counts is what the last channel records.
            case Outcome.Refused refused when phase == Phase.PUBLISHING -> look();
            case Outcome.Refused refused -> {
                part.idle = part.wanted.isEmpty();
                fail("channel with " + part.order.peer() + ": " + refused.reason());
            }
            // Without the transaction it cannot open, and with it a refusal is not believed either.
            case Outcome.Uncertain lost -> told(index, part, new Outcome.Refused(lost.reason()));
            case Outcome.FundingPublished published when last -> published();
            case Outcome.FundingPublished other -> { }
            case Outcome.Ready ready -> { }
            case Outcome.ClosePublished closing -> { }
        }
    }

    private void wanted(Part part, Outcome.FundingWanted wanted) {
        part.wanted = Optional.of(wanted);
        if (phase == Phase.FAILED) {
            tell(part, new Command.FundingWithdrawn(why));
        } else if (parts.stream().allMatch(each -> each.wanted.isPresent())) {
            phase = Phase.FUNDING;
            making = true;
            List<TransactionOutput> outputs = parts.stream().map(each -> each.wanted.orElseThrow())
                    .map(each -> new TransactionOutput(each.amountSat(), each.script())).toList();
            int feerate = Math.max(batch.feeratePerKw().orElseGet(services.chain().view()::feeratePerKw),
                    services.chain().view().mempoolMinimum());
            getContext().pipeToSelf(funding.make(outputs, feerate, batch.leastConfirmations()), Funded::new);
        }
    }

    private void funded(Funded funded) {
        making = false;
        if (funded.failure != null) {
            fail(String.valueOf(StageFailure.cause(funded.failure).getMessage()));
            return;
        }
        made = Optional.of(funded.made);
        if (phase == Phase.FAILED) {
            funding.release(funded.made);
            return;
        }
        phase = Phase.AGREEING;
        timers.startSingleTimer(phase, new TooLate(phase), AGREED_WITHIN);
        for (int i = 0; i < parts.size() - 1; i++) {
            parts.get(i).pending = true;
            tell(parts.get(i), new Command.FundingPrepared(Bytes.EMPTY, funded.made.channels().get(i)));
        }
        publishWhenAgreed();
    }

    private void publishWhenAgreed() {
        if (phase == Phase.AGREEING && parts.subList(0, parts.size() - 1).stream().allMatch(part -> part.agreed)) {
            phase = Phase.PUBLISHING;
            height = services.chain().view().height();
            timers.startSingleTimer(phase, new TooLate(phase), ENDED_WITHIN);
            timers.startTimerWithFixedDelay(new Look(), LOOK_EVERY);
            tell(parts.getLast(), new Command.FundingPrepared(made.orElseThrow().transaction().signedTx(),
                    made.orElseThrow().channels().getLast()));
        }
    }

    /** Only as long as the last channel does not have the transaction, or when it has given up. */
    private void fail(String reason) {
        if (phase == Phase.FAILED) {
            return;
        }
        phase = Phase.FAILED;
        why = reason;
        timers.startSingleTimer(phase, new TooLate(phase), ENDED_WITHIN);
        parts.stream().filter(part -> part.wanted.isPresent()).forEach(this::withdraw);
        made.ifPresent(funding::release);
        answer.completeExceptionally(Refusals.precondition("no channel is opened: " + reason));
        timers.startTimerWithFixedDelay(new Look(), new Look(), Duration.ZERO, LOOK_EVERY);
    }

    private void withdraw(Part part) {
        tell(part, new Command.FundingWithdrawn("a channel that the same transaction was to pay for: " + why));
    }

    /** One may be lost, and a channel that has just moved ignores it until it has searched the blocks. */
    private void checkWithdrawals() {
        parts.stream().filter(part -> part.pending).forEach(part ->
                getContext().pipeToSelf(query(part), (channel, failure) -> new Checked(part, channel, failure)));
    }

    private void checked(Checked checked) {
        if (checked.failure != null || checked.channel.state() instanceof Live) {
            withdraw(checked.part);
        } else {
            checked.part.pending = false;
        }
    }

    private CompletionStage<ChannelCommand.Snapshot> query(Part part) {
        return services.ask(part.wanted.orElseThrow().ref(), ChannelCommand.Query::new, LOOK_EVERY);
    }

    // --- afterwards ---

    private void look() {
        if (phase == Phase.PUBLISHING) {
            boolean before = withdrawn;
            getContext().pipeToSelf(query(parts.getLast()), (last, failure) -> new Looked(before, last, failure));
        }
    }

    private void looked(Looked looked) {
        if (phase != Phase.PUBLISHING || looked.failure != null) {
            return;
        }
        ChannelState state = looked.last.state();
        if (state instanceof Live) {
            if (!(state instanceof AwaitingSignature)) {
                getContext().pipeToSelf(funding.isWithheld(made.orElseThrow()), Signing::new);
            }
        } else if (services.chain().view().height() > height + 1 || state instanceof Unfunded && looked.withdrawn) {
            // In so many blocks it may have been opened and closed, and the others live. And where nothing is recorded,
            // nothing keeps a process that was frozen from recording and publishing it when it wakes up.
            answer.completeExceptionally(uncertain());
        } else if (state instanceof Closed closed && closed.mayBeFunded()) {
            // The database may have lost that it was published: the others would be paid for, and forgotten for good.
            answer.completeExceptionally(uncertain());
        } else if (state instanceof Closed) {
            fail("the channel with " + parts.getLast().order.peer() + " was not agreed upon");
        } else {
            // If the transaction is still on its way to the channel, it must not find it waiting.
            withdrawn = true;
            tell(parts.getLast(), new Command.FundingWithdrawn("its opening has come to nothing"));
            look();
        }
    }

    private void published() {
        if (!batch.label().isEmpty()) {
            services.tables().ask(() -> services.tables().labels().put(
                    made.orElseThrow().transaction().txid(), batch.label(), true));
        }
        answer.complete(made.orElseThrow().channels());
    }

    private static Refused uncertain() {
        return new Refused(Refused.Code.DEADLINE_EXCEEDED, "the channels may still open: look at the pending channels"
                + " before you open others");
    }

    private Behavior<Message> stopped() {
        if (phase == Phase.PUBLISHING) {
            answer.completeExceptionally(uncertain());
        } else {
            fail("the node is stopping");
        }
        return this;
    }
}
