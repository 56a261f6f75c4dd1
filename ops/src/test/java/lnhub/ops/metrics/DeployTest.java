package lnhub.ops.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The alerts and the dashboard speak only of what a hub tells. */
class DeployTest {
    static final Path FOLDER = Path.of("deploy");
    private static final Pattern RULE = Pattern.compile("(?m)^ +expr: (.+)$");
    private static final HubMetrics METRICS = new SampleMetrics().metrics();
    private static Map<String, Set<String>> told;

    @BeforeAll
    static void scrape() {
        told = Told.of(METRICS.scrape());
    }

    @AfterAll
    static void close() {
        METRICS.close();
    }

    static List<String> ofDashboard() throws IOException {
        JsonNode dashboard = new ObjectMapper().readTree(FOLDER.resolve("dashboard.json").toFile());
        return dashboard.findValuesAsText("expr");
    }

    private static List<String> ofAlerts() throws IOException {
        return RULE.matcher(Files.readString(FOLDER.resolve("alerts.yml"))).results().map(rule -> rule.group(1))
                .toList();
    }

    @Test
    void everyNameInAnExpressionExists() throws IOException {
        assertThat(ofAlerts()).hasSizeGreaterThan(10);
        assertThat(ofDashboard()).hasSizeGreaterThan(20);
        assertThat(Stream.concat(ofAlerts().stream(), ofDashboard().stream()))
                .allSatisfy(expression -> assertThat(Expression.faults(expression, told)).as(expression).isEmpty());
    }

    @Test
    void aTypingErrorIsFound() {
        assertThat(Expression.faults("sum by (job, stat) (hub_channels{stat=\"active\"}) > max(hub_chanels[5m])", told))
                .containsExactlyInAnyOrder("label stat of hub_channels", "metric hub_chanels", "label stat");
        assertThat(Expression.faults("rat(hub_failures_total{fault=\"hub\"}[5m]) or up", told))
                .containsExactly("function rat");
    }

    @Test
    void everyAlertSaysWhatToDo() throws IOException {
        String alerts = Files.readString(FOLDER.resolve("alerts.yml"));
        assertThat(alerts.split("- alert: ")).hasSize(ofAlerts().size() + 1);
        assertThat(Stream.of(alerts.split("- alert: ")).skip(1))
                .allSatisfy(alert -> assertThat(alert).contains("summary: ", "action: ", "severity: "));
    }
}
