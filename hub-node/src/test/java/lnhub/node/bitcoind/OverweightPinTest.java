package lnhub.node.bitcoind;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import lnhub.node.sandbox.chain.MempoolPolicy;
import lnhub.protocol.channel.scenarios.OverweightPinCases;
import lnhub.protocol.channel.scenarios.PinningCases;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A peer can use up the room that a real mempool keeps for the hub's child of a commitment. */
@Tag("proof")
class OverweightPinTest {
    private static RealLedger ledger;
    private final OverweightPinCases cases = new OverweightPinCases(ledger);

    @BeforeAll
    static void start() throws IOException {
        ledger = RealLedger.withFullBlocks(PinningCases.BLOCK_SAT_PER_VBYTE);
    }

    @AfterAll
    static void stop() {
        if (ledger != null) {
            ledger.close();
        }
    }

    @Test
    void aCommitmentIsPaidForBesideTheHeaviestDescendants() {
        cases.aCommitmentHasHeavyDescendants(false);
    }

    /** A stated limit: pinning is not promised. A cluster mempool refuses the peer's replacement instead. */
    @Test
    void whereAReplacementHasMadeThemHeavierTheMempoolRefusesEveryChild() throws InterruptedException {
        assertThatThrownBy(() -> cases.aCommitmentHasHeavyDescendants(true)).isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(ledger.policy() == MempoolPolicy.CLUSTER
                        ? new String[] {"why the peer's transaction is refused", "too-large-cluster"}
                        : new String[] {"what the hub has of the HTLC", "exceeds descendant size limit"});
    }
}
