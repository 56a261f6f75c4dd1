package lnhub.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.node.lnd.records.LndFixture;
import lnhub.node.lnd.store.LndDatabase;
import lnhub.node.lnd.store.LndFolder;
import lnhub.protocol.sweep.SweepPromise;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** "hub import-lnd check" on folders that lnd made. */
class ImportLndCheckTest {
    @TempDir
    private Path folder;
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int check(String... more) {
        return HubCommand.commandLine(null, null, null).setOut(new PrintWriter(out)).setErr(new PrintWriter(err))
                .execute(Stream.concat(Stream.of("import-lnd", "check", "--lnddir", folder.toString()),
                        Stream.of(more)).toArray(String[]::new));
    }

    private void change(String sql) throws SQLException {
        String file = sql.contains("channeldb_kv") ? "channel.sqlite" : "lnd.sqlite";
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("data/graph/regtest")
                .resolve(file)); Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @ParameterizedTest
    @CsvSource({"AT_REST, 0, 7", "SQLITE, 0, 4", "OBSTACLES, 1, 4"})
    void jsonHasTheValuesOfListchannels(LndFixture fixture, int exitCode, int movable) throws IOException {
        fixture.unpack(folder);
        assertThat(check("--json")).isEqualTo(exitCode);
        JsonNode channels = new ObjectMapper().readTree(out.toString()).get("channels");
        assertThat(channels.findValues("movable")).filteredOn(JsonNode::booleanValue).hasSize(movable);
        for (JsonNode lnd : fixture.json("listchannels").get("channels")) {
            assertThat(channels).anyMatch(ours -> Stream.of("channel_point", "capacity", "local_balance",
                    "remote_balance", "remote_pubkey").allMatch(key -> ours.required(key).equals(lnd.get(key))));
        }
    }

    @Test
    void theTextHasTheNodePoliciesAndReserve() throws IOException {
        LndFixture.AT_REST.unpack(folder);
        JsonNode info = LndFixture.AT_REST.json("getinfo");
        assertThat(check("--network", "regtest")).isZero();
        assertThat(out.toString()).contains(info.get("identity_pubkey").asText() + " (" + info.get("alias").asText(),
                "lnd last ran at block " + info.get("block_height"),
                LndFixture.AT_REST.channelPoint("unused") + " is movable", "CLTV delta changes from 24 to 34",
                "inbound base fee changes from 300 to 0", "inbound fee rate changes from 40 to 0",
                "without anchors it carries only 500,000 sat at a time",
                String.format(Locale.ROOT, "reserve of %,d sat",
                        SweepPromise.reserveSat(SweepPromise.FEERATE_PER_KW, 5, 483)), "7 of 7. The node can move.");
    }

    @Test
    void theTextSaysWhatToDo() throws IOException {
        LndFixture.OBSTACLES.unpack(folder);
        assertThat(check()).isOne();
        assertThat(out.toString()).contains("When lnd last ran is unknown",
                LndFixture.OBSTACLES.channelPoint("taproot") + " cannot move", "type simple_taproot", "may take: ",
                "what to do: close the channel in lnd", "5 of 10. The node cannot move");
    }

    @Test
    void theTextHasWhatIsUnderWayAndTheSettingsThatStayBehind() throws IOException {
        Files.writeString(LndFixture.BUSY.unpack(folder).resolve("lnd.conf"), "alias=a\ntor.password=secret\n");
        assertThat(check()).isZero();
        assertThat(out.toString()).contains("force closed by lnd", "force closed by the peer", "2 HTLCs of 240,000 sat",
                "lnd's wallet has ", "no equivalent: tor.password", "must run by block").doesNotContain("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--json", "--network=regtest"})
    void aliasesCannotSteerTheTerminal(String option) throws IOException, SQLException {
        LndFixture.SQLITE.unpack(folder);
        change("UPDATE graph_nodes SET alias = 'a' || char(27, 8238)");
        assertThat(check(option)).isZero();
        assertThat(out.toString()).containsIgnoringCase("a\\u001b\\u202e").doesNotContain("\u001b", "\u202e");
    }

    @Test
    void anEarlierImportIsNamed() throws IOException {
        LndFixture.AT_REST.unpack(folder);
        try (LndDatabase database = LndDatabase.lock(LndFolder.of(folder, Optional.empty(), Optional.empty()))) {
            database.disable("earlier");
        }
        check();
        assertThat(err.toString()).contains("imported into a hub already");
        assertThat(out.toString()).contains("7 of 7");
    }

    @Test
    void theRevocationLogsAreWalked() throws IOException, SQLException {
        LndFixture.SQLITE.unpack(folder);
        change("DELETE FROM channeldb_kv WHERE key = x'0000000000000001' AND parent_id IN"
                + " (SELECT id FROM channeldb_kv WHERE key = CAST('revocation-log' AS BLOB))");
        assertThat(check()).isOne();
        assertThat(err.toString()).contains("revocation-log of channel");
        assertThat(out.toString()).isEmpty();
    }
}
