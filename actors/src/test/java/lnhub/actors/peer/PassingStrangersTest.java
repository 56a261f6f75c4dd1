package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Whoever says init has an entity read from the journal, and may leave at once and come back under another name. No
 * limit of connections counts him then, and handshakes can be faster than the journal.
 */
@Timeout(300)
class PassingStrangersTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final PublicKey WITH_CHANNEL = name(0);

    private final Set<PublicKey> introduced = ConcurrentHashMap.newKeySet();
    /** What entities that are still being read will answer when they are. */
    private final BlockingQueue<PeerCommand.Query> waiting = new LinkedBlockingQueue<>();
    private ActorSystem<Void> system;
    private ActorTestKit kit;
    private TestProbe<Void> ends;
    private ConnectionServices services;

    @BeforeEach
    void start() throws Exception {
        system = TestClusters.ofOne();
        kit = ActorTestKit.create(system);
        ends = kit.createTestProbe();
        ClusterSharding.get(system).init(Entity.of(Entities.PEER, entity -> Behaviors.receiveMessage(message -> {
            if (message instanceof PeerCommand.Query query) {
                waiting.add(query);
            }
            return Behaviors.same();
        })));
        services = new ConnectionServices(InitMessages.OURS, Bytes32.ZEROES, system.ignoreRef(), Duration.ofHours(1),
                new Connections(WITH_CHANNEL::equals), (peer, introduce) -> {
                    introduced.add(peer);
                    introduce.run();
                    return () -> { };
                });
    }

    @AfterEach
    void stop() {
        ActorTestKit.shutdown(system);
    }

    private static PublicKey name(int number) {
        return PrivateKey.wrap(Hashes.sha256(ByteBuffer.allocate(4).putInt(number).array()).toArray()).publicKey();
    }

    /** @return whether its entity was woken */
    private boolean comesAndGoes(PublicKey peer) {
        ActorRef<ConnectionCommand> connection = kit.spawn(ConnectionActor.create(
                new FakeSocket(peer, new LinkedBlockingQueue<>(), () -> 0), services,
                new Entities(ClusterSharding.get(system))));
        connection.tell(new ConnectionCommand.Received(new Init(InitMessages.OURS, List.of(), TlvStream.EMPTY), 100));
        connection.tell(new ConnectionCommand.Closed("it has left"));
        ends.expectTerminated(connection, SOON);
        return introduced.contains(peer);
    }

    @Test
    void onlySoManyWaitForTheJournalWhenTheyHaveLeft() throws Exception {
        int strangers = 0;
        while (comesAndGoes(name(++strangers))) {
            assertThat(strangers).as("entities that wait to be read").isLessThan(1_200);
        }
        assertThat(comesAndGoes(WITH_CHANNEL)).isTrue();

        for (int read = 0; read < 10; read++) {
            waiting.poll(SOON.toSeconds(), TimeUnit.SECONDS).replyTo()
                    .tell(PeerCommand.Status.of(Optional.empty(), 0, 0));
        }
        PublicKey next = name(strangers);
        ends.awaitAssert(SOON, () -> assertThat(comesAndGoes(next)).isTrue());
    }
}
