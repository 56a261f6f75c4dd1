package lnhub.node.wallet;

import static lnhub.node.wallet.ManualSweeper.keepOnly;
import static lnhub.node.wallet.ManualSweeper.offered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import fr.acinq.bitcoin.Transaction;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.chain.BlockListener;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.Balance;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.node.bitcoind.TestMoney;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Schema;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A block is undone, and what it paid to the wallet finds no room in the mempool for a day. It is valid still. */
@Tag("proof")
class WaitingCoinTest extends SeedWalletFixture {
    private static final Bytes32 REQUEST = Bytes32.fromHex("b1".repeat(32));

    private HikariDataSource database;
    private WalletTransactions table;

    @BeforeEach
    void listTransactions(@TempDir Path folder) throws Exception {
        database = JournalConfig.dataSource(JournalConfig.h2(folder), 4);
        Schema.migrate(database);
        table = new WalletTransactions(database);
        wallet.close();
        WalletStore store = kept.store();
        wallet = SeedWallet.open(chain, TestKeys.SIGNER, BitcoinNetwork.REGTEST, () -> 0,
                store, TransactionLog.open(table, InstantSource.system(), changed -> { }).whileHeld(store),
                ManualSweeper.NEVER);
    }

    @AfterEach
    void closeDatabase() {
        wallet.close();
        database.close();
    }

    /** Who does not find a payment among the wallet's transactions makes it again. The payee has kept the first. */
    @Test
    void aPaymentWhoseCoinOnlyWaitsIsNotMadeTwice() throws Exception {
        deposit(5_000_000, 200_000);
        Bytes waiting = regtest.transactions(regtest.tip().hash()).getLast();
        FundedTransaction payment = get(wallet.send(Wallet.UNNAMED, FUNDING, 5_100_000, 253));
        regtest.invalidate(regtest.tip().hash());
        regtest.mempoolMinimum(50_000);
        regtest.generate(ReservedCoins.ABANDONED + 10, TestMoney.SCRIPT);
        depositDearly(6_000_000);
        payAgainUnlessListed(payment, 5_100_000);
        regtest.mempoolMinimum(0);
        regtest.submit(waiting);
        regtest.submit(payment.signedTx());
        assertThat(paidByTheNextBlockSat()).isEqualTo(5_100_000);
    }

    /** What has paid the wallet spends what waits: to bitcoind that is the same as an input that is gone for good. */
    @Test
    void norIsOneWhoseCoinHasAGrandparentThatWaits() throws Exception {
        deposit(5_000_000);
        List<Bytes> waiting = depositInTwoSteps(200_000);
        FundedTransaction payment = get(wallet.send(Wallet.UNNAMED, FUNDING, 5_100_000, 253));
        regtest.invalidate(regtest.tip().hash());
        regtest.mempoolMinimum(50_000);
        regtest.generate(ReservedCoins.ABANDONED + 10, TestMoney.SCRIPT);
        depositDearly(6_000_000);
        balance(shown -> shown.confirmedSat() == 11_000_000);
        payAgainUnlessListed(payment, 5_100_000);
        regtest.mempoolMinimum(0);
        waiting.forEach(regtest::submit);
        regtest.submit(payment.signedTx());
        assertThat(paidByTheNextBlockSat()).isEqualTo(5_100_000);
    }

    /** The second payment spends the change of the first. With these amounts the first is given up first. */
    @Test
    void norIsOneThatSpendsTheChangeOfSuchAPayment() throws Exception {
        regtest.generate(110, TestMoney.SCRIPT);
        List<Bytes> waiting = depositInTwoSteps(5_000_000);
        Bytes32 undone = regtest.tip().hash();
        FundedTransaction first = get(wallet.send(Wallet.UNNAMED, TestMoney.SCRIPT, 100_000, 253));
        regtest.generate(1, TestMoney.SCRIPT);
        balance(4_900_000 - first.feeSat(), 0, 0);
        FundedTransaction second = get(wallet.send(Wallet.UNNAMED, FUNDING, 3_000_000, 253));
        regtest.invalidate(undone);
        regtest.mempoolMinimum(50_000);
        regtest.generate(ReservedCoins.ABANDONED + 10, TestMoney.SCRIPT);
        depositDearly(6_000_000);
        payAgainUnlessListed(second, 3_000_000);
        regtest.mempoolMinimum(0);
        waiting.forEach(regtest::submit);
        regtest.submit(first.signedTx());
        regtest.submit(second.signedTx());
        assertThat(paidByTheNextBlockSat()).isEqualTo(3_000_000);
    }

    /** An exchange pays two addresses at once. The wallet goes on publishing the payment, listed or not. */
    @Test
    void norIsOneWhoseCoinCameTogetherWithAnother() throws Exception {
        Transaction waiting = depositTwoCoins();
        FundedTransaction payment = get(wallet.send(Wallet.UNNAMED, FUNDING, 3_000_000, 253));
        regtest.invalidate(regtest.tip().hash());
        regtest.mempoolMinimum(50_000);
        regtest.generate(2, TestMoney.SCRIPT);
        depositDearly(6_000_000);
        balance(shown -> shown.confirmedSat() == 6_000_000 && shown.unconfirmedSat() < 4_000_000);
        payAgainUnlessListed(payment, 3_000_000);
        regtest.mempoolMinimum(0);
        regtest.submit(waiting);
        regtest.submit(payment.signedTx());
        assertThat(paidByTheNextBlockSat()).isEqualTo(3_000_000);
    }

    /** The wallet publishes it with each block, also while it does not know the coin that it spends. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCoinThatComesBackIsSpentByThePaymentThatWaitedForIt(boolean restart) throws Exception {
        Transaction waiting = depositTwoCoins();
        FundedTransaction payment = get(wallet.send(Wallet.UNNAMED, FUNDING, 3_000_000, 253));
        regtest.invalidate(regtest.tip().hash());
        regtest.mempoolMinimum(50_000);
        regtest.generate(2, TestMoney.SCRIPT);
        depositDearly(6_000_000);
        balance(shown -> shown.confirmedSat() == 6_000_000 && shown.unconfirmedSat() < 4_000_000);
        if (restart) {
            wallet.close();
            wallet = open();
        }
        depositDearly(1_000_000);
        depositDearly(1_000_000);
        balance(shown -> shown.confirmedSat() == 8_000_000);
        assertThat(table.find(payment.txid()).orElseThrow().amountSat()).as("a payment, not a receipt").isNegative();
        regtest.mempoolMinimum(0);
        regtest.submit(waiting);
        regtest.submit(payment.signedTx());
        balance(8_000_000, 5_000_000 - payment.feeSat(), 0);
    }

    /** A coin that the mempool spends is as little there as one that it has thrown out, and news of it may be late. */
    @Test
    void aCoinThatIsSpentUntoldDoesNotTakeTheOneBesideItAway() throws Exception {
        Transaction waiting = depositTwoCoins();
        FundedTransaction payment = get(wallet.fund(FUNDING, 3_000_000, 253));
        get(wallet.release(payment.txid()));
        wallet.close();
        chain = neverTellingOf(payment.txid(), chain);
        wallet = open();
        balance(8_000_000, 0, 0);
        regtest.invalidate(regtest.tip().hash());
        balance(0, 8_000_000, 0);
        assertThat(regtest.unconfirmed(waiting.txid)).isPresent();

        regtest.submit(payment.signedTx());
        assertThat(get(wallet.balance()).unconfirmedSat()).isEqualTo(4_000_000);
    }

    private static Chain neverTellingOf(Bytes32 txid, Chain chain) {
        return (Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("unconfirmedSpends")) {
                        return CompletableFuture.completedFuture(List.of());
                    }
                    if (arguments != null && arguments[arguments.length - 1] instanceof BlockListener listener) {
                        arguments[arguments.length - 1] = Proxy.newProxyInstance(Chain.class.getClassLoader(),
                                new Class<?>[] {BlockListener.class}, (same, news, told) ->
                                        told[0] instanceof ChainTransaction tx && tx.txid().equals(txid)
                                                ? null : news.invoke(listener, told));
                    }
                    return method.invoke(chain, arguments);
                });
    }

    /** The payee publishes it in a lull, and the mempool throws it out once more. */
    @Test
    void norIsOneThatWasGivenUpAndHasComeBackForAWhile() throws Exception {
        deposit(5_000_000);
        List<Bytes> waiting = depositInTwoSteps(200_000);
        FundedTransaction payment = get(wallet.send(Wallet.UNNAMED, FUNDING, 5_100_000, 253));
        regtest.invalidate(regtest.tip().hash());
        regtest.mempoolMinimum(50_000);
        regtest.generate(ReservedCoins.ABANDONED + 10, TestMoney.SCRIPT);
        depositDearly(6_000_000);
        balance(shown -> shown.confirmedSat() == 11_000_000);
        regtest.mempoolMinimum(0);
        waiting.forEach(regtest::submit);
        regtest.generate(1, TestMoney.SCRIPT);
        balance(11_200_000, 0, 0);
        regtest.submit(payment.signedTx());
        balance(6_000_000, 100_000 - payment.feeSat(), 0);
        regtest.mempoolMinimum(50_000);
        balance(11_200_000, 0, 0);
        payAgainUnlessListed(payment, 5_100_000);
        regtest.mempoolMinimum(0);
        regtest.submit(payment.signedTx());
        assertThat(paidByTheNextBlockSat()).isEqualTo(5_100_000);
    }

    /** The payment would come back with its coin, and a funding may have a channel that is in use. */
    @Test
    void noClaimGetsTheOtherCoinOfSuchAPayment() throws Exception {
        deposit(5_000_000);
        deposit(200_000);
        get(wallet.send(Wallet.UNNAMED, FUNDING, 5_100_000, 253));
        regtest.invalidate(regtest.tip().hash());
        regtest.mempoolMinimum(50_000);
        regtest.generate(2, TestMoney.SCRIPT);
        depositDearly(100_000);
        depositDearly(100_000);
        balance(shown -> shown.confirmedSat() == 200_000);
        wallet.feeReserve(() -> 1_000_000);
        assertThat(offered(wallet)).containsExactly(100_000L, 100_000L);
    }

    /** Where its coin cannot be told from one that is gone for good, only a claim that finds no other does. */
    private FundedTransaction seemsLost(List<Bytes> waiting) throws Exception {
        deposit(5_000_000);
        waiting.addAll(depositInTwoSteps(200_000));
        FundedTransaction payment = get(wallet.send(REQUEST, FUNDING, 5_100_000, 253));
        regtest.invalidate(regtest.tip().hash());
        regtest.mempoolMinimum(50_000);
        regtest.generate(2, TestMoney.SCRIPT);
        depositDearly(6_000_000);
        regtest.mempoolMinimum(0);
        assertThat(table.find(payment.txid())).as("it stays listed").isPresent();
        assertThatThrownBy(() -> get(wallet.fund(FUNDING, 7_000_000, 253))).hasCauseInstanceOf(InsufficientFunds.class);
        assertThat(offered(wallet)).containsExactly(6_000_000L);
        keepOnly(wallet, 6_000_000);
        wallet.feeReserve(() -> 7_000_000);
        return payment;
    }

    @Test
    void aPaymentThatSeemedLostKeepsItsOtherCoinOnceThatOneIsBack() throws Exception {
        List<Bytes> waiting = new ArrayList<>();
        FundedTransaction payment = seemsLost(waiting);
        waiting.forEach(regtest::submit);
        depositDearly(50_000);
        balance(new Balance(50_000, 100_000 - payment.feeSat(), 6_000_000, 7_000_000)::equals);
        assertThat(offered(wallet)).containsExactly(50_000L, 6_000_000L);
    }

    @Test
    void whereAClaimHasTakenItsOtherCoinItsRequestSaysSo() throws Exception {
        seemsLost(new ArrayList<>());
        FeeInput coin = keepOnly(wallet, 5_000_000, 6_000_000).getFirst();
        regtest.submit(get(wallet.signFeeInputs(TestMoney.raw(new Transaction(2,
                List.of(TestMoney.input(coin.outPoint())), List.of(TestMoney.pay(4_990_000)), 0)), Optional.empty())));
        regtest.generate(ReservedCoins.BURIED, TestMoney.SCRIPT);
        depositDearly(7_000_000);
        assertThatThrownBy(() -> get(wallet.sent(REQUEST, FUNDING))).hasMessageContaining("no block can have");
    }

    private void payAgainUnlessListed(FundedTransaction payment, long amountSat) throws Exception {
        if (table.find(payment.txid()).isEmpty()) {
            get(wallet.send(Wallet.UNNAMED, FUNDING, amountSat, 20_000));
        }
    }

    private long paidByTheNextBlockSat() {
        return regtest.transactions(regtest.generate(1, TestMoney.SCRIPT).getFirst()).stream()
                .flatMap(tx -> ChainTransaction.parse(tx).outputs().stream())
                .filter(output -> output.scriptPubkey().equals(FUNDING))
                .mapToLong(TransactionOutput::amountSat).sum();
    }

    private Transaction depositTwoCoins() throws Exception {
        Transaction reward = regtest.nodeAt(regtest.tip().height() - 100).orElseThrow().block().tx.getFirst();
        Transaction waiting = TestMoney.spend(reward, TestMoney.pay(4_000_000, get(wallet.closingScript())),
                TestMoney.pay(4_000_000, get(wallet.closingScript())),
                TestMoney.pay(reward.txOut.getFirst().amount.toLong() - 8_001_000));
        regtest.submit(waiting);
        regtest.generate(1, TestMoney.SCRIPT);
        balance(8_000_000, 0, 0);
        return waiting;
    }

    private List<Bytes> depositInTwoSteps(long amountSat) throws Exception {
        long sumSat = get(wallet.balance()).confirmedSat() + amountSat;
        Transaction reward = regtest.nodeAt(regtest.tip().height() - 100).orElseThrow().block().tx.getFirst();
        Transaction first = TestMoney.spend(reward, TestMoney.pay(amountSat + 1_000),
                TestMoney.pay(reward.txOut.getFirst().amount.toLong() - amountSat - 2_000));
        List<Bytes> both = List.of(TestMoney.raw(first),
                TestMoney.raw(TestMoney.spend(first, TestMoney.pay(amountSat, get(wallet.closingScript())))));
        both.forEach(regtest::submit);
        regtest.generate(1, TestMoney.SCRIPT);
        balance(sumSat, 0, 0);
        return both;
    }

    private void depositDearly(long amountSat) throws Exception {
        Transaction reward = regtest.nodeAt(regtest.tip().height() - 100).orElseThrow().block().tx.getFirst();
        Transaction deposit = TestMoney.spend(reward, TestMoney.pay(amountSat, get(wallet.closingScript())),
                TestMoney.pay(reward.txOut.getFirst().amount.toLong() - amountSat - 20_000));
        regtest.submit(deposit);
        // So the mempool is read without what it has thrown out: else that would be no news when it comes back.
        until(() -> get(wallet.utxos()).stream()
                .anyMatch(coin -> coin.output().outPoint().txid().equals(TestMoney.txid(deposit))));
        regtest.generate(1, TestMoney.SCRIPT);
        balance(shown -> shown.confirmedSat() >= amountSat);
    }
}
