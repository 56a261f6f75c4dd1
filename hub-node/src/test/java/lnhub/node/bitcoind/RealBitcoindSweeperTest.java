package lnhub.node.bitcoind;

import java.io.IOException;
import lnhub.protocol.channel.scenarios.SweeperCase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The sweeper's packages and replacements, judged by a real mempool. */
@Tag("ci")
class RealBitcoindSweeperTest {
    private static RealLedger ledger;

    @BeforeAll
    static void start() throws IOException {
        ledger = RealLedger.withFullBlocks(SweeperCase.BLOCK_SAT_PER_VBYTE);
    }

    @AfterAll
    static void stop() {
        if (ledger != null) {
            ledger.close();
        }
    }

    @ParameterizedTest(name = "{0}")
    @EnumSource
    void keepsItsPromise(SweeperCase row) {
        row.runOn(ledger);
    }
}
