package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Wallet;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.BitcoindRpc;
import lnhub.node.bitcoind.RealBitcoind;
import lnhub.node.bitcoind.TestMoney;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A backup of bitcoind's wallet looks past 1,000 addresses that were never paid, and most channels stay open. */
class BitcoindWalletBackupTest extends WalletFixture {
    private static final String NAME = "hub";
    private static final int KEYPOOL = 1_000;

    private RealBitcoind bitcoind;

    @Override
    BitcoindConfig node() throws IOException {
        if (bitcoind == null) {
            bitcoind = RealBitcoind.start();
        }
        return bitcoind.config();
    }

    @Override
    Wallet open(Chain on, MemoryWalletStore kept) throws Exception {
        return BitcoindWallet.open(on, bitcoind.config(), NAME, kept.store());
    }

    @AfterEach
    void stop() throws IOException {
        if (bitcoind != null) {
            bitcoind.close();
        }
    }

    @Test
    @Timeout(900)
    void aBackupFindsWhatIsPaidHoweverManyChannelsWereOpenedSince(@TempDir Path folder) throws Exception {
        String backup = folder.resolve("wallet.dat").toString();
        try (BitcoindRpc own = rpcOf(NAME)) {
            own.call("keypoolrefill", KEYPOOL);
            own.call("backupwallet", backup);
        }
        for (int channel = 0; channel < KEYPOOL; channel++) {
            get(wallet.closingAddress());
        }
        deposit(500_000);
        pay(wallet.scriptOf(get(wallet.newAddress())), 700_000);
        mine(1, TestMoney.ADDRESS);

        rpc.call("restorewallet", "restored", backup);

        try (BitcoindRpc restored = rpcOf("restored")) {
            assertThat(restored.call("getbalance").decimalValue().movePointRight(8).longValueExact())
                    .isEqualTo(1_200_000);
        }
    }

    private BitcoindRpc rpcOf(String name) {
        return new BitcoindRpc(bitcoind.config().withUri(bitcoind.config().uri().resolve("/wallet/" + name)));
    }
}
