package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import lnhub.node.command.Hub;
import lnhub.node.sandbox.processes.FreePort;
import lnhub.node.sandbox.processes.HubProcess;
import lnhub.node.seed.Passphrase;
import lnhub.node.seed.SeedFile;
import lnhub.ops.command.NodeClient;
import lnhub.ops.hubrpc.CommitVersionRequest;
import lnhub.ops.hubrpc.MembersRequest;
import lnhub.ops.hubrpc.MembersResponse;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Release;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a supervisor sees of a process: its passphrase, its probes, its exit status and its refusals. */
@Tag("ci")
@Timeout(300)
class StartAndStopIT {
    @TempDir
    private Path folder;
    private TestNetwork network;
    private Path data;

    @BeforeEach
    void chain() throws IOException {
        network = new TestNetwork(folder);
        data = Files.createDirectories(network.folder("hub"));
    }

    @AfterEach
    void close() {
        network.close();
    }

    private static int probe(int port, String path) {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
                    HttpResponse.BodyHandlers.discarding()).statusCode();
        } catch (IOException notListening) {
            return 0;
        } catch (InterruptedException stopped) {
            throw new IllegalStateException(stopped);
        }
    }

    /** The passphrase comes from a pipe, so that the start waits for it. */
    @Test
    void itIsLiveWhileItStartsReadyAfterwardsAndEndsWithZeroOnSigterm() throws Exception {
        String secret = UUID.randomUUID().toString();
        SeedFile seed = SeedFile.generate(new SecureRandom());
        seed.encrypted(secret, new SecureRandom()).write(data.resolve("seed.txt"));
        Path pipe = folder.resolve("passphrase");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
        int port = FreePort.find();
        Path config = network.configure("hub", "health { enabled = true, port = " + port + " }\n"
                + "seed.passphrase-file = " + HubProcess.quoted(pipe));
        Path temporary = Files.createDirectory(folder.resolve("tmp"));

        try (HubProcess hub = HubProcess.start(Hub.class, config, data,
                List.of("-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + temporary))) {
            Await.until("liveness", () -> probe(port, "/livez") == 200);
            assertThat(probe(port, "/readyz")).isEqualTo(503);

            Files.writeString(pipe, secret);

            assertThat(hub.await().nodeId())
                    .isEqualTo(seed.open(Passphrase.of(Optional.empty())).nodeKey().publicKey());
            assertThat(probe(port, "/readyz")).isEqualTo(200);
            hub.close();
            assertThat(hub.awaitEnd(0)).isZero();
            assertThat(temporary).isEmptyDirectory();
        }
    }

    @Test
    void aWrongPassphraseChangesNothingAndAMissingSeedIsNotReplaced() throws Exception {
        Path wrong = Files.writeString(folder.resolve("passphrase"), UUID.randomUUID().toString());
        Path config = network.configure("hub", "seed.passphrase-file = " + HubProcess.quoted(wrong));
        assertThatThrownBy(() -> network.start(config)).hasStackTraceContaining("a passphrase is given for it");

        SeedFile.generate(new SecureRandom()).encrypted(UUID.randomUUID().toString(), new SecureRandom())
                .write(data.resolve("seed.txt"));
        String before = Files.readString(data.resolve("seed.txt"));
        assertThatThrownBy(() -> network.start(config)).hasStackTraceContaining("the passphrase does not open");

        assertThat(data.toFile().list()).containsExactlyInAnyOrder("node.conf", "seed.txt", "lock");
        assertThat(data.resolve("seed.txt")).content().isEqualTo(before);
    }

    @Test
    void aNodeWithoutAClusterHasCommittedItsVersionAndALaterOneKeepsItOut() throws Exception {
        Path config = network.configure("hub", "");
        HubNode node = network.start(config);
        try (NodeClient client = node.client()) {
            MembersResponse members = Await.value("a heartbeat", () -> Optional.of(
                    client.hub().members(MembersRequest.getDefaultInstance()))
                    .filter(answer -> answer.getMembers(0).getClusterVersion() > 0));
            assertThat(members.getClusterVersion()).isEqualTo(Release.OWN.clusterVersion());
            assertThat(members.getMembers(0).getBuild()).isEqualTo(Build.text());
            assertThat(client.hub().commitVersion(CommitVersionRequest.getDefaultInstance()).getPreviousVersion())
                    .isEqualTo(Release.OWN.clusterVersion());
        }
        network.stop(node);
        try (HikariDataSource tables = JournalConfig.dataSource(JournalConfig.h2(data), 1);
                Connection connection = tables.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute("UPDATE hub_cluster SET version = version + 1");
        }

        assertThatThrownBy(() -> network.start(config)).hasStackTraceContaining("committed to cluster version");
    }
}
