package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.UncheckedIOException;
import java.util.concurrent.atomic.AtomicBoolean;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A full mempool refuses a payment, and has room for it with the next block. Its payer asks again after a start. */
@Tag("ci")
class RefusedPaymentTest extends SeedWalletFixture {
    private static final Bytes32 REQUEST = Bytes32.fromHex("b1".repeat(32));
    private static final long COIN_SAT = 1_000_000;
    private static final long PAID_SAT = 400_000;

    @BeforeEach
    void fillTheMempool() throws Exception {
        deposit(COIN_SAT, COIN_SAT);
        regtest.mempoolMinimum(2_000);
    }

    private FundedTransaction pay() throws Exception {
        return get(wallet.send(REQUEST, FUNDING, PAID_SAT, 253));
    }

    /** What the wallet does with a block is done when it has read the next. */
    private void isPaidOnce() throws Exception {
        regtest.mempoolMinimum(1_000);
        for (int block = 0; block < 3; block++) {
            regtest.generate(1, TestMoney.SCRIPT);
            until(() -> get(wallet.utxos()).stream().anyMatch(coin ->
                    coin.output().height() + coin.output().confirmations() - 1 == regtest.tip().height()));
        }
        restart();
        FundedTransaction payment = pay();

        long leftSat = get(wallet.utxos()).stream().mapToLong(coin -> coin.output().amountSat()).sum();
        assertThat(2 * COIN_SAT - leftSat).as("what it has cost").isEqualTo(PAID_SAT + payment.feeSat());
    }

    @Test
    void itIsPaidOnce() throws Exception {
        assertThatThrownBy(this::pay).hasMessageContaining("nothing was paid");

        isPaidOnce();
    }

    @Test
    void alsoWhenTheDatabaseHasForgottenItWithoutSayingSo() throws Exception {
        AtomicBoolean had = new AtomicBoolean();
        kept.loseAnswers(text -> had.getAndSet(text.contains(REQUEST.toHex())));
        assertThatThrownBy(this::pay).hasCauseInstanceOf(UncheckedIOException.class);
        kept.loseAnswers(text -> false);

        isPaidOnce();
    }
}
