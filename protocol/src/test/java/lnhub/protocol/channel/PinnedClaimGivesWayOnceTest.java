package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.IntPredicate;
import lnhub.protocol.claims.FeeCoins;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

/**
 * Expired HTLCs are too heavy for all coins, for a day. A claim that seems pinned gives way to see whether its coins
 * help them. The wallet pays its fee to take them back, each time that it does so for some blocks.
 */
class PinnedClaimGivesWayOnceTest {
    private static final int DAY = 144;
    private static final int BLOCKS_TO_WITHDRAW = 3;
    private static final long PINNED_SAT = 56_000;
    private static final long FEE_SAT = 28_000;
    private static final OutPoint SOME = new OutPoint(Bytes32.ZEROES, 0);
    private static final Effect.ReserveCoins HEAVY =
            new Effect.ReserveCoins(Bytes32.ZEROES, 200_000, 6_000, CoinTurns.Need.EXPIRED, 500_000, 500_000);
    private static final List<FeeInput> GIVEN = List.of(new FeeInput(SOME, 50_000, FeeInput.P2WPKH_WITNESS_SIZE));

    private final CoinTurns turns = new CoinTurns();

    @Test
    void whereTheEstimateStands() {
        assertThat(withdrawals(height -> true)).isEqualTo(1);
    }

    @Test
    void andWhereItRisesForABlockNowAndThen() {
        assertThat(withdrawals(height -> height % 18 != 10)).isEqualTo(1);
    }

    /** @param seemsPinned whether it pays four times the estimate at this height */
    private int withdrawals(IntPredicate seemsPinned) {
        int withdrawals = 0;
        int inARow = 0;
        for (int height = 0; height < DAY; height++) {
            turns.answered(HEAVY, GIVEN, height);
            Effect.ReserveCoins pinned = new Effect.ReserveCoins(FeeCoins.purpose(SOME), FEE_SAT, 24_000,
                    CoinTurns.Need.OVERDUE, seemsPinned.test(height) ? FEE_SAT : PINNED_SAT, PINNED_SAT);
            inARow = turns.turnOf(pinned, height) == CoinTurns.Turn.GIVE_BACK ? inARow + 1 : 0;
            withdrawals += inARow == BLOCKS_TO_WITHDRAW ? 1 : 0;
        }
        return withdrawals;
    }
}
