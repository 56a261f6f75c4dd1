package lnhub.node.wallet;

import static lnhub.node.wallet.SeedWalletFixture.get;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.Balance;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** What a wallet has promised, and what it must therefore show beside a {@link ChainTruth}. */
final class WalletModel {
    /** All that anybody could publish, parents first. */
    final Map<Bytes32, ChainTransaction> made = new LinkedHashMap<>();
    final List<Payment> payments = new ArrayList<>();
    /** Payments and fundings whose coins the wallet may still keep. */
    final Map<Bytes32, ChainTransaction> open = new LinkedHashMap<>();
    /** Those of them that have lacked a coin for a day. */
    final Set<Bytes32> mayBeGivenUp = new HashSet<>();
    final Set<OutPoint> feeCoins = new HashSet<>();
    /** Those of them that blocks have had unspent all the time. */
    final Set<OutPoint> steadyFeeCoins = new HashSet<>();

    record Payment(Bytes32 request, Bytes payee, long amountSat, FundedTransaction funded) {
    }

    void check(Wallet wallet, List<WalletTransactions.Row> rows, ChainTruth truth) throws Exception {
        open.values().removeIf(tx -> truth.isFinal(tx.txid()) || truth.isBeaten(tx));
        steadyFeeCoins.removeIf(coin -> truth.height(coin.txid()) == 0 || !truth.unspent().containsKey(coin));
        List<Wallet.Coin> shown = get(wallet.utxos());
        checkCoins(shown, truth);
        checkLocks(shown);
        checkBalance(get(wallet.balance()), shown);
        checkList(rows, truth);
        for (Payment payment : payments) {
            if (!payment.request.equals(Wallet.UNNAMED)) {
                checkFound(wallet.sent(payment.request, payment.payee).thenApply(Optional::orElseThrow), payment,
                        truth);
            }
        }
        assertThat(payments.stream().filter(payment -> truth.height(payment.funded.txid()) > 0).map(Payment::payee))
                .as("nobody is paid twice").doesNotHaveDuplicates();
    }

    /** A request id finds its payment, or that another has beaten it: of one that was given up before, either. */
    void checkFound(CompletionStage<FundedTransaction> answer, Payment payment, ChainTruth truth) throws Exception {
        Bytes32 txid = payment.funded.txid();
        String found = get(answer.handle((paid, refusal) -> refusal == null ? paid.txid().toHex() : refusal + ""));
        boolean beaten = truth.isBeaten(made.get(txid));
        if (beaten && !(mayBeGivenUp.contains(txid) && found.equals(txid.toHex()))) {
            assertThat(found).as("what a request id finds").contains("no block can have transaction");
        } else {
            assertThat(found).as("what a request id finds").isEqualTo(txid.toHex());
        }
    }

    /** What the wallet keeps may count as if the mempool had it. All else is exact. */
    private void checkCoins(List<Wallet.Coin> shown, ChainTruth truth) {
        Map<OutPoint, ChainTruth.Coin> expected = truth.unspent();
        Map<OutPoint, ChainTruth.Coin> actual = new HashMap<>();
        shown.stream().map(Wallet.Coin::output).forEach(coin ->
                actual.put(coin.outPoint(), new ChainTruth.Coin(coin.amountSat(), coin.height())));
        for (ChainTransaction tx : open.values()) {
            if (!truth.heights.containsKey(tx.txid())) {
                ChainTruth.inputs(tx).stream().filter(coin -> !actual.containsKey(coin)).forEach(expected::remove);
                actual.entrySet().removeIf(coin -> coin.getKey().txid().equals(tx.txid())
                        && coin.getValue().height() == 0);
            }
        }
        assertThat(actual).as("coins").containsExactlyInAnyOrderEntriesOf(expected);
    }

    private void checkLocks(List<Wallet.Coin> shown) {
        for (Wallet.Coin coin : shown) {
            OutPoint outPoint = coin.output().outPoint();
            List<Bytes32> spenders = open.values().stream().filter(tx -> tx.inputSpending(outPoint).isPresent())
                    .map(ChainTransaction::txid).toList();
            if (coin.locked()) {
                assertThat(feeCoins.contains(outPoint) || !spenders.isEmpty())
                        .as("a reason to lock %s", coin).isTrue();
            } else {
                assertThat(!steadyFeeCoins.contains(outPoint) && mayBeGivenUp.containsAll(spenders))
                        .as("no reason to lock %s", coin).isTrue();
            }
        }
    }

    private static void checkBalance(Balance balance, List<Wallet.Coin> shown) {
        long[] sat = new long[3];
        shown.forEach(coin -> sat[coin.output().height() == 0 ? 1 : coin.locked() ? 2 : 0]
                += coin.output().amountSat());
        assertThat(balance).as("balance").isEqualTo(new Balance(sat[0], sat[1], sat[2], 0));
    }

    private void checkList(List<WalletTransactions.Row> rows, ChainTruth truth) {
        Map<Bytes32, Long> listedSat = new HashMap<>();
        for (WalletTransactions.Row row : rows) {
            assertThat(row.height()).as("the listed height of %s", row.txid()).isEqualTo(truth.height(row.txid()));
            listedSat.put(row.txid(), row.amountSat());
        }
        truth.paid.keySet().stream().map(OutPoint::txid).filter(txid -> truth.height(txid) > 0).forEach(txid ->
                assertThat(listedSat).as("what a block has paid is listed").containsKey(txid));
        for (Payment payment : payments) {
            Bytes32 txid = payment.funded.txid();
            if (listedSat.containsKey(txid) || !truth.isExcluded(made.get(txid), made)) {
                assertThat(listedSat.get(txid)).as("the listed amount of payment %s", txid)
                        .isEqualTo(-payment.amountSat - payment.funded.feeSat());
            }
        }
    }

    /** After calm days nothing but payments is listed without a block, and none that another has beaten. */
    void checkSettled(List<WalletTransactions.Row> rows, ChainTruth truth) {
        assertThat(rows).as("listed for ever without a block").noneMatch(row -> row.height() == 0
                && (row.amountSat() > 0 || truth.isBeaten(made.get(row.txid()))));
    }
}
