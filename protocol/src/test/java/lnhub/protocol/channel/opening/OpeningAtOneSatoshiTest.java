package lnhub.protocol.channel.opening;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.wire.AcceptChannel;
import lnhub.protocol.wire.OpenChannel;
import org.junit.jupiter.api.Test;

/** lnd with max-commit-fee-rate-anchors=1 opens at 250 (AbsoluteFeePerKwFloor), and raises it to 253 by itself. */
class OpeningAtOneSatoshiTest {
    @Test
    void isTaken() {
        Pair pair = new Pair();
        pair.negotiate(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 0,
                open -> Records.with((OpenChannel) open, "feeratePerKw", 250));
        assertThat(pair.bob.sent(AcceptChannel.class)).hasSize(1);
    }
}
