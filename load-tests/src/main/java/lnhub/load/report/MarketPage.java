package lnhub.load.report;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import lnhub.node.sandbox.lab.Markup;

/** A comparison of fee strategies on one page of HTML, well-formed as XML. */
public final class MarketPage {
    private final MarketReport report;
    private final Markup page = new Markup();

    private MarketPage(MarketReport report) {
        this.report = report;
    }

    public static String html(MarketReport report) {
        return new MarketPage(report).html();
    }

    private String html() {
        ReportPage.begin(page, "Fee strategies in a modelled market").element("p", report.summary())
                .element("p class=\"soft\"", MarketReport.CAVEAT);
        for (MarketReport.Conditions conditions : report.scenarios()) {
            page.element("h2", conditions.heading()).raw("<div class=\"charts\">");
            ReportPage.figure(page, "Net earnings", "The median over the hubs, in sat per BTC and day.",
                    Chart.bars("net earnings by strategy", report.medians(conditions).stream()
                            .map(median -> new Chart.Part(median.strategy(), Math.rint(median.net()))).toList(), 0));
            ReportPage.figure(page, "Fees by day", "The median in sat per BTC, before costs. Blue the engine, orange"
                    + " with rebalancing, red each hub's best baseline.", byDay(report.runs(conditions)));
            page.raw("</div>");
            ReportPage.table(page, report.byStrategy(conditions));
            ReportPage.table(page, report.byHub(conditions));
        }
        return page.raw("</main>\n</body>\n</html>").toString();
    }

    private String byDay(List<MarketReport.Run> runs) {
        List<Chart.Line> lines = new ArrayList<>(List.of(line("line1", runs, MarketReport.Run::bestBaseline)));
        IntStream.range(0, runs.getFirst().engine().size())
                .forEach(i -> lines.add(line(i == 0 ? "line0" : "line2", runs, run -> run.engine().get(i))));
        return Chart.lines("fees by day", ReportPage.time(report.days(), " d"), lines);
    }

    private Chart.Line line(String style, List<MarketReport.Run> runs,
            Function<MarketReport.Run, MarketReport.Result> result) {
        return new Chart.Line(style, IntStream.range(0, report.days()).mapToObj(day ->
                new double[] {day, MarketReport.median(runs, run -> result.apply(run).feesByDay().get(day))}).toList());
    }
}
