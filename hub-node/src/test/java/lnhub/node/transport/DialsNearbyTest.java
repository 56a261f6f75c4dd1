package lnhub.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import lnhub.protocol.crypto.PublicKey;
import org.junit.jupiter.api.Test;

/**
 * Whoever has begun a channel is dialled where he says that he is, also at the port of the hub's own bitcoind. That
 * keeps each connection while it waits for a request, and ends at the next block when it has no file descriptors left.
 */
class DialsNearbyTest {
    private static final int DIALS = 100;
    private static final int MOST = 16;
    private static final int WITHIN_SECONDS = 20;
    private static final PublicKey PEER = RecordingPeer.secret(3).publicKey();
    private static final TransportSettings PATIENT = new TransportSettings(Duration.ofHours(1),
            Duration.ofSeconds(5), 16, 16, 16, 1 << 20, 1 << 20, 1);

    @Test
    void aServiceBesideTheHubGetsFewConnectionsAndOthersAreDialledMeanwhile() throws Exception {
        LightningTransport hub = new LightningTransport(RecordingPeer.secret(2), connection -> null, PATIENT,
                new SecureRandom());
        try (ServerSocket bitcoind = listening(); ServerSocket honest = listening()) {
            CountDownLatch refused = new CountDownLatch(DIALS - MOST);
            for (int i = 0; i < DIALS; i++) {
                hub.dialAgain(PEER, i % 2 == 0 ? "127.0.0.1" : "localhost", bitcoind.getLocalPort())
                        .whenComplete((connection, failure) -> refused.countDown());
            }
            assertThat(refused.await(WITHIN_SECONDS, TimeUnit.SECONDS)).as("all but a few are refused").isTrue();
            for (int i = 0; i < 2 * MOST; i++) {
                var dialled = hub.dialAgain(PEER, "127.0.0.1", honest.getLocalPort()).toCompletableFuture();
                try (Socket accepted = honest.accept()) {
                    assertThat(accepted.getInputStream().read()).as("act one").isZero();
                }
                assertThat(dialled).failsWithin(Duration.ofSeconds(WITHIN_SECONDS));
            }
        } finally {
            hub.close();
        }
    }

    /** From a container of Podman the machine itself, with its bitcoind, is always at the first of these. */
    @Test
    void aLinkLocalAddressIsNearbyToo() {
        for (String host : List.of("169.254.1.2", "fe80::1")) {
            DialsNearby nearby = new DialsNearby();
            InetSocketAddress bitcoind = new InetSocketAddress(InetAddress.ofLiteral(host), 8332);
            long admitted = IntStream.range(0, DIALS)
                    .filter(_ -> nearby.admits(bitcoind, new CompletableFuture<>())).count();
            assertThat(admitted).as(host).isEqualTo(MOST);
        }
    }

    private static ServerSocket listening() throws IOException {
        ServerSocket socket = new ServerSocket(0, DIALS, InetAddress.ofLiteral("127.0.0.1"));
        socket.setSoTimeout(WITHIN_SECONDS * 1_000);
        return socket;
    }
}
