package lnhub.node.wallet;

import java.io.IOException;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.RealBitcoind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** A real bitcoind has words of its own for a funding that only lacks its signatures. */
@Tag("proof")
class WalletSignerOnBitcoindTest extends WalletSignerTest {
    private RealBitcoind bitcoind;

    @Override
    BitcoindConfig node() throws IOException {
        if (bitcoind == null) {
            bitcoind = RealBitcoind.start();
        }
        return bitcoind.config();
    }

    @AfterEach
    @Override
    void stop() throws IOException {
        if (bitcoind != null) {
            bitcoind.close();
        }
    }
}
