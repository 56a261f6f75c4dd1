package lnhub.load.scale;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.load.report.ScaleReport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** A small comparison on two processes. It checks message counts, which do not depend on the machine's speed. */
@Tag("cluster")
@Tag("proof")
@Timeout(900)
@Isolated("a process that starves beside another test is taken for dead")
class ScaleIT {
    @Test
    void dialablePeersHalveTheMessagesBetweenProcesses() throws Exception {
        ScaleSettings settings = new ScaleSettings(2, 1,
                List.of("senders=20", "receivers=20", "in-flight=40", "warm-up=500", "payments=1000"));

        ScaleReport report = new ScaleRun(settings, System.out::println).run();

        assertThat(report.wrong()).isEmpty();
        assertThat(report.rows()).extracting(ScaleReport.Row::dialable).containsExactly(false, true);
        assertThat(report.rows().getLast().messagesPerForward()).as(report.text()).isPositive()
                .isLessThan(report.rows().getFirst().messagesPerForward() / 2);
        assertThat(report.rows()).flatExtracting(ScaleReport.Row::rounds)
                .allSatisfy(round -> assertThat(round.separate().messagesPerForward()).isZero());
    }
}
