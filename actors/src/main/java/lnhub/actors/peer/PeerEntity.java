package lnhub.actors.peer;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.SupervisorStrategy;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import lnhub.actors.acceptor.Verdict;
import lnhub.actors.entity.Backlog;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect.Outcome;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.OpenChannel;

/** One peer: its connection, its channels, and where to dial it. The address is durable, and all channels are. */
public final class PeerEntity extends EventSourcedBehavior<PeerCommand, PeerEvent, PeerState> {
    private static final int EVENTS_PER_SNAPSHOT = 20;
    /** The last type of a message of one channel that an unknown channel is answered to. */
    private static final int LAST_CHANNEL_MESSAGE = 255;

    private final PublicKey nodeId;
    private final PeerServices services;
    private final Entities entities;
    private final ActorContext<PeerCommand> context;
    private final TimerScheduler<PeerCommand> timers;
    private final Backlog<PeerCommand, PeerEvent, PeerState> backlog;
    private final Map<Bytes32, ChannelRef> opening = new HashMap<>();
    private final Dialler dialler;
    private final Relocation relocation;
    private final RollCall rollCall;
    private final OwnOpenings ownOpenings;
    private final Consumer<ActorRef<PeerCommand>> passivate;
    private final MissedChannels missed;
    private final BegunChannels unrecorded;
    /** Channels hear of these under no connection's credit, and write for each connection: they must keep up. */
    private final Allowance comings = new Allowance(30);
    private final ErrorsOfAPeer errors = new ErrorsOfAPeer();
    private final Allowance lastWords = new Allowance(1_000);
    private Optional<PeerCommand.Connected> current = Optional.empty();
    /** The connection before: what it says while it is being closed may come late. */
    private Optional<ActorRef<ConnectionCommand>> replaced = Optional.empty();
    /** Channels that the peer wants and that wait for a script of ours. */
    private int preparing;
    private int connections;
    private long connectedAtMs;

    /** @param passivate asks the shard to end this entity until somebody has something to tell it */
    public static Behavior<PeerCommand> create(PublicKey nodeId, PeerServices services, Entities entities,
            Consumer<ActorRef<PeerCommand>> passivate) {
        return Behaviors.<PeerCommand>supervise(Behaviors.setup(context -> Behaviors.withTimers(timers ->
                Backlog.<PeerCommand, PeerEvent, PeerState>of(PeerCommand.class, context, new PeerCommand.Next(),
                        backlog -> new PeerEntity(nodeId, services, entities, context, timers, passivate, backlog)))))
                .onFailure(SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(10), 0.2));
    }

    public static String persistenceId(PublicKey nodeId) {
        return PersistenceId.of(Entities.PEER.name(), nodeId.toHex()).id();
    }

    private PeerEntity(PublicKey nodeId, PeerServices services, Entities entities,
            ActorContext<PeerCommand> context, TimerScheduler<PeerCommand> timers,
            Consumer<ActorRef<PeerCommand>> passivate, Backlog<PeerCommand, PeerEvent, PeerState> backlog) {
        super(PersistenceId.ofUniqueId(persistenceId(nodeId)));
        this.nodeId = nodeId;
        this.services = services;
        this.entities = entities;
        this.context = context;
        this.timers = timers;
        this.passivate = passivate;
        this.backlog = backlog;
        this.dialler = new Dialler(nodeId, services, context, timers);
        this.relocation = new Relocation(nodeId, services, entities, context.getSelf(), timers);
        this.rollCall = new RollCall(entities, context.getSelf(), services.clock());
        this.ownOpenings = new OwnOpenings(services, entities, context, timers, this::newRef, () -> current);
        this.unrecorded = new BegunChannels(services.openings(), entities, context.getSelf(), timers);
        this.missed = new MissedChannels(nodeId, services, timers, unrecorded,
                () -> passivate.accept(context.getSelf()));
    }

    @Override
    public PeerState emptyState() {
        return PeerState.NEW;
    }

    @Override
    public EventHandler<PeerState, PeerEvent> eventHandler() {
        return PeerState::apply;
    }

    @Override
    public RetentionCriteria retentionCriteria() {
        return RetentionCriteria.snapshotEvery(EVENTS_PER_SNAPSHOT, 1).withDeleteEventsOnSnapshot();
    }

    @Override
    public SignalHandler<PeerState> signalHandler() {
        return backlog.signals(newSignalHandlerBuilder(), state -> dialler.lost())
                .onSignal(PreRestart.class, (state, signal) -> dropConnection())
                .onSignal(PostStop.class, (state, signal) -> dropConnection()).build();
    }

    @Override
    public CommandHandler<PeerCommand, PeerEvent, PeerState> commandHandler() {
        return backlog.handler(Effect().none(), this::onMessage);
    }

    private Effect<PeerEvent, PeerState> onMessage(PeerState state, PeerCommand message) {
        switch (message) {
            case PeerCommand.Connected connected -> {
                return connected(state, connected);
            }
            case PeerCommand.Relocate _ -> {
                return relocation.advance().map(held -> attach(state, held)).orElse(Effect().none());
            }
            case PeerCommand.Disconnected gone -> disconnected(state, gone);
            case PeerCommand.Register register -> {
                return register(state, register);
            }
            case PeerCommand.Ended ended -> {
                return ended(state, ended);
            }
            case PeerCommand.Opening open -> opening(state, open);
            case PeerCommand.Judged judged -> judged(state, judged);
            case PeerCommand.Unrouted unrouted -> unrouted(state, unrouted);
            case PeerCommand.Failed failed -> failed(state, failed);
            case PeerCommand.Connect connect -> dialler.connect(connect, current.isPresent());
            case PeerCommand.Disconnect end -> disconnect(state, end);
            case PeerCommand.Dialled dialled -> dialler.dialled(dialled, current.isPresent());
            case PeerCommand.Open open -> ownOpenings.open(open);
            case PeerCommand.OpenAs open -> ownOpenings.open(open);
            case PeerCommand.OpenFrom open -> ownOpenings.open(open);
            case PeerCommand.OpenUnfunded later -> ownOpenings.openUnfunded(later.open());
            case PeerCommand.OpenWithScript open -> open(open);
            case PeerCommand.OpenNext next -> ownOpenings.next();
            case PeerCommand.OpenSigned news -> ownOpenings.signed(news);
            case PeerCommand.LookAfter channel -> unrecorded.look(channel);
            case PeerCommand.Query query -> query.replyTo().tell(status(state));
            case PeerCommand.Describe describe ->
                    describe.replyTo().tell(new PeerCommand.Details(status(state), connectedAtMs, errors.latest()));
            case PeerCommand.Locate locate -> locate.replyTo().tell(new PeerCommand.Located(dialler.addresses(state)));
            case PeerCommand.Recall recall -> {
                return Effect().persist(dialler.recall(recall.addresses(), state));
            }
            case PeerCommand.Next stale -> { }
            case PeerCommand.Reconnect again -> reconnect(state);
            case PeerCommand.Unknown due -> missed.takeIfUnknown(due.channelId()).ifPresent(this::unknown);
        }
        return Effect().none();
    }

    private PeerCommand.Status status(PeerState state) {
        return PeerCommand.Status.of(current, Math.max(0, connections - 1), state.channels().size());
    }

    // --- connections ---

    private Effect<PeerEvent, PeerState> connected(PeerState state, PeerCommand.Connected connected) {
        if (isCurrent(connected.connection())) { // it has not heard the answer yet
            connected.connection().tell(new ConnectionCommand.Attach(state.routes(), context.getSelf()));
            return Effect().none();
        }
        if (replaced.equals(Optional.of(connected.connection())) || relocation.withholds(connected.connection())) {
            return Effect().none();
        }
        if (!comings.take()) {
            connected.connection().tell(new ConnectionCommand.Close("it connects too often"));
            return Effect().none();
        }
        if (relocation.holds(connected, state.channels().keySet(), () -> dialler.addresses(state))) {
            dialler.pause(Relocation.CHECK_WITHIN.plus(Relocation.DIAL_FOR));
            endCurrent(state, "replaced by a new connection");
            return Effect().none();
        }
        return attach(state, connected);
    }

    private Effect<PeerEvent, PeerState> attach(PeerState state, PeerCommand.Connected connected) {
        current.ifPresent(old -> {
            replaced = Optional.of(old.connection());
            context.unwatch(old.connection());
            old.connection().tell(new ConnectionCommand.Close("replaced by a new connection"));
        });
        context.watchWith(connected.connection(), new PeerCommand.Disconnected(connected.connection(),
                "its process is gone"));
        current = Optional.of(connected);
        opening.clear();
        missed.clear();
        connections++;
        connectedAtMs = services.clock().millis();
        // A channel must hear of the connection before it hears anything over it.
        state.channels().keySet().forEach(ref ->
                channel(ref, new ChannelCommand.PeerConnected(connected.connection(), connected.channelFeatures())));
        connected.connection().tell(new ConnectionCommand.Attach(state.routes(), context.getSelf()));
        dialler.connected();
        if (connected.incoming() || state.address().map(connected.remote()::equals).orElse(false)) {
            return Effect().none();
        }
        return Effect().persist(new PeerEvent.Reached(connected.remote().host(), connected.remote().port()));
    }

    /** Anybody can connect with any number of keys: of who has left, and has no channel, nothing is kept in memory. */
    private void reconnect(PeerState state) {
        dialler.reconnect(state, current.isPresent());
        rollCall.whenDue(state.channels().keySet());
        if (current.isEmpty() && state.channels().isEmpty() && !dialler.isDialling() && unrecorded.isEmpty()) {
            passivate.accept(context.getSelf());
        } else if (current.isEmpty() && !unrecorded.isEmpty()) {
            dialler.lost(); // later: what it has begun may still wait for the journal, and keeps its place so long
        }
    }

    private void disconnected(PeerState state, PeerCommand.Disconnected gone) {
        if (!isCurrent(gone.connection())) {
            return;
        }
        context.unwatch(gone.connection());
        // It may live: Akka calls a process dead that is back at its address and not yet known here to be let in.
        tell(new ConnectionCommand.Close(gone.why()));
        current = Optional.empty();
        opening.values().forEach(ref -> channel(ref, new ChannelCommand.PeerDisconnected(gone.connection())));
        state.channels().keySet().forEach(ref -> channel(ref, new ChannelCommand.PeerDisconnected(gone.connection())));
        opening.clear();
        ownOpenings.disconnected();
        dialler.disconnected();
    }

    private void disconnect(PeerState state, PeerCommand.Disconnect end) {
        if (current.isEmpty()) {
            end.replyTo().tell(new PeerCommand.Answer.Failure("it is not connected"));
            return;
        }
        dialler.pause(Dialler.AFTER_DISCONNECT);
        endCurrent(state, "the operator has ended it");
        end.replyTo().tell(new PeerCommand.Answer.Done());
    }

    private void endCurrent(PeerState state, String why) {
        current.map(PeerCommand.Connected::connection).ifPresent(connection -> {
            replaced = Optional.of(connection);
            disconnected(state, new PeerCommand.Disconnected(connection, why));
        });
    }

    /** The next incarnation knows nothing of this connection. */
    private void dropConnection() {
        tell(new ConnectionCommand.Close("the peer's entity restarts"));
        unrecorded.end();
        ownOpenings.end();
        dialler.end();
        current = Optional.empty();
    }

    // --- channels ---

    /** A channel is awake. One that was known has been told of the connection when that came. */
    private Effect<PeerEvent, PeerState> register(PeerState state, PeerCommand.Register register) {
        boolean known = state.channels().containsKey(register.ref());
        boolean fresh = opening.values().remove(register.ref());
        ownOpenings.registered(register.ref());
        unrecorded.settled(register.ref());
        if (current.isPresent()) {
            if (!known && !fresh) {
                channel(register.ref(), new ChannelCommand.PeerConnected(current.get().connection(),
                        current.get().channelFeatures()));
            }
            current.get().connection().tell(new ConnectionCommand.Route(register.channelId(), register.ref()));
            missed.remove(register.channelId()).forEach(said -> channel(register.ref(), said.forChannel()));
        } else {
            dialler.lost();
        }
        if (known) {
            channel(register.ref(), new ChannelCommand.Registered());
            return Effect().none();
        }
        return Effect().persist(new PeerEvent.ChannelBegun(register.ref(), register.channelId()))
                .thenRun(after -> channel(register.ref(), new ChannelCommand.Registered()));
    }

    private Effect<PeerEvent, PeerState> ended(PeerState state, PeerCommand.Ended ended) {
        opening.values().remove(ended.ref());
        ownOpenings.settled(ended.ref());
        unrecorded.settled(ended.ref());
        Bytes32 id = state.channels().get(ended.ref());
        // A funder can give two channels one id: what it says to the one that is left must stay under credit.
        return id == null ? Effect().none() : Effect().persist(new PeerEvent.ChannelEnded(ended.ref()))
                .thenRun(after -> after.channel(id).ifPresent(other -> tell(new ConnectionCommand.Route(id, other))));
    }

    private void open(PeerCommand.OpenWithScript prepared) {
        PeerCommand.Open open = prepared.wanted().open();
        if (prepared.script().isEmpty() || current.isEmpty()) {
            ownOpenings.failed(prepared.wanted(), current.isEmpty() ? OwnOpenings.NOT_CONNECTED
                    : "the wallet gives no address: " + prepared.failure());
            return;
        }
        if (prepared.notZeroFee().isPresent() && !open.anchors()) {
            String also = current.get().channelFeatures().anchors() ? "" : "; " + OwnOpenings.NO_ANCHORS;
            ownOpenings.failed(prepared.wanted(), "no zero-fee commitments: " + prepared.notZeroFee().get() + also);
            return;
        }
        CommitmentFormat format = prepared.notZeroFee().isEmpty() ? CommitmentFormat.ZERO_FEE
                : CommitmentFormat.ANCHORS;
        Bytes script = open.closeAddress().map(services.wallet()::scriptOf).orElse(prepared.script().get());
        ChannelRef ref = prepared.wanted().ref();
        Bytes32 temporaryId = services.random().get();
        ownOpenings.begun(ref);
        start(temporaryId, ref, Optional.of(open.replyTo()), open.closeAddress().isPresent());
        Command.Open order = new Command.Open(ref, nodeId, temporaryId, open.request(), format, script);
        channel(ref, new ChannelCommand.Ask(prepared.order(order), open.replyTo()));
    }

    private ChannelRef newRef() {
        return ChannelRef.with(nodeId.toArray(), services.random().get());
    }

    /** @param upfront whether to bind ourselves to its close script: else the operator can name another at the close */
    private void start(Bytes32 temporaryId, ChannelRef ref, Optional<ActorRef<Outcome>> replyTo, boolean upfront) {
        PeerCommand.Connected connected = current.orElseThrow();
        opening.put(temporaryId, ref);
        unrecorded.begun(new PeerCommand.LookAfter(ref, connected.connection(), replyTo));
        channel(ref, new ChannelCommand.PeerConnected(connected.connection(),
                upfront ? connected.channelFeatures() : connected.channelFeatures().withoutUpfrontShutdown()));
        connected.connection().tell(new ConnectionCommand.Route(temporaryId, ref));
    }

    private void opening(PeerState state, PeerCommand.Opening request) {
        if (isCurrent(request.connection())) {
            int begun = unrecorded.size() + preparing + services.openings().unconfirmed(nodeId);
            if (begun >= services.maxOpening() || state.channels().size() >= services.maxChannels()) {
                refuse(request.message().temporaryChannelId(), "you have begun " + begun + " channels lately and "
                        + state.channels().size() + " are open; allowed are " + services.maxOpening() + " and "
                        + services.maxChannels());
                return;
            }
            preparing++;
            context.pipeToSelf(services.openings().judge(nodeId, request.message()),
                    (verdict, none) -> new PeerCommand.Judged(request, verdict));
        }
    }

    /** The operator's programs may have taken long; nothing else of the peer's has waited for them. */
    private void judged(PeerState state, PeerCommand.Judged judged) {
        preparing--;
        OpenChannel message = judged.opening().message();
        Bytes32 id = message.temporaryChannelId();
        if (!isCurrent(judged.opening().connection())) {
            return;
        }
        switch (judged.verdict()) {
            case Verdict.Refused refused -> refuse(id, refused.reason());
            case Verdict.Accepted twice when opening.containsKey(id) || state.channel(id).isPresent() ->
                    refuse(id, "temporary_channel_id is in use");
            case Verdict.Accepted late when !services.openings().admits(nodeId) -> refuse(id, Openings.NO_PLACE);
            case Verdict.Accepted accepted -> {
                ChannelRef ref = newRef();
                start(id, ref, Optional.empty(), accepted.upfront());
                channel(ref, new ChannelCommand.Tell(new Command.Accept(ref, nodeId, message,
                        accepted.closeScript().orElseThrow(), accepted.terms())));
            }
        }
    }

    /** A channel we never had, or that has ended: the peer should know (BOLT 1, "The error and warning Messages"). */
    private void unrouted(PeerState state, PeerCommand.Unrouted unrouted) {
        boolean heard = isCurrent(unrouted.connection());
        Bytes32 id = unrouted.message().channelId();
        Optional<ChannelRef> ref = state.channel(id).or(() -> Optional.ofNullable(opening.get(id)));
        if (ref.isPresent() && (heard || unrouted.message() instanceof ChannelReestablish && lastWords.take())) {
            channel(ref.get(), unrouted.forChannel());
        } else if (heard && !missed.mayCome(unrouted) && unrouted.message().type() <= LAST_CHANNEL_MESSAGE) {
            unknown(unrouted);
        }
    }

    private void unknown(PeerCommand.Unrouted asked) {
        current.flatMap(over -> missed.unknown(persistenceId(), context, over.connection()))
                .ifPresent(unknown -> unknown.tell(asked.message(), lastSequenceNumber(context)));
    }

    /** Said right before the connection ended, it may be heard after that: the peer means its channels all the same. */
    private void failed(PeerState state, PeerCommand.Failed failed) {
        // Anybody can connect with any number of keys: only a channel is worth the memory.
        if (!state.channels().isEmpty()) {
            errors.keep(new PeerCommand.ReceivedError(services.clock().millis(), failed.channelId(), failed.text()));
        }
        ChannelCommand error = new ChannelCommand.Tell(new Command.PeerError(failed.text()));
        errors.hearers(failed.channelId(), state.channels()).forEach(ref -> channel(ref, error));
        if (isCurrent(failed.connection())) {
            List<ChannelRef> told = errors.hearersAmongNew(failed.channelId(), opening);
            told.forEach(ref -> channel(ref, error));
            told.forEach(ref -> opening.remove(failed.channelId(), ref));
        }
    }

    private boolean isCurrent(ActorRef<ConnectionCommand> connection) {
        return current.isPresent() && current.get().connection().equals(connection);
    }

    private void channel(ChannelRef ref, ChannelCommand message) {
        entities.channel(ref).tell(message);
    }

    private void refuse(Bytes32 channelId, String reason) {
        tell(new ConnectionCommand.Send(ErrorMessage.of(channelId, reason)));
    }

    private void tell(ConnectionCommand message) {
        current.ifPresent(connected -> connected.connection().tell(message));
    }
}
