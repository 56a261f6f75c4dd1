package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Refused.Code;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.actors.funding.PsbtCalls;
import lnhub.actors.funding.PsbtCalls.Fund;
import lnhub.actors.funding.PsbtCalls.Funded;
import lnhub.actors.funding.PsbtCalls.Template;
import lnhub.actors.funding.PsbtTemplate;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.psbt.Psbt;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The wallet has coins 1, 2 and 3 of 60,000, 100,000 and 30,000 sat, the last one for a channel. */
class PsbtCallsTest {
    private static final Bytes32 NAME = TestStates.bytes32(70);
    private static final long NOW_S = TestHub.NOW.getEpochSecond();
    private static final Bytes PAYEE = Bytes.fromHex("0014" + "cd".repeat(20));
    private static final OutPoint FOREIGN = TestStates.funding(9);

    @TempDir
    private Path folder;
    private TestHub hub;
    private PsbtCalls psbts;

    @BeforeEach
    void start() throws Exception {
        hub = new TestHub(folder);
        psbts = hub.psbts;
        hub.wallet.coins = List.of(coin(1, 60_000, false), coin(2, 100_000, false), coin(3, 30_000, true));
        hub.wallet.confirmedSat = 160_000;
    }

    private static PsbtCalls.Leased leased(int n, long sat, int seconds) {
        return new PsbtCalls.Leased(new Wallet.Lease(NAME, TestStates.funding(n), NOW_S + seconds),
                coin(n, sat, false).output());
    }

    @AfterEach
    void stop() {
        hub.close();
    }

    private static Wallet.Coin coin(int n, long sat, boolean locked) {
        return new Wallet.Coin(new Unspent(TestStates.funding(n), sat, FakeSigner.SCRIPT, 590, 11), "bcrt1q", locked);
    }

    private static Fund fund(Template template) {
        return new Fund(template, TestStates.FEERATE, 0, 0, NAME, 600);
    }

    private static Template pay(long sat, OutPoint... inputs) {
        return new Template.Payments(List.of(inputs), Map.of("bcrt1" + PAYEE.toHex(), sat));
    }

    /** A template with an input that spends what is not ours. */
    private static Psbt foreign(long sat, long paidSat) {
        return Psbt.of(new UnsignedTransaction(2, List.of(), List.of(new TransactionOutput(paidSat, PAYEE)), 0))
                .spending(FOREIGN, -3, new TransactionOutput(sat, PAYEE));
    }

    private static <T> void assertRefused(Code code, String text, Supplier<CompletionStage<T>> call) {
        assertThatThrownBy(() -> TestHub.get(CompletableFuture.completedStage(text).thenCompose(any -> call.get())))
                .cause().isInstanceOfSatisfying(Refused.class, refused -> {
                    assertThat(refused).hasMessageContaining(text);
                    assertThat(refused.code()).isEqualTo(code);
                });
    }

    private static List<OutPoint> inputs(Funded funded) {
        return Psbt.parse(funded.psbt()).transaction().inputs().stream().map(UnsignedTransaction.Input::outPoint)
                .toList();
    }

    // --- paying ---

    /** Two programs, or one that pays two at once. lnd, too, chooses coins for one at a time. */
    @Test
    void whoPaysAtTheSameTimeGetsOtherCoins() throws Exception {
        hub.wallet.answers = new CompletableFuture<>();
        CompletionStage<Funded> one = psbts.fund(fund(pay(50_000)));
        CompletionStage<Funded> other = psbts.fund(fund(pay(40_000)));
        hub.wallet.answers.complete(null);
        assertThat(inputs(TestHub.get(one))).doesNotContainAnyElementsOf(inputs(TestHub.get(other)));
    }

    @Test
    void whatIsFundedCanBeSignedAndExtracted() throws Exception {
        Funded funded = TestHub.get(psbts.fund(fund(pay(50_000))));
        assertThat(funded.leased()).containsExactly(leased(1, 60_000, 600));
        assertThat(hub.wallet.leases).containsExactly(new Wallet.Lease(NAME, TestStates.funding(1), NOW_S + 600));
        ChainTransaction signed = ChainTransaction.parse(
                TestHub.get(psbts.finalizePsbt(funded.psbt())).transaction());
        assertThat(signed.inputs()).singleElement().satisfies(input -> {
            assertThat(input.outPoint()).isEqualTo(TestStates.funding(1));
            assertThat(input.witness()).hasSize(2);
        });
        assertThat(signed.outputs()).hasSize(2).contains(new TransactionOutput(50_000, PAYEE));
        TransactionOutput change = signed.outputs().get(funded.change());
        assertThat(change.scriptPubkey()).isEqualTo(TestStates.CLOSE_SCRIPT);
        assertThat(10_000 - change.amountSat()).as("2,500 sat for each 1,000 weight units").isBetween(1_390L, 1_420L);
    }

    @Test
    void aCoinThatSomebodyElseGetsFirstIsReplaced() throws Exception {
        hub.wallet.immature.add(TestStates.funding(1));
        assertThat(inputs(TestHub.get(psbts.fund(fund(pay(50_000)))))).containsExactly(TestStates.funding(2));
    }

    @Test
    void coinsThatAreNamedPayAlone() throws Exception {
        assertThat(inputs(TestHub.get(psbts.fund(fund(pay(50_000, TestStates.funding(2)))))))
                .containsExactly(TestStates.funding(2));
        assertRefused(Code.FAILED_PRECONDITION, "input 0 not found in list of non-locked UTXO",
                () -> psbts.fund(fund(pay(20_000, TestStates.funding(3)))));
        assertRefused(Code.FAILED_PRECONDITION, "insufficient funds available",
                () -> psbts.fund(fund(pay(60_000, TestStates.funding(1)))));
    }

    /** 111 vB at 3 sat/vB. As a P2WPKH it would have 122, and peers of a splice count it so. */
    @Test
    void aTaprootInputHasItsOwnWeight() throws Exception {
        Bytes taproot = Bytes.fromHex("5120" + "ab".repeat(32));
        Bytes psbt = PsbtTemplate.paying(List.of(new TransactionOutput(23_450 - 336, taproot))).encode();
        hub.wallet.holds(1, 23_450, taproot);
        assertRefused(Code.FAILED_PRECONDITION, "insufficient funds",
                () -> psbts.fund(new Fund(new Template.Contribution(psbt), 750, 0, 0, NAME, 600)));
        assertThat(TestHub.get(psbts.fund(new Fund(new Template.Whole(psbt), 750, 0, 0, NAME, 600))).leased())
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1     | 900000 | 0       | 15000  | 160 | INVALID_ARGUMENT    | would do is 106 sat/vB
            1     | 15000  | 0       | 10000  | 160 | INVALID_ARGUMENT    | would do is 45 sat/vB
            19600 | 1000   | 0       | 500000 | 2   | INVALID_ARGUMENT    | more than 500 UTXOs
            19600 | 1000   | 2160000 | 100000 | 2   | FAILED_PRECONDITION | hub wallet consolidate
            """)
    void whatIsBeyondTheLimitsIsRefused(int utxos, long eachSat, long reserveSat, long paidSat, int satPerVbyte,
            Code code, String told) {
        hub.wallet.holds(utxos, eachSat, FakeSigner.SCRIPT);
        hub.wallet.feeReserveSat = reserveSat;
        assertRefused(code, told, () -> psbts.fund(new Fund(pay(paidSat), satPerVbyte * 250, 0, 0, NAME, 600)));
        assertThat(hub.wallet.leases).isEmpty();
    }

    @Test
    void whatOthersPayIsCounted() throws Exception {
        Funded funded = TestHub.get(psbts.fund(fund(new Template.Begun(foreign(20_000, 70_000).encode(), -1))));
        assertThat(inputs(funded)).containsExactly(FOREIGN, TestStates.funding(1));
        assertThat(funded.outPoints()).containsExactly(TestStates.funding(1));
        Psbt psbt = Psbt.parse(funded.psbt());
        assertThat(80_000 - psbt.transaction().outputSat()).as("the fee for two inputs").isBetween(2_050L, 2_100L);
        Funded enough = TestHub.get(psbts.fund(fund(new Template.Begun(foreign(90_000, 70_000).encode(), 0))));
        assertThat(enough.leased()).isEmpty();
        assertThat(enough.change()).isZero();
        assertThat(Psbt.parse(enough.psbt()).transaction().outputSat()).isBetween(88_500L, 89_000L);
    }

    @Test
    void whatClosingChannelsMayCostStays() throws Exception {
        hub.wallet.feeReserveSat = 70_000;
        assertRefused(Code.FAILED_PRECONDITION, "70000", () -> psbts.fund(fund(pay(95_000))));
        assertThat(hub.wallet.leases).isEmpty();
        TestHub.get(psbts.fund(fund(pay(50_000))));
    }

    @Test
    void aLeaseWithoutExpiryLeavesTheReserve() throws Exception {
        hub.wallet.feeReserveSat = 70_000;
        OutPoint large = TestStates.funding(2);
        String why = "would leave 60000 sat of the anchor reserve of 70000 sat";

        assertRefused(Code.FAILED_PRECONDITION, why, () -> psbts.leaseWithoutExpiry(NAME, large));
        assertRefused(Code.FAILED_PRECONDITION, why, () -> psbts.fundWithoutExpiry(fund(pay(5_000, large))));
        assertThat(hub.wallet.leases).isEmpty();
        TestHub.get(psbts.lease(NAME, large, 60));
        assertRefused(Code.FAILED_PRECONDITION, why, () -> psbts.leaseWithoutExpiry(NAME, large));
        assertThat(TestHub.get(psbts.leases())).containsExactly(leased(2, 100_000, 60));
        TestHub.get(psbts.endLease(NAME, large));
        assertThat(TestHub.get(psbts.leaseWithoutExpiry(NAME, TestStates.funding(1)))).isEqualTo(Wallet.NO_EXPIRY);
    }

    /** The wallet lets that one go: the coin that stands for its reserve is not leased yet. */
    @Test
    void theReserveStaysWhenAnotherPaymentIsMadeWhileCoinsAreChosen() {
        hub.wallet.feeReserveSat = 50_000;
        hub.wallet.answers = new CompletableFuture<>();
        CompletionStage<Funded> funded = psbts.fund(fund(pay(95_000)));
        hub.wallet.coins = List.of(coin(2, 100_000, false));
        hub.wallet.confirmedSat = 100_000;
        hub.wallet.answers.complete(null);

        assertRefused(Code.FAILED_PRECONDITION, "50000", () -> funded);
        assertThat(hub.wallet.leases).isEmpty();
    }

    /** Anybody can send them, and a claim would pay most of each for spending it. */
    @Test
    void crumbsDoNotStandForTheReserve() throws Exception {
        hub.wallet.feeReserveSat = 70_000;
        hub.wallet.coins = Stream.concat(hub.wallet.coins.stream(),
                IntStream.range(10, 30).mapToObj(n -> coin(n, 500, false))).toList();
        hub.wallet.confirmedSat += 20 * 500;

        assertRefused(Code.FAILED_PRECONDITION, "70000", () -> psbts.fund(fund(pay(95_000, TestStates.funding(2)))));
        hub.wallet.feeReserveSat = 60_000;
        TestHub.get(psbts.fund(fund(pay(95_000, TestStates.funding(2)))));
    }

    @Test
    void aTemplateThatCannotBePaidIsRefused() {
        assertRefused(Code.FAILED_PRECONDITION, "insufficient funds available", () -> psbts.fund(fund(pay(160_000))));
        assertRefused(Code.INVALID_ARGUMENT, "address",
                () -> psbts.fund(fund(new Template.Payments(List.of(), Map.of("bc1q", 1_000L)))));
        assertRefused(Code.INVALID_ARGUMENT, "the PSBT: ",
                () -> psbts.fund(fund(new Template.Whole(Bytes.fromHex("70736274")))));
        assertRefused(Code.INVALID_ARGUMENT, "the change's output must be -1 to 0, got 1",
                () -> psbts.fund(fund(new Template.Begun(foreign(20_000, 70_000).encode(), 1))));
        assertRefused(Code.INVALID_ARGUMENT, "the seconds of a lease must be 1 to 3600, got 3601",
                () -> psbts.fund(new Fund(pay(1_000), TestStates.FEERATE, 0, 0, NAME, 3_601)));
        assertThat(hub.wallet.leases).isEmpty();
    }

    // --- signing ---

    @Test
    void onlyInputsOfTheWalletAreSigned() throws Exception {
        Funded funded = TestHub.get(psbts.fund(fund(new Template.Begun(foreign(20_000, 70_000).encode(), -1))));
        PsbtCalls.Signed signed = TestHub.get(psbts.sign(funded.psbt()));
        assertThat(signed.inputs()).containsExactly(1);
        Psbt done = signed.psbt().finalised();
        assertThat(done.isFinal(0)).isFalse();
        assertThat(done.isFinal(1)).isTrue();
        assertRefused(Code.INVALID_ARGUMENT, "input 0 is not signed", () -> psbts.finalizePsbt(funded.psbt()));
    }

    @Test
    void coinsThatAreKeptForAChannelAreNotSignedFor() {
        Psbt psbt = foreign(20_000, 10_000).spending(TestStates.funding(3), -3,
                new TransactionOutput(30_000, FakeSigner.SCRIPT));
        assertRefused(Code.FAILED_PRECONDITION, "input 1 spends a coin that is kept for a channel",
                () -> psbts.sign(psbt.encode()));
    }

    // --- leases ---

    @Test
    void aLeasedCoinIsListedUntilItIsReleased() throws Exception {
        assertThat(TestHub.get(psbts.lease(NAME, TestStates.funding(2), 60))).isEqualTo(NOW_S + 60);
        assertThat(TestHub.get(psbts.leases())).containsExactly(leased(2, 100_000, 60));
        Bytes32 other = TestStates.bytes32(71);
        assertRefused(Code.FAILED_PRECONDITION, "output already locked",
                () -> psbts.lease(other, TestStates.funding(2), 60));
        assertRefused(Code.FAILED_PRECONDITION, "not leased under that id",
                () -> psbts.endLease(other, TestStates.funding(2)));
        TestHub.get(psbts.endLease(NAME, TestStates.funding(2)));
        assertThat(TestHub.get(psbts.leases())).isEmpty();
        assertRefused(Code.NOT_FOUND, "unknown output", () -> psbts.lease(NAME, FOREIGN, 60));
        assertRefused(Code.INVALID_ARGUMENT, "id must be 32 random bytes",
                () -> psbts.lease(Bytes32.ZEROES, TestStates.funding(2), 60));
    }
}
