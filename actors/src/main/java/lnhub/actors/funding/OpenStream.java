package lnhub.actors.funding;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import java.time.Duration;
import java.util.Optional;
import lnhub.actors.StageFailure;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Updates;
import lnhub.actors.directory.ClosingTransactions;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.ChosenFeerate;
import lnhub.actors.services.Refusals;
import lnhub.actors.services.UpdateStream;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OpenRequest;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ChannelRef;

/** Opens one channel and tells how that goes on. Once the peer has signed, the opening goes on without it. */
final class OpenStream extends AbstractBehavior<OpenStream.Message> {
    /** A channel gives up by itself, and says so, long before. */
    private static final Duration ANSWER_WITHIN = Duration.ofMinutes(10);
    /** Longer than a move takes, which may drop the question. */
    private static final Duration PEER_WITHIN = Duration.ofSeconds(20);

    sealed interface Message {
    }

    record Cancel() implements Message {
    }

    private record Status(PeerCommand.Status status) implements Message {
    }

    private record Planned(ChannelRef ref, OpenRequest request, PeerCommand.Status peer) implements Message {
    }

    private record NotPossible(Throwable reason) implements Message {
    }

    private record Labelled(OutPoint funding) implements Message {
    }

    private record Told(Effect.Outcome outcome) implements Message {
    }

    private record Followed(ChannelFollower.Update update) implements Message {
    }

    private record TooLate() implements Message {
    }

    private record Look() implements Message {
    }

    /** What a program does that funds the channel. */
    record Stepped(FundingStep step, ActorRef<StepMessage.Answer> replyTo) implements Message {
    }

    private record MayPublish(Boolean so, Throwable failure) implements Message {
    }

    private final ApiServices services;
    private final OpenOrder order;
    private final UpdateStream<OpenUpdate> feed;
    private Optional<ChannelFollower> follower = Optional.empty();
    /** Whether the peer's entity was told to open it. */
    private boolean asked;
    private Optional<OutPoint> funding = Optional.empty();
    /** Where the wallet does not pay for it. */
    private final Optional<OutsideFunding> outside;
    private boolean left;

    /** @param outside funds it in place of the wallet; the order has then been checked */
    static Behavior<Message> create(ApiServices services, OpenOrder order, Optional<OutsideFunding> outside,
            Updates<OpenUpdate> updates) {
        return Behaviors.setup(context -> {
            UpdateStream<OpenUpdate> feed = new UpdateStream<>(updates);
            try {
                if (outside.isEmpty()) {
                    order.check(services);
                    ChosenFeerate.checkKnown(order.request().feeratePerKw(), services.chain().view());
                }
            } catch (Refused refused) {
                feed.failed(refused);
                return Behaviors.stopped();
            }
            return Behaviors.withTimers(timers -> {
                timers.startSingleTimer(new TooLate(), ANSWER_WITHIN);
                timers.startTimerWithFixedDelay(new Look(), ChannelFollower.POLL_EVERY);
                return new OpenStream(context, services, order, outside, feed);
            });
        });
    }

    private OpenStream(ActorContext<Message> context, ApiServices services, OpenOrder order,
            Optional<OutsideFunding> outside, UpdateStream<OpenUpdate> feed) {
        super(context);
        this.outside = outside;
        this.services = services;
        this.order = order;
        this.feed = feed;
        context.ask(PeerCommand.Status.class, services.channels().peers().apply(order.peer()), PEER_WITHIN,
                PeerCommand.Query::new, (status, silence) -> silence == null ? new Status(status)
                        : new NotPossible(Refusals.unavailable("the process that has peer " + order.peer()
                                + " does not answer, and nothing was opened: try again")));
    }

    @Override
    public Receive<Message> createReceive() {
        return newReceiveBuilder().onMessage(Message.class, this::onMessage)
                .onSignal(PostStop.class, signal -> stopped()).build();
    }

    private Behavior<Message> stopped() {
        follower.ifPresent(ChannelFollower::stop);
        outside.flatMap(OutsideFunding::waiting).ifPresent(channel ->
                services.tell(channel.ref(), new Command.GiveUpOpening("nobody funds it any more")));
        outside.ifPresent(OutsideFunding::stop);
        feed.failed(asked ? uncertain("the node is stopping") : Refusals.unavailable("the node is stopping"));
        return this;
    }

    /** Clients repeat by themselves what is unavailable, and would open a second channel. */
    private static Refused uncertain(String why) {
        return new Refused(Refused.Code.DEADLINE_EXCEEDED, why + ": the channel may still open, so look at the pending"
                + " channels before you open another");
    }

    private Behavior<Message> onMessage(Message message) {
        switch (message) {
            case Status status -> plan(status.status());
            case Planned planned -> open(planned);
            case NotPossible not -> feed.failed(not.reason());
            case Told told -> told(told.outcome());
            case Labelled labelled -> pending(labelled.funding());
            case Followed(ChannelFollower.State now) -> state(now.state());
            case Followed(ChannelFollower.Ended _) -> ended("has ended");
            case Followed(ChannelFollower.Lost lost) -> feed.failed(lost.why());
            case TooLate late when funding.isEmpty() -> feed.failed(uncertain("nothing was heard of the channel for "
                    + ANSWER_WITHIN.toMinutes() + " minutes"));
            case TooLate irrelevant -> { }
            case Look look -> publishWhenAllAgree();
            case Stepped stepped -> stepped.replyTo.tell(step(stepped.step));
            case MayPublish answer -> publish(answer);
            case Cancel cancel -> left = true;
        }
        // A program may fund a channel that it does not listen to.
        if (left && outside.map(OutsideFunding::isOver).orElse(true)) {
            feed.cancel();
        }
        return feed.hasEnded() ? Behaviors.stopped() : this;
    }

    private void plan(PeerCommand.Status status) {
        if (!status.connected()) {
            feed.failed(Refusals.precondition("peer " + order.peer() + " is not online"));
            return;
        }
        OpenPreparation preparation = new OpenPreparation(services, order);
        getContext().pipeToSelf(preparation.run(), (request, failure) -> failure == null
                ? new Planned(preparation.ref(), request, status) : new NotPossible(StageFailure.cause(failure)));
    }

    private void open(Planned planned) {
        asked = true;
        PeerCommand.Open open = order.toPeer(planned.request(), services, planned.peer(),
                getContext().messageAdapter(Effect.Outcome.class, Told::new));
        services.channels().peers().apply(order.peer()).tell(outside.isPresent() ? new PeerCommand.OpenUnfunded(open)
                : new PeerCommand.OpenFrom(planned.ref(), open, order.utxos()));
    }

    private void told(Effect.Outcome outcome) {
        switch (outcome) {
            case Effect.Outcome.FundingPublished published when order.memo().isEmpty() ->
                    pending(published.funding());
            case Effect.Outcome.FundingPublished published -> label(published.funding());
            case Effect.Outcome.Ready ready -> ready();
            case Effect.Outcome.Refused refused -> feed.failed(Refusals.precondition(refused.reason()));
            case Effect.Outcome.Uncertain lost -> feed.failed(uncertain(lost.reason()));
            case Effect.Outcome.ClosePublished closing -> { }
            case Effect.Outcome.FundingWanted wanted -> outside.ifPresent(program -> wanted(program, wanted));
            case Effect.Outcome.Agreed agreed -> pending(agreed.funding());
        }
    }

    // --- funded from outside ---

    private void wanted(OutsideFunding program, Effect.Outcome.FundingWanted wanted) {
        if (program.isOver()) {
            services.tell(wanted.ref(), new Command.GiveUpOpening("the operator has given it up"));
        } else {
            feed.next(program.wanted(wanted));
        }
    }

    private StepMessage.Answer step(FundingStep step) {
        try {
            OutsideFunding program = outside.orElseThrow();
            Optional<Effect.Outcome.FundingWanted> channel = program.waiting();
            program.step(step).ifPresent(command -> services.tell(channel.orElseThrow().ref(), command));
            publishWhenAllAgree();
            return StepMessage.Answer.DONE;
        } catch (Refused refused) {
            return new StepMessage.Answer(refused.code().name(), refused.getMessage());
        }
    }

    private void publishWhenAllAgree() {
        outside.filter(OutsideFunding::isSigned).ifPresent(program ->
                getContext().pipeToSelf(program.mayPublish(), MayPublish::new));
    }

    /** What others have not agreed to yet, or cannot be asked for, is looked at again. */
    private void publish(MayPublish answer) {
        OutsideFunding program = outside.orElseThrow();
        if (!program.isSigned()) {
            return;
        }
        if (answer.failure != null && StageFailure.cause(answer.failure) instanceof Refused refused
                && refused.code() == Refused.Code.FAILED_PRECONDITION) {
            feed.failed(refused);
        } else if (answer.failure == null && answer.so) {
            services.tell(program.waiting().orElseThrow().ref(), program.published());
        }
    }

    /** Whoever hears of the channel finds its memo; but for the want of one it is not kept from anybody. */
    private void label(OutPoint published) {
        getContext().pipeToSelf(services.tables().ask(() ->
                services.tables().labels().put(published.txid(), order.memo(), true)),
                (written, failure) -> new Labelled(published));
    }

    private void pending(OutPoint published) {
        if (funding.isEmpty()) {
            funding = Optional.of(published);
            ActorRef<Message> self = getContext().getSelf();
            follower = Optional.of(new ChannelFollower(services, published, Optional.empty(),
                    update -> self.tell(new Followed(update))));
            feed.next(new OpenUpdate.Pending(published));
        }
        services.channels().members().here(published).ifPresent(seen -> state(seen.state()));
    }

    /** Where the channel shows itself, its state decides: whoever is told that it is open shall find it open. */
    private void ready() {
        boolean shows = funding.flatMap(known -> services.channels().members().here(known)).isPresent();
        if (funding.isPresent() && !shows) {
            opened();
        }
    }

    private void state(ChannelState state) {
        switch (state) {
            case Normal normal -> opened();
            case Closed closed -> ended("has ended (" + closed.how() + ")");
            case Live live when ClosingTransactions.known(live).isPresent() -> ended("is being closed");
            default -> { }
        }
    }

    /** Anybody who has kept its transaction can still publish it, and the peer then has what was pushed. */
    private void ended(String how) {
        feed.failed(Refusals.precondition("the channel " + how + ": before you open another, see whether "
                + funding.orElseThrow() + " is in a block or can still get into one"));
    }

    private void opened() {
        feed.next(new OpenUpdate.Opened(funding.orElseThrow()));
        feed.completed();
    }
}
