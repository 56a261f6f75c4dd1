package lnhub.node.bitcoind;

import java.io.IOException;
import lnhub.node.sandbox.chain.MempoolPolicy;
import lnhub.protocol.channel.scenarios.PinningCases;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Descendants on the peer's commitment under both policies; {@link RealBitcoindPinningTest} has that of one. */
@Tag("ci")
class EmbeddedPinningTest {
    @ParameterizedTest(name = "{0}, {1} descendants")
    @CsvSource({"CARVE_OUT, LIGHT", "CARVE_OUT, HEAVY", "CLUSTER, LIGHT", "CLUSTER, HEAVY", "CLUSTER, BEYOND_BUDGET"})
    void thePeersCommitmentHasAllTheDescendantsThatItMay(MempoolPolicy policy, PinningCases.Descendants descendants)
            throws IOException {
        try (EmbeddedLedger ledger = EmbeddedLedger.withFullBlocks(PinningCases.BLOCK_SAT_PER_VBYTE, policy)) {
            new PinningCases(ledger).aCommitmentHasAllTheDescendantsThatItMay(policy == MempoolPolicy.CARVE_OUT,
                    descendants);
        }
    }
}
