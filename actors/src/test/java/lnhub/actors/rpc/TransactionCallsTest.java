package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Refused.Code;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Unmined;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.WalletBalance;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.rpc.TransactionCalls.SendCoins;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ClaimRequest.Unconfirmed;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.core.Transaction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** About a transaction in no block that pays the wallet 100,000 sat, and a fee of 100. */
@Tag("ci")
class TransactionCallsTest {
    private static final Bytes RAW = Bytes.fromHex("02000000" + "0001" + "01" + "cc".repeat(32) + "01000000" + "00"
            + "ffffffff" + "01" + "a086010000000000" + "16" + TestStates.CLOSE_SCRIPT.toHex() + "010276a9"
            + "00000000");
    private static final Bytes32 TXID = ChainTransaction.parse(RAW).txid();
    private static final OutPoint COIN = new OutPoint(TXID, 0);

    @TempDir
    private Path folder;
    private TestHub hub;
    private TransactionCalls transactions;

    @BeforeEach
    void start() throws Exception {
        hub = new TestHub(folder);
        transactions = hub.transactions;
        hub.tables.transactions().begin();
        list(false);
        hub.wallet.coins = List.of(new Wallet.Coin(new Unspent(COIN, 100_000, TestStates.CLOSE_SCRIPT, 0, 0), "bcrt1q",
                false));
    }

    private void list(boolean claim) throws Exception {
        hub.tables.transactions().put(new WalletTransactions.Row(TXID, 0, Bytes32.ZEROES, 1_000, -500, 100, claim,
                BitSet.valueOf(new long[] {1}), BitSet.valueOf(new long[] {1}), RAW));
    }

    @AfterEach
    void stop() {
        hub.close();
    }

    private static void assertRefused(CompletionStage<?> stage, Code code, String text) {
        assertThatThrownBy(() -> TestHub.get(stage)).cause().isInstanceOfSatisfying(Refused.class, refused -> {
            assertThat(refused.code()).isEqualTo(code);
            assertThat(refused).hasMessageContaining(text);
        });
    }

    private String label() throws Exception {
        return TestHub.get(hub.transactionQueries.find(TXID)).orElseThrow().label();
    }

    @Test
    void aLabelIsShownBesideItsTransaction() throws Exception {
        assertThat(label()).isEmpty();
        TestHub.get(transactions.label(TXID, "rent", false));
        assertThat(label()).isEqualTo("rent");
        assertRefused(transactions.label(TXID, "food", false), Code.ALREADY_EXISTS, "transaction already labelled");
        TestHub.get(transactions.label(TXID, "food", true));
        assertThat(label()).isEqualTo("food");
        assertRefused(transactions.label(Bytes32.ZEROES, "food", true), Code.NOT_FOUND, "not known to wallet");
        assertThatThrownBy(() -> transactions.label(TXID, "x".repeat(501), true))
                .hasMessageContaining("at most 500 characters, got 501");
    }

    @Test
    void whatTheNetworkDoesNotTakeIsRefused() throws Exception {
        TestHub.get(transactions.publish(RAW, "swap"));
        assertThat(hub.chain.published).containsExactly(RAW);
        assertThat(label()).isEqualTo("swap");
        hub.chain.verdict = new Published.Rejected(Published.Cause.INVALID, "bad-txns");
        assertRefused(transactions.publish(RAW, ""), Code.FAILED_PRECONDITION, "bad-txns");
        assertThatThrownBy(() -> transactions.publish(Bytes.fromHex("0200"), "")).isInstanceOf(Refused.class)
                .hasMessageContaining("the transaction: ");
    }

    /** bitcoind knows a transaction of a block by its unspent outputs. Who is refused pays again, from other coins. */
    @Test
    void whatABlockHasIsNotRefusedWhenItsOutputsAreSpent() throws Exception {
        hub.chain.verdict = new Published.Rejected(Published.Cause.INPUTS_MISSING_OR_SPENT,
                "bad-txns-inputs-missingorspent");
        assertRefused(transactions.publish(RAW, ""), Code.FAILED_PRECONDITION, "missingorspent");
        hub.tables.transactions().put(new WalletTransactions.Row(TXID, 90, TestStates.bytes32(3), 1_000, -500, 100,
                false, BitSet.valueOf(new long[] {1}), new BitSet(), RAW));
        TestHub.get(transactions.publish(RAW, ""));
    }

    /** Who is refused funds another PSBT, which the wallet pays from other coins. */
    @Test
    void whatBitcoindHasTakenWithoutAnAnswerIsNotCalledRefused() {
        hub.chain.judged = CompletableFuture.failedFuture(
                new ChainException(ChainException.Kind.UNREACHABLE, "no answer in time"));
        CompletionStage<Void> answer = transactions.publish(RAW, "");
        assertThat(hub.chain.published).containsExactly(RAW);
        assertRefused(answer, Code.DEADLINE_EXCEEDED, "publish the same transaction again");
    }

    @Test
    void norIsAChild() {
        hub.chain.judged = CompletableFuture.failedFuture(
                new ChainException(ChainException.Kind.UNREACHABLE, "no answer in time"));
        assertRefused(bump(COIN, 0, 0), Code.DEADLINE_EXCEEDED, "look for the child");
    }

    private CompletionStage<Bytes32> bump(OutPoint coin, int feerate, long mostSat) {
        return hub.bumps.bumpFee(coin, feerate == 0 ? OptionalInt.empty() : OptionalInt.of(feerate),
                mostSat == 0 ? OptionalLong.empty() : OptionalLong.of(mostSat));
    }

    @Test
    void aChildPaysForBoth() throws Exception {
        Bytes32 txid = TestHub.get(bump(COIN, 0, 0));
        assertThat(hub.chain.published).hasSize(2).first().isEqualTo(RAW);
        ChainTransaction child = ChainTransaction.parse(hub.chain.published.getLast());
        assertThat(child.txid()).isEqualTo(txid);
        assertThat(child.inputs().getFirst().outPoint()).isEqualTo(COIN);
        assertThat(child.outputs()).singleElement().satisfies(output -> {
            assertThat(output.scriptPubkey()).isEqualTo(TestStates.CLOSE_SCRIPT);
            assertThat(100_000 - output.amountSat()).as("2,500 sat for each 1,000 weight units, less what is paid")
                    .isBetween(1_820L, 1_840L);
        });
    }

    /** Its own replacement would have to pay more than the child, too. */
    @Test
    void theNodeIsNotKeptFromRaisingTheFeesOfItsClaims() throws Exception {
        list(true);
        assertRefused(bump(COIN, 0, 0), Code.FAILED_PRECONDITION, "by itself");
        assertThat(hub.chain.published).isEmpty();
    }

    @Test
    void aFeeIsRaisedOnlyWhereItHelps() {
        assertRefused(bump(COIN, 253, 0), Code.FAILED_PRECONDITION, "pays 100 sat");
        assertRefused(bump(COIN, 2_500, 1_000), Code.FAILED_PRECONDITION, "more than 1000 sat");
        assertRefused(bump(COIN, 900_000, 0), Code.FAILED_PRECONDITION, "more than 50000 sat");
        assertRefused(bump(TestStates.funding(1), 0, 0), Code.NOT_FOUND,
                "the passed output does not belong to the wallet");
        hub.wallet.coins = List.of(new Wallet.Coin(new Unspent(COIN, 100_000, TestStates.CLOSE_SCRIPT, 590, 11),
                "bcrt1q", false));
        assertRefused(bump(COIN, 0, 0), Code.FAILED_PRECONDITION, "in a block already");
        assertThat(hub.chain.published).isEmpty();
    }

    /** Fees went on rising: what is asked for now is more than both pay together, and less than the child alone. */
    @Test
    void aFeeIsRaisedASecondTime() throws Exception {
        TestHub.get(bump(COIN, 5_000, 0));
        Bytes raw = hub.chain.published.getLast();
        ChainTransaction child = ChainTransaction.parse(raw);
        long leftSat = child.outputs().getFirst().amountSat();
        hub.tables.transactions().put(new WalletTransactions.Row(child.txid(), 0, Bytes32.ZEROES, 1_001,
                leftSat - 100_000, 100_000 - leftSat, false, BitSet.valueOf(new long[] {1}),
                BitSet.valueOf(new long[] {1}), raw));
        long feeSat = 100_000 - leftSat;
        hub.chain.mempool.put(child.txid(), new Unmined(new Unconfirmed(weight(raw), feeSat),
                new Unconfirmed(weight(RAW) + weight(raw), 100 + feeSat)));
        OutPoint coin = new OutPoint(child.txid(), 0);
        hub.wallet.coins = List.of(new Wallet.Coin(new Unspent(coin, leftSat, TestStates.CLOSE_SCRIPT, 0, 0),
                "bcrt1q", false));
        TestHub.get(bump(coin, 6_000, 0));
    }

    /** The wallet splits its change. Who has lost the answer is told that the output is not there, and sees others. */
    @Test
    void whatAChildPaysForIsNotPaidForAgainFromAnotherOutput() throws Exception {
        ChainTransaction parent = withTwoOutputs();
        Bytes32 txid = raised(parent.outPoint(0), 100_000, 25_000).txid();
        haveOnly(parent.outPoint(1));

        assertRefused(bump(parent.outPoint(1), 25_000, 0), Code.FAILED_PRECONDITION,
                txid.reversed() + " pays for it already");
        assertThat(hub.chain.published).hasSize(2);
        // What that has left may be too little for a much higher rate.
        TestHub.get(bump(parent.outPoint(1), 60_000, 90_000));
    }

    /** The fee was raised twice, as the guide says, and the second answer is lost. */
    @Test
    void whatAGrandchildPaysForIsNotPaidForAgainFromAnotherOutput() throws Exception {
        ChainTransaction parent = withTwoOutputs();
        ChainTransaction child = raised(parent.outPoint(0), 100_000, 5_000);
        ChainTransaction second = raised(child.outPoint(0), child.outputs().getFirst().amountSat(), 25_000);
        haveOnly(parent.outPoint(1));

        assertRefused(bump(parent.outPoint(1), 25_000, 0), Code.FAILED_PRECONDITION,
                second.txid().reversed() + " pays for it already");
        raised(second.outPoint(0), second.outputs().getFirst().amountSat(), 30_000);
    }

    /** The fee was raised a second time from another output, and that answer is lost. */
    @Test
    void whatASecondChildPaysForIsNotPaidForAgainFromTheFirst() throws Exception {
        ChainTransaction parent = withTwoOutputs();
        ChainTransaction first = raised(parent.outPoint(0), 100_000, 5_000);
        ChainTransaction second = raised(parent.outPoint(1), 100_000, 25_000);
        haveOnly(first.outPoint(0));

        assertRefused(bump(first.outPoint(0), 25_000, 0), Code.FAILED_PRECONDITION,
                second.txid().reversed() + " pays for it already");
        raised(second.outPoint(0), second.outputs().getFirst().amountSat(), 30_000);
    }

    /** A program names all unconfirmed coins at once, and bitcoind has not taken the first child yet. */
    @Test
    void whatAChildIsAboutToPayForIsNotPaidForAgainFromAnotherOutput() throws Exception {
        ChainTransaction parent = withTwoOutputs();
        CompletableFuture<Void> taken = new CompletableFuture<>();
        hub.chain.judged = taken;
        haveOnly(parent.outPoint(0));
        CompletionStage<Bytes32> first = bump(parent.outPoint(0), 25_000, 0);
        hub.channel.awaitAssert(Duration.ofMinutes(1), () -> assertThat(hub.chain.published).hasSize(2));
        ChainTransaction child = ChainTransaction.parse(hub.chain.published.getLast());
        haveOnly(parent.outPoint(1));
        CompletionStage<Bytes32> second = bump(parent.outPoint(1), 25_000, 0);
        // It reads the list twice before it asks the mempool.
        hub.awaitWritten();
        hub.awaitWritten();
        waits(child, 100_000);
        taken.complete(null);

        assertRefused(second, Code.FAILED_PRECONDITION, TestHub.get(first).reversed() + " pays for it already");
        assertThat(hub.chain.published).hasSize(2);
    }

    /** Its sender has paid us again from its change, and the child of that one pays for all that it waits for. */
    @Test
    void aDepositIsNotPaidForAgainAfterTheNextOneOfItsSender() throws Exception {
        ChainTransaction first = deposit(List.of(TestStates.funding(1)));
        ChainTransaction second = deposit(List.of(first.outPoint(1)));
        ChainTransaction child = raised(second.outPoint(0), 100_000, 5_000);
        haveOnly(first.outPoint(0));

        assertRefused(bump(first.outPoint(0), 5_000, 0), Code.FAILED_PRECONDITION,
                child.txid().reversed() + " pays for it already");
    }

    @Test
    void norWithTheNextOneThatSpendsAnotherCoinToo() throws Exception {
        ChainTransaction first = deposit(List.of(TestStates.funding(1)));
        ChainTransaction second = deposit(List.of(TestStates.funding(2), first.outPoint(1)));
        ChainTransaction child = raised(first.outPoint(0), 100_000, 5_000);
        haveOnly(second.outPoint(0));

        assertRefused(bump(second.outPoint(0), 5_000, 0), Code.FAILED_PRECONDITION,
                child.txid().reversed() + " pays for it already");
    }

    /** He may replace that at any time. */
    @Test
    void whatItsSenderPaysWithTheNextOneIsNoObstacle() throws Exception {
        ChainTransaction first = deposit(List.of(TestStates.funding(1)));
        ChainTransaction second = deposit(List.of(first.outPoint(1)));
        hub.chain.mempool.put(second.txid(), new Unmined(new Unconfirmed(4_000, 23_000),
                new Unconfirmed(8_000, 24_000)));
        raised(first.outPoint(0), 100_000, 5_000);
    }

    /** Somebody else's, at 1 sat/vB: it pays the wallet first, then his change. */
    private ChainTransaction deposit(List<OutPoint> coins) throws Exception {
        StringBuilder hex = new StringBuilder("020000000" + coins.size());
        coins.forEach(coin -> hex.append(coin.txid().toHex() + "0" + coin.index() + "000000" + "00" + "ffffffff"));
        ChainTransaction tx = ChainTransaction.parse(Bytes.fromHex(hex + "02" + "a086010000000000" + "16"
                + TestStates.CLOSE_SCRIPT.toHex() + "40420f0000000000" + "160014" + "dd".repeat(20) + "00000000"));
        hub.tables.transactions().put(new WalletTransactions.Row(tx.txid(), 0, Bytes32.ZEROES, 1_000, 100_000, 0,
                false, new BitSet(), BitSet.valueOf(new long[] {1}), tx.raw()));
        long waiting = 1 + coins.stream().filter(coin -> hub.chain.mempool.containsKey(coin.txid())).count();
        hub.chain.mempool.put(tx.txid(), new Unmined(new Unconfirmed(4_000, 1_000),
                new Unconfirmed(waiting * 4_000, waiting * 1_000)));
        hub.chain.children.add(tx);
        return tx;
    }

    private ChainTransaction withTwoOutputs() throws Exception {
        String output = "a086010000000000" + "16" + TestStates.CLOSE_SCRIPT.toHex();
        Bytes raw = Bytes.fromHex(RAW.toHex().replace("01" + output, "02" + output + output));
        ChainTransaction parent = ChainTransaction.parse(raw);
        hub.tables.transactions().put(new WalletTransactions.Row(parent.txid(), 0, Bytes32.ZEROES, 1_000, -500, 100,
                false, BitSet.valueOf(new long[] {1}), BitSet.valueOf(new long[] {3}), raw));
        Unconfirmed alone = new Unconfirmed(weight(raw), 100);
        hub.chain.mempool.put(parent.txid(), new Unmined(alone, alone));
        return parent;
    }

    /** The child that is made of this coin, as the wallet's list and the mempool have it. */
    private ChainTransaction raised(OutPoint coin, long sat, int feerate) throws Exception {
        haveOnly(coin);
        TestHub.get(bump(coin, feerate, 0));
        return waits(ChainTransaction.parse(hub.chain.published.getLast()), sat);
    }

    private ChainTransaction waits(ChainTransaction child, long sat) throws Exception {
        OutPoint coin = child.inputs().getFirst().outPoint();
        long feeSat = sat - child.outputs().getFirst().amountSat();
        hub.tables.transactions().put(new WalletTransactions.Row(child.txid(), 0, Bytes32.ZEROES, 1_001, -feeSat,
                feeSat, false, BitSet.valueOf(new long[] {1}), BitSet.valueOf(new long[] {1}), child.raw()));
        // With the witness that the wallet adds.
        long weight = weight(child.raw()) + 110;
        Unconfirmed before = hub.chain.mempool.get(coin.txid()).withAncestors();
        hub.chain.mempool.put(child.txid(), new Unmined(new Unconfirmed(weight, feeSat),
                new Unconfirmed(before.weight() + weight, before.feeSat() + feeSat)));
        hub.chain.children.add(child);
        return child;
    }

    private void haveOnly(OutPoint coin) {
        hub.wallet.coins = List.of(new Wallet.Coin(new Unspent(coin, 100_000, TestStates.CLOSE_SCRIPT, 0, 0), "bcrt1q",
                false));
    }

    private static long weight(Bytes raw) {
        return Transaction.read(ByteBuffer.wrap(raw.toArray())).getWeight();
    }

    /** An exchange pays hundreds at once, and has paid for all of it: what we add is for what is missing. */
    @Test
    void aDepositThatPaysEnoughIsNotPaidForAgain() throws Exception {
        hub.tables.transactions().put(new WalletTransactions.Row(TXID, 0, Bytes32.ZEROES, 1_000, 100_000, 0, false,
                new BitSet(), BitSet.valueOf(new long[] {1}), RAW));
        assertRefused(bump(COIN, 10_000, 0), Code.FAILED_PRECONDITION, "only who has made it");
        Unconfirmed deposit = new Unconfirmed(37_800, 475_000);
        hub.chain.mempool.put(TXID, new Unmined(deposit, deposit));
        assertRefused(bump(COIN, 10_000, 0), Code.FAILED_PRECONDITION, "no less than");
        assertThat(hub.chain.published).isEmpty();
        TestHub.get(bump(COIN, 12_900, 0));
        long left = ChainTransaction.parse(hub.chain.published.getLast()).outputs().getFirst().amountSat();
        assertThat(100_000 - left).as("what is missing, and the child's own").isBetween(12_620L, 20_000L);
    }

    @Test
    void aForcedCloseIsHastenedWhileItWaits() throws Exception {
        OutPoint funding = TestStates.funding(1);
        ChannelState normal = hub.show(1, TestStates.normal(1));
        assertRefused(hub.bumps.bumpClose(funding, 5_000, 900), Code.FAILED_PRECONDITION, "waits for a block");
        hub.show(1, normal.apply(new Event.ForceCloseStarted("asked", RAW)));
        assertThat(hub.orderOf(hub.bumps.bumpClose(funding, 5_000, 900)))
                .isEqualTo(new ChannelCommand.Tell(new Command.Hasten(5_000, 900)));
        assertThatThrownBy(() -> hub.bumps.bumpClose(funding, 5_000, 0)).isInstanceOf(Refused.class)
                .hasMessageContaining("budget must say what it may cost");
    }

    /** The commitment pays nothing, and weighs 334. A child with one UTXO weighs 854. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1     | 500000 | 5000   | would do is 16 sat/vB; allow more (budget)
            19600 | 1000   | 900000 | would do is 14 sat/vB; the wallet's confirmed UTXOs pay for no more
            0     | 0      | 900000 | no feerate would do; the wallet's confirmed UTXOs pay for no more
            """)
    void aBumpThatCannotReachItsFeerateIsRefused(int utxos, long eachSat, long budgetSat, String told)
            throws Exception {
        Bytes commitment = Bytes.fromHex(RAW.toHex().replace("a086010000000000", "40420f0000000000"));
        hub.show(1, hub.show(1, TestStates.normal(1)).apply(new Event.ForceCloseStarted("asked", commitment)));
        hub.wallet.holds(utxos, eachSat, FakeSigner.SCRIPT);

        assertRefused(hub.bumps.bumpClose(TestStates.funding(1), 7_500, budgetSat), Code.FAILED_PRECONDITION,
                told);
    }

    /** Our balance is 900,000 sat, and commitment and child weigh 1,188. */
    @Test
    void aBumpThatCostsAllThatTheCloseBringsIsRefused() throws Exception {
        Bytes commitment = Bytes.fromHex(RAW.toHex().replace("a086010000000000", "40420f0000000000"));
        hub.show(1, hub.show(1, TestStates.normal(1)).apply(new Event.ForceCloseStarted("asked", commitment)));
        hub.wallet.holds(1, 5_000_000, FakeSigner.SCRIPT);

        assertRefused(hub.bumps.bumpClose(TestStates.funding(1), 800_000, 2_000_000), Code.FAILED_PRECONDITION,
                "900000 sat that the close brings us: the highest feerate that would do is 3030 sat/vB");
    }

    /** Its parent pays 100 sat, and the two weigh 773. */
    @Test
    void aChildThatWouldCostTooMuchIsRefusedWithTheHighestFeerate() {
        assertRefused(bump(COIN, 250_000, 0), Code.FAILED_PRECONDITION, "would do is 259 sat/vB");
    }

    /** The transaction has 110 vB. */
    @Test
    void sendingAllIsRefusedWithTheHighestFeerateThatLeavesMoreThanItsFee() throws Exception {
        String address = TestHub.get(hub.walletQueries.newAddress(false));
        hub.wallet.holds(1, 15_000, FakeSigner.SCRIPT);
        for (int satPerVbyte : new int[] {69, 160, 4_000}) {
            assertRefused(hub.transactions.sendCoins(all(address, satPerVbyte)),
                    Code.INVALID_ARGUMENT, "the highest feerate that would do is 68 sat/vB");
        }
        assertThat(hub.wallet.lastSentSat).isZero();
        TestHub.get(hub.transactions.sendCoins(all(address, 68)));
        assertThat(hub.wallet.lastSentSat).isPositive();
    }

    @Test
    void tinyUtxosPromiseNoHighFeerate() throws Exception {
        hub.show(1, TestStates.normal(1));
        hub.wallet.holds(19_600, 1_000, FakeSigner.SCRIPT);
        WalletBalance balance = TestHub.get(hub.walletQueries.balance());
        assertThat(balance.promisedSatPerVbyte()).isBetween(1.0, 4.0);
        assertThat(balance.uncountedSat()).isEqualTo(19_600_000);
    }

    private static SendCoins all(String address, int satPerVbyte) {
        return new SendCoins(address, 0, true, OptionalInt.of(satPerVbyte * 250), "", CoinChoice.ANY);
    }
}
