package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PausesTest {
    private Instant now = Instant.ofEpochSecond(1_700_000_000);
    private final Pauses pauses = new Pauses(() -> now, () -> 0);

    private Duration afterAConnectionOf(Duration lasted) {
        pauses.connected();
        now = now.plus(lasted);
        pauses.disconnected();
        return pauses.take(false);
    }

    private static List<Duration> millis(long... pauses) {
        return LongStream.of(pauses).mapToObj(Duration::ofMillis).toList();
    }

    @Test
    void aPeerThatAnswersEachConnectionWithTheSameErrorIsDialledLessAndLess() {
        assertThat(Stream.generate(() -> afterAConnectionOf(Duration.ofMillis(20))).limit(6).toList())
                .isEqualTo(millis(500, 1_000, 2_000, 4_000, 5_000, 5_000));
    }

    @Test
    void afterAConnectionThatLastedThePeerIsDialledSoon() {
        Stream.generate(() -> pauses.take(false)).limit(9).forEach(pause -> { });
        assertThat(afterAConnectionOf(Pauses.LASTING.minusMillis(1))).isEqualTo(Pauses.SHORT);
        assertThat(afterAConnectionOf(Pauses.LASTING)).isEqualTo(Pauses.FIRST);
        assertThat(afterAConnectionOf(Duration.ZERO)).isEqualTo(Pauses.FIRST.multipliedBy(2));
    }

    /** The pauses of a peer that refuses every dial for so long. */
    private List<Duration> whileAwayFor(Duration away, boolean urgent) {
        List<Duration> taken = new ArrayList<>();
        for (Instant end = now.plus(away); now.isBefore(end); now = now.plus(taken.getLast())) {
            taken.add(pauses.take(urgent));
        }
        return taken;
    }

    @ParameterizedTest
    @CsvSource({
        "PT45S, false, 5, 5",
        "PT10M, false, 54, 60",
        "PT1H, false, 300, 300",
        "P30D, false, 300, 300",
        "P1D, true, 5, 5"})
    void thePausesGrowToMinutesUnlessTheyAreUrgent(Duration away, boolean urgent, int leastSeconds, int mostSeconds) {
        assertThat(whileAwayFor(away, urgent)).isSorted().last().satisfies(pause ->
                assertThat(pause).isBetween(Duration.ofSeconds(leastSeconds), Duration.ofSeconds(mostSeconds)));
    }

    @Test
    void onlyAConnectionThatLastsEndsALongAbsence() {
        whileAwayFor(Duration.ofDays(1), false);
        assertThat(afterAConnectionOf(Duration.ofMillis(20))).isEqualTo(Pauses.LONGEST);
        assertThat(afterAConnectionOf(Pauses.LASTING)).isEqualTo(Pauses.FIRST);
        assertThat(whileAwayFor(Duration.ofSeconds(45), false)).endsWith(Pauses.SHORT);
    }

    @Test
    void aLongConnectionCountsThoughAShortOneHasReplacedIt() {
        whileAwayFor(Duration.ofDays(1), false);
        pauses.connected();
        now = now.plus(Duration.ofDays(1));
        assertThat(afterAConnectionOf(Duration.ofMillis(20))).isEqualTo(Pauses.FIRST);
    }

    /** Each sees the other's connection first, and then its own, for which it hangs up on the other's. */
    @Test
    void twoNodesThatDialEachOtherAtOnceSoonDoSoOneAfterTheOther() {
        Duration underWay = Duration.ofMillis(100);
        for (int seed = 0; seed < 1_000; seed++) {
            Random random = new Random(seed);
            Pauses one = new Pauses(() -> now, random::nextDouble);
            Pauses other = new Pauses(() -> now, random::nextDouble);
            int attempts = 1;
            while (one.take(false).minus(other.take(false)).abs().compareTo(underWay) < 0) {
                assertThat(++attempts).as("seed " + seed).isLessThan(10);
            }
        }
    }
}
