package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.Transaction;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Unmined;
import lnhub.actors.chain.Unspent;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.channel.CoinTurns;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ClaimRequest.Unconfirmed;
import lnhub.protocol.claims.FeeCoins;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Claims that are pinned unseen hold all coins, and have risen to half of their HTLCs. One HTLC is due that is worth a
 * little more than one of their fees. Commitments of other channels that carry nothing urgent lack a coin as well.
 */
class PinnedClaimsOutbidForOneHtlcTest {
    private static final int PINNED = 5;
    private static final long COIN_SAT = 1_000_000;
    private static final long FEE_SAT = 75_000;
    private static final long DUE_SAT = 100_000;
    private static final int PER_KW = 2_500;
    private static final Bytes32 COMMITMENT = Bytes32.fromHex("a1".repeat(32));
    private static final Bytes32 DEPOSIT = Bytes32.fromHex("c1".repeat(32));
    private static final Unconfirmed PAID = new Unconfirmed(1_100, FEE_SAT);

    private final BlockingQueue<Bytes> published = new LinkedBlockingQueue<>();
    private final CoinTurns turns = new CoinTurns();
    private final StuckCoins stuck = new StuckCoins(
            (Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(), new Class<?>[] {Chain.class},
                    (proxy, method, given) -> CompletableFuture.completedFuture(answer(method.getName(), given))),
            (bare, parent) -> CompletableFuture.completedFuture(bare),
            coins -> CompletableFuture.completedFuture(true));
    private final List<ChainTransaction> idle = new ArrayList<>();

    private Object answer(String method, Object[] arguments) {
        return switch (method) {
            case "unspentOutput" -> Optional.of((OutPoint) arguments[0]).filter(coin -> coin.txid().equals(DEPOSIT))
                    .map(coin -> new Unspent(coin, COIN_SAT, TestMoney.SCRIPT, 1, 1));
            case "unmined" -> Optional.of(new Unmined(PAID, PAID));
            case "feeRates" -> new FeeRates(new TreeMap<>(Map.of(1, PER_KW)), FeeRates.FLOOR_PER_KW);
            case "publish" -> {
                published.add((Bytes) arguments[0]);
                yield new Published.Accepted();
            }
            default -> throw new UnsupportedOperationException(method);
        };
    }

    @Test
    void aloneItHasOneOfThemOutbid() throws InterruptedException {
        noMoreIsPaidThanItIsWorth(0);
    }

    @Test
    @Tag("found")
    void besideOthersThatLackCoinsToo() throws InterruptedException {
        noMoreIsPaidThanItIsWorth(PINNED - 1);
    }

    private void noMoreIsPaidThanItIsWorth(int commitments) throws InterruptedException {
        for (int height = 1; height <= 2; height++) {
            stuck.newBlock();
            for (int look = 0; look < 2; look++) {
                lacks(new Effect.ReserveCoins(Bytes32.ZEROES, 3_000, PER_KW, CoinTurns.Need.DUE, DUE_SAT), height);
                for (int i = 0; i < commitments; i++) {
                    lacks(new Effect.ReserveCoins(FeeCoins.purpose(new OutPoint(Bytes32.ZEROES, i)), 3_000, PER_KW,
                            CoinTurns.Need.OTHER, 330), height);
                }
                pinnedOnesAsk(height);
            }
            awaitJudgement();
        }

        assertThat(published.size() * FEE_SAT).as("the fees that are outbid").isBetween(FEE_SAT, DUE_SAT);
    }

    private void awaitJudgement() {
        assertThat(ForkJoinPool.commonPool().awaitQuiescence(1, TimeUnit.MINUTES)).isTrue();
    }

    private void lacks(Effect.ReserveCoins request, int height) {
        assertThat(turns.turnOf(request, height)).isEqualTo(CoinTurns.Turn.ASK);
        stuck.bringBack(request.purpose(), request.amountSat(), PER_KW,
                idle.stream().filter(stuck::isGivenUp).toList());
        turns.answered(request, List.of(), height);
    }

    private void pinnedOnesAsk(int height) {
        idle.clear();
        for (int i = 0; i < PINNED; i++) {
            OutPoint htlc = new OutPoint(COMMITMENT, i);
            if (turns.turnOf(new Effect.ReserveCoins(FeeCoins.purpose(htlc), FEE_SAT, PER_KW, CoinTurns.Need.OVERDUE,
                    FEE_SAT, 2 * FEE_SAT), height) == CoinTurns.Turn.GIVE_BACK) {
                stuck.givenBack(FeeCoins.purpose(htlc));
                idle.add(ChainTransaction.parse(TestMoney.raw(new Transaction(2,
                        List.of(TestMoney.input(htlc), TestMoney.input(new OutPoint(DEPOSIT, i))),
                        List.of(TestMoney.pay(COIN_SAT - FEE_SAT)), 0))));
            }
        }
    }
}
