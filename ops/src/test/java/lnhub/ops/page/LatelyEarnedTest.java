package lnhub.ops.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.api.EarningsApi.Flow;
import lnhub.ops.page.LatelyEarned.Earned;
import lnhub.ops.page.LatelyEarned.Sum;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Test;

/** What the last days have brought. */
class LatelyEarnedTest {
    private static final ShortChannelId IN = new ShortChannelId(1);
    private static final ShortChannelId OUT = new ShortChannelId(2);

    private Instant now = Instant.parse("2026-03-14T00:30:00Z");
    private final List<Instant> asked = new ArrayList<>();
    private final LatelyEarned earned = new LatelyEarned(() -> (from, to) -> {
        assertThat(Duration.between(from, to)).isEqualTo(Duration.ofDays(1));
        asked.add(from);
        return CompletableFuture.completedFuture(List.of(new Flow(IN, true, 2, 2_020, 20),
                new Flow(OUT, false, 2, 2_000, 20)));
    }, () -> now);

    private Earned ask() {
        return earned.ask().toCompletableFuture().join();
    }

    @Test
    void theChannelEarnsByWhichForwardsLeave() {
        Earned told = ask();
        assertThat(told.days()).hasSize(LatelyEarned.DAYS).last().satisfies(today ->
                assertThat(today.date()).isEqualTo(LocalDate.of(2026, 3, 14)));
        assertThat(told.of(OUT)).isEqualTo(new Sum(28, 280));
        assertThat(told.of(IN)).isEqualTo(Sum.NOTHING);
    }

    @Test
    void aDayThatIsOverIsReadOnce() {
        ask();
        asked.clear();
        ask();
        assertThat(asked).as("yesterday's may still come, for an hour").containsExactly(
                Instant.parse("2026-03-13T00:00:00Z"), Instant.parse("2026-03-14T00:00:00Z"));
        now = now.plus(Duration.ofHours(1));
        ask();
        asked.clear();
        ask();
        assertThat(asked).containsExactly(Instant.parse("2026-03-14T00:00:00Z"));
    }
}
