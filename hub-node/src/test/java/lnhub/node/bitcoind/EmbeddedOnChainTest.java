package lnhub.node.bitcoind;

import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** On the embedded chain. */
@Tag("ci")
class EmbeddedOnChainTest extends OnChainContract {
    private static EmbeddedLedger ledger;

    @BeforeAll
    static void start() throws IOException {
        ledger = new EmbeddedLedger();
    }

    @AfterAll
    static void stop() {
        if (ledger != null) {
            ledger.close();
        }
    }

    @Override
    NodeLedger ledger() {
        return ledger;
    }
}
