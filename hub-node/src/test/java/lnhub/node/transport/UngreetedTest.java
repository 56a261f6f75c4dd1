package lnhub.node.transport;

import static lnhub.node.transport.RecordingPeer.SETTINGS;
import static lnhub.node.transport.RecordingPeer.next;
import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import lnhub.actors.peer.PeerConnection;
import lnhub.actors.wakeup.Ungreeted;
import lnhub.protocol.wire.Ping;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Alice dials Bob, who lets her wait behind the handshake. */
@Timeout(300)
class UngreetedTest {
    private final RecordingPeer alice = new RecordingPeer(1, SETTINGS);
    private final RecordingPeer bob = new RecordingPeer(2, SETTINGS);
    private final BlockingQueue<Runnable> waiting = new LinkedBlockingQueue<>();
    private final BlockingQueue<Runnable> givenUp = new LinkedBlockingQueue<>();
    private final LightningTransport door = new LightningTransport(bob.key, connection ->
            new Ungreeted(connection, () -> bob.opened(connection), greet -> {
                waiting.add(greet);
                return () -> givenUp.add(greet);
            }), SETTINGS, new SecureRandom());
    private PeerConnection fromAlice;

    @BeforeEach
    void dialAndSpeak() throws Exception {
        fromAlice = alice.transport.dial(bob.nodeId(), "127.0.0.1", door.listen("127.0.0.1", 0).getPort())
                .toCompletableFuture().get(60, TimeUnit.SECONDS);
        fromAlice.send(new Ping(1, 0));
    }

    @AfterEach
    void close() {
        alice.close();
        door.close();
        bob.close();
    }

    @Test
    void whatSheHasSaidMeanwhileIsHeardInOrderOnceSheIsGreeted() throws Exception {
        Runnable greet = next(waiting);
        fromAlice.send(new Ping(2, 0));
        assertThat(bob.opened).isEmpty();
        greet.run();
        fromAlice.send(new Ping(3, 0));

        for (int number = 1; number <= 3; number++) {
            assertThat(next(bob.messages)).isEqualTo(new Ping(number, 0));
        }
        fromAlice.close("enough");
        next(bob.closed);
    }

    @Test
    void nothingBeginsForAConnectionThatHasEnded() throws Exception {
        Runnable greet = next(waiting);
        door.close();
        next(givenUp);
        greet.run();

        assertThat(bob.opened).isEmpty();
        assertThat(bob.closed).isEmpty();
    }
}
