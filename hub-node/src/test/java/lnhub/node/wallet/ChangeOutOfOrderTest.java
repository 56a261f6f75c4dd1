package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.Transaction;
import fr.acinq.bitcoin.TxOut;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.node.bitcoind.TestMoney;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A hub whose channels were closed opens as many again. Fees rise, and what it has made last confirms first. */
@Tag("proof")
class ChangeOutOfOrderTest extends SeedWalletFixture {
    private static final int CHANNELS = WalletKeys.GAP + 1;
    private static final long CLOSED_SAT = 1_000_000;
    private static final long OPENED_SAT = 400_000;

    @Test
    void neitherAnOlderDatabaseNorTheMnemonicMissesChange() throws Exception {
        channelsWereClosed();
        String backup = kept.text();
        List<FundedTransaction> fundings = new ArrayList<>();
        for (int channel = 0; channel < CHANNELS; channel++) {
            fundings.add(get(wallet.fund(FUNDING, OPENED_SAT, 253)));
        }
        long changeSat = fundings.stream().mapToLong(made -> CLOSED_SAT - OPENED_SAT - made.feeSat()).sum();
        wallet.close();
        confirm(List.of(fundings.removeLast()));
        confirm(fundings);

        long latestSat = found();
        kept.put(backup);
        long olderSat = found();
        kept.delete();
        assertThat(List.of(latestSat, olderSat, found())).as("with the latest database, an older one, and none")
                .containsOnly(changeSat);
    }

    private void channelsWereClosed() throws Exception {
        Transaction reward = regtest.nodeAt(1).orElseThrow().block().tx.getFirst();
        List<TxOut> outputs = new ArrayList<>(
                Collections.nCopies(CHANNELS, TestMoney.pay(CLOSED_SAT, get(wallet.closingScript()))));
        outputs.add(TestMoney.pay(reward.txOut.getFirst().amount.toLong() - CHANNELS * CLOSED_SAT - 100_000));
        regtest.submit(TestMoney.spend(reward, outputs.toArray(TxOut[]::new)));
        regtest.generate(1, TestMoney.SCRIPT);
        balance(CHANNELS * CLOSED_SAT, 0, 0);
    }

    private void confirm(List<FundedTransaction> fundings) {
        fundings.forEach(funding -> regtest.submit(funding.signedTx()));
        regtest.generate(1, TestMoney.SCRIPT);
    }

    private long found() throws Exception {
        wallet = open();
        long sat = get(wallet.balance()).confirmedSat();
        wallet.close();
        return sat;
    }
}
