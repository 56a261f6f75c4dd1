package lnhub.load.report;

import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.node.sandbox.lab.Markup;

/**
 * What a cluster costs beyond separate hubs. The names are those of its JSON.
 *
 * @param wrong the first few things that must not be
 */
public record ScaleReport(List<Row> rows, List<String> wrong) {
    private static final int PERCENT = 100;

    /**
     * One flood, with all processes summed up.
     *
     * @param messagesPerForward between processes, heartbeats included
     * @param busiestShare of the CPU time, from 0 to 1
     */
    public record Run(double forwardsPerSecond, double cpuMsPerForward, double messagesPerForward,
            double busiestShare) {
    }

    public record Round(Run cluster, Run separate) {
        double efficiency() {
            return separate.cpuMsPerForward / cluster.cpuMsPerForward;
        }

        /** With a core for each process the busiest one limits the rate. */
        double speedUp() {
            return efficiency() / cluster.busiestShare;
        }
    }

    /**
     * The medians of the rounds.
     *
     * @param efficiency the separate hubs' CPU per forward over the cluster's
     * @param speedUp over one process, if each process had a core
     */
    public record Row(int processes, boolean dialable, double efficiency, double messagesPerForward,
            double busiestShare, double speedUp, double clusterCpuMsPerForward, double separateCpuMsPerForward,
            List<Round> rounds) {
        public static Row of(int processes, boolean dialable, List<Round> rounds) {
            return new Row(processes, dialable, median(rounds, Round::efficiency),
                    median(rounds, round -> round.cluster.messagesPerForward),
                    median(rounds, round -> round.cluster.busiestShare), median(rounds, Round::speedUp),
                    median(rounds, round -> round.cluster.cpuMsPerForward),
                    median(rounds, round -> round.separate.cpuMsPerForward), List.copyOf(rounds));
        }

        private static double median(List<Round> rounds, ToDoubleFunction<Round> figure) {
            return Median.of(rounds.stream().mapToDouble(figure));
        }

        private String name() {
            return processes + " processes, " + (dialable ? "dialable" : "undialable") + " peers";
        }

        /** In one line. */
        public String text() {
            return String.format(Locale.ROOT, "%s: efficiency %.0f %% (%.2f ms a forward, separate %.2f), %.1f messages"
                    + " a forward, busiest process %.0f %%, speed-up %.2f", name(), efficiency * PERCENT,
                    clusterCpuMsPerForward, separateCpuMsPerForward, messagesPerForward, busiestShare * PERCENT,
                    speedUp);
        }
    }

    /** This report, followed by another. */
    public ScaleReport and(ScaleReport next) {
        return new ScaleReport(Stream.concat(rows.stream(), next.rows.stream()).toList(),
                Stream.concat(wrong.stream(), next.wrong.stream()).toList());
    }

    private String verdict() {
        return wrong.isEmpty() ? "Every payment ended as it should, and all balances agree."
                : "Something went wrong: " + String.join("; ", wrong);
    }

    /** For people. */
    public String text() {
        return rows.stream().map(row -> row.text() + "\n").collect(Collectors.joining()) + verdict() + "\n";
    }

    /** One page, with charts. */
    public String html() {
        Markup page = ReportPage.begin(new Markup(), "A cluster beside separate hubs");
        page.element("p class=\"" + (wrong.isEmpty() ? "good" : "bad") + "\"", verdict()).raw("<div class=\"charts\">");
        figure(page, "Efficiency in percent", "The separate hubs' CPU per forward over the cluster's.",
                row -> row.efficiency * PERCENT);
        figure(page, "Messages per forward", "Between processes, heartbeats included.", Row::messagesPerForward);
        figure(page, "Busiest process in percent", "Its share of the cluster's CPU time.",
                row -> row.busiestShare * PERCENT);
        figure(page, "Speed-up", "Over one process, if each had a core: efficiency over the busiest share.",
                Row::speedUp);
        return page.raw("</div></main>\n</body>\n</html>").toString();
    }

    private void figure(Markup page, String title, String caption, ToDoubleFunction<Row> value) {
        List<Chart.Part> bars = rows.stream().map(row -> new Chart.Part(
                row.processes + (row.dialable ? ", dialable" : ", undialable"), value.applyAsDouble(row))).toList();
        page.raw("<figure>").element("h2", title).raw(Chart.bars(title, bars, 0)).element("figcaption", caption)
                .raw("</figure>");
    }
}
