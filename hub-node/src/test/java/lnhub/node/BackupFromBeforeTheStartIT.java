package lnhub.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import lnhub.node.config.NodeConfig;
import lnhub.persistence.tables.Processes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A database from before the start of a running process lacks its row too, which the heartbeat sees first. A dump also
 * brings the wallet's former owner back, and its keys last.
 */
@Tag("proof")
@Timeout(300)
class BackupFromBeforeTheStartIT {
    private static final String RESTORE = "LOCK hub_epoch; DELETE FROM hub_epoch; "
            + "INSERT INTO hub_epoch SELECT * FROM epoch_then; DELETE FROM hub_process; ";

    @TempDir
    private Path folder;
    private EmbeddedPostgres postgres;
    private TestNetwork network;
    private HubNode hub;

    @BeforeEach
    void startAfterTheDump() throws Exception {
        postgres = DurablePostgres.start(folder.resolve("postgres"));
        network = new TestNetwork(folder);
        Path config = network.configure("hub", DurablePostgres.journal(postgres));
        network.stop(network.start(config));
        execute("CREATE TABLE epoch_then AS SELECT * FROM hub_epoch");
        hub = Await.get(HubNode.start(NodeConfig.read(config)));
        Await.get(hub.assembly().wallet().newAddress());
        Instant heard = heardAt();
        Await.until("the next heartbeat", () -> !heardAt().equals(heard));
    }

    @AfterEach
    void close() throws Exception {
        network.close();
        postgres.close();
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = postgres.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("BEGIN; " + sql + "; COMMIT");
        }
    }

    private Instant heardAt() {
        try {
            return new Processes(postgres.getPostgresDatabase()).all().getFirst().heardAt();
        } catch (SQLException failed) {
            throw new IllegalStateException(failed);
        }
    }

    @Test
    void theProcessSaysSoAndNoOtherFolderGoesOnWithIt() throws Exception {
        execute(RESTORE);

        assertThatThrownBy(() -> Await.get(hub.terminated())).hasStackTraceContaining("a backup was restored");
        Path spare = network.configure("spare", DurablePostgres.journal(postgres));
        Files.copy(network.folder("hub").resolve("seed.txt"), network.folder("spare").resolve("seed.txt"));
        assertThatThrownBy(() -> network.start(spare)).hasStackTraceContaining("restored from an older backup");
    }

    @Test
    void aHeartbeatComesBetweenItsRowsAndItsKeys() throws SQLException {
        execute(RESTORE + "ALTER TABLE hub_epoch DROP CONSTRAINT hub_epoch_pkey");
        assertThatThrownBy(() -> Await.get(hub.terminated())).hasStackTraceContaining("a backup was restored");
    }

    @Test
    void theWalletWritesBeforeTheNextHeartbeat() throws SQLException {
        execute(RESTORE + "UPDATE wallet SET owner = 'of the run before'");
        hub.assembly().wallet().newAddress();
        assertThatThrownBy(() -> Await.get(hub.terminated())).hasStackTraceContaining("a backup was restored");
    }
}
