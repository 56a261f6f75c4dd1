package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.Transaction;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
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
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Expired HTLCs are too heavy for all coins, for a day. A claim gives way to them while it seems pinned, which is when
 * the estimate dips. The wallet pays its fee in the second block in which it does so; and it is made anew.
 */
class PinnedClaimIsOutbidOnceTest {
    private static final int DAY = 144;
    private static final long COIN_SAT = 150_000;
    private static final long PINNED_SAT = 56_000;
    private static final long FEE_SAT = 28_000;
    private static final int PER_KW = 6_000;
    private static final OutPoint HTLC = new OutPoint(Bytes32.fromHex("a1".repeat(32)), 0);
    private static final Bytes32 DEPOSIT = Bytes32.fromHex("c1".repeat(32));
    private static final Unconfirmed PAID = new Unconfirmed(1_100, FEE_SAT);
    private static final Effect.ReserveCoins HEAVY =
            new Effect.ReserveCoins(Bytes32.ZEROES, 200_000, PER_KW, CoinTurns.Need.EXPIRED, 500_000, 500_000);
    private static final List<FeeInput> GIVEN = List.of(new FeeInput(HTLC, 50_000, FeeInput.P2WPKH_WITNESS_SIZE));

    private final AtomicInteger outbid = new AtomicInteger();
    private final CoinTurns turns = new CoinTurns();
    private final StuckCoins stuck = new StuckCoins(
            (Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(), new Class<?>[] {Chain.class},
                    (proxy, method, given) -> CompletableFuture.completedFuture(answer(method.getName(), given))),
            (bare, parent) -> CompletableFuture.completedFuture(bare),
            coins -> CompletableFuture.completedFuture(true));
    /** How many claims were made: each after the one before was outbid, and with the coin that has come back. */
    private int made = 1;

    private Object answer(String method, Object[] arguments) {
        return switch (method) {
            case "unspentOutput" -> Optional.of((OutPoint) arguments[0]).filter(coin -> coin.txid().equals(DEPOSIT))
                    .map(coin -> new Unspent(coin, COIN_SAT, TestMoney.SCRIPT, 1, 1));
            case "unmined" -> Optional.of(new Unmined(PAID, PAID));
            case "feeRates" -> new FeeRates(new TreeMap<>(Map.of(1, PER_KW)), FeeRates.FLOOR_PER_KW);
            case "publish" -> {
                outbid.incrementAndGet();
                yield new Published.Accepted();
            }
            default -> throw new UnsupportedOperationException(method);
        };
    }

    /** @param dip so many blocks of every eighteen */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 18})
    void howeverLongTheEstimateDips(int dip) {
        isOutbidOnce(GIVEN, height -> height % 18 < dip, height -> true);
    }

    /** @param apart from one burst of two blocks to the next: nobody asks for coins in between those */
    @ParameterizedTest
    @ValueSource(ints = {20, 100})
    void andWhereTwoBlocksComeAtOnce(int apart) {
        isOutbidOnce(GIVEN, height -> true, height -> height % apart != 0);
    }

    @Test
    void andWhereTheOthersHaveNoCoinAtAll() {
        isOutbidOnce(List.of(), height -> height % 18 < 1, height -> true);
    }

    /** The estimate is up again when the coin is back, and the claim, whose HTLC is the largest, asks first. */
    @Test
    @Tag("found")
    void alsoInDipsOfTwoBlocks() {
        isOutbidOnce(List.of(), height -> height % 18 < 2, height -> true);
    }

    private void isOutbidOnce(List<FeeInput> given, IntPredicate dips, IntPredicate looks) {
        for (int height = DAY; height < 2 * DAY; height++) {
            stuck.newBlock();
            if (looks.test(height)) {
                look(given, dips.test(height), height);
            }
        }

        assertThat(outbid.get() * FEE_SAT).as("the fees that are outbid").isLessThanOrEqualTo(FEE_SAT);
    }

    private void look(List<FeeInput> given, boolean seemsPinned, int height) {
        int before = outbid.get();
        assertThat(turns.turnOf(HEAVY, height)).isEqualTo(CoinTurns.Turn.ASK);
        turns.answered(HEAVY, given, height);
        CoinTurns.Turn turn = turns.turnOf(new Effect.ReserveCoins(FeeCoins.purpose(HTLC), FEE_SAT, 24_000,
                CoinTurns.Need.OVERDUE, seemsPinned ? FEE_SAT : PINNED_SAT, PINNED_SAT), height);
        if (turn == CoinTurns.Turn.ASK) {
            made = before + 1;
        } else if (turn == CoinTurns.Turn.GIVE_BACK && made != before) {
            giveWay();
        }
    }

    private void giveWay() {
        stuck.givenBack(FeeCoins.purpose(HTLC));
        stuck.bringBack(HEAVY.purpose(), HEAVY.amountSat(), PER_KW, List.of(ChainTransaction.parse(TestMoney.raw(
                new Transaction(2, List.of(TestMoney.input(HTLC), TestMoney.input(new OutPoint(DEPOSIT, made))),
                        List.of(TestMoney.pay(COIN_SAT - FEE_SAT)), 0)))));
        assertThat(ForkJoinPool.commonPool().awaitQuiescence(1, TimeUnit.MINUTES)).isTrue();
    }
}
