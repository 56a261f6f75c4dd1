package lnhub.ops.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prometheus' own word on what it is given, where its promtool is: on the PATH, or where CI unpacks it. */
@Tag("ci")
class PromtoolTest {
    private static final int SECONDS = 60;
    private static final Optional<Path> PROMTOOL = Stream.concat(Stream.of("../.promtool"),
            Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))).map(folder -> Path.of(folder, "promtool"))
            .filter(Files::isExecutable).findFirst().map(Path::toAbsolutePath);

    @TempDir
    private Path folder;

    @BeforeEach
    void isThere() {
        assumeTrue(PROMTOOL.isPresent(), "there is no promtool on this machine");
    }

    private void passes(Path input, String... arguments) throws Exception {
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(Stream.concat(Stream.of(PROMTOOL.orElseThrow().toString()),
                Stream.of(arguments)).toList()).redirectInput(input.toFile()).redirectErrorStream(true)
                .redirectOutput(output.toFile()).start();
        try {
            assertThat(process.waitFor(SECONDS, TimeUnit.SECONDS)).as("promtool has answered").isTrue();
            assertThat(process.exitValue()).as(Files.readString(output)).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    private void passes(String... arguments) throws Exception {
        passes(Files.writeString(folder.resolve("nothing"), ""), arguments);
    }

    private static String deployed(String file) {
        return DeployTest.FOLDER.resolve(file).toString();
    }

    @Test
    void theAlertsAreRulesAndFireWhenTheyShould() throws Exception {
        passes("check", "rules", deployed("alerts.yml"));
        passes("test", "rules", deployed("alerts.test.yml"));
    }

    @Test
    void theConfigurationCanBeRead() throws Exception {
        passes("check", "config", "--syntax-only", deployed("prometheus.yml"));
    }

    @Test
    void theDashboardsExpressionsCanBeRead() throws Exception {
        passes("check", "rules", rules(DeployTest.ofDashboard()).toString());
    }

    /** What Grafana puts in place of its variables does not matter. */
    private Path rules(List<String> expressions) throws IOException {
        StringBuilder rules = new StringBuilder("groups:\n- name: dashboard\n  rules:\n");
        for (int i = 0; i < expressions.size(); i++) {
            rules.append("  - record: panel:").append(i).append("\n    expr: >-\n      ")
                    .append(expressions.get(i).replaceAll("\\$__\\w+", "5m")).append('\n');
        }
        return Files.writeString(folder.resolve("dashboard.yml"), rules);
    }

    /** The JVM's names are Micrometer's. */
    @Test
    void theHubsMetricsAreNamedAsPrometheusAdvises() throws Exception {
        try (HubMetrics metrics = new SampleMetrics().metrics()) {
            passes(Files.writeString(folder.resolve("metrics"), metrics.scrape().lines()
                    .filter(line -> line.startsWith("hub_") || line.startsWith("# ") && line.contains(" hub_"))
                    .collect(Collectors.joining("\n", "", "\n"))), "check", "metrics");
        }
    }
}
