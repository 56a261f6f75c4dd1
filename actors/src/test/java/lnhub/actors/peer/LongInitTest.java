package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.node.NodeRegistry;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.MessageCodec;
import lnhub.protocol.wire.Ping;
import lnhub.protocol.wire.Pong;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateFee;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A connection introduces itself once a second until the peer's entity answers. One that waits for the journal keeps
 * all that, and in another process each is a copy.
 */
@Timeout(300)
class LongInitTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int INTRODUCTIONS = 30;
    /** What the guide says that an entity which waits for the database may hold for a stranger. */
    private static final int PROMISED_BYTES = 200 * 1024;

    private final BlockingQueue<Object> socket = new LinkedBlockingQueue<>();
    private ActorSystem<Void> system;
    private ActorTestKit kit;
    private TestProbe<PeerCommand> entity;

    @BeforeEach
    void start() throws Exception {
        system = TestClusters.ofOne();
        kit = ActorTestKit.create(system);
        entity = kit.createTestProbe();
        ClusterSharding.get(system).init(Entity.of(Entities.PEER, peer -> Behaviors.receiveMessage(message -> {
            entity.ref().tell(message);
            return Behaviors.same();
        })));
    }

    @AfterEach
    void stop() {
        ActorTestKit.shutdown(system);
    }

    private ActorRef<ConnectionCommand> stranger(Features features) throws Exception {
        ConnectionServices services = new ConnectionServices(InitMessages.OURS, Bytes32.ZEROES, system.ignoreRef(),
                Duration.ofHours(1), new Connections(peer -> false), (peer, introduce) -> {
                    introduce.run();
                    return () -> { };
                });
        ActorRef<ConnectionCommand> connection = kit.spawn(ConnectionActor.create(
                new FakeSocket(PeerFixture.PEER, socket, () -> 0), services,
                new Entities(ClusterSharding.get(system))));
        byte[] init = MessageCodec.encode(new Init(features, List.of(), TlvStream.EMPTY));
        connection.tell(new ConnectionCommand.Received(MessageCodec.decode(init, 0, init.length), init.length));
        return connection;
    }

    private List<Features> introducedWith(Features features) throws Exception {
        ActorRef<ConnectionCommand> connection = stranger(features);
        for (int second = 1; second < INTRODUCTIONS; second++) {
            connection.tell(new ConnectionCommand.Introduce());
        }
        return entity.receiveSeveralMessages(INTRODUCTIONS, SOON).stream()
                .map(message -> ((PeerCommand.Connected) message).features()).toList();
    }

    @Test
    void theLongestInitDoesNotPileUpWhereTheEntityWaits() throws Exception {
        KryoCodec codec = new KryoCodec(NodeRegistry.create());
        List<Features> told = introducedWith(InitMessages.OURS.or(Features.of(65_000 * 8 - 1)));
        assertThat(told.stream().mapToInt(features -> codec.encode(features).length).sum())
                .as("bytes that wait for one stranger").isLessThan(PROMISED_BYTES);
        assertThat(told).allMatch(features -> features.supports(Features.ANCHORS));
    }

    /** Else he says 64 KB a second however far the queue to his entity's process is behind, and so do thousands. */
    @Test
    void theAnswerToARepeatedIntroductionIsNoCreditForWhatWasSaidSince() throws Exception {
        ActorRef<ConnectionCommand> connection = stranger(InitMessages.OURS);
        connection.tell(new ConnectionCommand.Introduce());
        entity.receiveSeveralMessages(2, SOON);
        ConnectionCommand answer = new ConnectionCommand.Attach(Map.of(), entity.ref());
        connection.tell(answer);
        connection.tell(new ConnectionCommand.Received(new UpdateFee(Bytes32.ZEROES, 1, TlvStream.EMPTY), 66_000));
        assertThat(socket.take()).isInstanceOf(Init.class);
        assertThat(socket.take()).isEqualTo("pause");

        connection.tell(answer);
        connection.tell(new ConnectionCommand.Received(new Ping(1, 0), 66_040));
        assertThat(socket.take()).as("he is not read again: his entity has heard nothing yet").isEqualTo(new Pong(1));

        for (int asked = 0; asked < INTRODUCTIONS; asked++) {
            connection.tell(answer);
        }
        assertThat(socket.take()).isEqualTo("resume");
    }

    /** The highest that lnd knows. */
    @Test
    void allThatRealNodesOfferIsTold() throws Exception {
        Features features = InitMessages.OURS.or(Features.of(2_025));
        assertThat(introducedWith(features)).containsOnly(features);
    }
}
