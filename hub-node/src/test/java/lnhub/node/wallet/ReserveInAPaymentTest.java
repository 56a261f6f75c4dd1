package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.Wallet;
import lnhub.node.Await;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.BitcoindRpc;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The operator pays out nearly all that he may, at 2 sat/vB. The reserve is the change of that payment. Then fees rise,
 * and a claim lacks coins.
 */
@Tag("proof")
class ReserveInAPaymentTest extends RealBitcoindFixture {
    private static final long LEAST_RESERVE_SAT = 300_000;
    /** A commitment with one HTLC, and its child. */
    private static final long CLAIM_VBYTES = 500;
    /** Without a coin, as it asks. */
    private static final long HTLC_VBYTES = 240;

    private volatile int estimatePerKw = 500;
    private long worthSat;

    @Override
    Wallet open(Chain on, MemoryWalletStore kept) throws Exception {
        return super.open(withEstimate(on), kept);
    }

    private Chain withEstimate(Chain on) {
        return (Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> method.getName().equals("feeRates") ? CompletableFuture.completedFuture(
                        new FeeRates(new TreeMap<>(Map.of(1, estimatePerKw)), FeeRates.FLOOR_PER_KW))
                        : method.invoke(on, arguments));
    }

    @Test
    void changeThatTheWalletHasSplitIsPaidFor() throws Exception {
        deposit(2_000_000);
        isHurried(payOut(), 50);
    }

    @Test
    void soIsTheSameChangeInOnePieceOnADearerDay() throws Exception {
        deposit(2_000_000);
        isHurried(ChainTransaction.parse(get(wallet.send(Wallet.UNNAMED, FUNDING, 1_698_000, 500)).signedTx()), 80);
    }

    /** The child takes a ninth of the reserve, and the claim an eighth. */
    @Test
    void andSplitChangeWhereThatCostsMoreThanHalfOfAPart() throws Exception {
        deposit(2_000_000);
        isHurried(payOut(), 80);
    }

    /** A wallet that is older than the hub may have such coins. */
    @ParameterizedTest
    @ValueSource(strings = {"bech32m", "p2sh-segwit", "legacy"})
    void changeIsPaidForWhereACoinOfAnotherKindHasPaidToo(String kind) throws Exception {
        deposit(1_000_000);
        BitcoindConfig config = bitcoind.config();
        try (BitcoindRpc own = new BitcoindRpc(config.withUri(config.uri().resolve("/wallet/" + WALLET_NAME)))) {
            pay(wallet.scriptOf(own.call("getnewaddress", "", kind).asText()), 1_000_000);
        }
        mine(1, TestMoney.ADDRESS);
        balance(2_000_000, 0, 0);
        isHurried(payOut(), 10);
    }

    /** The other has the largest output, but that is too little for the claim. */
    @Test
    void thePaymentWithTheMostChangeComesFirstThoughItsPartsAreSmaller() throws Exception {
        deposit(100_000, 2_000_000);
        OutPoint small = get(wallet.utxos()).stream().map(Wallet.Coin::output)
                .filter(coin -> coin.amountSat() == 100_000).findAny().orElseThrow().outPoint();
        get(wallet.send(Wallet.UNNAMED, FUNDING, 44_000, estimatePerKw, new CoinChoice(List.of(small), 1)));
        isHurried(payOut(), 100);
    }

    /** Every coin adds to what one part must pay for. The child would take a fifth of the reserve. */
    @Test
    void splitChangeIsPaidForWhereADozenCoinsHavePaid() throws Exception {
        depositCoins(12);
        isHurried(payOut(), 50);
    }

    @Test
    void aChildOfSeveralPartsIsReplacedWhenFeesRiseFurther() throws Exception {
        depositCoins(12);
        ChainTransaction payment = payOut();
        isHurried(payment, 50);
        ChainTransaction first = children(payment).getFirst();
        assertThat(first.inputs()).hasSize(2);
        isHurried(payment, 105);
        assertThat(Await.holds("a replacement", Duration.ofSeconds(60), () -> children(payment).stream()
                .noneMatch(child -> child.txid().equals(first.txid())))).isTrue();
        assertThat(children(payment)).hasSize(1);
    }

    @Test
    void theChangeOfADozenCoinsInOnePieceIsPaidFor() throws Exception {
        depositCoins(12);
        isHurried(ChainTransaction.parse(get(wallet.send(Wallet.UNNAMED, FUNDING, 11_697_000, 500)).signedTx()), 50);
    }

    /** The HTLC is worth it. The child would cost 52,500 sat, and the change is one coin. */
    @Test
    void changeOfFortyCoinsIsPaidForWhereOneHtlcTransactionLacksIt() throws Exception {
        worthSat = 1_000_000;
        isHurried(payOutFortyCoins(), 20, HTLC_VBYTES);
    }

    /** The first allows 48,000 sat, too little for the child, and the second not quite twice that. */
    @Test
    void alsoWhereAClaimThatAllowsLessHasAskedFirstInThisBlock() throws Exception {
        ChainTransaction payment = payOutFortyCoins();
        estimatePerKw = 250 * 20;
        assertThatThrownBy(() -> get(wallet.reserveForFees(OTHER_PURPOSE, HTLC_VBYTES * 20, estimatePerKw)))
                .hasCauseInstanceOf(InsufficientFunds.class);
        worthSat = 200_000;
        isHurried(payment, 20, HTLC_VBYTES);
    }

    @Test
    void changeOfFortyCoinsIsPaidForWhereACommitmentLacksIt() throws Exception {
        isHurried(payOutFortyCoins(), 20);
    }

    /** The first child pays 50 sat/vB. The small claims allow enough for the lighter payment only. */
    @ParameterizedTest
    @CsvSource({"30, 25000, 0", "50, 25000, 0", "25, 700, 0", "51, 1400, 1"})
    void anotherPaymentGetsAChildOnlyWhereTheFirstChildPaysTooLittle(int satPerVbyte, long claimSat, int expected)
            throws Exception {
        deposit(500_000, 1_000_000, 1_000_000);
        ChainTransaction first = payOutOf(1_000_000);
        ChainTransaction second = payOutOf(500_000);
        hurry(50, 25_000, first, second);
        List<ChainTransaction> child = children(first);
        assertThat(child).hasSize(1);
        assertThat(children(second)).isEmpty();

        hurry(satPerVbyte, claimSat, first, second);

        assertThat(children(first)).isEqualTo(child);
        assertThat(children(second)).hasSize(expected);
    }

    /** As after a block, and to its end: only then is it known that no child comes. */
    private void hurry(int satPerVbyte, long claimSat, ChainTransaction... payments) throws Exception {
        estimatePerKw = 250 * satPerVbyte;
        List<StuckChange.Change> all = Stream.of(payments).flatMap(payment -> StuckChange.Change.of(payment,
                coin -> !payment.outputs().get(coin.index()).scriptPubkey().equals(FUNDING)).stream()).toList();
        // What is kept is looked at only for payments to the wallet alone.
        get(new StuckChange(withEstimate(chain), wallet::signFeeInputs).hurry(claimSat, 0, all, null));
    }

    private ChainTransaction payOutOf(long coinSat) throws Exception {
        List<OutPoint> coins = get(wallet.utxos()).stream().map(Wallet.Coin::output)
                .filter(coin -> coin.amountSat() == coinSat).map(coin -> coin.outPoint()).toList();
        return ChainTransaction.parse(get(wallet.send(Wallet.UNNAMED, FUNDING, coins.size() * coinSat - coinSat / 2,
                estimatePerKw, new CoinChoice(coins, 1))).signedTx());
    }

    private ChainTransaction payOutFortyCoins() throws Exception {
        depositCoins(40);
        return ChainTransaction.parse(get(wallet.send(Wallet.UNNAMED, FUNDING, 39_690_000, 500)).signedTx());
    }

    private List<ChainTransaction> children(ChainTransaction payment) {
        Set<OutPoint> outputs = IntStream.range(0, payment.outputs().size()).mapToObj(payment::outPoint)
                .collect(Collectors.toSet());
        return Await.get(chain.unconfirmedSpends(outputs));
    }

    private void depositCoins(int count) throws Exception {
        for (int i = 0; i < count; i++) {
            deposit(1_000_000);
        }
    }

    private ChainTransaction payOut() throws Exception {
        wallet.feeReserve(() -> LEAST_RESERVE_SAT);
        long amountSat = get(wallet.balance()).confirmedSat() - LEAST_RESERVE_SAT - 3_000;
        return ChainTransaction.parse(get(wallet.send(Wallet.UNNAMED, FUNDING, amountSat, estimatePerKw)).signedTx());
    }

    private void isHurried(ChainTransaction payment, int satPerVbyte) {
        isHurried(payment, satPerVbyte, CLAIM_VBYTES);
    }

    private void isHurried(ChainTransaction payment, int satPerVbyte, long claimVbytes) {
        estimatePerKw = 250 * satPerVbyte;
        assertThat(Await.holds("a child", Duration.ofSeconds(60), () -> {
            assertThatThrownBy(() -> get(
                    wallet.reserveForFees(PURPOSE, claimVbytes * satPerVbyte, estimatePerKw, worthSat)))
                    .hasCauseInstanceOf(InsufficientFunds.class);
            return !children(payment).isEmpty();
        })).as("a child of the payment with %s", payment.outputs().stream().map(out -> out.amountSat()).toList())
                .isTrue();
    }
}
