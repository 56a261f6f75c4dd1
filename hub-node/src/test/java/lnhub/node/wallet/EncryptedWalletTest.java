package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import fr.acinq.bitcoin.Transaction;
import java.util.List;
import java.util.Optional;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.BitcoindRpc;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A wallet of bitcoind's with a passphrase signs nothing after bitcoind's next start: no HTLC may count on it. */
@Tag("proof")
class EncryptedWalletTest extends RealBitcoindFixture {
    private static final String PASSPHRASE = "secret";

    private void operator(String method, Object... params) throws InterruptedException {
        BitcoindConfig config = bitcoind.config();
        try (BitcoindRpc own = new BitcoindRpc(config.withUri(config.uri().resolve("/wallet/" + WALLET_NAME)))) {
            own.call(method, params);
        }
    }

    private Bytes signedClaim() throws Exception {
        FeeInput coin = get(fees().feeUtxos()).getFirst();
        Transaction bare = new Transaction(2, List.of(TestMoney.input(coin.outPoint())),
                List.of(TestMoney.pay(coin.amountSat() - 10_000, get(wallet.closingScript()))), 0);
        return get(wallet.signFeeInputs(TestMoney.raw(bare), Optional.empty()));
    }

    @Test
    void whileItIsLockedItsCoinsDoNotCount() throws Exception {
        deposit(500_000);
        operator("encryptwallet", PASSPHRASE);
        restart();

        assertThatThrownBy(this::signedClaim).hasMessageContaining("walletpassphrase");
        assertThat(get(wallet.closingAddress())).as("for claims that need no coin").isNotEmpty();
        assertThatThrownBy(() -> get(wallet.balance())).hasMessageContaining("walletpassphrase");
    }

    @Test
    void theyDoOnceItIsUnlocked() throws Exception {
        deposit(500_000);
        operator("encryptwallet", PASSPHRASE);
        operator("walletpassphrase", PASSPHRASE, 3_600);

        balance(500_000, 0, 0);
        assertThat(signedClaim().length()).isPositive();
    }
}
