package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A connection and a channel have agreed on what went between them. Then something is lost, and nothing follows. */
class QuietChannelsTest {
    private static final ChannelRef REF = new ChannelRef(Hashes.sha256(new byte[] {1}));

    private final MessageSequences sequences = new MessageSequences();

    @BeforeEach
    void reestablished() {
        sequences.nextToChannel(REF);
        sequences.acceptFromChannel(REF, 1);
        assertThat(questions(1)).containsExactly(1L);
        assertThat(sequences.confirm(new ConnectionCommand.Counted(REF, 1, 1))).isTrue();
    }

    private List<Long> questions(int heartbeats) {
        List<Long> asked = new ArrayList<>();
        for (int i = 0; i < heartbeats; i++) {
            sequences.auditUnconfirmed((ref, sent) -> asked.add(sent));
        }
        return asked;
    }

    /** Its channel_ready or shutdown, say: the peer waits for that, and the channel for the peer. */
    @Test
    void aChannelWhoseLastWordWasLostIsAskedSomeTime() {
        assertThat(questions(10)).containsExactly(1L);
        assertThat(sequences.confirm(new ConnectionCommand.Counted(REF, 2, 1))).isFalse();
    }

    @Test
    void aLateAnswerDoesNotSettleALaterQuestion() {
        sequences.nextToChannel(REF);
        assertThat(questions(1)).containsExactly(2L);
        // This message is lost, and with it the question behind it.
        sequences.nextToChannel(REF);
        assertThat(questions(1)).containsExactly(3L);
        assertThat(sequences.confirm(new ConnectionCommand.Counted(REF, 1, 2))).isTrue();
        assertThat(questions(1)).containsExactly(3L);
    }
}
