package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.Transaction;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Unmined;
import lnhub.actors.chain.Unspent;
import lnhub.node.Await;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ClaimRequest.Unconfirmed;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

/**
 * A second claim lacks coins while one is on its way back. That pays for 439 weight units, and with its ancestors, of
 * which it has none, bitcoind tells its size as 110 virtual bytes.
 */
class WayBackAtTheEstimateTest {
    private static final OutPoint LARGE = new OutPoint(Bytes32.fromHex("c1".repeat(32)), 0);
    private static final OutPoint SMALL = new OutPoint(Bytes32.fromHex("c2".repeat(32)), 0);

    private final CompletableFuture<Bytes> published = new CompletableFuture<>();

    private Object answer(String method, Object[] arguments, Map<Bytes32, Long> feesSat) {
        return switch (method) {
            case "unspentOutput" -> Optional.of(new Unspent((OutPoint) arguments[0],
                    arguments[0].equals(LARGE) ? 300_000 : 100_000, TestMoney.SCRIPT, 1, 1));
            case "unmined" -> Optional.of(feesSat.get(arguments[0]))
                    .map(sat -> new Unmined(new Unconfirmed(438, sat), new Unconfirmed(440, sat)));
            case "feeRates" -> new FeeRates(new TreeMap<>(Map.of(1, 2_500)), FeeRates.FLOOR_PER_KW);
            case "publish" -> {
                published.complete((Bytes) arguments[0]);
                yield new Published.Accepted();
            }
            default -> throw new UnsupportedOperationException(method);
        };
    }

    private static ChainTransaction back(OutPoint coin, long restSat) {
        return ChainTransaction.parse(TestMoney.raw(
                new Transaction(2, List.of(TestMoney.input(coin)), List.of(TestMoney.pay(restSat)), 0)));
    }

    /** The small coin is far behind, and has its turn when the large one is left alone. */
    private OutPoint firstReplacedWhereTheLargeCoinPays(long feeSat) {
        ChainTransaction large = back(LARGE, 300_000 - feeSat);
        ChainTransaction small = back(SMALL, 100_000 - 120);
        Map<Bytes32, Long> feesSat = Map.of(large.txid(), feeSat, small.txid(), 120L);
        Chain chain = (Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) ->
                        CompletableFuture.completedFuture(answer(method.getName(), arguments, feesSat)));
        new StuckCoins(chain, (bare, parent) -> CompletableFuture.completedFuture(bare),
                coins -> CompletableFuture.completedFuture(true))
                .bringBack(Bytes32.ZEROES, 20_000, 2_500, List.of(large, small));
        return ChainTransaction.parse(Await.get(published)).inputs().getFirst().outPoint();
    }

    @Test
    void itIsNotReplacedOnceMore() {
        assertThat(firstReplacedWhereTheLargeCoinPays(1_098)).isEqualTo(SMALL);
    }

    @Test
    void oneThatPaysLessIs() {
        assertThat(firstReplacedWhereTheLargeCoinPays(1_090)).isEqualTo(LARGE);
    }
}
