package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.Wallet;
import lnhub.protocol.psbt.Psbt;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A bitcoind that was started again has its blocks at once, and what was in its mempool only minutes later. Until then
 * a coin looks free that a program's transaction spends, the funding of a channel perhaps.
 */
class LoadingMempoolTest extends SeedWalletFixture {
    private Bytes paid;

    @BeforeEach
    void bitcoindStartsAgainAfterAProgramHasPaid() throws Exception {
        deposit(1_000_000);
        OutPoint coin = get(wallet.utxos()).getFirst().output().outPoint();
        Psbt psbt = Psbt.of(new UnsignedTransaction(2, List.of(new UnsignedTransaction.Input(coin, -3)),
                List.of(new TransactionOutput(400_000, FUNDING),
                        new TransactionOutput(599_000, get(wallet.closingScript()))), 0));
        paid = get(wallet.signFeeInputs(psbt.toSign(List.of(0)), Optional.empty()));
        regtest.submit(paid);
        balance(0, 599_000, 0);
        regtest.mempoolMinimum(50_000);
        regtest.mempoolMinimum(1_000);
        assertThat(regtest.unconfirmed()).isEmpty();
        regtest.mempoolLoaded(false);
    }

    private void loaded() {
        regtest.submit(paid);
        regtest.mempoolLoaded(true);
    }

    @Test
    void whoAsksForTheBalanceMeanwhileFreesNoCoin() throws Exception {
        get(wallet.balance().handle((balance, failure) -> balance));
        assertThatThrownBy(() -> get(wallet.fund(FUNDING, 300_000, 253))).hasCauseInstanceOf(InsufficientFunds.class);
        loaded();
        balance(0, 599_000, 0);
    }

    @Test
    void aWalletThatIsOpenedMeanwhilePaysWithNoSuchCoin() throws Exception {
        restart();
        assertThatThrownBy(() -> get(wallet.send(Wallet.UNNAMED, FUNDING, 300_000, 253)))
                .hasCauseInstanceOf(ChainException.class);
        loaded();
        balance(0, 599_000, 0);
    }
}
