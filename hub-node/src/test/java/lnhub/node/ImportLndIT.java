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
import java.util.stream.Stream;
import lnhub.node.bitcoind.BitcoindRpc;
import lnhub.node.bitcoind.RealBitcoind;
import lnhub.node.command.Hub;
import lnhub.node.lnd.records.LndFixture;
import lnhub.node.lnd.records.LongHistory;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.node.sandbox.processes.LocalPostgres;
import lnhub.node.seed.LndKeyFile;
import lnhub.node.seed.SeedFile;
import lnhub.ops.access.DataFiles;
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
    private static final String STOPPED = "--stopped-since";
    private static final int STEP_BLOCKS = 6;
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
        assertThat(importLnd(1, words(LndFixture.SQLITE), "run", "--yes", STOPPED)).contains("are of node");
        assertThat(data).doesNotExist();
        assertThat(importLnd(0, words(FIXTURE), "run", "--yes", STOPPED)).doesNotContain(FIXTURE.words())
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

    /** The HTLC that bob has settled is the only one that is paid. */
    @Test
    void closesAndForwardsUnderWayEndOnChain() throws Exception {
        LndFixture busy = LndFixture.BUSY;
        busy.unpack(lnddir);
        try (RealBitcoind bitcoind = RealBitcoind.start(); BitcoindRpc rpc = new BitcoindRpc(bitcoind.config());
                TestNetwork real = TestNetwork.on(bitcoind, folder)) {
            for (String block : Files.readAllLines(lnddir.resolve("blocks.txt"))) {
                rpc.call("submitblock", block);
            }
            real.mine(1);
            Path config = real.configure("hub", "");
            assertThat(importLnd(1, words(busy), "run", "--yes")).contains("add --trust_import");
            assertThat(importLnd(0, words(busy), "run", "--yes", "--trust_import"))
                    .contains("3 channels and 2 force closes", "must run by block");
            assertThat(importLnd(0, "", "undo")).contains("is undone");
            importLnd(0, words(busy), "run", "--yes", "--trust_import");
            HubNode node = real.start(config);
            Cli cli = new Cli(node);
            real.mineRewards(List.of(node), 4);

            assertThat(cli.ask("pendingchannels").path("pending_force_closing_channels").findValuesAsText(
                    "channel_point")).containsExactlyInAnyOrder(busy.channelPoint("dave"), busy.channelPoint("erin"));
            assertThat(cli.ask("fwdinghistory --start_time 1700000000").path("forwarding_events")).hasSize(2);
            Books.requireBalanced(node);
            Await.until("all five channels to end", () -> {
                real.mine(STEP_BLOCKS);
                return cli.ask("closedchannels").path("channels").size() == 5;
            });
            Books.requireBalanced(node);
            assertThat(Books.kinds(node).getOrDefault("lost", 0L)).as("less than an HTLC").isLessThan(120_000_000);
        }
    }

    @Test
    void aRestoreNamesLndsIdAndMakesNoDatabaseWithoutItsKey() throws Exception {
        FIXTURE.unpack(lnddir);
        String id = FIXTURE.json("getinfo").path("identity_pubkey").asText();
        assertThat(importLnd(0, words(FIXTURE), "run", "--yes", STOPPED)).contains("Node " + id + ", which is lnd's");
        HubNode node = network.start("hub");
        Path backup = DataFiles.networks(data).resolve("regtest").resolve(BackupFile.NAME);
        Await.until("the backup", () -> Files.exists(backup));
        network.stop(node);
        Path restored = network.folder("restored");
        Files.copy(backup, Files.createDirectories(DataFiles.networks(restored).resolve("regtest"))
                .resolve(BackupFile.NAME));

        assertThat(finish(0, hub(Files.readString(data.resolve(SeedFile.NAME)),
                List.of("init", "--restore", "--data-folder", restored.toString())))).contains("Node " + id);
        assertThatThrownBy(() -> network.start("restored")).hasStackTraceContaining("is of node " + id);
        assertThat(DataFolder.hasJournal(restored)).isFalse();
    }

    @Tag("proof")
    @Test
    void aMillionRevokedStatesFitIntoHalfAGigabyteAndAKillIsRepeated() throws Exception {
        LongHistory.write(lnddir, folder.resolve("original"), 1_000_000);
        try (LocalPostgres postgres = new LocalPostgres(folder.resolve("postgres"))) {
            LocalCluster.Database database = postgres.database();
            network.configure("hub", "journal { kind = postgres, url = \"%s\", user = %s, password = %s }"
                    .formatted(database.url(), database.user(), database.password()));
            Process killed = begin(words(FIXTURE), "run", "--yes", STOPPED);
            assertThat(killed.inputReader().lines().anyMatch(line -> line.contains("250000 of"))).isTrue();
            killed.destroyForcibly().waitFor();

            long began = System.nanoTime();
            assertThat(importLnd(0, words(FIXTURE), "run", "--yes", STOPPED))
                    .contains("written with 1000000 revoked states");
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
        return finish(status, begin(input, words));
    }

    private static String finish(int status, Process hub) throws IOException, InterruptedException {
        String printed = new String(hub.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(hub.waitFor()).as(printed).isEqualTo(status);
        return printed;
    }

    private Process begin(String input, String... words) throws IOException {
        return hub(input, Stream.of(List.of("import-lnd"), List.of(words),
                List.of("--lnddir", lnddir.toString(), "--data-folder", data.toString())).flatMap(List::stream)
                .toList());
    }

    private static Process hub(String input, List<String> words) throws IOException {
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java")
                .toString(), "-Xmx512m", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED", "-cp",
                System.getProperty("java.class.path"), Hub.class.getName()));
        command.addAll(words);
        Process hub = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (OutputStream in = hub.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        }
        return hub;
    }
}
