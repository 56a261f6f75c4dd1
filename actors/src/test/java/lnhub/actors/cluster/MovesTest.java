package lnhub.actors.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class MovesTest {
    private static final List<Integer> ALL = List.of(1, 3, 5, 7, 9, 11);
    private static final List<Integer> REST = List.of(9, 11);

    private long nanos;
    private final Moves moves = new Moves(() -> nanos);

    private Set<Integer> next(Collection<Integer> misplaced, boolean mayBegin) {
        SortedMap<Integer, String> wanted = new TreeMap<>();
        misplaced.forEach(shard -> wanted.put(shard, "the new one"));
        return moves.next(wanted, mayBegin ? Moves.AT_ONCE : 0).keySet().stream().filter(misplaced::contains)
                .collect(Collectors.toSet());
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

    /** A process has died, and each coordinator is asked for its shards in another order. */
    @Test
    void allKindsOfANumberArePlacedAlikeBeforeAnyHasArrived() {
        Set<String> left = Set.of("a", "b", "c");
        moves.seen("channel", Map.of());
        moves.seen("peer", Map.of());

        List<String> channels = ALL.stream().map(n -> moves.place("channel", n, Optional.empty(), left)).toList();
        List<String> peers = ALL.reversed().stream().map(n -> moves.place("peer", n, Optional.empty(), left)).toList();

        assertThat(peers.reversed()).isEqualTo(channels).containsAll(left);
    }

    @Test
    void whatWasLetGoReturnsToTheOtherKindOnlyIfItsDestinationIsLost() {
        moves.seen("peer", Map.of(1, "a", 2, "a"));
        moves.seen("channel", Map.of());

        assertThat(moves.place("channel", 1, Optional.of("b"), Set.of("a", "b", "c"))).isEqualTo("b");
        assertThat(moves.place("channel", 2, Optional.of("b"), Set.of("a", "c"))).isEqualTo("a");
    }

    @Test
    void whatBeginsWhileItsNumberMovesBeginsWhereThatGoes() {
        moves.seen("channel", Map.of(1, "a", 2, "a"));
        moves.seen("peer", Map.of());
        next(List.of(1), true);

        assertThat(moves.place("peer", 1, Optional.empty(), Set.of("a", "the new one"))).isEqualTo("the new one");
    }

    /** The peers' coordinator has not heard yet that it stops. */
    @Test
    void nothingMovesToAProcessThatHasJustHandedOverItsChannels() {
        Map<Integer, String> even = Map.of(1, "stays", 2, "stops");
        moves.seen("peer", even);
        moves.seen("channel", even);
        moves.seen("channel", Map.of(1, "stays"));
        moves.place("channel", 2, Optional.empty(), Set.of("stays"));

        assertThat(moves.misplaced(Set.of("stays", "stops"))).isEmpty();
        nanos += Moves.HANDED_OVER_WITHIN.toNanos();
        assertThat(moves.misplaced(Set.of("stays", "stops"))).as("once it is back").containsValue("stops");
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
