package lnhub.actors.directory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProcessorUseTest {
    private long cpu;
    private long now;
    private final ProcessorUse use = new ProcessorUse(() -> cpu, () -> now);

    @Test
    void itIsThatOfTheLastSecondsWhoeverHasAskedBefore() {
        pass(100, 0);
        pass(2, 1_500);
        assertThat(use.processors()).isEqualTo(1.5);
        assertThat(use.processors()).isEqualTo(1.5);
        pass(2, 250);
        assertThat(use.processors()).isEqualTo(0.25);
    }

    private void pass(int samples, long cpuInAThousand) {
        for (int i = 0; i < samples; i++) {
            now += 1_000;
            cpu += cpuInAThousand;
            use.sample();
        }
    }
}
