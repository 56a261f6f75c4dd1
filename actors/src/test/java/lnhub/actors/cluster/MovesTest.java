package lnhub.actors.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class MovesTest {
    private static final List<Integer> ALL = List.of(1, 3, 5, 7, 9, 11);
    private static final List<Integer> REST = List.of(9, 11);

    private long nanos;
    private final Moves moves = new Moves(() -> nanos);

    private Set<Integer> next(Collection<Integer> misplaced, boolean mayBegin) {
        return moves.next(new TreeSet<>(misplaced), mayBegin ? Moves.AT_ONCE : 0);
    }

    private void halfARoundLater() {
        nanos += Moves.ROUND.toNanos() / 2;
    }

    /** The coordinator of one kind has often heard of a new process earlier than that of the other. */
    @Test
    void whatIsLateMovesTogetherWithTheOthers() {
        assertThat(next(ALL, false)).isEmpty();
        assertThat(next(ALL, true)).containsExactlyInAnyOrder(1, 3, 5, 7);
        assertThat(next(List.of(), true)).as("the other kind cannot yet").isEmpty();
        halfARoundLater();
        assertThat(next(REST, true)).as("the round is not over").isEmpty();
        assertThat(next(ALL, false)).containsExactlyInAnyOrder(1, 3, 5, 7);
        halfARoundLater();
        assertThat(next(REST, true)).containsExactlyInAnyOrder(9, 11);
        assertThat(next(REST, true)).containsExactlyInAnyOrder(9, 11);
    }

    /** The slower kind would miss the next round, and its peers lose their connections twice. */
    @Test
    void noRoundBeginsWhileOneKindIsStillUnderWay() {
        next(ALL, true);
        halfARoundLater();
        moves.underWay();
        halfARoundLater();
        assertThat(next(REST, true)).isEmpty();
        halfARoundLater();
        assertThat(next(REST, true)).containsExactlyInAnyOrder(9, 11);
    }

    @Test
    void whatOneKindHasLeftMovesInALaterRoundWhenItIsTimeTo() {
        next(ALL, true);
        assertThat(next(List.of(2), true)).as("not in this round").isEmpty();
        halfARoundLater();
        halfARoundLater();
        assertThat(next(ALL, false)).as("the last round is over").isEmpty();
        assertThat(next(List.of(2), true)).containsExactly(2);
    }
}
