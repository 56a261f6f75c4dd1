package lnhub.load.idle;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.load.report.IdleReport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What {@code bin/idle} does, with a tenth of the channels. */
@Tag("proof")
@Timeout(1_800)
class IdleIT {
    private static final double MOST_KB = 30;
    /** Nothing is asserted of the CPU at rest. */
    private static final int MEASURED_SECONDS = 8;

    @Test
    void channelsThatNobodyUsesCostLittleAndKeepNobodyWaiting() throws Exception {
        IdleReport report = new IdleRun(new IdleSettings(1_000, 40, 10_000, false, false), MEASURED_SECONDS,
                System.out::println)
                .run();
        System.out.println(report.text());
        assertThat(report.wrong()).isEmpty();
        assertThat(report.answers()).isNotEmpty().allSatisfy(answer -> assertThat(answer.ms()).isPositive());
        assertThat(report.idleKb()).isBetween(1.0, MOST_KB);
        assertThat(report.start().busySeconds()).isLessThanOrEqualTo(report.start().allSeconds());
    }
}
