package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import lnhub.node.sandbox.processes.FreePort;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.wire.PeerStorage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A hub loses everything but its words. {@link InteropPeerStorageIT} has that beside Core Lightning. */
@Tag("proof")
@Timeout(900)
class PeerStorageIT {
    private static final long CAPACITY_SAT = 2_000_000;
    private static final long FEES_SAT = 10_000;
    private static final String SETTINGS = "channel { to-self-delay = 24, buried-depth = 3 }\n";

    @TempDir
    private Path folder;

    private static HubNode announced(TestNetwork network, String alias) throws IOException {
        return network.start(network.configure(alias, SETTINGS
                + "listen.port = %1$d\nannounce-addresses = [\"127.0.0.1:%1$d\"]".formatted(FreePort.find())));
    }

    private int blobBytes(String alias) {
        String url = "jdbc:h2:retry:" + folder.resolve(alias + "/hub");
        try (Connection database = DriverManager.getConnection(url, "sa", "");
                Statement query = database.createStatement();
                ResultSet row = query.executeQuery("SELECT MAX(OCTET_LENGTH(content)) FROM peer_storage")) {
            return row.next() ? row.getInt(1) : 0;
        } catch (SQLException failed) {
            throw new AssertionError(failed);
        }
    }

    /** Neither peer knows where the restored hub is: it finds Alice in the graph that Carol passes on. */
    @Test
    void theGraphLeadsToThePeerThatHasTheBackup() throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            HubNode alice = announced(network, "alice");
            HubNode carol = announced(network, "carol");
            HubNode hub = network.start(network.configure("hub", SETTINGS));
            network.fund(alice, 1);
            network.connect(hub, alice.nodeId(), alice.lightningAddress());
            network.connect(carol, alice.nodeId(), alice.lightningAddress());
            network.awaitConnected(alice, hub.nodeId());
            OutPoint funding = network.open(alice, hub.nodeId(), CAPACITY_SAT, CAPACITY_SAT * 500);
            network.mine(TestNetwork.DEPTH);
            Await.until("alice to keep the full blob", () -> blobBytes("alice") == PeerStorage.MAX_BLOB);
            Await.until("carol to know alice's address", () -> new Cli(carol).ask("describegraph").toString()
                    .contains("127.0.0.1:" + alice.lightningAddress().getPort()));
            network.stop(hub);

            Path config = network.configure("again", SETTINGS + "journal.older-database = recover");
            Files.copy(network.folder("hub").resolve("seed.txt"), network.folder("again").resolve("seed.txt"));
            HubNode again = network.start(config);
            network.connect(again, carol.nodeId(), carol.lightningAddress());
            Await.until("alice to close", () -> !network.isUnspent(funding));

            try (Operator operator = new Operator(again.client())) {
                Await.until("the balance to be back", () -> {
                    network.mine(1);
                    return operator.closed(funding).isPresent() && operator.balance().getConfirmedBalance() > 0;
                });
                assertThat(operator.balance().getConfirmedBalance())
                        .isBetween(CAPACITY_SAT / 2 - FEES_SAT, CAPACITY_SAT / 2);
            }
        }
    }
}
