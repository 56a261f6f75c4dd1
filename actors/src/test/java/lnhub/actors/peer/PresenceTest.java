package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Optional;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import org.junit.jupiter.api.Test;

/** A peer that says something before each heartbeat. */
class PresenceTest {
    private static final PublicKey PEER = PrivateKey.wrap(new byte[] {
        1, 2, 3, 4, 5, 6, 7, 8, 1, 2, 3, 4, 5, 6, 7, 8, 1, 2, 3, 4, 5, 6, 7, 8, 1, 2, 3, 4, 5, 6, 7, 8}).publicKey();
    private static final int DAY = 2_880;

    private long read;
    private final FakeSocket socket = new FakeSocket(PEER, new ArrayDeque<>(), () -> read);
    private final Presence presence = new Presence(socket, new Connections(anybody -> true));

    private Optional<String> heartbeat() {
        presence.heard(channel -> { });
        return presence.gone(true);
    }

    /** With thousands of connections that are opened by and by it could keep all gossip of weeks in our memory. */
    @Test
    void whoReadsNothingForMinutesIsGone() {
        socket.unflushedBytes = 1;
        int heartbeats = 1;
        while (heartbeat().isEmpty() && heartbeats < DAY) {
            heartbeats++;
        }
        assertThat(heartbeats).isBetween(5, 30);
    }

    @Test
    void whoReadsSlowlyStays() {
        socket.unflushedBytes = 1;
        for (int i = 0; i < DAY; i++) {
            read += i % 5 == 0 ? 1 : 0;
            assertThat(heartbeat()).isEmpty();
        }
    }

    @Test
    void whoIsSentNothingStays() {
        for (int i = 0; i < DAY; i++) {
            assertThat(heartbeat()).isEmpty();
        }
    }
}
