package lnhub.actors.payment;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.RecoveryCompleted;
import akka.persistence.typed.SnapshotSelectionCriteria;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.Effect;
import akka.persistence.typed.javadsl.EffectBuilder;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.Recovery;
import akka.persistence.typed.javadsl.SignalHandler;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import lnhub.actors.entity.Backlog;
import lnhub.actors.payment.PaymentCommand.AskAgain;
import lnhub.actors.payment.PaymentCommand.Listed;
import lnhub.actors.payment.PaymentCommand.Next;
import lnhub.actors.payment.PaymentCommand.Pay;
import lnhub.actors.payment.PaymentCommand.Refused;
import lnhub.actors.payment.PaymentCommand.RouteFound;
import lnhub.actors.payment.PaymentCommand.Settled;
import lnhub.actors.payment.PaymentCommand.Stop;
import lnhub.actors.payment.PaymentCommand.Taken;
import lnhub.actors.payment.PaymentCommand.Track;
import lnhub.actors.payment.PaymentCommand.Wake;
import lnhub.actors.payment.PaymentCommand.WatcherGone;
import lnhub.actors.payment.PaymentEvent.AttemptFailed;
import lnhub.actors.payment.PaymentEvent.AttemptStarted;
import lnhub.actors.payment.PaymentEvent.PaymentStarted;
import lnhub.actors.payment.PaymentEvent.PaymentSucceeded;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * The payment of one payment hash, in one part or several: what is under way never brings more than is owed. An attempt
 * is durable before it is offered, and over only when its channel has refused it or told its outcome; the channel may
 * forget the outcome only after it is durable here. After a restart open attempts are offered again, the same to the
 * byte, to the same channels.
 */
final class PaymentEntity extends EventSourcedBehavior<PaymentCommand, PaymentEvent, PaymentState> {
    /** How long an entity that has nothing to do waits for what woke it up. */
    private static final Duration IDLE = Duration.ofSeconds(5);
    /**
     * A peer that never signs its preimage has it told again with each connection, which must not fill the journal.
     * For an outcome to be unconfirmed behind so many barriers, the primary must have restarted once for each.
     */
    private static final int MAX_BARRIERS = 3;

    private final Bytes32 paymentHash;
    private final PaymentPorts ports;
    private final ActorContext<PaymentCommand> context;
    private final TimerScheduler<PaymentCommand> timers;
    private final Runnable passivate;
    private final Runnable wake;
    private final Watchers watchers;
    private final Listing listing;
    private final Backlog<PaymentCommand, PaymentEvent, PaymentState> backlog;
    /** A run that becomes durable together with its first attempt, unless somebody stops waiting for that. */
    private Optional<PaymentStarted> asked = Optional.empty();
    private boolean searching;
    /** Of the latest run. They are not stored: after a restart their channels are avoided instead. */
    private FailureUpdates updates = FailureUpdates.NONE;
    /** The number of the last record that it has read: while that is the last, a former host can still write. */
    private long read;
    private int barriersInARow;
    /** The offers under way by number, and whether the channel has said that it carries them, or how they ended. */
    private final Map<Long, Boolean> offers = new HashMap<>();
    /** Whether it has asked for the {@link Stop}. */
    private boolean leaving;

    private PaymentEntity(Bytes32 paymentHash, PaymentPorts ports, ActorContext<PaymentCommand> context,
            TimerScheduler<PaymentCommand> timers, Runnable passivate, Runnable wake,
            Backlog<PaymentCommand, PaymentEvent, PaymentState> backlog) {
        super(PersistenceId.of("payment", paymentHash.toHex()));
        this.paymentHash = paymentHash;
        this.ports = ports;
        this.context = context;
        this.timers = timers;
        this.passivate = passivate;
        this.wake = wake;
        this.backlog = backlog;
        this.watchers = new Watchers(context);
        this.listing = new Listing(ports.list(), context, timers);
    }

    /**
     * @param passivate asks for {@link Stop}: a payment stays in memory only while it is in flight
     * @param wake brings it back when work has arrived together with the {@link Stop}
     */
    static Behavior<PaymentCommand> create(Bytes32 paymentHash, PaymentPorts ports, Runnable passivate,
            Runnable wake) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers ->
                Backlog.<PaymentCommand, PaymentEvent, PaymentState>of(PaymentCommand.class, context, new Next(),
                        backlog -> new PaymentEntity(paymentHash, ports, context, timers, passivate, wake,
                                backlog))));
    }

    /** It has no snapshots, and need not ask the database for one. */
    @Override
    public Recovery recovery() {
        return Recovery.withSnapshotSelectionCriteria(SnapshotSelectionCriteria.none());
    }

    @Override
    public PaymentState emptyState() {
        return PaymentState.NONE;
    }

    @Override
    public EventHandler<PaymentState, PaymentEvent> eventHandler() {
        return (state, event) -> {
            barriersInARow = event instanceof PaymentEvent.Resumed ? barriersInARow + 1 : 0;
            return state.apply(event);
        };
    }

    @Override
    public CommandHandler<PaymentCommand, PaymentEvent, PaymentState> commandHandler() {
        return backlog.handler(Effect().none(), this::onCommand);
    }

    private Effect<PaymentEvent, PaymentState> onCommand(PaymentState state, PaymentCommand command) {
        return switch (command) {
            case Pay pay -> pay(state, pay);
            case PaymentCommand.PayOver over -> onCommand(state, over.at(ports.clock().millis(), ports.routes()));
            case Track track -> track(state, track);
            case RouteFound found -> routeFound(state, found);
            case Taken taken -> taken(taken.number());
            case Refused refused -> refused(state, refused);
            case Settled settled -> settled(state, settled);
            case AskAgain again -> askAgain(state, again.number());
            case WatcherGone gone -> left(state, gone);
            case Wake up -> run(() -> rest(state));
            case Listed done -> listing.stored(done.revision()) ? run(() -> rest(state)) : Effect().none();
            case Stop stop -> stop(state);
            case Next stale -> Effect().none();
        };
    }

    @Override
    public SignalHandler<PaymentState> signalHandler() {
        return newSignalHandlerBuilder().onSignal(RecoveryCompleted.instance(), this::resume).build();
    }

    private void resume(PaymentState state) {
        read = lastSequenceNumber(context);
        if (state.isUnderWay()) {
            backlog.first(state.open().stream().<PaymentCommand>map(it -> new AskAgain(it.start().number())).toList());
        }
        if (state.isInFlight()) {
            search(state);
        }
        if (ports.news().lacks(paymentHash, read)) {
            changed(state);
        }
        // What woke it up is still on its way: leaving at once would end it with that in its mailbox.
        timers.startSingleTimer(new Wake(), IDLE);
    }

    // --- asking ---

    private Effect<PaymentEvent, PaymentState> pay(PaymentState state, Pay pay) {
        PaymentOrder order = pay.order();
        long nowMs = ports.clock().millis();
        if (asked.filter(pay::isOf).isPresent() || state.runs().anyMatch(pay::isOf) || nowMs >= pay.untilMs()) {
            return track(state, new Track(-1, pay.replyTo()));
        }
        if (state.refuses(order) || !order.paymentHash().equals(paymentHash)) {
            return run(() -> pay.replyTo().tell(state.refusal())).thenRun(this::rest);
        }
        if (isBusy(state)) {
            return Effect().persist(new PaymentEvent.OrderRefused(order.requestId(), pay.untilMs(), nowMs))
                    .thenReply(pay.replyTo(), PaymentState::refusal);
        }
        return run(() -> {
            asked = Optional.of(pay.start(nowMs));
            updates = FailureUpdates.NONE;
            watchers.add(pay.replyTo());
            search(state);
        });
    }

    private Effect<PaymentEvent, PaymentState> track(PaymentState state, Track track) {
        return run(() -> {
            if (state.start().isEmpty() && asked.isEmpty()) {
                track.replyTo().tell(new PaymentAnswer.Unknown());
            } else if (asked.isPresent()) {
                watchers.add(track.replyTo());
            } else {
                boolean known = !state.isUnderWay() || watchers.add(track.replyTo());
                view(state).filter(view -> !known || view.revision() != track.revision())
                        .ifPresent(view -> track.replyTo().tell(new PaymentAnswer.Current(view)));
            }
            rest(state);
        });
    }

    /** A search may wait for peers for a minute: who leaves and finds nothing in the list pays in another way. */
    private Effect<PaymentEvent, PaymentState> left(PaymentState state, WatcherGone gone) {
        watchers.remove(gone.watcher());
        return asked.isEmpty() || state.preimage().isPresent() ? Effect().none() : Effect().persist(asked.get())
                .thenRun(() -> asked = Optional.empty()).thenRun(this::changed);
    }

    // --- attempts ---

    /** For what no attempt brings yet. */
    private void search(PaymentState state) {
        RouteFinder.Wanted wanted = wanted(state);
        if (searching || wanted.amountMsat() == 0 || isGivenUp(state)) {
            return;
        }
        searching = true;
        context.pipeToSelf(ports.find(wanted), (answer, error) -> {
            if (error != null) {
                context.getSystem().log().error("no route could be searched for {}", wanted.order(), error);
            }
            return new RouteFound(state.lastNumber(), wanted,
                    error == null ? answer : new RouteFinder.Answer.None(PaymentFailure.ERROR));
        });
    }

    private RouteFinder.Wanted wanted(PaymentState state) {
        return asked.map(RouteFinder.Wanted::all).orElseGet(() -> state.missing(ports.nodeId(), updates));
    }

    /** Whether it only waits for the parts that are still under way. */
    private boolean isGivenUp(PaymentState state) {
        return asked.isEmpty() && !state.open().isEmpty()
                && FailureInterpretation.end(state, ports.clock().millis(), ports.settings().maxAttempts()).isPresent();
    }

    private Effect<PaymentEvent, PaymentState> routeFound(PaymentState state, RouteFound found) {
        if (!searching || found.lastNumber() != state.lastNumber()) {
            return Effect().none();
        }
        searching = false;
        if (state.preimage().isPresent() || asked.isEmpty() && !state.isInFlight()) {
            asked = Optional.empty();
            return run(() -> changed(state));
        }
        if (!wanted(state).equals(found.wanted())) {
            // Another part has failed meanwhile.
            return run(() -> search(state));
        }
        NextAttempts next = NextAttempts.of(asked.or(state::start).orElseThrow(), found.lastNumber(), found.wanted(),
                found.answer(), ports.secrets(), ports.clock().millis(), context.getLog()).after(asked);
        if (next.ready().isEmpty() && asked.isEmpty() && !state.open().isEmpty()) {
            // The payee gives the other parts back when the rest does not come: then there is more to try with.
            return Effect().none();
        }
        return Effect().persist(next.events()).thenRun(after -> {
            asked = Optional.empty();
            next.ready().forEach(ready -> makeOffer(ready.start(), ready.offer()));
            changed(after);
        });
    }

    private void makeOffer(AttemptStarted attempt, Offer made) {
        offers.put(attempt.number(), false);
        ports.channels().send(attempt.channel(), new Command.OfferHtlc(made.sentAt(ports.clock().millis())));
        timers.startTimerWithFixedDelay(attempt.number(), new AskAgain(attempt.number()), ports.settings().askAgain());
    }

    private Effect<PaymentEvent, PaymentState> askAgain(PaymentState state, long number) {
        Optional<Attempt> open = state.attempt(number).filter(Attempt::isOpen);
        if (!state.isUnderWay() || open.isEmpty()) {
            return Effect().none();
        }
        if (state.preimage().isPresent() && !state.isOver(ports.clock().millis())) {
            // No further HTLC is needed. After the timeout a channel that never got the offer can only refuse it.
            return run(() -> timers.startSingleTimer(number, new AskAgain(number), ports.settings().askAgain()));
        }
        return writeBarrier().thenRun(() -> makeOffer(open.get().start(), state.offer(open.get())));
    }

    /** What was only read may not be on the synchronous standby yet, and a former host can still write behind it. */
    private EffectBuilder<PaymentEvent, PaymentState> writeBarrier() {
        return lastSequenceNumber(context) == read ? Effect().persist(new PaymentEvent.Resumed()) : Effect().none();
    }

    // --- what channels tell ---

    private Effect<PaymentEvent, PaymentState> taken(long number) {
        return run(() -> {
            if (offers.replace(number, true) != null) {
                timers.cancel(number);
            }
        });
    }

    /** From a channel that will never take anything. One that might records the refusal and settles with it. */
    private Effect<PaymentEvent, PaymentState> refused(PaymentState state, Refused refused) {
        if (offers.getOrDefault(refused.number(), true) || !refused.isOfItsChannel(state)) {
            return run(() -> rest(state));
        }
        Attempt attempt = state.attempt(refused.number()).orElseThrow();
        return failed(state, attempt, new Settlement.Rejected(refused.failure()), () -> { });
    }

    private Effect<PaymentEvent, PaymentState> settled(PaymentState state, Settled settled) {
        Runnable acknowledge = () -> acknowledge(settled.channel(), settled.number());
        Optional<Attempt> attempt = state.attempt(settled.number());
        if (attempt.filter(Attempt::isPaid).isPresent()) {
            return acknowledgeAgain(acknowledge);
        }
        if (settled.settlement() instanceof Settlement.Fulfilled paid
                && (attempt.isPresent() || state.preimage().isEmpty())) {
            return paid(state, settled.number(), paid.preimage(), acknowledge);
        }
        // Where a failover has lost an attempt its number is given anew, and its channel still tells of it.
        if (attempt.filter(each -> each.isOpenIn(settled.channel())).isPresent()) {
            return failed(state, attempt.get(), settled.settlement(), acknowledge);
        }
        if (settled.number() <= state.lastNumber()) {
            return acknowledgeAgain(acknowledge);
        }
        context.getLog().error("{} tells of attempt {} at {}, of which the journal knows nothing",
                settled.channel(), settled.number(), paymentHash);
        return run(() -> rest(state));
    }

    private Effect<PaymentEvent, PaymentState> acknowledgeAgain(Runnable acknowledge) {
        return (barriersInARow < MAX_BARRIERS ? writeBarrier() : Effect().none())
                .thenRun(acknowledge::run).thenRun(this::rest);
    }

    /** Also of an attempt given up before, should a channel have taken it in spite of all: the preimage is a fact. */
    private Effect<PaymentEvent, PaymentState> paid(PaymentState state, long number, Bytes32 preimage,
            Runnable acknowledge) {
        if (!Hashes.sha256(preimage.unsafeArray()).equals(paymentHash)) {
            context.getLog().error("a preimage for attempt {} at {} is wrong", number, paymentHash);
            return Effect().none();
        }
        return Effect().persist(new PaymentSucceeded(number, preimage, ports.clock().millis())).thenRun(after -> {
            acknowledge.run();
            forgetOffer(number);
            changed(after);
        });
    }

    private Effect<PaymentEvent, PaymentState> failed(PaymentState state, Attempt attempt, Settlement settlement,
            Runnable acknowledge) {
        long nowMs = ports.clock().millis();
        PaymentOrder order = asked.or(state::start).orElseThrow().order();
        AttemptFailed failed = AttemptOnion.read(order, attempt.start(), settlement, nowMs);
        updates = AttemptOnion.withUpdate(updates, order, attempt.start(), settlement);
        return Effect().persist(state.failing(failed, ports.settings().maxAttempts())).thenRun(after -> {
            acknowledge.run();
            forgetOffer(failed.number());
            if (after.isInFlight()) {
                search(after);
            }
            changed(after);
        });
    }

    private void acknowledge(ChannelRef channel, long number) {
        ports.channels().send(channel, new Command.SettleAcked(new Origin.Local(paymentHash, number)));
    }

    private void forgetOffer(long number) {
        offers.remove(number);
        timers.cancel(number);
    }

    // --- memory ---

    private void changed(PaymentState state) {
        // The list is told first, and watchers last: they may ask for it, and for what it has taught, at once.
        rest(state);
        view(state).ifPresent(ports.news().about(paymentHash).andThen(watchers::tell));
    }

    private Optional<PaymentView> view(PaymentState state) {
        return state.view(lastSequenceNumber(context));
    }

    private boolean isBusy(PaymentState state) {
        return asked.isPresent() || state.isUnderWay();
    }

    private void rest(PaymentState state) {
        if (listing.isComplete(view(state)) && !isBusy(state)) {
            leaving = true;
            passivate.run();
        }
    }

    /**
     * One that did not ask for it is remembered, and wakes up where its shard goes. To call it would keep a process
     * that stops, and has nobody to give the shard to, waiting for somebody who takes the call.
     */
    private Effect<PaymentEvent, PaymentState> stop(PaymentState state) {
        ports.news().left(paymentHash);
        if (leaving && (isBusy(state) || !listing.isComplete(view(state)))) {
            wake.run();
        }
        return Effect().stop();
    }

    private EffectBuilder<PaymentEvent, PaymentState> run(Runnable action) {
        return Effect().none().thenRun(same -> action.run());
    }
}
