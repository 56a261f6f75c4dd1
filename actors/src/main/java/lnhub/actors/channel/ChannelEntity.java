package lnhub.actors.channel;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.Effect;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.RetentionCriteria;
import akka.persistence.typed.javadsl.SignalHandler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import lnhub.actors.entity.Backlog;
import lnhub.actors.forward.ChannelRecords;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.wakeup.WakingOrder;
import lnhub.persistence.kryo.AkkaKryoSerializer;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.Unfunded;
import lnhub.protocol.channel.commitment.ChannelSigner;
import lnhub.protocol.channel.forwarding.CommitmentFeerate;
import lnhub.protocol.channel.fsm.Barrier;
import lnhub.protocol.channel.fsm.Channel;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.CommitmentSigned;

/**
 * One channel. The journal's primary key makes it the only writer of its events: when an append fails the entity says
 * nothing more to anybody, stops, and is recovered from the journal.
 */
public final class ChannelEntity extends EventSourcedBehavior<ChannelCommand, Event.Recorded, ChannelState> {
    private final ChannelRef ref;
    private final ChannelServices services;
    private final ActorContext<ChannelCommand> context;
    private final TimerScheduler<ChannelCommand> timers;
    private final Pulse pulse;
    private final Consumer<ActorRef<ChannelCommand>> passivate;
    private final Backlog<ChannelCommand, Event.Recorded, ChannelState> backlog;
    private final long incarnation;
    private final ChannelSigner signer;
    private final ChannelEffects effects;
    private final ClusterVersion clusterVersion;
    private Link link = Link.DOWN;
    private boolean hasWritten;
    /** Decided and not yet written, see {@link Channel#mayWaitForSignature}. The next message has it written. */
    private Optional<Steps> unwritten = Optional.empty();
    private final PeerLink peer;
    private final EndedAttempts attempts;
    /** Until the chain was searched for what happened while we were away nothing is said to the peer. */
    private boolean caughtUp = true;
    /** Nor until it has shown that it is still there. */
    private final Unheard unheard;
    private final OpeningDeadline opening;
    private final ReplayWeight weight = new ReplayWeight();
    private final Revocations revocations;

    public static String persistenceId(ChannelRef ref) {
        return PersistenceId.of(Entities.CHANNEL.name(), ref.toHex()).id();
    }

    /** @param passivate asks the shard to end and forget this entity; it then gets {@link ChannelCommand.Vanish} */
    public static Behavior<ChannelCommand> create(ChannelRef ref, ChannelServices services, Entities entities,
            Consumer<ActorRef<ChannelCommand>> passivate) {
        // A failure of the journal stops it instead. Restarted in place, it would get the late events of a replay.
        Behavior<ChannelCommand> awake = Behaviors.<ChannelCommand>supervise(Behaviors.setup(context ->
                Behaviors.withTimers(timers -> Backlog.<ChannelCommand, Event.Recorded, ChannelState>of(
                        ChannelCommand.class, context, new ChannelCommand.Next(), backlog ->
                        new ChannelEntity(ref, services, entities, context, timers, passivate, backlog)))))
                .onFailure(SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(10), 0.2));
        WakingOrder order = services.node().localEntities().waking();
        return Departure.after(UnreadChannel.create(ref, order, awake), ref, services);
    }

    private ChannelEntity(ChannelRef ref, ChannelServices services, Entities entities,
            ActorContext<ChannelCommand> context, TimerScheduler<ChannelCommand> timers,
            Consumer<ActorRef<ChannelCommand>> passivate,
            Backlog<ChannelCommand, Event.Recorded, ChannelState> backlog) {
        super(PersistenceId.of(Entities.CHANNEL.name(), ref.toHex()));
        this.ref = ref;
        this.services = services;
        this.context = context;
        this.timers = timers;
        this.passivate = passivate;
        this.backlog = backlog;
        backlog.onlyOneFor(ChannelCommand::repeated);
        this.incarnation = services.node().localEntities().nextIncarnation();
        this.signer = services.identity().signers().apply(ref);
        this.peer = new PeerLink(ref, context.getSelf(), services.settings().clock());
        this.unheard = new Unheard(ref, context, services.settings().steady(), backlog::first);
        this.attempts = new EndedAttempts(services.settings().clock());
        this.opening = new OpeningDeadline(timers, services.settings().openWithin());
        this.effects = new ChannelEffects(ref, services, entities, context, timers, peer);
        this.clusterVersion = AkkaKryoSerializer.registry(context.getSystem()).clusterVersion();
        this.revocations = new Revocations(services.tables().towers());
        this.pulse = new Pulse(timers, services.settings().tick(), effects::sleeps);
    }

    @Override
    public ChannelState emptyState() {
        return ChannelState.NEW;
    }

    @Override
    public EventHandler<ChannelState, Event.Recorded> eventHandler() {
        return (state, record) -> {
            revocations.applying(state, record);
            return weight.apply(state, record);
        };
    }

    @Override
    public boolean shouldSnapshot(ChannelState state, Event.Recorded record, long number) {
        return weight.takeIfDue();
    }

    @Override
    public RetentionCriteria retentionCriteria() {
        return ReplayWeight.RETENTION;
    }

    @Override
    public CommandHandler<ChannelCommand, Event.Recorded, ChannelState> commandHandler() {
        return backlog.handler(Effect().none(), this::onMessage);
    }

    private Effect<Event.Recorded, ChannelState> onMessage(ChannelState state, ChannelCommand message) {
        Optional<Steps> revocation = unwritten;
        unwritten = Optional.empty();
        if (state instanceof Live live && live.maySignLater() && services.tables().lost().test(ref)) {
            // Before anything else: nothing may be signed or published on what may be an old state.
            context.getSelf().tell(message);
            return decide(state, new Command.DeclareLost("the database was restored from an older backup"));
        }
        if (revocation.isPresent()) {
            return writeBefore(state, revocation.get(), message);
        }
        return switch (message) {
            case ChannelCommand.Tell tell -> told(state, tell.command());
            case ChannelCommand.CaughtUp all when all.incarnation() == incarnation -> told(state, all.command());
            case ChannelCommand.CaughtUp stale -> Effect().none();
            case ChannelCommand.FromPeer from when peer.isCurrent(from.connection()) -> fromPeer(state, from);
            case ChannelCommand.FromPeer from -> fromUnused(state, from);
            case ChannelCommand.Ask ask -> effects.expect(ask) ? decide(state, ask.command()) : Effect().none();
            case ChannelCommand.PeerConnected connected -> connected(state, connected);
            case ChannelCommand.PeerDisconnected gone when peer.isCurrent(gone.connection()) -> disconnected(state);
            case ChannelCommand.PeerDisconnected gone when unheard.isEarly(gone.connection()) ->
                heard(unheard::forgetConnection);
            case ChannelCommand.PeerDisconnected stale -> Effect().none();
            case ChannelCommand.Count count when unheard.isEarly(count.connection()) ->
                heard(() -> unheard.keep(count));
            case ChannelCommand.Count count when peer.isCurrent(count.connection()) -> heard(() -> peer.count(count));
            case ChannelCommand.Count stale -> heard(() -> refuse(state, stale.connection()));
            case ChannelCommand.LastError last -> peer.isCurrent(last.connection()) && unheard.hasMissed(last, state)
                    ? told(state, new Command.PeerError(last.text())) : Effect().none();
            case ChannelCommand.PeerIsThere there when unheard.isEarly(there.connection()) -> answered(state);
            case ChannelCommand.PeerIsThere there -> peerIsThere(state, there.connection());
            case ChannelCommand.Query query -> heard(() ->
                    query.replyTo().tell(new ChannelCommand.Snapshot(state.shown(), link.isUp())));
            case ChannelCommand.Order order -> ordered(state, order);
            case ChannelCommand.Published published -> heard(() -> effects.answer(published.outcome()));
            case ChannelCommand.Announce announce -> heard(() -> effects.announce(announce.disabled()));
            case ChannelCommand.PolicyChanged changed -> heard(() ->
                    services.node().channels().get(ref).ifPresent(effects::tellGossip));
            case ChannelCommand.Registered known -> heard(effects::registered);
            case ChannelCommand.Tick tick when state instanceof Unfunded -> heard(() -> leaveUnlessOpened(state));
            case ChannelCommand.Tick tick -> look(state);
            case ChannelCommand.Next stale -> Effect().none();
            case ChannelCommand.Vanish vanish -> Effect().stop();
        };
    }

    private Effect<Event.Recorded, ChannelState> ordered(ChannelState state, ChannelCommand.Order order) {
        order.replyTo().tell(new ChannelCommand.Snapshot(state.shown(), link.isUp()));
        return onMessage(state, order.order());
    }

    private Effect<Event.Recorded, ChannelState> look(ChannelState state) {
        effects.registerAgain(state);
        effects.endRetiredIds();
        unheard.askAgain();
        pulse.looked(isIdle(state));
        return decide(state, unheard.takeDueError(link).orElseGet(Command.PayDebts::new));
    }

    private Effect<Event.Recorded, ChannelState> told(ChannelState state, Command command) {
        if (command instanceof Command.Sign && peer.isSilent(link.lowersFee())) {
            return heard(() -> effects.askPeer(link.lowersFee()));
        }
        if (command instanceof Command.PeerError error && unheard.keeps(error, state, link)) {
            return heard(() -> pulse.happened(() -> false));
        }
        if (command instanceof Command.CaughtUp && !caughtUp) {
            caughtUp = true;
            services.node().localEntities().waking().done(ref);
            unheard.caughtUp();
        }
        if (command instanceof Command.NewBlock) {
            CommitmentFeerate.due(state, world()).ifPresent(change ->
                    context.getSelf().tell(new ChannelCommand.Tell(change)));
        }
        return decide(state, command);
    }

    private Effect<Event.Recorded, ChannelState> peerIsThere(ChannelState state, ActorRef<ConnectionCommand> over) {
        return peer.isCurrent(over) && effects.peerIsThere(link.lowersFee())
                ? told(state, new Command.Sign()) : Effect().none();
    }

    /** What was on its way when a channel came to its end, or to nothing, is no reason to part from the peer. */
    private void refuse(ChannelState state, ActorRef<ConnectionCommand> unknown) {
        if (state instanceof Live) {
            peer.refuse(unknown);
        }
    }

    private Effect<Event.Recorded, ChannelState> connected(ChannelState state, ChannelCommand.PeerConnected connected) {
        unheard.forgetConnection();
        context.watchWith(connected.connection(), new ChannelCommand.PeerDisconnected(connected.connection()));
        if (!(state instanceof Live) || peer.isCurrent(connected.connection())) {
            return use(state, connected);
        }
        unheard.connected(connected);
        return heard(() -> pulse.happened(() -> false));
    }

    private Effect<Event.Recorded, ChannelState> fromUnused(ChannelState state, ChannelCommand.FromPeer from) {
        if (!unheard.isEarly(from.connection())) {
            refuse(state, from.connection());
        } else if (unheard.keep(from, state) && caughtUp) {
            return answered(state);
        }
        return state instanceof Live live ? live.lossProvedBy(from.message(), signer).map(lost -> decide(state, lost))
                .orElse(Effect().none()) : Effect().none();
    }

    private Effect<Event.Recorded, ChannelState> answered(ChannelState state) {
        return unheard.answered(caughtUp).map(connected -> use(state, connected)).orElse(Effect().none());
    }

    private Effect<Event.Recorded, ChannelState> use(ChannelState state, ChannelCommand.PeerConnected connected) {
        peer.connection().filter(old -> !old.equals(connected.connection())).ifPresent(context::unwatch);
        peer.connected(connected.connection());
        return decide(state, new Command.Connected(connected.features()));
    }

    private Effect<Event.Recorded, ChannelState> heard(Runnable reaction) {
        reaction.run();
        return Effect().none();
    }

    private Effect<Event.Recorded, ChannelState> fromPeer(ChannelState state, ChannelCommand.FromPeer from) {
        return peer.received(from) ? decide(state, new Command.FromPeer(from.message())) : fromUnused(state, from);
    }

    private Effect<Event.Recorded, ChannelState> disconnected(ChannelState state) {
        peer.connection().ifPresent(context::unwatch);
        peer.disconnected();
        return decide(state, new Command.Disconnected());
    }

    private void fallSilent() {
        effects.stop();
        peer.drop();
        unheard.dropConnection();
    }

    /** Effects run only after the events are durable; while they are written other messages wait. */
    private Effect<Event.Recorded, ChannelState> decide(ChannelState state, Command command) {
        opening.notice(command);
        Decision decision = Channel.decide(state, attempts.checked(command), link, world());
        return switch (hasWritten ? decision : Barrier.afterRecovery(state, decision)) {
            case Decision.Recorded ours when Reflection.isAcceptedBy(state, ours, services) ->
                decide(state, Reflection.REFUSAL);
            case Decision.Recorded recorded when Channel.mayWaitForSignature(state, command, recorded) ->
                heard(() -> unwritten = Optional.of(new Steps(List.of(step(state, command, recorded)))));
            case Decision.Recorded recorded -> write(state, new Steps(List.of(step(state, command, recorded))));
            case Decision.Unrecorded unrecorded -> {
                boolean wasUsable = link.takesHtlcs();
                linked(unrecorded.link(), state);
                effects.run(unrecorded.effects(), state);
                if (wasUsable != link.takesHtlcs()) {
                    show(state, !wasUsable);
                }
                pulse.happened(() -> isIdle(state));
                if (isGarbage(state)) {
                    vanish(state);
                }
                yield Effect().none();
            }
        };
    }

    private ChannelRecords.Step step(ChannelState before, Command cause, Decision.Recorded decision) {
        return new ChannelRecords.Step(before, cause, decision, services.identity().nodeKey(),
                services.settings().clock().millis());
    }

    /** The peer's signature joins the revocation that has waited for it. Any other message waits for that write. */
    private Effect<Event.Recorded, ChannelState> writeBefore(ChannelState state, Steps revocation,
            ChannelCommand message) {
        if (message instanceof ChannelCommand.FromPeer from && from.message() instanceof CommitmentSigned
                && peer.isCurrent(from.connection())) {
            Decision revoked = revocation.together();
            ChannelState after = revoked.appliedTo(state);
            Command signed = new Command.FromPeer(from.message());
            if (Channel.decide(after, signed, revoked.link(), world()) instanceof Decision.Recorded taken
                    && peer.received(from)) {
                return write(state, revocation.and(step(after, signed, taken)));
            }
        }
        backlog.again(message);
        return write(state, revocation);
    }

    /** What waits already is to be signed too. */
    private Effect<Event.Recorded, ChannelState> write(ChannelState state, Steps decided) {
        Steps steps = backlog.isEmpty() ? decided.withSignature(world()) : decided;
        Decision all = steps.together();
        return Effect().persist(new Event.Recorded(all.events())).thenRun(after -> {
            hasWritten = true;
            linked(all.link(), after);
            steps.each().forEach(services.node().channels().records()::tell);
            effects.run(all.effects(), after);
            settled(state, after);
            services.node().channels().stateChanges().tell(ref, Optional.of(state), after, lastSequenceNumber(context));
        });
    }

    private void linked(Link now, ChannelState state) {
        link = now;
        peer.gathering(state instanceof Normal && now.signing() == Link.Signing.GATHERING);
        services.node().localEntities().htlcs().holds(ref, state, now);
    }

    /** A channel that was never funded and is not being opened any more, or has ended and owes nobody anything. */
    private boolean isGarbage(ChannelState state) {
        return switch (state) {
            case Unfunded unfunded -> link.negotiation().isEmpty() && effects.hasAnswered();
            case Closed closed -> closed.debts().isEmpty();
            case Live live -> false;
        };
    }

    /** It was woken by what came late for a channel that came to nothing, and would be remembered for ever. */
    private void leaveUnlessOpened(ChannelState state) {
        if (opening.peer(state).isEmpty()) {
            vanish(state);
        }
    }

    private boolean isIdle(ChannelState state) {
        return caughtUp && unheard.isEmpty() && effects.isRegistered() && state instanceof Normal open
                && open.isIdle(link, services.chain().view().height(), services.settings().policy());
    }

    private void show(ChannelState state, boolean connected) {
        services.node().channels().update(ref, state, connected, lastSequenceNumber(context))
                .ifPresent(effects::tellGossip);
    }

    private void settled(ChannelState before, ChannelState after) {
        show(after, link.takesHtlcs());
        effects.stateChanged(before, after);
        if (after instanceof Live && !(before instanceof Live)) {
            pulse.begin();
        }
        pulse.happened(() -> isIdle(after));
        if (isGarbage(after)) {
            vanish(after);
        }
    }

    /** The peer has nothing more to hear of this channel, so its connection outlives it. */
    private void vanish(ChannelState state) {
        opening.peer(state).ifPresent(effects::ended);
        peer.leave();
        passivate.accept(context.getSelf());
    }

    private Context world() {
        return services.context(ref, signer, effects.followedSince(), effects.walletScript(), clusterVersion);
    }

    @Override
    public SignalHandler<ChannelState> signalHandler() {
        return backlog.signals(newSignalHandlerBuilder(), this::recovered)
                .onSignal(PreRestart.class, (state, signal) -> {
                    fallSilent();
                    services.node().channels().restarting(ref).ifPresent(effects::tellGossip);
                })
                .onSignal(Terminated.class, (state, caller) -> effects.gone(caller.getRef()))
                .onSignal(PostStop.class, (state, signal) -> fallSilent()).build();
    }

    /** Nothing was sent since the process died: say who we are, and repeat what is owed. */
    private void recovered(ChannelState state) {
        revocations.recovered();
        linked(Link.DOWN, state);
        services.node().localEntities().arrived(ref, context.getSelf(), !(state instanceof Unfunded));
        effects.asksAnew(incarnation);
        caughtUp = !(state instanceof Live live && live.maySignLater());
        // Weeks of blocks may be searched for a stranger's funding: no other channel waits for that.
        if (caughtUp || state instanceof Live begun && begun.funded().awaitsFunding()) {
            services.node().localEntities().waking().done(ref);
        }
        if (state instanceof Unfunded) {
            timers.startSingleTimer("tick", new ChannelCommand.Tick(), services.settings().tick());
            return;
        }
        pulse.begin();
        // It may have ended right before an exception restarted it.
        services.node().channels().seen(ref).ifPresent(last -> effects.stateChanged(last.state(), state));
        show(state, false);
        effects.recovered(state);
        context.getSelf().tell(new ChannelCommand.Tick());
        services.node().channels().stateChanges().tell(ref, Optional.empty(), state, lastSequenceNumber(context));
    }
}
