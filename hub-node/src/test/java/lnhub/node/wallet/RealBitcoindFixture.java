package lnhub.node.wallet;

import java.io.IOException;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Wallet;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.RealBitcoind;
import org.junit.jupiter.api.AfterEach;

/** A real bitcoind for each test. The wallet is one of bitcoind's, unless the test opens another. */
abstract class RealBitcoindFixture extends WalletFixture {
    static final String WALLET_NAME = "hub";

    RealBitcoind bitcoind;

    @Override
    BitcoindConfig node() throws IOException {
        if (bitcoind == null) {
            bitcoind = RealBitcoind.start();
        }
        return bitcoind.config();
    }

    @Override
    Wallet open(Chain on, MemoryWalletStore kept) throws Exception {
        return BitcoindWallet.open(on, bitcoind.config(), WALLET_NAME, kept.store(), ManualSweeper.NEVER);
    }

    @AfterEach
    void stop() throws IOException {
        if (bitcoind != null) {
            bitcoind.close();
        }
    }
}
