package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.Transaction;
import java.util.ArrayList;
import java.util.List;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A bitcoind that lacks less than a day is not waited for. The wallet is ready at its tip, and takes the blocks that
 * follow for new ones.
 */
@Tag("ci")
class RecoveryBesideALaggingBitcoindTest extends SeedWalletFixture {
    private static final long PAID_SAT = 100_000;
    /** More than a start reads again. */
    private static final int BLOCKS_SINCE = 110;

    @Test
    void withAllBlocksThereBothCoinsAreFound() throws Exception {
        paidOutOfOrder();
        wallet = open();
        hasBoth();
    }

    @Test
    void soTheyAreWhereTheBlocksComeLater() throws Exception {
        Bytes32 first = paidOutOfOrder();
        regtest.invalidate(first);
        wallet = open();
        get(wallet.balance());
        regtest.reconsider(first);
        hasBoth();
    }

    /** @return the first block with a coin; the wallet is closed and its store is lost */
    private Bytes32 paidOutOfOrder() throws Exception {
        List<String> addresses = new ArrayList<>();
        for (int customer = 0; customer < SeedWallet.RECOVERY_WINDOW + 300; customer++) {
            addresses.add(get(wallet.newAddress()));
        }
        wallet.close();
        kept.delete();
        Bytes32 first = pay(addresses.getLast());
        pay(addresses.get(WalletKeys.GAP / 2));
        regtest.generate(BLOCKS_SINCE, TestMoney.SCRIPT);
        return first;
    }

    private Bytes32 pay(String address) {
        Transaction reward = regtest.nodeAt(regtest.tip().height() - 100).orElseThrow().block().tx.getFirst();
        long changeSat = reward.txOut.getFirst().amount.toLong() - PAID_SAT - 1_000;
        regtest.submit(TestMoney.spend(reward, TestMoney.pay(PAID_SAT, wallet.scriptOf(address)),
                TestMoney.pay(changeSat)));
        return regtest.generate(1, TestMoney.SCRIPT).getFirst();
    }

    private void hasBoth() throws Exception {
        until(() -> get(wallet.utxos()).stream().anyMatch(coin -> coin.output().confirmations() > BLOCKS_SINCE));
        assertThat(get(wallet.balance()).confirmedSat()).as("what is found").isEqualTo(2 * PAID_SAT);
    }
}
