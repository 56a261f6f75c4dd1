package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import lnhub.node.command.Hub;
import lnhub.node.config.NodeConfig;
import lnhub.node.sandbox.processes.LocalPostgres;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.command.NodeClient;
import lnhub.ops.hubrpc.RotateMacaroonsRequest;
import lnhub.ops.lnrpc.GetInfoRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a start refuses, and what it keeps of earlier ones. */
@Tag("ci")
@Timeout(600)
class FirstStartIT {
    private static final String MISREAD = "relay.fee-proportional-millionths = 0.0001\n";

    @TempDir
    private Path folder;

    private static void assertRefused(Path config, String why) throws IOException {
        assertThatThrownBy(() -> Await.get(HubNode.start(NodeConfig.read(config)))).hasStackTraceContaining(why);
        try (Stream<Path> written = Files.list(config.getParent())) {
            assertThat(written).containsExactly(config);
        }
    }

    @Test
    void aMisreadSettingStopsEveryStart() throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            assertRefused(network.configure("hub", MISREAD), "as a rate is 100");
            network.stop(network.start("hub"));
            assertThatThrownBy(() -> network.start(network.configure("hub", MISREAD)))
                    .hasStackTraceContaining("as a rate is 100");
        }
    }

    @Test
    void onMainnetNoStartMakesASeed() throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            assertRefused(network.configure("hub", "network = mainnet\njournal.h2-with-real-money = true"),
                    "use \"hub init\"");
        }
    }

    @Test
    void trustThatIsLeftInTheFileAcceptsNoSecondOlderDatabase() throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            Path config = network.configure("hub", "");
            Path database = config.resolveSibling(DataFolder.JOURNAL);
            network.stop(network.start(config));
            byte[] backup = Files.readAllBytes(database);
            network.stop(network.start(config));

            Files.write(database, backup);
            HubNode restored = network.start(network.configure("hub", "journal.older-database = trust"));
            assertThat(firstFinding(restored)).contains("older-database = trust", "Remove it");
            network.stop(restored);
            network.stop(network.start(config));

            Files.write(database, backup);
            assertThatThrownBy(() -> network.start(config)).hasStackTraceContaining("restored from an older backup")
                    .hasStackTraceContaining("older-database-used");
        }
    }

    @Test
    void aRotationOfTheMacaroonsOutlastsARestart() throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            HubNode before = network.start("hub");
            ClientAccess leaked = ClientAccess.of(before.dataFolder());
            try (NodeClient client = new NodeClient(before.grpcAddress(), leaked)) {
                client.hub().rotateMacaroons(RotateMacaroonsRequest.getDefaultInstance());
            }
            network.stop(before);

            HubNode after = network.start("hub");
            try (NodeClient old = new NodeClient(after.grpcAddress(), leaked);
                    NodeClient current = NodeClient.of(after.grpcAddress(), after.dataFolder())) {
                GetInfoRequest info = GetInfoRequest.getDefaultInstance();
                assertThatThrownBy(() -> old.lightning().getInfo(info)).hasMessageContaining("signature mismatch");
                assertThat(current.lightning().getInfo(info).getIdentityPubkey()).isEqualTo(after.nodeId().toHex());
            }
        }
    }

    private static String firstFinding(HubNode node) {
        return Overview.of(node).at("/findings/0/what").asText();
    }

    @Test
    void aSecondProcessNeedsTheSeed() throws Exception {
        try (TestNetwork network = new TestNetwork(folder); LocalPostgres postgres = new LocalPostgres(folder)) {
            String cluster = ReleaseStore.journal(postgres.database()) + "cluster.enabled = true\n";
            HubNode first = network.start(network.configure("first", cluster));
            assertRefused(network.configure("second", cluster), "the database belongs to node " + first.nodeId());
            network.stop(first);
        }
    }

    /** In a process of its own, since the folder is relative to where that is started. */
    @Test
    void aFolderCalledTildeKeepsItsSeed() throws Exception {
        Path literal = Files.createDirectories(folder.resolve("~/hub"));
        Files.writeString(literal.resolve("seed.txt"), "");
        Files.writeString(folder.resolve("node.conf"), "hub { data-folder = \"~/hub\", chain.user = u }");
        Process check = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
                System.getProperty("java.class.path"), Hub.class.getName(), "config", "check", "node.conf")
                .directory(folder.toFile()).redirectErrorStream(true).start();
        assertThat(new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("warning: hub.data-folder", "with its data in " + literal.toRealPath());
        assertThat(check.waitFor()).isZero();
    }
}
