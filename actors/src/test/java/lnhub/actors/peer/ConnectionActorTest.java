package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.gossip.GossipCommand;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Command;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.Ping;
import lnhub.protocol.wire.Pong;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.Warning;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One connection between a socket, which is a fake here, and a peer's entity and channels, which are probes. */
@Tag("ci")
@Timeout(300)
class ConnectionActorTest {
    private static final Bytes32 CHAIN = Hashes.sha256(new byte[] {1});
    private static final Bytes32 CHANNEL_ID = Hashes.sha256(new byte[] {2});
    private static final Shutdown SOMETHING = new Shutdown(CHANNEL_ID, Bytes.EMPTY, TlvStream.EMPTY);
    /** Each test has a channel and a peer of its own: the connection of an earlier one may still be speaking. */
    private static final AtomicInteger TESTS = new AtomicInteger();
    private static final Map<String, TestProbe<ChannelCommand>> CHANNELS = new ConcurrentHashMap<>();
    private static final Map<String, TestProbe<PeerCommand>> PEERS = new ConcurrentHashMap<>();

    private static ActorSystem<Void> system;
    private static ActorTestKit kit;

    private final ChannelRef ref = new ChannelRef(Hashes.sha256(new byte[] {3, (byte) TESTS.incrementAndGet()}));
    private final PublicKey nodeId = PrivateKey.wrap(ref.value().toArray()).publicKey();
    private final TestProbe<ChannelCommand> channel = kit.createTestProbe();
    private final TestProbe<PeerCommand> peer = kit.createTestProbe();
    private final BlockingQueue<Object> socket = new LinkedBlockingQueue<>();
    private volatile boolean hasChannel = true;
    private final Connections connections = new Connections(anybody -> hasChannel);
    private final AtomicInteger turnsOver = new AtomicInteger();
    private volatile long bytesSent;
    private ActorRef<ConnectionCommand> connection;

    @BeforeAll
    static void startSystem() throws Exception {
        system = TestClusters.ofOne();
        kit = ActorTestKit.create(system);
        ClusterSharding sharding = ClusterSharding.get(system);
        sharding.init(Entity.of(Entities.CHANNEL, entity -> toldTo(CHANNELS.get(entity.getEntityId()))));
        sharding.init(Entity.of(Entities.PEER, entity -> toldTo(PEERS.get(entity.getEntityId()))));
    }

    private static <T> Behavior<T> toldTo(TestProbe<T> probe) {
        return Behaviors.receiveMessage(message -> {
            probe.ref().tell(message);
            return Behaviors.same();
        });
    }

    @AfterAll
    static void stopSystem() {
        ActorTestKit.shutdown(system);
    }

    @BeforeEach
    void start() throws Exception {
        CHANNELS.put(ref.toHex(), channel);
        PEERS.put(nodeId.toHex(), peer);
        ConnectionServices services = new ConnectionServices(InitMessages.OURS, CHAIN,
                kit.<GossipCommand>createTestProbe().ref(), Duration.ofHours(1), connections, (peer, next) -> {
                    next.run();
                    return turnsOver::incrementAndGet;
                });
        connection = kit.spawn(ConnectionActor.create(new FakeSocket(nodeId, socket, () -> bytesSent), services,
                new Entities(ClusterSharding.get(system))));
        Init init = new Init(InitMessages.OURS, List.of(CHAIN), TlvStream.EMPTY);
        connection.tell(new ConnectionCommand.Received(init, 0));
        peer.fishForMessage(Duration.ofSeconds(60), message -> message instanceof PeerCommand.Connected connected
                && connected.connection().equals(connection)
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore());
        assertThat(next()).isInstanceOf(Init.class);
    }

    private Object next() throws InterruptedException {
        return socket.poll(60, TimeUnit.SECONDS);
    }

    private ActorRef<PeerCommand> attach() {
        ActorRef<PeerCommand> entity = kit.spawn(Behaviors.ignore());
        connection.tell(new ConnectionCommand.Attach(Map.of(CHANNEL_ID, ref), entity));
        return entity;
    }

    private void hear(int messages) {
        for (int i = 0; i < messages; i++) {
            connection.tell(new ConnectionCommand.Received(SOMETHING, 0));
        }
    }

    private void heartbeat() {
        connection.tell(new ConnectionCommand.Heartbeat());
        connection.tell(new ConnectionCommand.Received(new Pong(0), 0));
    }

    private ChannelCommand.FromPeer heard() {
        return channel.expectMessageClass(ChannelCommand.FromPeer.class);
    }

    @Test
    void numbersArePassedOnThoughThePeerHangsUpBeforeItsEntityAnswers() {
        Message numbers = new ChannelReestablish(CHANNEL_ID, 3, 2, CHAIN, nodeId, TlvStream.EMPTY);
        connection.tell(new ConnectionCommand.Received(numbers, 0));
        connection.tell(new ConnectionCommand.Closed("the peer has hung up"));
        peer.fishForMessage(Duration.ofSeconds(5), told -> told instanceof PeerCommand.Unrouted
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore());
    }

    @Test
    void whatAChannelSaysGoesOutAsLongAsNothingIsMissing() throws Exception {
        attach();
        connection.tell(new ConnectionCommand.FromChannel(ref, 1, SOMETHING));
        connection.tell(new ConnectionCommand.FromChannel(ref, 2, SOMETHING));
        assertThat(List.of(next(), next())).containsOnly(SOMETHING);
        assertThat(turnsOver).as("whether the next peer has its turn").hasValue(1);
        connection.tell(new ConnectionCommand.FromChannel(ref, 4, SOMETHING));
        assertThat(next()).asString().startsWith("closed: messages of a channel were lost");
    }

    /** One for each time that the channel spoke: more would only fill its mailbox. */
    @Test
    void aWarningReachesTheChannelWhichItAnswers() throws Exception {
        attach();
        Warning warning = new Warning(CHANNEL_ID,
                Bytes.wrap("that is\ntoo little".getBytes(StandardCharsets.US_ASCII)));
        connection.tell(new ConnectionCommand.Received(warning, 0));
        hear(1);
        assertThat(heard().number()).isEqualTo(1);
        connection.tell(new ConnectionCommand.FromChannel(ref, 1, SOMETHING));
        assertThat(next()).isEqualTo(SOMETHING);
        connection.tell(new ConnectionCommand.Received(warning, 0));
        connection.tell(new ConnectionCommand.Received(warning, 0));
        hear(1);
        channel.expectMessage(new ChannelCommand.Tell(new Command.PeerWarning("that is?too little")));
        assertThat(heard().number()).isEqualTo(2);
    }

    @Test
    void bothEndsAreComparedWithEveryHeartbeatUntilTheyAgree() throws Exception {
        attach();
        hear(2);
        assertThat(List.of(heard().number(), heard().number())).containsExactly(1L, 2L);
        heartbeat();
        ChannelCommand.Count count = channel.expectMessageClass(ChannelCommand.Count.class);
        assertThat(count).isEqualTo(new ChannelCommand.Count(connection, 2));
        heartbeat();
        channel.expectMessage(count);
        connection.tell(new ConnectionCommand.Counted(ref, 0, 2));
        heartbeat();
        hear(1);
        assertThat(heard().number()).as("no more counting in between").isEqualTo(3);
        connection.tell(new ConnectionCommand.Counted(ref, 1, 3));
        Object last = next();
        while (last instanceof Message) {
            last = next();
        }
        assertThat(last).as("what the channel said last is missing").asString().startsWith("closed: messages");
    }

    /** Each question puts the heartbeat off, and of many channels there is always one with something to sign. */
    @Test
    void bothEndsAreComparedThoughTheHeartbeatIsPutOff() {
        attach();
        hear(2);
        assertThat(List.of(heard().number(), heard().number())).containsExactly(1L, 2L);
        connection.tell(new ConnectionCommand.AskPeer(kit.<ChannelCommand>createTestProbe().ref()));
        channel.expectMessage(Duration.ofSeconds(60), new ChannelCommand.Count(connection, 2));
    }

    /** It may not have been readable when it was told of the connection, and know nothing of what the peer has said. */
    @Test
    void aChannelThatWakesUpIsComparedSoon() {
        attach();
        hear(1);
        heard();
        connection.tell(new ConnectionCommand.Route(CHANNEL_ID, ref));
        channel.expectMessage(Duration.ofSeconds(60), new ChannelCommand.Count(connection, 1));
    }

    @Test
    void theConnectionEndsWithTheProcessOfAChannelOrOfThePeer() throws Exception {
        ActorRef<PeerCommand> entity = attach();
        ActorRef<ChannelCommand> ended = kit.spawn(Behaviors.<ChannelCommand>ignore());
        connection.tell(new ConnectionCommand.Speaks(ref, ended));
        connection.tell(new ConnectionCommand.Leaves(ref));
        ActorRef<ChannelCommand> speaking = kit.spawn(Behaviors.<ChannelCommand>ignore());
        connection.tell(new ConnectionCommand.Speaks(ref, speaking));
        kit.stop(ended);
        connection.tell(new ConnectionCommand.FromChannel(ref, 1, SOMETHING));
        assertThat(next()).as("one that has left may end").isEqualTo(SOMETHING);
        kit.stop(speaking);
        assertThat(next()).asString().startsWith("closed: a process");
        kit.stop(entity);
        assertThat(next()).asString().startsWith("closed: a process");
    }

    @Test
    void aChannelThatAsksForThePeerHearsOfItsPong() throws Exception {
        TestProbe<ChannelCommand> asking = kit.createTestProbe();
        attach();
        connection.tell(new ConnectionCommand.AskPeer(asking.ref()));
        assertThat(next()).isInstanceOf(Ping.class);
        asking.expectNoMessage(Duration.ofMillis(100));
        connection.tell(new ConnectionCommand.Received(new Pong(1), 0));
        asking.expectMessage(new ChannelCommand.PeerIsThere(connection));
        connection.tell(new ConnectionCommand.AskPeer(asking.ref()));
        assertThat(next()).isInstanceOf(Ping.class);
        connection.tell(new ConnectionCommand.Heartbeat());
        assertThat(next()).isEqualTo("closed: the peer does not answer pings");
    }

    /** It may have moved since. Its next incarnation watches nothing, and dials the peer only once it is awake. */
    @Test
    void thePeersEntityIsToldOfTheEndWhereverItLivesNow() {
        attach();
        connection.tell(new ConnectionCommand.Closed("the socket is closed"));
        peer.fishForMessage(Duration.ofSeconds(60), message -> message instanceof PeerCommand.Disconnected gone
                && gone.connection().equals(connection)
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore());
    }

    /** Some hundred strangers who read none of what they ask for would otherwise end the process. */
    @Test
    void aPeerIsAnsweredAsFastAsItReads() throws Exception {
        for (int i = 0; i < 100; i++) {
            connection.tell(new ConnectionCommand.Received(new Ping(65_000 + i, 0), 0));
        }
        List<Object> said = new ArrayList<>();
        do {
            said.add(next());
        } while (!"pause".equals(said.getLast()));
        assertThat(said).as("before it reads").hasSizeLessThan(5);
        while (!"resume".equals(said.getLast())) {
            bytesSent += said.getLast() instanceof Pong pong ? 38 + pong.ignoredLength() : 140_000;
            said.add(next());
        }
        assertThat(said).filteredOn(Pong.class::isInstance).containsExactlyElementsOf(
                IntStream.range(0, 100).mapToObj(i -> new Pong(65_000 + i)).toList());
    }

    /** Each weighs more in our memory than in his messages, however short it is. */
    @Test
    void whoAsksForTooMuchWithoutReadingIsParted() throws Exception {
        ErrorMessage unknown = new ErrorMessage(CHANNEL_ID, Bytes.EMPTY);
        for (int i = 0; i < 20_000; i++) {
            connection.tell(new ConnectionCommand.Received(new Ping(0, 0), 0));
            connection.tell(new ConnectionCommand.Send(unknown));
        }
        List<Object> said = new ArrayList<>();
        do {
            said.add(next());
        } while (!String.valueOf(said.getLast()).startsWith("closed: you do not read"));
        assertThat(said).hasSizeLessThan(5_000);
    }

    /** A connection costs a stranger nothing; a peer with a channel may know no other way to us than to dial. */
    @Test
    void whenManyAreConnectedThoseWithoutAChannelMakeRoom() throws Exception {
        ActorRef<PeerCommand> entity = kit.spawn(Behaviors.<PeerCommand>ignore());
        PublicKey other = TestStates.key(77);
        for (int i = 0; i < Connections.ROOM; i++) {
            TestConnection.of(other, i, true, i).openIn(connections);
        }
        connection.tell(new ConnectionCommand.Attach(Map.of(), entity));
        assertThat(List.of(next(), next())).last().asString().startsWith("closed: no room");
        assertThat(turnsOver).as("whether the next peer has its turn, though this one may not hang up").hasValue(1);
        connection.tell(new ConnectionCommand.Attach(Map.of(CHANNEL_ID, ref), entity));
        hear(1);
        assertThat(heard().number()).isEqualTo(1);
    }

    /** Whoever keeps thousands of connections and says nothing more would keep all new peers out. */
    @Test
    void whoHasBeenHereForLongestWithoutAChannelMakesRoomForTheNext() throws Exception {
        hasChannel = false;
        ActorRef<PeerCommand> entity = kit.spawn(Behaviors.<PeerCommand>ignore());
        connection.tell(new ConnectionCommand.Attach(Map.of(), entity));
        connection.tell(new ConnectionCommand.Heartbeat());
        connection.tell(new ConnectionCommand.Heartbeat());
        assertThat(next()).isInstanceOf(Ping.class);
        PublicKey other = TestStates.key(77);
        for (int i = 0; i < Connections.ROOM; i++) {
            TestConnection.of(other, i, true, i).openIn(connections);
        }
        start();
        connection.tell(new ConnectionCommand.Attach(Map.of(), entity));
        assertThat(next()).asString().startsWith("closed: others need the room");
        connection.tell(new ConnectionCommand.Received(new Ping(1, 0), 0));
        assertThat(next()).as("the next one stays").isEqualTo(new Pong(1));
    }

    /** Each may have 64 kB. The entity cannot answer while its process is dead or its journal away. */
    @Test
    void littleIsReadOfAPeerWhoseEntityHasNotAnswered() throws Exception {
        hear(100);
        assertThat(next()).isEqualTo("pause");
        attach();
        assertThat(next()).isEqualTo("resume");
        for (int i = 1; i <= 100; i++) {
            assertThat(heard().number()).isEqualTo(i);
        }
    }

    /** The same later: whoever opens a channel has it write, and the journal may be away then. */
    @Test
    void littleIsReadOfAPeerWhoseEntityAnswersNoMore() throws Exception {
        ActorRef<PeerCommand> entity = kit.spawn(Behaviors.<PeerCommand>ignore());
        connection.tell(new ConnectionCommand.Attach(Map.of(), entity));
        hear(100);
        assertThat(next()).isEqualTo("pause");
        peer.fishForMessage(Duration.ofSeconds(60), message -> message instanceof PeerCommand.Connected
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore());
        connection.tell(new ConnectionCommand.Attach(Map.of(), entity));
        assertThat(next()).isEqualTo("resume");
    }

    /** Its pong may have come long ago. */
    @Test
    void aPeerThatWasNotReadForLongHasTimeToBeHeard() throws Exception {
        attach();
        hear(4_096);
        assertThat(next()).isEqualTo("pause");
        connection.tell(new ConnectionCommand.Heartbeat());
        connection.tell(new ConnectionCommand.Heartbeat());
        assertThat(next()).isInstanceOf(Ping.class);
        connection.tell(new ConnectionCommand.Consumed(ref, 4_096));
        assertThat(next()).isEqualTo("resume");
        connection.tell(new ConnectionCommand.Heartbeat());
        connection.tell(new ConnectionCommand.Received(new Ping(1, 0), 0));
        assertThat(next()).isEqualTo(new Pong(1));
        for (int i = 0; i < 4_096; i++) {
            heard();
        }
        for (int i = 0; i < 4; i++) {
            channel.expectMessageClass(ChannelCommand.Count.class);
        }
    }

    @Test
    void aPeerIsNotReadWhileTooMuchOfItWaitsInTheNode() throws Exception {
        attach();
        hear(4_096);
        assertThat(next()).isEqualTo("pause");
        connection.tell(new ConnectionCommand.Consumed(ref, 2_048));
        connection.tell(new ConnectionCommand.Consumed(ref, 2_000));
        connection.tell(new ConnectionCommand.Consumed(ref, 2_049));
        assertThat(next()).isEqualTo("resume");
        for (int i = 0; i < 4_096; i++) {
            heard();
        }
        channel.expectMessageClass(ChannelCommand.Count.class);
    }
}
