package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import lnhub.node.sandbox.processes.FreePort;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An unmodified Faraday against a hub that has forwarded. {@code -Dinterop.faraday} names it; frcli is beside it. */
@Tag("interop")
@Timeout(600)
class InteropFaradayIT {
    @TempDir
    private Path folder;
    private String address;

    @Test
    void itsRevenueAgreesWithTheBooks() throws Exception {
        address = "127.0.0.1:" + FreePort.find();
        try (TestNetwork network = new TestNetwork(folder)) {
            HubBetween nodes = HubBetween.start(network);
            nodes.openChannels(network);
            Cli alice = new Cli(nodes.alice());
            Cli bob = new Cli(nodes.bob());
            Await.until("a route", () -> alice.run("payinvoice " + bob.invoice("--amt 100000")).status() == 0);
            Await.until("a route", () -> bob.run("payinvoice " + alice.invoice("--amt 30000")).status() == 0);
            Books.requireBalanced(nodes.hub());
            JsonNode books = new Cli(nodes.hub()).ask("books --json");

            // It encrypts its macaroons' root key with a shared key, which must be the same after a restart.
            for (int start = 0; start < 2; start++) {
                Process faraday = start(nodes.hub());
                try {
                    Await.until("Faraday", () -> frcli("insights").status() == 0);
                    JsonNode revenue = Cli.json("revenue", frcli("revenue"));
                    assertThat(revenue.path("reports")).hasSize(2).allSatisfy(report -> requireSame(report, books));
                    for (String line : List.of("audit", "threshold --revenue 1", "outliers --revenue")) {
                        assertThat(frcli(line)).as(line).returns(0, Cli.Result::status);
                    }
                } finally {
                    faraday.destroy();
                    faraday.waitFor();
                }
            }
        }
    }

    private static void requireSame(JsonNode report, JsonNode books) {
        JsonNode totals = books.path("lines").valueStream()
                .filter(line -> line.at("/account/channel_point").equals(report.path("target_channel")))
                .findAny().orElseThrow().path("totals");
        JsonNode pair = report.path("pair_reports").valueStream().findAny().orElseThrow();
        assertThat(Stream.of("amount_outgoing_msat", "amount_incoming_msat", "fees_outgoing_msat", "fees_incoming_msat")
                .map(key -> pair.path(key).asLong())).doesNotContain(0L).containsExactly(
                        totals.path("out_msat").asLong(), totals.path("in_msat").asLong(),
                        totals.path("fee_earned_msat").asLong(), totals.path("fee_brought_msat").asLong());
    }

    private Process start(HubNode hub) throws IOException {
        return new ProcessBuilder(PeerProcess.binary("faraday"), "--network=regtest", "--faradaydir=" + home(),
                "--rpclisten=" + address, "--min_monitored=1s", "--lnd.rpcserver=" + NodeFile.text(hub.grpcAddress()),
                "--lnd.tlscertpath=" + hub.dataFolder().resolve("tls.cert"),
                "--lnd.macaroonpath=" + hub.dataFolder().resolve("data/chain/bitcoin/regtest/admin.macaroon"))
                .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(
                        Path.of("target", "faraday.log").toFile())).start();
    }

    private Path home() {
        return folder.resolve("faraday");
    }

    private Cli.Result frcli(String line) {
        Stream<String> program = Stream.of(Path.of(PeerProcess.binary("faraday")).resolveSibling("frcli").toString(),
                "--network=regtest", "--faradaydir=" + home(), "--rpcserver=" + address);
        try {
            Process frcli = new ProcessBuilder(Stream.concat(program, Stream.of(line.split(" "))).toList())
                    .redirectErrorStream(true).start();
            String printed = new String(frcli.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Cli.Result(frcli.onExit().join().exitValue(), printed, printed);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
