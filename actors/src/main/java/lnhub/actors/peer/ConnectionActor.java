package lnhub.actors.peer;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.gossip.GossipCommand;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.channel.Command;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.GossipMessage;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.OnionMessage;
import lnhub.protocol.wire.OpenChannel;
import lnhub.protocol.wire.PeerStorage;
import lnhub.protocol.wire.PeerStorageRetrieval;
import lnhub.protocol.wire.Ping;
import lnhub.protocol.wire.Pong;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UnknownMessage;
import lnhub.protocol.wire.Warning;

/**
 * One connection, from init to its end (BOLT 1). Lives where the TCP connection is. It lets only so many messages of
 * the peer wait in the node: past that it stops reading, which slows the peer and nobody else.
 */
public final class ConnectionActor extends AbstractBehavior<ConnectionCommand> {
    /** Kilobytes that may wait for the peer's entity before we stop reading: strangers do so by the thousand. */
    private static final int MAX_EARLY = 64;
    /** No pong is owed for a ping that asks for so much (BOLT 1, "The ping and pong Messages"). */
    private static final int NO_PONG = 65_532;
    /** How often it is looked whether the peer has read its answers, while some wait. */
    private static final Duration ANSWER_AGAIN = Duration.ofMillis(20);
    /** How often the peer's entity is told of the connection until it answers. */
    private static final Duration INTRODUCE_AGAIN = Duration.ofSeconds(1);
    private static final int MAX_INTRODUCTIONS = 30;
    private static final String HEARTBEAT = "heartbeat";
    private static final String STOCK = "stock";
    /** A channel that has woken up may be on its way to hear of the connection. */
    private static final Duration HEARD_WITHIN = Duration.ofSeconds(3);
    private static final String ANSWERS = "answers";
    /** Until the first heartbeat init must have come. lnd looks its channels up before it says that. */
    private static final Duration INIT_WITHIN = Duration.ofSeconds(30);

    /** For so long dropped onion messages count as waiting: who floods is read at a few hundred kilobytes a second. */
    private static final Duration THROTTLE = Duration.ofMillis(200);

    /** A message that has come before the peer's entity has answered. */
    private record Early(Message message, int kilobytes) {
    }

    private final PeerConnection peer;
    private final ConnectionServices services;
    private final Entities entities;
    private final TimerScheduler<ConnectionCommand> timers;
    private final Map<Bytes32, ChannelRef> routes = new HashMap<>();
    private final MessageSequences sequences = new MessageSequences();
    private final OutgoingBatches batches = new OutgoingBatches();
    private final FlowControl flow;
    private final List<Early> early = new ArrayList<>();
    /** Where in the byte stream the last message ended. */
    private long receivedBytes;
    private boolean initialised;
    private boolean attached;
    private PeerCommand.Connected connected;
    private int introductions;
    private Runnable introduced = () -> { };
    /** What the peer's entity was told of the peer's words since it answered last, or is still to be told. */
    private int unanswered;
    private final Presence presence;
    private final PeerLog log = new PeerLog();
    private final PendingAnswers answers;
    private boolean paused;
    private int droppedBytes;
    private String why = "the node is stopping";

    public static Behavior<ConnectionCommand> create(PeerConnection peer, ConnectionServices services,
            Entities entities) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers ->
                new ConnectionActor(peer, services, entities, context, timers)));
    }

    private ConnectionActor(PeerConnection peer, ConnectionServices services, Entities entities,
            ActorContext<ConnectionCommand> context, TimerScheduler<ConnectionCommand> timers) {
        super(context);
        this.peer = peer;
        this.services = services;
        this.entities = entities;
        this.timers = timers;
        this.flow = services.connections().flowControl(peer);
        this.answers = new PendingAnswers(peer);
        this.presence = new Presence(peer, services.connections());
        peer.send(new Init(services.features(), List.of(services.chainHash()), TlvStream.EMPTY));
        timers.startSingleTimer(HEARTBEAT, new ConnectionCommand.Heartbeat(), INIT_WITHIN);
    }

    @Override
    public Receive<ConnectionCommand> createReceive() {
        return newReceiveBuilder().onMessage(ConnectionCommand.class, this::onMessage)
                .onSignal(PostStop.class, signal -> closed()).build();
    }

    private Behavior<ConnectionCommand> onMessage(ConnectionCommand message) {
        switch (message) {
            case ConnectionCommand.Received received -> received(received);
            case ConnectionCommand.Send(ErrorMessage error) -> answer(error);
            case ConnectionCommand.Send(ChannelReestablish zeros) -> answer(zeros);
            case ConnectionCommand.Send send -> peer.send(send.message());
            case ConnectionCommand.ReportUnsent report -> services.gossip().tell(
                    new GossipCommand.Unsent(getContext().getSelf(), peer.unflushedBytes()));
            case ConnectionCommand.Attach attach -> attach(attach);
            case ConnectionCommand.Route route -> route(route);
            case ConnectionCommand.FromChannel from -> fromChannel(from);
            case ConnectionCommand.Speaks speaks -> speaks(speaks);
            case ConnectionCommand.Leaves leaves -> leaves(leaves.ref());
            case ConnectionCommand.Consumed consumed -> flow.acknowledged(consumed.ref(), consumed.messages());
            case ConnectionCommand.Counted counted -> counted(counted);
            case ConnectionCommand.AskPeer ask -> ask(ask.channel());
            case ConnectionCommand.Introduce again -> introduce();
            case ConnectionCommand.Gone gone -> peer.close("a process of this node is gone");
            case ConnectionCommand.Close close -> close(close.why());
            case ConnectionCommand.Heartbeat beat -> heartbeat();
            case ConnectionCommand.TakeStock awake -> takeStock();
            case ConnectionCommand.AnswerAgain again -> answerAgain();
            case ConnectionCommand.ThrottleOver over -> {
                peer.queued(-droppedBytes);
                droppedBytes = 0;
            }
            case ConnectionCommand.Closed closed -> {
                why = closed.why();
                return Behaviors.stopped();
            }
        }
        resumeIfRoom();
        peer.keeps(answers.bytes() + (attached ? 0 : unanswered * 1_024L));
        return this;
    }

    /** Its turn is over at once: who leaves our last words unread keeps his socket for seconds. */
    private void close(String reason) {
        peer.close(reason);
        introduced.run();
    }

    /** The peer's entity watches this actor, but not once it has moved: it is told, which wakes it, and dials. */
    private Behavior<ConnectionCommand> closed() {
        close(why);
        services.connections().closed(peer, flow, entities);
        services.onionMessages().ifPresent(relay -> relay.closed(peer));
        services.storage().ifPresent(storage -> storage.closed(peer));
        if (initialised) {
            early.stream().flatMap(undelivered -> afterClose(undelivered.message()).stream())
                    .takeWhile(_ -> flow.admitsAfterClose(services.connections().lastWords()))
                    .forEach(entities.peer(peer.nodeId())::tell);
            entities.peer(peer.nodeId()).tell(new PeerCommand.Disconnected(getContext().getSelf(), why));
            services.connections().left(peer.nodeId(), entities, unanswered > 0);
        }
        return this;
    }

    /** An error still counts then, and so does channel_reestablish: its numbers may prove that we have lost data. */
    private Optional<PeerCommand> afterClose(Message undelivered) {
        return switch (undelivered) {
            case ChannelReestablish numbers ->
                Optional.of(new PeerCommand.Unrouted(getContext().getSelf(), numbers.bare()));
            case ErrorMessage error -> Optional.of(failed(error));
            default -> Optional.empty();
        };
    }

    private PeerCommand.Failed failed(ErrorMessage error) {
        return new PeerCommand.Failed(getContext().getSelf(), error.channelId(), PeerText.of(error.data()));
    }

    private void received(ConnectionCommand.Received received) {
        Message message = received.message();
        int bytes = Intake.bytes(received, receivedBytes);
        int kilobytes = 1 + bytes / 1_024;
        receivedBytes = received.end();
        presence.heard();
        if (initialised && message instanceof OnionMessage onion
                && services.onionMessages().filter(relay -> relay.received(peer, onion)).isEmpty()) {
            throttle(bytes);
            return;
        }
        peer.queued(-bytes);
        switch (message) {
            case Message any when !initialised -> first(any);
            case Init again -> refuse("init was sent twice");
            case Ping ping when ping.numPongBytes() < NO_PONG -> answer(new Pong(ping.numPongBytes()));
            case Ping silent -> { }
            case Pong pong -> presence.pong(it -> it.tell(new ChannelCommand.PeerIsThere(getContext().getSelf())));
            case Warning warning -> warned(warning);
            case ErrorMessage error -> {
                log.log("peer {} refuses or fails channel {}: {}", peer.nodeId(), error.channelId(),
                        PeerText.of(error.data()));
                forChannels(error, kilobytes);
            }
            case GossipMessage gossip -> services.gossip().tell(
                    new GossipCommand.FromPeer(getContext().getSelf(), peer.nodeId(), gossip));
            case ChannelMessage channel -> forChannels(channel, kilobytes);
            case OnionMessage relayed -> { }
            case PeerStorage blob -> services.storage().ifPresent(storage -> storage.received(peer, blob));
            case PeerStorageRetrieval ours -> services.storage().ifPresent(storage -> storage.received(peer, ours));
            case UnknownMessage unknown -> services.connections().heard(peer, unknown);
        }
    }

    /** Even to decrypt and drop them costs a core, if they are read as fast as they come. */
    private void throttle(int bytes) {
        if (droppedBytes == 0) {
            timers.startSingleTimer(new ConnectionCommand.ThrottleOver(), THROTTLE);
        }
        droppedBytes += bytes;
    }

    /** Nothing may come before init, and what it says may be reason to part (BOLT 1, "The init Message"). */
    private void first(Message message) {
        if (message instanceof Init init) {
            InitMessages.refusal(init, services).or(() -> services.connections().refusal(peer))
                    .ifPresentOrElse(this::refuse, () -> begin(init));
        } else {
            refuse("expected init, got a message of type " + message.type());
        }
    }

    private void begin(Init init) {
        initialised = true;
        timers.startTimerWithFixedDelay(HEARTBEAT, new ConnectionCommand.Heartbeat(), services.heartbeat());
        services.connections().opened(peer);
        services.onionMessages().ifPresent(relay -> relay.connected(peer, init.features()));
        connected = new PeerCommand.Connected(getContext().getSelf(), InitMessages.kept(init.features()),
                InitMessages.channelFeatures(init.features(), services.features()),
                PeerCommand.Address.of(peer.remote()), peer.incoming());
        ActorRef<ConnectionCommand> self = getContext().getSelf();
        CompletionStage<Void> returned = services.storage().map(storage -> storage.connected(peer, init.features()))
                .orElse(CompletableFuture.completedStage(null));
        introduced = services.turn(peer, () -> returned.thenRun(() -> self.tell(new ConnectionCommand.Introduce())));
        boolean queries = services.shareQueries(init);
        services.gossip().tell(new GossipCommand.PeerConnected(getContext().getSelf(), peer.nodeId(), queries));
    }

    /** The peer's entity may be on its way to another member, or its process dead and not yet known to be. */
    private void introduce() {
        if (attached && unanswered < MAX_EARLY) {
            return;
        }
        if (introductions++ == MAX_INTRODUCTIONS) {
            close("the peer's entity does not answer");
        } else {
            entities.peer(peer.nodeId()).tell(connected);
            timers.startSingleTimer("introduce", new ConnectionCommand.Introduce(), INTRODUCE_AGAIN);
        }
    }

    private void forChannels(Message message, int kilobytes) {
        if (attached) {
            route(message, kilobytes);
        } else {
            early.add(new Early(message, kilobytes));
            unanswered += kilobytes;
        }
        pauseIfFull();
    }

    private void attach(ConnectionCommand.Attach attach) {
        unanswered = flow.isNewAcknowledgement(introductions) ? 0 : unanswered;
        if (attached) {
            return;
        }
        introduced.run();
        if (!services.connections().admits(peer, !attach.routes().isEmpty())) {
            refuse("no room for more nodes without a channel");
            return;
        }
        getContext().watchWith(attach.peer(), new ConnectionCommand.Gone());
        routes.putAll(attach.routes());
        attached = true;
        early.forEach(waiting -> route(waiting.message(), waiting.kilobytes()));
        early.clear();
    }

    /** A channel is awake. If it could not be read when it was told of the connection, it knows nothing of it. */
    private void route(ConnectionCommand.Route route) {
        routes.put(route.channelId(), route.ref());
        sequences.channelStarted(route.ref());
        takeStockSoon();
    }

    /** Once for all channels that give reason meanwhile: each is asked. */
    private void takeStockSoon() {
        if (!timers.isTimerActive(STOCK)) {
            timers.startSingleTimer(STOCK, new ConnectionCommand.TakeStock(), HEARD_WITHIN);
        }
    }

    private void route(Message received, int kilobytes) {
        ActorRef<ConnectionCommand> self = getContext().getSelf();
        if (!(received instanceof ChannelMessage message)) {
            PeerCommand.Failed error = failed((ErrorMessage) received);
            sequences.rememberError(new ChannelCommand.LastError(self, error.channelId(), error.text()), routes);
            passOn(error, kilobytes);
            takeStockSoon();
            return;
        }
        ChannelRef ref = routes.get(message.channelId());
        if (ref != null) {
            toChannel(ref, message, kilobytes);
        } else if (message instanceof OpenChannel open) {
            passOn(new PeerCommand.Opening(self, open), kilobytes);
        } else {
            passOn(new PeerCommand.Unrouted(self, message), kilobytes);
        }
    }

    private void toChannel(ChannelRef ref, ChannelMessage message, int kilobytes) {
        // A refused message uses up its number, so that the channel accepts none of the later ones.
        long number = sequences.nextToChannel(ref);
        if (flow.admitsToChannel(kilobytes)) {
            flow.sent(ref, kilobytes);
            entities.channel(ref).tell(new ChannelCommand.FromPeer(getContext().getSelf(), number, message));
        } else {
            flow.sent(ref, 0);
            peer.close("nodes without a channel say too much");
        }
    }

    /** What is for no channel. The entity answers an introduction that it knows: then it has dealt with all before. */
    private void passOn(PeerCommand message, int kilobytes) {
        if (!flow.admitsOutsideWindow()) {
            peer.close("nodes without a channel say too much");
            return;
        }
        entities.peer(peer.nodeId()).tell(message);
        boolean asked = unanswered >= MAX_EARLY;
        unanswered += kilobytes;
        if (!asked && unanswered >= MAX_EARLY) {
            introductions = 0;
            introduce();
            pauseIfFull();
        }
    }

    /** The channel that it is about may have a better proposal. */
    private void warned(Warning warning) {
        String text = PeerText.of(warning.data());
        log.log("peer {} warns: {}", peer.nodeId(), text);
        ChannelRef ref = routes.get(warning.channelId());
        if (ref != null && sequences.acceptWarning(ref)) {
            entities.channel(ref).tell(new ChannelCommand.Tell(new Command.PeerWarning(text)));
        }
    }

    private void fromChannel(ConnectionCommand.FromChannel from) {
        if (!sequences.acceptFromChannel(from.ref(), from.number())) {
            // The peer must not hear what comes after without what came before.
            peer.close("messages of a channel were lost inside this node");
            return;
        }
        logIfError(from.message());
        if (flow.isBacklogTooLarge(peer.unflushedBytes())) {
            peer.close("the peer does not read what its channels say");
        } else {
            batches.send(from.ref(), from.message(), peer);
        }
    }

    private void speaks(ConnectionCommand.Speaks speaks) {
        services.connections().isThere(speaks.ref());
        sequences.register(speaks.ref(), speaks.channel()).ifPresent(getContext()::unwatch);
        getContext().watchWith(speaks.channel(), new ConnectionCommand.Gone());
    }

    private void leaves(ChannelRef ref) {
        flow.channelEnded(ref);
        sequences.remove(ref).ifPresent(getContext()::unwatch);
        routes.values().removeIf(ref::equals);
        services.connections().channelEnded(peer);
    }

    private void counted(ConnectionCommand.Counted counted) {
        flow.acknowledged(counted.ref(), counted.consumed());
        if (!sequences.confirm(counted)) {
            peer.close("messages of a channel were lost inside this node");
        }
    }

    private void resumeIfRoom() {
        if (paused && attached && flow.hasRoom() && unanswered < MAX_EARLY) {
            paused = false;
            readOn();
        }
    }

    private void readOn() {
        if (!paused && answers.isEmpty()) {
            presence.heard();
            peer.resumeReading();
        }
    }

    private void pauseIfFull() {
        if (!paused && (flow.isFull() || unanswered >= MAX_EARLY)) {
            paused = true;
            peer.pauseReading();
            if (flow.isFull()) {
                getContext().getSelf().tell(new ConnectionCommand.TakeStock()); // behind what was read already
            } else {
                takeStockSoon(); // or a few words for no channel would buy a message to each
            }
        }
    }

    /** A peer that says nothing between two heartbeats is asked; one that does not answer either is gone. */
    private void heartbeat() {
        if (!initialised) {
            refuse("no init in time");
        } else {
            presence.gone(!paused && answers.isEmpty()).ifPresent(peer::close);
        }
        log.heartbeat();
        takeStock();
    }

    /** What else heartbeats are for: has each channel heard all that was sent to it, and we all that it has said? */
    private void takeStock() {
        sequences.audit(getContext().getSelf(), (ref, message) -> entities.channel(ref).tell(message));
    }

    private void logIfError(Message sent) {
        if (sent instanceof ErrorMessage error) {
            log.log("refused or failed channel {} of peer {}: {}", error.channelId(), peer.nodeId(),
                    PeerText.of(error.data()));
        }
    }

    private void answer(Message answer) {
        logIfError(answer);
        boolean before = answers.isEmpty();
        answers.add(answer);
        if (answers.isHopeless()) {
            refuse("you do not read the answers that you ask for");
        } else if (before && !answers.isEmpty()) {
            peer.pauseReading();
            timers.startTimerWithFixedDelay(ANSWERS, new ConnectionCommand.AnswerAgain(), ANSWER_AGAIN);
        }
    }

    private void answerAgain() {
        answers.sendWhatIsRead();
        if (answers.isHopeless()) {
            refuse("you do not read the answers that you ask for");
        } else if (answers.isEmpty()) {
            timers.cancel(ANSWERS);
            readOn();
        }
    }

    /** That puts off the heartbeat, with many channels each time. */
    private void ask(ActorRef<ChannelCommand> channel) {
        if (presence.ask(channel)) {
            timers.startTimerWithFixedDelay(HEARTBEAT, new ConnectionCommand.Heartbeat(), services.heartbeat());
            log.heartbeat();
            takeStockSoon();
        }
    }

    private void refuse(String reason) {
        log.log("closing the connection to {}: {}", peer.nodeId(), reason);
        peer.send(Warning.ofConnection(reason));
        peer.close(reason);
    }
}
