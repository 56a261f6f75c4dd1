package lnhub.load.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import lnhub.load.sweep.Sweep;
import lnhub.load.sweep.SweepPage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xml.sax.InputSource;

/** The pages of floods and sweeps. */
@Tag("proof")
class ReportPageTest {
    /** Of all texts in drawings the smallest, and whether anything is wider than the screen or outside its drawing. */
    private static final String LOOK = """
            let least = 99, outside = '';
            for (const svg of document.querySelectorAll('svg')) {
              const frame = svg.getBoundingClientRect(), scale = frame.width / svg.viewBox.baseVal.width;
              for (const text of svg.querySelectorAll('text')) {
                const box = text.getBoundingClientRect();
                least = Math.min(least, parseFloat(getComputedStyle(text).fontSize) * scale);
                outside += box.left < frame.left - 1 || box.right > frame.right + 1 ? text.textContent + ' ' : '';
              }
            }
            const wide = document.documentElement.scrollWidth - document.documentElement.clientWidth;
            return wide + ' ' + outside + (least >= 8 ? 'readable' : 'small:' + least);
            """;

    @TempDir
    private Path folder;

    private static FloodReport report(List<String> wrong) {
        List<FloodReport.Second> seconds = new ArrayList<>();
        List<FloodReport.Latency> latencies = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            seconds.add(new FloodReport.Second(900 + 7 * i % 60, i % 5));
            latencies.add(new FloodReport.Latency(i, 100 + i * i));
        }
        Map<String, Double> split = new LinkedHashMap<>();
        split.put("cryptography", 0.35);
        split.put("garbage collector", 0.01);
        return new FloodReport(90_000, 200, 200, 0, 0, 100, 0, 100, 900, 350.5, 900, 2_100, 2_500, 1.25, split,
                0.2, 0, 0.4,
                0.3,
                14.2, 0.4, 5.1, new FloodReport.Journal(0.03, 5.5, 1_200),
                new FloodReport.Memory(200 << 20, 600 << 20, 90 << 20, 900), 40, wrong.isEmpty(), wrong,
                seconds, minutes(), latencies, Map.of("payments", 90_000, "hub.journal", "<h2>"));
    }

    /** Six of 50,000 payments, each dearer than the one before, on a machine that is twice as fast in the end. */
    private static List<FloodReport.Minute> minutes() {
        return IntStream.range(0, 6).mapToObj(i -> new FloodReport.Minute(50_000,
                (100_000 + 1_000 * i) * (i < 3 ? 2 : 1), i < 3 ? 0.6 : 0.3, 200 << 20, (long) i * 50 << 20)).toList();
    }

    @Test
    void saysWhetherTheHubGetsDearer() {
        assertThat(report(List.of()).dearer().getAsDouble()).isCloseTo(209.0 / 201 - 1, within(1e-9));
        assertThat(report(List.of()).text()).contains("the last 100,000 payments cost 4.0 % more than the first");
    }

    private static List<String> pages() {
        Sweep.Row row = new Sweep.Row("in flight", "5000", List.of());
        return List.of(ReportPage.html(report(List.of())), SweepPage.html(List.of(
                new Sweep.Result(row, "this version", report(List.of())),
                new Sweep.Result(row, "47d747da1b".repeat(4), report(List.of("gone"))),
                new Sweep.Result(new Sweep.Row("journal", "PostgreSQL, 4 processes", List.of()), "this version",
                        report(List.of())))));
    }

    @Test
    void pagesAreWellFormedAndNeedNothingButThemselves() throws Exception {
        for (String html : pages()) {
            DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new InputSource(new StringReader(html)));
            assertThat(html.toLowerCase(Locale.ROOT)).doesNotContain("http:", "https:", "src=", "url(", "@import",
                    "<link", "<script", "data:");
            assertThat(html).contains("prefers-color-scheme: dark", "@media print", "width=device-width");
        }
    }

    @Test
    void whatWentWrongComesFirst() {
        assertThat(ReportPage.html(report(List.of("2 msat & more are missing"))))
                .containsSubsequence("class=\"bad\"", "2 msat &amp; more are missing", "<svg");
        assertThat(ReportPage.html(report(List.of()))).containsSubsequence("class=\"good\"", "<svg");
    }

    @Test
    void theJsonHasWhatProgramsLookFor() throws Exception {
        String json = new ObjectMapper().writeValueAsString(report(List.of()));
        assertThat(new ObjectMapper().readTree(json).fieldNames()).toIterable().contains("settled", "failed",
                "failedAsExpected", "forwardsPerSecond", "p50Ms", "p99Ms", "hubCpuMsPerForward", "cryptoFloorMs",
                "conserved");
        assertThat(new ObjectMapper().readValue(json, FloodReport.class)).isEqualTo(report(List.of()));
    }

    @ParameterizedTest
    @CsvSource({"390", "1200"})
    void everythingFitsAndCanBeRead(int width) throws Exception {
        Optional<Browser> browser = Browser.find(folder);
        assumeTrue(browser.isPresent(), "there is no Chromium on this machine");
        for (String html : pages()) {
            assertThat(browser.get().ask(html, width, LOOK)).isEqualTo("0 readable");
        }
    }

    @ParameterizedTest
    @CsvSource({"0.3, 0.4", "7, 8", "10, 10", "11, 20", "401, 600", "0.0012, 0.002"})
    void anAxisEndsAtARoundNumber(double value, double end) {
        assertThat(Chart.roundUp(value)).isCloseTo(end, org.assertj.core.data.Offset.offset(1e-9));
    }
}
