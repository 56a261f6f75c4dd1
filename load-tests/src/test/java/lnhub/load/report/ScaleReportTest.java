package lnhub.load.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The figures that follow from the rounds. */
class ScaleReportTest {
    private static ScaleReport.Round round(double clusterMs, double separateMs, double messages, double busiest) {
        return new ScaleReport.Round(new ScaleReport.Run(100, clusterMs, messages, busiest),
                new ScaleReport.Run(100, separateMs, 0, 0.25));
    }

    @Test
    void eachRoundIsComparedWithItselfBeforeTheMedianIsTaken() {
        ScaleReport.Row row = ScaleReport.Row.of(4, true,
                List.of(round(5, 4, 3, 0.25), round(10, 9, 4, 0.3), round(4, 2, 9, 0.5)));

        assertThat(row.efficiency()).isEqualTo(0.8);
        assertThat(row.speedUp()).isEqualTo(3.0);
        assertThat(row.text()).isEqualTo("4 processes, dialable peers: efficiency 80 % (5.00 ms a forward, separate"
                + " 4.00), 4.0 messages a forward, busiest process 30 %, speed-up 3.00");
    }

    @Test
    void aFaultIsShownAsText() {
        ScaleReport report = new ScaleReport(List.of(ScaleReport.Row.of(2, false, List.of(round(5, 4, 3, 0.5)))),
                List.of("<b>lost</b>"));

        assertThat(report.html()).contains("&lt;b&gt;lost", "2, undialable").doesNotContain("<b>");
    }
}
