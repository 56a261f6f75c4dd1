package lnhub.node.wallet;

import java.io.IOException;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Wallet;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.RealBitcoind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** The wallet of our own seed on a real bitcoind. */
@Tag("proof")
class SeedWalletOnBitcoindTest extends WalletLeasesContract {
    private RealBitcoind bitcoind;

    @Override
    BitcoindConfig node() throws IOException {
        if (bitcoind == null) {
            bitcoind = RealBitcoind.start();
        }
        return bitcoind.config();
    }

    @Override
    Wallet open(Chain on, MemoryWalletStore kept) {
        return ManualSweeper.seedWallet(on, kept.store());
    }

    @AfterEach
    void stop() throws IOException {
        if (bitcoind != null) {
            bitcoind.close();
        }
    }
}
