package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.news.Feed;
import lnhub.actors.node.NodeRegistry;
import lnhub.persistence.kryo.AkkaKryoSerializer;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.Ping;
import lnhub.protocol.wire.Pong;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UnknownMessage;
import lnhub.protocol.wire.UpdateFee;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * All that goes from one process to another shares one queue, which drops what finds it full. A message that a channel
 * misses ends the connection of its peer, for all of his channels.
 */
@Tag("proof")
@Timeout(300)
class CrowdBetweenProcessesTest {
    private static final Duration SOON = Duration.ofSeconds(45);
    private static final ChannelRef CHANNEL = new ChannelRef(Hashes.sha256(new byte[] {1}));
    /** Anybody gets a channel for an open_channel. */
    private static final Bytes32 BEGUN_ID = Hashes.sha256(new byte[] {2});
    private static final ChannelRef BEGUN = new ChannelRef(BEGUN_ID);
    private static final int STRANGERS = 1_000;
    private static final int WITH_CHANNEL = -1;

    private final AtomicInteger heard = new AtomicInteger();
    private final AtomicInteger introduced = new AtomicInteger();
    private final ActorSystem<Void> host = process("host");
    private final ActorSystem<Void> door = process("door");
    private final Entities entities = new Entities(ClusterSharding.get(door));
    private final ConnectionServices services = new ConnectionServices(InitMessages.OURS, Bytes32.ZEROES,
            door.ignoreRef(), Duration.ofHours(1), new Connections(name(WITH_CHANNEL)::equals),
            (peer, introduce) -> {
                introduce.run();
                return introduced::incrementAndGet;
            });

    private int connections;

    private static PublicKey name(int number) {
        return PrivateKey.wrap(Hashes.sha256(Integer.toString(number).getBytes()).toArray()).publicKey();
    }

    private ActorSystem<Void> process(String role) {
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "hub", ActorSystemSetup.create(
                BootstrapSetup.create(TestClusters.config("akka.cluster.roles = [" + role + "]")),
                AkkaKryoSerializer.setup(NodeRegistry.create())));
        ClusterSharding.get(system).init(Entity.of(Entities.PEER, entity -> Behaviors.receive((own, message) -> {
            if (message instanceof PeerCommand.Connected connected) {
                connected.connection().tell(new ConnectionCommand.Attach(Map.of(BEGUN_ID, BEGUN), own.getSelf()));
            } else if (message instanceof PeerCommand.Query query) {
                query.replyTo().tell(PeerCommand.Status.of(Optional.empty(), 0, 0));
            }
            return Behaviors.same();
        })).withRole("host"));
        ClusterSharding.get(system).init(Entity.of(Entities.CHANNEL, entity -> Behaviors.receiveMessage(message -> {
            if (message instanceof ChannelCommand.Tick) {
                heard.incrementAndGet();
            }
            return Behaviors.same();
        })).withRole("host"));
        return system;
    }

    @AfterEach
    void stop() {
        ActorTestKit.shutdown(door, SOON);
        ActorTestKit.shutdown(host, SOON);
    }

    /** The channel is told something whenever one of them has been heard out. */
    private ActorRef<ConnectionCommand> stranger(int name) {
        Queue<Object> socket = new ConcurrentLinkedQueue<>() {
            @Override
            public boolean add(Object asked) {
                if (asked instanceof Pong) {
                    entities.channel(CHANNEL).tell(new ChannelCommand.Tick());
                }
                return true;
            }
        };
        ActorRef<ConnectionCommand> connection = door.systemActorOf(ConnectionActor.create(
                new FakeSocket(name(name), socket, () -> 0), services, entities),
                "connection-" + connections++, Props.empty());
        connection.tell(new ConnectionCommand.Received(new Init(InitMessages.OURS, List.of(), TlvStream.EMPTY), 0));
        return connection;
    }

    @Test
    void aChannelMissesNothingWhileStrangersSayAllThatTheirMailboxesHold() {
        missesNothingWhileEachSays(400, new ErrorMessage(Bytes32.ZEROES, Bytes.EMPTY));
    }

    @Test
    void norWhileTheySayItToChannelsThatTheyHaveOnlyBegun() {
        missesNothingWhileEachSays(320, new UpdateFee(BEGUN_ID, 1_000, TlvStream.EMPTY));
    }

    /** He waits for no answer, so neither the credit of a connection nor his entity slows him. */
    @Test
    void norWhileOnePeerWithAChannelComesSaysAllThatAndGoes() {
        TestProbe<Void> probe = joined();
        heard.set(0);
        int rounds = 250;
        for (int round = 0; round < rounds; round++) {
            List<ActorRef<ConnectionCommand>> few = IntStream.range(0, 8).mapToObj(i -> stranger(WITH_CHANNEL))
                    .toList();
            for (ActorRef<ConnectionCommand> connection : few) {
                for (int i = 0; i < 320; i++) {
                    connection.tell(new ConnectionCommand.Received(new ErrorMessage(BEGUN_ID, Bytes.EMPTY), 0));
                }
                connection.tell(new ConnectionCommand.Closed("closed by the peer"));
            }
            few.forEach(connection -> probe.expectTerminated(connection, SOON));
            entities.channel(CHANNEL).tell(new ChannelCommand.Tick());
        }

        probe.awaitAssert(SOON, () -> assertThat(heard).as("messages that the channel has heard").hasValue(rounds));
        introduced.set(0);
        probe.awaitAssert(SOON, () -> {
            stranger(WITH_CHANNEL).tell(new ConnectionCommand.Closed("closed by the peer"));
            return assertThat(introduced).as("connections that were let in afterwards").hasPositiveValue();
        });
    }

    @Test
    void norWhileStrangersSpeakToAProgramThatListensInTheOtherProcess() {
        TestProbe<Void> probe = joined();
        KryoCodec codec = new KryoCodec(NodeRegistry.create());
        Feed.shared(host, "messages", PeerMessage.class, codec).listen(message -> { });
        Feed<PeerMessage> feed = Feed.shared(door, "messages", PeerMessage.class, codec);
        probe.awaitAssert(SOON, () -> assertThat(feed.isWanted()).isTrue());
        // From the feed, or the channel would be told before the queue has filled.
        PeerMessage mark = new PeerMessage(name(WITH_CHANNEL), 40_003, Bytes.EMPTY);
        feed.listen(message -> {
            if (message == mark) {
                entities.channel(CHANNEL).tell(new ChannelCommand.Tick());
            }
        });
        PeerMessages messages = new PeerMessages(services.connections(), feed::tell, () -> 0);

        heard.set(0);
        for (int stranger = 0; stranger < STRANGERS; stranger++) {
            PublicKey name = name(stranger);
            for (int i = 0; i < 600; i++) {
                messages.heard(name, new UnknownMessage(40_001, Bytes.EMPTY));
            }
            feed.tell(mark);
        }

        probe.awaitAssert(SOON, () -> assertThat(heard).as("messages that the channel has heard").hasValue(STRANGERS));
    }

    private TestProbe<Void> joined() {
        TestProbe<Void> probe = TestProbe.create(door);
        List.of(host, door).forEach(system -> Cluster.get(system).join(Cluster.get(host).selfAddress()));
        entities.channel(CHANNEL).tell(new ChannelCommand.Tick());
        entities.channel(BEGUN).tell(new ChannelCommand.Tick());
        probe.awaitAssert(SOON, () -> assertThat(heard).hasValue(2));
        return probe;
    }

    private void missesNothingWhileEachSays(int times, Message message) {
        TestProbe<Void> probe = joined();
        List<ActorRef<ConnectionCommand>> crowd = IntStream.range(0, STRANGERS).mapToObj(this::stranger).toList();
        probe.awaitAssert(SOON, () -> assertThat(introduced).hasValue(STRANGERS));

        heard.set(0);
        for (ActorRef<ConnectionCommand> stranger : crowd) {
            for (int i = 0; i < times; i++) {
                stranger.tell(new ConnectionCommand.Received(message, 0));
            }
            stranger.tell(new ConnectionCommand.Received(new Ping(1, 0), 0));
        }

        probe.awaitAssert(SOON, () -> assertThat(heard).as("messages that the channel has heard").hasValue(STRANGERS));
    }
}
