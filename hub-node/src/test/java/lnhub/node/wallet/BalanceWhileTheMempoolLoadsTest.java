package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.Transaction;
import lnhub.node.bitcoind.TestMoney;
import org.junit.jupiter.api.Test;

/** A wallet that does not say what it has counts as empty from the third block on, though it pays for claims. */
class BalanceWhileTheMempoolLoadsTest extends SeedWalletFixture {
    @Test
    void aCrumbInNoBlockDoesNotHideWhatClaimsCanSpend() throws Exception {
        deposit(1_000_000);
        Transaction reward = regtest.nodeAt(regtest.tip().height() - 100).orElseThrow().block().tx.getFirst();
        regtest.submit(TestMoney.spend(reward, TestMoney.pay(1_000, get(wallet.closingScript())),
                TestMoney.pay(reward.txOut.getFirst().amount.toLong() - 2_000)));
        balance(1_000_000, 1_000, 0);

        regtest.mempoolLoaded(false);

        assertThat(get(wallet.balance()).confirmedSat()).isEqualTo(1_000_000);
        assertThat(get(wallet.utxos())).isNotEmpty();
    }
}
