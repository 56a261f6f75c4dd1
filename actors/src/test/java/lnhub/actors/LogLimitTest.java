package lnhub.actors;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

/** The bound on what strangers can put into the log. */
class LogLimitTest {
    @Test
    void linesBeyondTheLimitAreForDebuggingUntilTheNextMinute() {
        AtomicLong nanos = new AtomicLong();
        LogLimit limit = new LogLimit(2, nanos::get);
        assertThat(List.of(limit.level(), limit.level(), limit.level()))
                .containsExactly(Level.INFO, Level.INFO, Level.DEBUG);
        nanos.set(Duration.ofMinutes(1).toNanos());
        assertThat(limit.level()).isEqualTo(Level.INFO);
    }
}
