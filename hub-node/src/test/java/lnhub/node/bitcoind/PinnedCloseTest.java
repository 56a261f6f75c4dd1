package lnhub.node.bitcoind;

import java.io.IOException;
import lnhub.protocol.channel.scenarios.PinnedCloseCases;
import lnhub.protocol.channel.scenarios.PinningCases;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What has two descendants no package replaces in a real mempool: only a child of that very close ends the channel. */
@Tag("proof")
class PinnedCloseTest {
    private static RealLedger ledger;
    private final PinnedCloseCases cases = new PinnedCloseCases(ledger);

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

    @ParameterizedTest
    @CsvSource({"false, true", "true, true", "true, false"})
    void aChildPaysForTheCloseThatTheMempoolHas(boolean again, boolean hastened) {
        cases.aChildPaysForIt(again, hastened);
    }

    @Test
    void orForThePeersCommitment() {
        cases.thePeersCommitmentHasTakenItsPlace();
    }

    @Test
    void alsoAfterClosingByForceWasTriedInVain() {
        cases.theOperatorClosesByForceFirst();
    }
}
