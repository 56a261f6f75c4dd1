package lnhub.node.transport;

import static lnhub.node.transport.RecordingPeer.SETTINGS;
import static lnhub.node.transport.RecordingPeer.secret;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import lnhub.actors.peer.PeerConnection;
import lnhub.actors.peer.Transport;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.Ping;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Who is paused while his bytes stream in, as whoever floods us is. */
@Tag("ci")
@Timeout(300)
class PausedUnderFloodTest {
    /** Far more than the sockets of both ends hold. */
    private static final long MOST = 24L << 20;

    /** Pauses in the middle of what was just read, as the connection's actor does with whoever sends without end. */
    private record PausedAtFirstWord(PeerConnection connection) implements Transport.Inbound {
        @Override
        public void message(Message message) {
            connection.pauseReading();
        }

        @Override
        public void malformed(MalformedMessage why) {
            throw new AssertionError(why);
        }

        @Override
        public void closed(String why) {
            // When the test is over.
        }
    }

    @Test
    void whatIsNotReadStaysWithWhoeverSendsIt() throws Exception {
        try (LightningTransport hub = new LightningTransport(secret(2), PausedAtFirstWord::new, SETTINGS,
                new SecureRandom());
                RawPeer peer = new RawPeer(hub.listen("127.0.0.1", 0))) {
            peer.out.write(peer.actThree(secret(5), secret(2).publicKey()));
            AtomicLong taken = new AtomicLong();
            Thread flood = Thread.ofPlatform().daemon().start(() -> {
                try {
                    while (taken.get() < MOST) {
                        byte[] frame = peer.frame(new Ping(0, 60_000));
                        peer.out.write(frame);
                        taken.addAndGet(frame.length);
                    }
                } catch (IOException closed) {
                    // The test is over.
                }
            });
            flood.join(Duration.ofSeconds(5));
            assertThat(taken.get()).as("bytes taken from somebody who is not listened to").isLessThan(MOST);
        }
    }
}
