package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.Wallet;
import lnhub.node.Await;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.BitcoindRpc;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The operator pays out nearly all that he may, at 2 sat/vB. The reserve is the change of that payment. Then fees rise,
 * and a claim lacks coins.
 */
class ReserveInAPaymentTest extends RealBitcoindFixture {
    private static final long LEAST_RESERVE_SAT = 300_000;
    /** A commitment with one HTLC, and its child. */
    private static final long CLAIM_VBYTES = 500;

    private volatile int estimatePerKw = 500;

    @Override
    Wallet open(Chain on, MemoryWalletStore kept) throws Exception {
        return super.open((Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> method.getName().equals("feeRates") ? CompletableFuture.completedFuture(
                        new FeeRates(new TreeMap<>(Map.of(1, estimatePerKw)), FeeRates.FLOOR_PER_KW))
                        : method.invoke(on, arguments)), kept);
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

    private ChainTransaction payOut() throws Exception {
        wallet.feeReserve(() -> LEAST_RESERVE_SAT);
        long amountSat = get(wallet.balance()).confirmedSat() - LEAST_RESERVE_SAT - 2_000;
        return ChainTransaction.parse(get(wallet.send(Wallet.UNNAMED, FUNDING, amountSat, estimatePerKw)).signedTx());
    }

    private void isHurried(ChainTransaction payment, int satPerVbyte) {
        estimatePerKw = 250 * satPerVbyte;
        Set<OutPoint> outputs = IntStream.range(0, payment.outputs().size()).mapToObj(payment::outPoint)
                .collect(Collectors.toSet());
        assertThat(Await.holds("a child", Duration.ofSeconds(10), () -> {
            assertThatThrownBy(() -> get(wallet.reserveForFees(PURPOSE, CLAIM_VBYTES * satPerVbyte, estimatePerKw)))
                    .hasCauseInstanceOf(InsufficientFunds.class);
            return !Await.get(chain.unconfirmedSpends(outputs)).isEmpty();
        })).as("a child of the payment with %s", payment.outputs().stream().map(out -> out.amountSat()).toList())
                .isTrue();
    }
}
