package lnhub.load.sweep;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import lnhub.load.report.Chart;
import lnhub.load.report.FloodReport;
import lnhub.load.report.Median;
import lnhub.load.report.ReportPage;
import lnhub.node.sandbox.lab.Markup;

/** All floods of a sweep on one page of HTML. */
public final class SweepPage {
    private final List<Sweep.Result> results;
    private final Markup page = new Markup();

    private SweepPage(List<Sweep.Result> results) {
        this.results = results;
    }

    public static String html(List<Sweep.Result> results) {
        return new SweepPage(results).html();
    }

    private String html() {
        ReportPage.begin(page, "What the hub can do");
        long wrong = results.stream().filter(result -> !result.report().held()).count();
        page.element("p class=\"" + (wrong == 0 ? "good" : "bad") + "\"", wrong == 0
                ? "In all " + results.size() + " floods every payment ended as it should."
                : wrong + " of " + results.size() + " floods went wrong: see the table.");
        page.raw("<div class=\"charts\">");
        Map<String, List<Sweep.Result>> groups = new LinkedHashMap<>();
        results.forEach(result -> groups.computeIfAbsent(result.row().group(), group -> new ArrayList<>()).add(result));
        groups.forEach((group, floods) -> {
            double floor = floods.stream().mapToDouble(flood -> flood.report().cryptoFloorMs()).min().orElse(0);
            figure(group + ": settled a second", "More is better.", floods, FloodReport::forwardsPerSecond, 0);
            figure(group + ": ms of the hub's CPU each", "Less is better. The dashed line is what signatures and onion"
                    + " cost at least.", floods, FloodReport::hubCpuMsPerForward, floor);
        });
        page.raw("</div>");
        table();
        return page.raw("</main>\n</body>\n</html>").toString();
    }

    private static String name(Sweep.Result result, boolean several) {
        // A commit's whole name would leave no room for the bars.
        String build = result.build().replaceAll("^([0-9a-f]{10})[0-9a-f]+$", "$1");
        return result.row().name() + (several ? ", " + build : "");
    }

    private boolean hasSeveralBuilds() {
        return results.stream().map(Sweep.Result::build).distinct().count() > 1;
    }

    private void figure(String title, String caption, List<Sweep.Result> floods, ToDoubleFunction<FloodReport> value,
            double mark) {
        List<Chart.Part> bars = floods.stream().map(flood -> new Chart.Part(name(flood, hasSeveralBuilds()),
                value.applyAsDouble(flood.report()))).toList();
        page.raw("<figure>").element("h2", title).raw(Chart.bars(title, bars, mark)).element("figcaption", caption)
                .raw("</figure>");
    }

    private void table() {
        page.raw("<div class=\"scroll\"><table>").raw("<tr><th>flood</th><th>settled a second</th><th>p50 ms</th>"
                + "<th>p99 ms</th><th>hub's CPU ms</th><th>floor ms</th><th>HTLCs a signature</th><th>heap MB</th>"
                + "<th>as it should be</th></tr>");
        for (Sweep.Result result : results) {
            FloodReport report = result.report();
            page.raw("<tr>").element("td", result.row().group() + ": " + name(result, hasSeveralBuilds()));
            for (double value : new double[] {report.forwardsPerSecond(), report.p50Ms(), report.p99Ms(),
                report.hubCpuMsPerForward(), report.cryptoFloorMs(), report.htlcsPerCommitment(),
                report.memory().heapBytes() >> 20}) {
                page.element("td", Chart.number(value));
            }
            page.element("td", report.held() ? "yes" : report.verdict()).raw("</tr>");
        }
        page.raw("</table></div>");
    }

    /** For a terminal: a line for each build that has run this row. */
    public static List<String> medians(Sweep.Row row, List<Sweep.Result> results) {
        Map<String, List<FloodReport>> builds = results.stream().filter(result -> result.row().equals(row))
                .collect(Collectors.groupingBy(Sweep.Result::build, LinkedHashMap::new,
                        Collectors.mapping(Sweep.Result::report, Collectors.toList())));
        return builds.entrySet().stream().map(build -> String.format(Locale.ROOT,
                "medians of %s: %.0f a second, p50 %.0f ms, %.2f ms of the hub's CPU each, %.2f of PostgreSQL's"
                        + "%s (floor %.2f)", build.getKey(), median(build.getValue(), FloodReport::forwardsPerSecond),
                median(build.getValue(), FloodReport::p50Ms), median(build.getValue(), FloodReport::hubCpuMsPerForward),
                median(build.getValue(), FloodReport::databaseCpuMsPerForward),
                signer(median(build.getValue(), FloodReport::signerCpuMsPerForward)),
                median(build.getValue(), FloodReport::cryptoFloorMs))).toList();
    }

    private static String signer(double cpuMs) {
        return cpuMs == 0 ? "" : String.format(Locale.ROOT, ", %.2f of the signer's", cpuMs);
    }

    private static double median(List<FloodReport> reports, ToDoubleFunction<FloodReport> figure) {
        return Median.of(reports.stream().mapToDouble(figure));
    }

    /** For a terminal. */
    public static String text(Sweep.Result result) {
        FloodReport report = result.report();
        return String.format(Locale.ROOT,
                "  %.0f a second, p99 %.0f ms, %.2f ms of the hub's CPU each%s (floor %.2f)%s",
                report.forwardsPerSecond(), report.p99Ms(), report.hubCpuMsPerForward(),
                signer(report.signerCpuMsPerForward()), report.cryptoFloorMs(),
                report.held() ? "" : "; " + report.verdict());
    }
}
