package lnhub.node.transport;

import static lnhub.node.transport.RecordingPeer.next;
import static lnhub.node.transport.RecordingPeer.secret;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import com.typesafe.config.ConfigFactory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import lnhub.actors.messages.Entities;
import lnhub.actors.peer.ConnectionActor;
import lnhub.actors.peer.ConnectionServices;
import lnhub.actors.peer.Connections;
import lnhub.actors.peer.InitMessages;
import lnhub.actors.peer.Intake;
import lnhub.actors.peer.PeerConnection;
import lnhub.actors.peer.Transport;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.Ping;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A peer with one small channel is no stranger, and what its connections hold is not counted. A new one ends the one
 * before, but only when the peer's entity has heard of it, and then with five seconds for last words that are not read.
 */
@Timeout(120)
class ManyConnectionsOfOnePeerTest {
    private static final int CONNECTIONS = 100;
    private static final int LONG = 65_000;
    private static final Duration SOON = Duration.ofSeconds(60);

    private final ActorTestKit kit = ActorTestKit.create(ConfigFactory.parseString("""
            akka.actor.provider = cluster
            akka.coordinated-shutdown.run-by-actor-system-terminate = off
            akka.actor.testkit.typed { default-timeout = 60 s, system-shutdown-default = 60 s }
            akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
            """));
    private final Connections connections = new Connections(anybody -> true);
    private final BlockingQueue<PeerConnection> opened = new LinkedBlockingQueue<>();
    private final List<RawPeer> sockets = new ArrayList<>();
    private final LightningTransport hub =
            new LightningTransport(secret(2), this::accept, RecordingPeer.SETTINGS, new SecureRandom());

    @AfterEach
    void close() throws IOException {
        for (RawPeer socket : sockets) {
            socket.close();
        }
        hub.close();
        kit.shutdownTestKit();
    }

    private Transport.Inbound accept(PeerConnection connection) {
        ConnectionServices services = new ConnectionServices(InitMessages.OURS, Bytes32.ZEROES,
                kit.system().ignoreRef(), Duration.ofHours(1), connections, (peer, introduce) -> () -> { });
        opened.add(connection);
        return new Intake(connection, connections, kit.spawn(
                ConnectionActor.create(connection, services, new Entities(ClusterSharding.get(kit.system())))));
    }

    @Test
    void theyHoldLittleTogetherAndItMayConnectAgainWhenTheyHaveEnded() throws Exception {
        ClusterSharding.get(kit.system()).init(Entity.of(Entities.PEER, entity -> Behaviors.ignore()));
        InetSocketAddress address = hub.listen("127.0.0.1", 0);
        TestProbe<Void> probe = kit.createTestProbe();
        List<PeerConnection> all = new ArrayList<>();
        for (int i = 0; i < CONNECTIONS; i++) {
            PeerConnection last = asksAndDoesNotRead(address);
            all.add(last);
            probe.awaitAssert(SOON, Duration.ofMillis(5), () -> assertThat(!last.isOpen() || last.bytesSent() > LONG)
                    .isTrue());
        }
        all.forEach(connection -> connection.close("it connects too often"));

        long held = all.stream().mapToLong(PeerConnection::unflushedBytes).sum();
        assertThat(held - hub.strangersBytes()).as("bytes that nobody counts").isLessThan(2 << 20);

        for (RawPeer socket : sockets) {
            socket.close();
        }
        probe.awaitAssert(SOON, () -> assertThat(connections.isEmpty()).isTrue());
        asksAndDoesNotRead(address);
        probe.awaitAssert(SOON, () -> assertThat(connections.isEmpty()).isFalse());
    }

    private PeerConnection asksAndDoesNotRead(InetSocketAddress address) throws Exception {
        RawPeer peer = new RawPeer(address);
        sockets.add(peer);
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        said.write(peer.actThree(secret(3), secret(2).publicKey()));
        said.write(peer.frame(new Init(InitMessages.OURS, List.of(), TlvStream.EMPTY)));
        for (int i = 0; i < 100; i++) {
            said.write(peer.frame(new Ping(LONG, 0)));
        }
        peer.send(said.toByteArray());
        return next(opened);
    }
}
