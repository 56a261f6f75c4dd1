package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.forwarding.CommitmentFeerate;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/** After a night without power fees may have risen, while bitcoind still loads its mempool. */
class OldEstimatesTest {

    /** LDK closes for an update_fee below what it asks for by now, and leaves a rate alone that does not change. */
    @Test
    void weLowerTheRateOnlyByFreshOnes() {
        Pair pair = Pair.open(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        int current = pair.alice.commitments().feeratePerKw();
        pair.alice.node.feeratePerKw = current / 4;
        pair.alice.node.weeklyPerKw = current / 4;
        pair.alice.node.feeratesAreOld = true;
        assertThat(CommitmentFeerate.due(pair.alice.state(), pair.alice.node.context(pair.alice.ref))).isEmpty();
        pair.alice.node.feeratesAreOld = false;
        assertThat(CommitmentFeerate.due(pair.alice.state(), pair.alice.node.context(pair.alice.ref))).isPresent();
    }
}
