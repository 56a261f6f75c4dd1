package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.Wallet;
import lnhub.node.bitcoind.BitcoindRpc;
import lnhub.node.bitcoind.TestMoney;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A backup of bitcoind's wallet looks past 1,000 addresses that were never paid, and most channels stay open. */
@Tag("proof")
class BitcoindWalletBackupTest extends RealBitcoindFixture {
    private static final int KEYPOOL = 1_000;

    @Test
    @Timeout(900)
    void aBackupFindsWhatIsPaidHoweverManyChannelsWereOpenedSince(@TempDir Path folder) throws Exception {
        String backup = backUp(folder);
        for (int channel = 0; channel < KEYPOOL; channel++) {
            get(wallet.closingAddress());
        }
        deposit(500_000);
        pay(wallet.scriptOf(get(wallet.newAddress())), 700_000);
        mine(1, TestMoney.ADDRESS);

        assertThat(restoredSat(backup)).isEqualTo(1_200_000);
    }

    /** A peer that agrees and then does not sign, and an operator who tries again. */
    @Test
    @Timeout(900)
    void aBackupFindsWhatIsPaidAfterOpeningsThatCameToNothing(@TempDir Path folder) throws Exception {
        deposit(20_000_000);
        String backup = backUp(folder);
        wallet.feeReserve(() -> 5_000_000);
        for (int opening = 0; opening < 11; opening++) {
            get(wallet.release(get(wallet.fund(FUNDING, 1_000_000, 1_000)).txid()));
        }
        Wallet.FundedTransaction funding = get(wallet.fund(FUNDING, 1_000_000, 1_000));
        get(chain.publish(funding.signedTx()));
        mine(1, TestMoney.ADDRESS);

        assertThat(restoredSat(backup)).isEqualTo(19_000_000 - funding.feeSat());
    }

    @Test
    @Timeout(900)
    void aBackupFindsTheChangeAfterPaymentsThatTheReserveDidNotAllow(@TempDir Path folder) throws Exception {
        deposit(20_000_000);
        String backup = backUp(folder);
        wallet.feeReserve(() -> 300_000);
        for (int payment = 0; payment < KEYPOOL; payment++) {
            assertThatThrownBy(() -> get(wallet.send(Wallet.UNNAMED, FUNDING, 19_900_000, 1_000)))
                    .hasCauseInstanceOf(InsufficientFunds.class);
        }
        Wallet.FundedTransaction paid = get(wallet.send(Wallet.UNNAMED, FUNDING, 1_000_000, 1_000));
        mine(1, TestMoney.ADDRESS);

        assertThat(restoredSat(backup)).isEqualTo(19_000_000 - paid.feeSat());
    }

    private String backUp(Path folder) throws InterruptedException {
        String backup = folder.resolve("wallet.dat").toString();
        try (BitcoindRpc own = rpcOf(WALLET_NAME)) {
            own.call("keypoolrefill", KEYPOOL);
            own.call("backupwallet", backup);
        }
        return backup;
    }

    private long restoredSat(String backup) throws InterruptedException {
        rpc.call("restorewallet", "restored", backup);
        try (BitcoindRpc restored = rpcOf("restored")) {
            return restored.call("getbalance").decimalValue().movePointRight(8).longValueExact();
        }
    }

    private BitcoindRpc rpcOf(String name) {
        return new BitcoindRpc(bitcoind.config().withUri(bitcoind.config().uri().resolve("/wallet/" + name)));
    }
}
