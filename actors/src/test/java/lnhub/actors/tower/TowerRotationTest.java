package lnhub.actors.tower;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import lnhub.actors.rpc.TestStates;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TowerRotationTest {
    private static final KnownTowers.Tower FIRST = new KnownTowers.Tower(TestStates.key(1), List.of(), true, false);
    private static final KnownTowers.Tower SECOND = new KnownTowers.Tower(TestStates.key(2), List.of(), true, false);

    private final AtomicLong nanos = new AtomicLong();
    private final TowerRotation rotation = new TowerRotation(nanos::get);

    @Test
    void theNextTowerIsUsedUntilItFailsToo() {
        List<KnownTowers.Tower> both = List.of(FIRST, SECOND);
        assertThat(rotation.next(both)).contains(FIRST);
        rotation.failed(FIRST.id(), "away");
        nanos.addAndGet(TowerRotation.LONGEST_PAUSE.toNanos());
        assertThat(rotation.next(both)).contains(SECOND);
        assertThat(rotation.next(both)).contains(SECOND);
        rotation.failed(SECOND.id(), "away");
        assertThat(rotation.next(both)).contains(FIRST);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "5, 16", "8, 120", "100, 120"})
    void thePauseDoublesUpToALimit(int failures, int seconds) {
        IntStream.range(0, failures).forEach(_ -> rotation.failed(FIRST.id(), "away"));
        nanos.addAndGet(Duration.ofSeconds(seconds).toNanos() - 1);
        assertThat(rotation.next(List.of(FIRST))).isEmpty();
        nanos.incrementAndGet();
        assertThat(rotation.next(List.of(FIRST))).contains(FIRST);
    }
}
