package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalInt;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.wire.ClosingSigned;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Bob is honest. His small mempool asks for 300 satoshi per virtual byte, so he refuses the closing fee of Alice, the
 * hub, and is gone before her next proposal arrives. As fundee he takes whatever she offers when he is back.
 */
class RefusalOfAnOldSpikeTest {
    private final Pair pair = Pair.open(CommitmentFormat.ANCHORS, 10_000_000, 5_000_000_000L);

    @BeforeEach
    void bobRefusesAndLeaves() {
        pair.bob.node.mempoolMinimum = 75_000;
        pair.alice.tell(new Command.Close(OptionalInt.empty(), OptionalInt.of(100_000)));
        while (pair.alice.sent(ClosingSigned.class).size() < 2) {
            assertThat(pair.step()).isTrue();
        }
        pair.disconnect();
    }

    @Test
    void itIsNotPaidForWhenTheSpikeIsOver() {
        pair.bob.node.mempoolMinimum = 253;
        assertThat(agreedSatAfter(2_016)).isLessThan(1_000);
    }

    @Test
    void aSpikeThatLastsIsLearntOfAgain() {
        assertThat(agreedSatAfter(2_016)).isBetween(50_000L, 51_000L);
    }

    @Test
    void whatWasJustRefusedIsNotProposedAgain() {
        assertThat(agreedSatAfter(1)).isBetween(50_000L, 51_000L);
        assertThat(pair.alice.sent(ClosingSigned.class)).hasSize(3);
    }

    private long agreedSatAfter(int blocks) {
        pair.alice.node.height += blocks;
        pair.bob.node.height += blocks;
        pair.connect();
        pair.exchange();
        assertThat(pair.alice.state()).isInstanceOf(Closing.class);
        return pair.bob.sent(ClosingSigned.class).getLast().feeSat();
    }
}
