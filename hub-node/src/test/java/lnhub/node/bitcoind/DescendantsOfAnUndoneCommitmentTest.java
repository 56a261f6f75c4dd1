package lnhub.node.bitcoind;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import lnhub.node.sandbox.chain.MempoolPolicy;
import lnhub.protocol.channel.scenarios.PinningCases;
import lnhub.protocol.channel.scenarios.UndoneCommitmentCases;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Up to version 30 bitcoind makes room for one child beyond 24 descendants, and a reorganisation can leave a commitment
 * with more. From 31 on it may have 63, and the hub's own commitment replaces them.
 */
@Tag("proof")
class DescendantsOfAnUndoneCommitmentTest {
    private static final int MOST_DESCENDANTS = 24;
    private static final int MOST_IN_A_CLUSTER = 63;
    private static final long AMPLE_FEE_SAT = 1_000_000;

    private static RealLedger ledger;
    private final UndoneCommitmentCases cases = new UndoneCommitmentCases(ledger,
            txid -> ledger.call("prioritisetransaction", txid.reversed().toHex(), 0, AMPLE_FEE_SAT));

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
    void itIsPaidForBesideAllThatThePeerMayGiveIt() throws InterruptedException {
        cases.thePeerSpendsItsAnchor(ledger.policy() == MempoolPolicy.CLUSTER ? MOST_IN_A_CLUSTER : MOST_DESCENDANTS);
    }

    /** A stated limit: pinning is not promised. */
    @Test
    void besideOneMoreOnlyAClusterMempoolLetsACommitmentConfirm() throws InterruptedException {
        if (ledger.policy() == MempoolPolicy.CLUSTER) {
            cases.thePeerSpendsItsAnchor(MOST_IN_A_CLUSTER + 1);
            return;
        }
        assertThatThrownBy(() -> cases.thePeerSpendsItsAnchor(MOST_DESCENDANTS + 1)).isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("the commitment in a block when the HTLC expires", "too many descendants");
    }

    @Test
    void aRevokedOneIsPaidForBesideAsManyPenalties() {
        cases.theHubPunishes(MOST_DESCENDANTS);
    }
}
