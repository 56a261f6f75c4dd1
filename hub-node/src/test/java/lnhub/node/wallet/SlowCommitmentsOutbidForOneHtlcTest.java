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
 * Commitments that have time hold all coins. One HTLC is due that is worth a little more than three of their fees.
 * Other commitments that have time, and larger HTLCs, have no coin: they give way to nothing, and ask for one.
 */
class SlowCommitmentsOutbidForOneHtlcTest {
    private static final int HEIGHT = 1;
    private static final int SLOW = 12;
    private static final long COIN_SAT = 1_000_000;
    private static final long FEE_SAT = 15_000;
    private static final long DUE_SAT = 60_000;
    private static final int PER_KW = 25_000;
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
        noMoreIsPaidThanItIsWorth(SLOW - 1);
    }

    private void noMoreIsPaidThanItIsWorth(int commitments) throws InterruptedException {
        for (int look = 0; look < 2; look++) {
            lacks(new Effect.ReserveCoins(Bytes32.ZEROES, 25_000, PER_KW, CoinTurns.Need.DUE, DUE_SAT));
            for (int i = 0; i < commitments; i++) {
                lacks(new Effect.ReserveCoins(FeeCoins.purpose(new OutPoint(Bytes32.ZEROES, i)), FEE_SAT,
                        PER_KW / 2, CoinTurns.Need.PATIENT, 2 * DUE_SAT, 330));
            }
            slowOnesAsk();
        }
        awaitJudgement();

        assertThat(published.size() * FEE_SAT).as("the fees that are outbid").isBetween(FEE_SAT, DUE_SAT);
    }

    private void awaitJudgement() {
        assertThat(ForkJoinPool.commonPool().awaitQuiescence(1, TimeUnit.MINUTES)).isTrue();
    }

    private void lacks(Effect.ReserveCoins request) {
        assertThat(turns.turnOf(request, HEIGHT)).isEqualTo(CoinTurns.Turn.ASK);
        stuck.bringBack(request.purpose(), request.amountSat(), PER_KW,
                idle.stream().filter(stuck::isGivenUp).toList());
        turns.answered(request, List.of(), HEIGHT);
    }

    private void slowOnesAsk() {
        idle.clear();
        for (int i = 0; i < SLOW; i++) {
            OutPoint anchor = new OutPoint(COMMITMENT, i);
            if (turns.turnOf(new Effect.ReserveCoins(FeeCoins.purpose(anchor), FEE_SAT, PER_KW / 2,
                    CoinTurns.Need.PATIENT, 0, 330), HEIGHT) == CoinTurns.Turn.GIVE_BACK) {
                stuck.givenBack(FeeCoins.purpose(anchor));
                idle.add(ChainTransaction.parse(TestMoney.raw(new Transaction(2,
                        List.of(TestMoney.input(anchor), TestMoney.input(new OutPoint(DEPOSIT, i))),
                        List.of(TestMoney.pay(COIN_SAT - FEE_SAT)), 0))));
            }
        }
    }
}
