package lnhub.load.report;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import lnhub.node.sandbox.lab.Markup;

/** A flood on one page of HTML, well-formed as XML. */
public final class ReportPage {
    static final String STYLE = """
            :root { color-scheme: light dark; --ink: #1f2328; --soft: #59636e; --paper: #fff; --panel: #f6f8fa;
              --line: #d1d9e0; --a: #0b62c9; --b: #c1202b; --c: #b35900; --good: #17703a; --bad: #c1202b; }
            @media (prefers-color-scheme: dark) { :root { --ink: #e6edf3; --soft: #9aa4af; --paper: #0d1117;
              --panel: #161b22; --line: #3a434d; --a: #4c9bff; --b: #ff6b6b; --c: #e59a3c; --good: #4cc26c;
              --bad: #ff6b6b; } }
            @media print { :root { --ink: #000; --soft: #444; --paper: #fff; --panel: #fff; --line: #bbb;
              --a: #0b62c9; --b: #c1202b; --c: #b35900; --good: #17703a; --bad: #c1202b; }
              figure, table { break-inside: avoid; } }
            * { box-sizing: border-box; }
            body { margin: 0; background: var(--paper); color: var(--ink);
              font: 16px/1.5 system-ui, -apple-system, "Segoe UI", Roboto, "DejaVu Sans", sans-serif; }
            main { max-width: 1080px; margin: 0 auto; padding: 16px; }
            h1 { margin: 8px 0 0; font-size: 1.8rem; } h2 { font-size: 1.05rem; margin: 0 0 .4rem; }
            p { margin: .4rem 0 1rem; } .soft, figcaption { color: var(--soft); font-size: .88rem; }
            .good { color: var(--good); font-weight: 600; } .bad { color: var(--bad); font-weight: 600; }
            .figures { display: grid; grid-template-columns: repeat(auto-fit, minmax(150px, 1fr)); gap: 10px;
              padding: 0; margin: 1rem 0; list-style: none; }
            .figures li { background: var(--panel); border: 1px solid var(--line); border-radius: 8px;
              padding: .6rem .8rem; }
            .figures b { display: block; font-size: 1.6rem; line-height: 1.2; font-variant-numeric: tabular-nums; }
            .charts { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 460px), 1fr));
              gap: 16px; }
            figure { margin: 0; background: var(--panel); border: 1px solid var(--line); border-radius: 8px;
              padding: .8rem; min-width: 0; }
            svg { width: 100%; height: auto; display: block; }
            svg text { fill: var(--soft); font-size: 12px; } svg .end { text-anchor: end; }
            svg .tick { text-anchor: middle; } svg .value { fill: var(--ink); }
            .grid { stroke: var(--line); stroke-width: 1; } .line0, .line1, .line2 { fill: none; stroke-width: 2;
              stroke: var(--a); } .line1 { stroke: var(--b); } .line2 { stroke: var(--c); }
            .part { fill: var(--a); } .mark { stroke: var(--c); stroke-width: 2; stroke-dasharray: 4 3; }
            dl { display: grid; grid-template-columns: repeat(auto-fit, minmax(230px, 1fr)); gap: 0 2rem;
              font-size: .88rem; } dl div { display: flex; justify-content: space-between; padding: .25rem 0;
              border-bottom: 1px solid var(--line); } dt { color: var(--soft); } dd { margin: 0; }
            .scroll { overflow-x: auto; margin: 1rem 0; }
            table { border-collapse: collapse; font-size: .9rem; } td, th { text-align: right;
              padding: .25rem .9rem .25rem 0; border-bottom: 1px solid var(--line);
              font-variant-numeric: tabular-nums; } td:first-child, th:first-child { text-align: left; }
            """;
    private static final int TICKS = 6;
    private static final double[] PERCENTS = {0, 90, 99, 99.9, 99.99};

    private final FloodReport report;
    private final Markup page = new Markup();

    private ReportPage(FloodReport report) {
        this.report = report;
    }

    public static String html(FloodReport report) {
        return new ReportPage(report).html();
    }

    /** The head of a page, in the look that all pages here have. */
    public static Markup begin(Markup page, String title) {
        return page.raw("<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\"/>")
                .raw("<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\"/>")
                .element("title", title).raw("<style>\n" + STYLE + "</style>\n</head>\n<body>\n<main>")
                .element("h1", title);
    }

    private String html() {
        begin(page, "A flood of payments");
        page.element("p class=\"" + (report.held() ? "good" : "bad") + "\"", report.verdict());
        figures();
        page.raw("<div class=\"charts\">");
        figure("Payments a second", "Blue settled, red failed.", throughput());
        figure("Latency", "How long settled payments took, in milliseconds, by how many took no longer.", latency());
        if (!report.hubCpuMsPerForwardBy().isEmpty()) {
            figure("The hub's CPU for each payment", "In milliseconds. The dashed line is what its signatures and its"
                    + " onion cost at least.", cpu());
        }
        if (report.minutes().size() > 1) {
            figure("Cost over time", "The hub's CPU for each payment, as a multiple of what its cryptography costs at"
                    + " least.", byMinute(FloodReport.Minute::floors));
            figure("On disk", "In MB.", byMinute(minute -> minute.diskBytes() >> 20));
        }
        page.raw("</div>");
        settings();
        return page.raw("</main>\n</body>\n</html>").toString();
    }

    private void figures() {
        page.raw("<ul class=\"figures\">");
        figure("settled a second", report.forwardsPerSecond());
        figure("ms, half of them", report.p50Ms());
        figure("ms, 99 % of them", report.p99Ms());
        figure("ms of the hub's CPU each", report.hubCpuMsPerForward());
        figure("journal events each", report.journal().events());
        figure("journal bytes each", report.journal().bytes());
        figure("journal transactions each", report.journal().transactions());
        figure("HTLCs in each commitment_signed", report.htlcsPerCommitment());
        if (report.databaseCpuMsPerForward() > 0) {
            figure("ms of PostgreSQL's CPU each", report.databaseCpuMsPerForward());
        }
        figure("ms of the peers' CPU each", report.peersCpuMsPerForward());
        figure("ms for GetInfo at most", report.getInfoMaxMs());
        figure("MB of heap", report.memory().heapBytes() >> 20);
        figure("MB of memory in all", report.memory().rssBytes() >> 20);
        figure("ms in pauses for garbage", report.memory().gcMs());
        figure("settled", report.settled());
        figure("failed", report.failed());
        page.raw("</ul>");
    }

    private void figure(String word, double value) {
        page.raw("<li><b>" + Chart.number(value) + "</b> " + Markup.escape(word) + "</li>");
    }

    private void figure(String title, String caption, String drawing) {
        figure(page, title, caption, drawing);
    }

    static void figure(Markup page, String title, String caption, String drawing) {
        page.raw("<figure>").element("h2", title).raw(drawing).element("figcaption", caption).raw("</figure>");
    }

    /** @param rows the first has the headings */
    static void table(Markup page, List<List<String>> rows) {
        page.raw("<div class=\"scroll\"><table>");
        for (int i = 0; i < rows.size(); i++) {
            String cell = i == 0 ? "th" : "td";
            page.raw("<tr>");
            rows.get(i).forEach(text -> page.element(cell, text));
            page.raw("</tr>");
        }
        page.raw("</table></div>");
    }

    private String throughput() {
        List<double[]> settled = new ArrayList<>();
        List<double[]> failed = new ArrayList<>();
        for (int i = 0; i < report.seconds().size(); i++) {
            settled.add(new double[] {i, report.seconds().get(i).settled()});
            failed.add(new double[] {i, report.seconds().get(i).failed()});
        }
        return Chart.lines("payments a second over time", time(report.seconds().size(), " s"),
                List.of(new Chart.Line("line0", settled), new Chart.Line("line1", failed)));
    }

    private String byMinute(ToDoubleFunction<FloodReport.Minute> value) {
        List<double[]> points = new ArrayList<>();
        for (int i = 0; i < report.minutes().size(); i++) {
            points.add(new double[] {i, value.applyAsDouble(report.minutes().get(i))});
        }
        return Chart.lines("by minute", time(points.size(), " min"), List.of(new Chart.Line("line0", points)));
    }

    static Chart.Axis time(int points, String unit) {
        int last = Math.max(1, points - 1);
        int step = (int) Math.max(1, Chart.roundUp(last / (double) TICKS));
        List<Chart.Tick> ticks = new ArrayList<>();
        for (int at = 0; at <= last; at += step) {
            ticks.add(new Chart.Tick(at, at + unit));
        }
        return new Chart.Axis(0, last, ticks);
    }

    /** Each further nine takes as much room. */
    private static double nines(double percent) {
        return -Math.log10(Math.max(1e-5, 1 - percent / 100));
    }

    private String latency() {
        List<double[]> points = report.latencies().stream()
                .map(latency -> new double[] {nines(latency.percent()), latency.ms()}).toList();
        double last = points.isEmpty() ? 1 : points.getLast()[0];
        List<Chart.Tick> ticks = new ArrayList<>();
        for (double percent : PERCENTS) {
            if (nines(percent) <= last) {
                ticks.add(new Chart.Tick(nines(percent), String.valueOf(percent).replace(".0", "") + " %"));
            }
        }
        return Chart.lines("latency by percentile", new Chart.Axis(0, last, ticks),
                List.of(new Chart.Line("line0", points)));
    }

    private String cpu() {
        return Chart.bars("the hub's CPU by what it is spent on", report.hubCpuMsPerForwardBy().entrySet().stream()
                .map(part -> new Chart.Part(part.getKey(), part.getValue())).toList(), report.cryptoFloorMs());
    }

    private void settings() {
        page.raw("<dl>");
        report.settings().forEach((name, value) -> page.raw("<div>").element("dt", name)
                .element("dd", value.toString()).raw("</div>"));
        page.raw("</dl>");
    }
}
