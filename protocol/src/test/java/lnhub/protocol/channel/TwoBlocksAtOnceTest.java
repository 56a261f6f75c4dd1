package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.CoinTurns.Need;
import lnhub.protocol.channel.CoinTurns.Turn;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Blocks come so fast that nobody asks for coins in between. What lacked one before them has not stopped asking. */
class TwoBlocksAtOnceTest {
    private static final int HEIGHT = 1_000;
    private static final Effect.ReserveCoins DUE =
            new Effect.ReserveCoins(Bytes32.ZEROES, 3_000, 2_500, Need.DUE, 1_000_000, 1_000_000);
    private static final Effect.ReserveCoins EXPIRED =
            new Effect.ReserveCoins(Bytes32.fromHex("e1".repeat(32)), 3_000, 2_500, Need.EXPIRED, 10_000, 10_000);

    private final CoinTurns turns = new CoinTurns();

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 6})
    void whatIsDueStillAsksFirst(int blocks) {
        turns.answered(DUE, List.of(), HEIGHT);
        assertThat(turns.turnOf(EXPIRED, HEIGHT)).isEqualTo(Turn.GIVE_BACK);

        assertThat(turns.turnOf(EXPIRED, HEIGHT + blocks)).isEqualTo(Turn.GIVE_BACK);
    }

    /** The peer has taken it, say. */
    @ParameterizedTest
    @ValueSource(ints = {-2, 1, 2, 6})
    void whatAsksNoMoreHoldsOthersUpForOneBlock(int blocks) {
        assertThat(turns.turnOf(DUE, HEIGHT)).isEqualTo(Turn.ASK);
        turns.answered(DUE, List.of(), HEIGHT);
        turns.turnOf(EXPIRED, HEIGHT + blocks);

        assertThat(turns.turnOf(EXPIRED, HEIGHT + blocks + Integer.signum(blocks))).isEqualTo(Turn.ASK);
    }

    @Test
    void andForNoneWhereThatWasLongAgo() {
        assertThat(turns.turnOf(DUE, HEIGHT)).isEqualTo(Turn.ASK);
        turns.answered(DUE, List.of(), HEIGHT);

        assertThat(turns.turnOf(EXPIRED, HEIGHT + 7)).isEqualTo(Turn.ASK);
    }
}
