package lnhub.load.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code bin/market} on graphs that are a star. */
class MarketCommandTest {
    @TempDir
    private Path folder;
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeEach
    void writeGraphs() throws IOException {
        star("star <b>.gz", 100);
        star("small", 99);
        Files.writeString(folder.resolve("text"), "no gossip");
    }

    /** Channels of 10 BTC, for 100 ppm. */
    private void star(String name, int channels) throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        content.write("GOSSMAP_COMPRESSv1\0".getBytes(StandardCharsets.US_ASCII));
        content.write(channels);
        content.write(new byte[channels]);
        IntStream.rangeClosed(1, channels).forEach(content::write);
        content.write(2 * channels);
        content.write(HexFormat.of().parseHex("01fe3b9aca00" + "00".repeat(channels)));
        for (String value : new String[] {"01", "00", "00", "64", "50"}) {
            content.write(HexFormat.of().parseHex("01" + value + "00".repeat(2 * channels)));
        }
        try (OutputStream file = new GZIPOutputStream(Files.newOutputStream(folder.resolve(name)))) {
            content.writeTo(file);
        }
    }

    private int run(String... arguments) {
        return MarketCommand.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err, true))
                .execute(arguments);
    }

    @Tag("ci")
    @Test
    void reportsEveryStrategyAsTextJsonAndPage() throws Exception {
        Path page = folder.resolve("market.html");

        assertThat(run("--graph", folder.resolve("star <b>.gz").toString(), "--days", "1", "--json", "--html",
                page.toString())).as(err.toString()).isZero();

        assertThat(err.toString()).contains("hub 1 of 1: node 0 with 100 channels");
        assertThat(out.toString()).contains("40 % of the volume one way, from uneven balances", "Demand is modelled");
        JsonNode report = new ObjectMapper().readTree(out.toString().lines().toList().getLast());
        assertThat(report.get("medians").findValuesAsText("strategy")).hasSize(24).startsWith("default fee",
                "real fees", "best constant", "proportional", "tuned", "tuned, rebalancing", "engine",
                "engine, rebalancing");
        assertThat(report.at("/runs/0/bestConstantPpm").asInt()).as("without competitors").isEqualTo(2_000);
        assertThat(report.at("/tunedRange/highestPpm").asInt()).as("without competitors").isEqualTo(5_000);
        assertThat(report.get("runs").findValuesAsText("unevenStart")).containsExactly("false", "false", "true");
        assertThat(report.at("/medians/4/gainOverTunedPercent").asDouble(1)).isZero();
        assertThat(report.at("/medians/0/gainOverTunedPercent").asDouble()).isNegative();
        assertThat(report.at("/runs/0/engine/0/fees").asDouble()).isPositive();
        assertThat(report.at("/runs/0/engine/0/updatesPerChannelAndDay").asDouble()).isPositive()
                .isLessThanOrEqualTo(3);
        assertThat(Files.readString(page)).contains("star &lt;b&gt;.gz");
        assertThat(DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(page.toFile())
                .getElementsByTagName("svg").getLength()).isEqualTo(6);
    }

    @ParameterizedTest
    @CsvSource({"missing, --seed=1, there is no file", "text, --seed=1, cannot be read as compressed gossip",
        "small, --seed=1, too few nodes with 100 or more channels", "star <b>.gz, --days=0, --days must be 1 to 365",
        "star <b>.gz, --nodes=some, --nodes", "star <b>.gz, --html=/no/such/page.html, a folder that exists"})
    void wrongInputIsNamed(String graph, String option, String cause) {
        assertThat(run("--graph", folder.resolve(graph).toString(), option)).isEqualTo(2);
        assertThat(err.toString()).contains(cause);
    }
}
