package lnhub.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A bitcoind without peers does not know that it lacks blocks: only the other processes do. */
class ChainLagTest {
    private int height = 800_000;
    private Duration now = Duration.ZERO;
    private final ChainLag lag = new ChainLag(() -> height, () -> now.toNanos());

    @Test
    void threeBlocksBehindCountUntilTheyHaveCome() {
        tenMinutesBeside(height + 3);
        assertThat(lag.lasted()).isEqualTo(Duration.ofMinutes(10));
        height += 3;
        assertThat(lag.lasted()).isZero();
    }

    @Test
    void twoAreUsual() {
        tenMinutesBeside(height + 2);
        assertThat(lag.isBehind()).isFalse();
    }

    @Test
    void whoHasEndedIsNotAhead() {
        tenMinutesBeside(height + 3);
        now = now.plusMinutes(1);
        assertThat(lag.isBehind()).isFalse();
    }

    private void tenMinutesBeside(int theirs) {
        for (int second = 0; second < 600; second++) {
            lag.told(theirs);
            lag.told(height);
            now = now.plusSeconds(1);
        }
    }
}
