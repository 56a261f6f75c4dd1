package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import lnhub.node.command.Hub;
import lnhub.node.lnd.records.LndFixture;
import lnhub.node.lnd.records.LongHistory;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.node.sandbox.processes.LocalPostgres;
import lnhub.node.seed.LndKeyFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** "hub import-lnd run" on the folder of a real lnd, and the node that starts on it. Its peers stay away. */
@Tag("ci")
@Timeout(900)
class ImportLndIT {
    private static final LndFixture FIXTURE = LndFixture.AT_REST;
    private static final List<String> KEPT = List.of("remote_pubkey", "capacity", "local_balance", "remote_balance",
            "fee_per_kw", "total_satoshis_sent", "total_satoshis_received", "num_updates", "private",
            "initiator", "commitment_type", "local_constraints", "remote_constraints", "zero_conf");

    @TempDir
    private Path folder;
    private TestNetwork network;
    private Path lnddir;
    private Path data;

    @BeforeEach
    void chain() throws IOException {
        network = new TestNetwork(folder);
        lnddir = folder.resolve("lnd");
        data = network.folder("hub");
    }

    @AfterEach
    void close() {
        network.close();
    }

    @Test
    void theNodeIsWhatLndListed() throws Exception {
        FIXTURE.unpack(lnddir);
        assertThat(importLnd(1, words(LndFixture.SQLITE), "run", "--yes")).contains("are of node");
        assertThat(data).doesNotExist();
        assertThat(importLnd(0, words(FIXTURE), "run", "--yes")).doesNotContain(FIXTURE.words())
                .contains("lnd last ran at block", "stay behind", "Write down these words", "imported with 7 channels");

        Path config = Files.writeString(network.configure("hub", ""), "listen.port = 0\n", StandardOpenOption.APPEND);
        assertThat(importLnd(1, "", "run")).contains("listen");
        assertThatThrownBy(() -> network.start(config)).hasStackTraceContaining("listen");

        network.configure("hub", "");
        HubNode node = network.start(config);
        Cli cli = new Cli(node);
        assertListedAsByLnd(cli);

        String close = "closechannel --force --chan_point " + FIXTURE.channelPoint("anchors-ours");
        assertThat(cli.run(close).err()).contains("has not yet confirmed");
        network.stop(node);

        assertThat(importLnd(1, "", "undo")).contains("has been started");
        assertThat(importLnd(0, "", "run")).contains("imported already");
        Files.delete(data.resolve(LndKeyFile.NAME));
        assertThatThrownBy(() -> network.start(config)).hasStackTraceContaining(LndKeyFile.NAME + " is missing");
    }

    @Tag("proof")
    @Test
    void aMillionRevokedStatesFitIntoHalfAGigabyteAndAKillIsRepeated() throws Exception {
        LongHistory.write(lnddir, folder.resolve("original"), 1_000_000);
        try (LocalPostgres postgres = new LocalPostgres(folder.resolve("postgres"))) {
            LocalCluster.Database database = postgres.database();
            network.configure("hub", "journal { kind = postgres, url = \"%s\", user = %s, password = %s }"
                    .formatted(database.url(), database.user(), database.password()));
            Process killed = begin(words(FIXTURE), "run", "--yes");
            assertThat(killed.inputReader().lines().anyMatch(line -> line.contains("250000 of"))).isTrue();
            killed.destroyForcibly().waitFor();

            long began = System.nanoTime();
            assertThat(importLnd(0, words(FIXTURE), "run", "--yes")).contains("written with 1000000 revoked states");
            System.out.println("a million revoked states took " + Duration.ofNanos(System.nanoTime() - began));
            assertThat(importLnd(0, "", "undo")).contains("is undone");
        }
    }

    static void assertListedAsByLnd(Cli cli) throws IOException {
        assertSame(cli.ask("getinfo"), FIXTURE.json("getinfo"), List.of("identity_pubkey", "alias", "color"));
        Map<String, JsonNode> listed = byPoint(cli.ask("listchannels").get("channels"));
        Map<String, JsonNode> expected = byPoint(FIXTURE.json("listchannels").get("channels"));
        assertThat(listed).containsOnlyKeys(expected.keySet());
        expected.forEach((point, lnd) -> assertSame(listed.get(point), lnd, KEPT));
        String hidden = FIXTURE.channelPoint("alias-private");
        assertSame(listed.get(hidden), expected.get(hidden), List.of("scid", "alias_scids", "peer_scid_alias"));
        assertThat(Books.kinds(cli.node())).containsKey("import").doesNotContainKey("opening_balance");
        Map<String, JsonNode> fees = byPoint(cli.ask("feereport").get("channel_fees"));
        byPoint(FIXTURE.json("feereport").get("channel_fees"))
                .forEach((point, lnd) -> assertSame(fees.get(point), lnd, List.of("base_fee_msat", "fee_per_mil")));
    }

    private static String words(LndFixture fixture) throws IOException {
        return fixture.words() + "\n" + fixture.passphrase() + "\n";
    }

    private static void assertSame(JsonNode hub, JsonNode lnd, List<String> keys) {
        keys.forEach(key -> assertThat(hub.get(key)).as("%s of %s", key, lnd).isEqualTo(lnd.required(key)));
    }

    private static Map<String, JsonNode> byPoint(JsonNode channels) {
        Map<String, JsonNode> byPoint = new HashMap<>();
        channels.forEach(channel -> byPoint.put(channel.get("channel_point").asText(), channel));
        return byPoint;
    }

    private String importLnd(int status, String input, String... words) throws IOException, InterruptedException {
        Process hub = begin(input, words);
        String printed = new String(hub.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(hub.waitFor()).as(printed).isEqualTo(status);
        return printed;
    }

    private Process begin(String input, String... words) throws IOException {
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java")
                .toString(), "-Xmx512m", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED", "-cp",
                System.getProperty("java.class.path"), Hub.class.getName(), "import-lnd"));
        command.addAll(List.of(words));
        command.addAll(List.of("--lnddir", lnddir.toString(), "--data-folder", data.toString()));
        Process hub = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (OutputStream in = hub.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        }
        return hub;
    }
}
