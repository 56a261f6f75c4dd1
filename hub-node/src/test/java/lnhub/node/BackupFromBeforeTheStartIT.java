package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import lnhub.node.config.NodeConfig;
import lnhub.persistence.tables.Epoch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A database from before the start of a running process lacks its row too, which the heartbeat sees first. */
@Timeout(300)
class BackupFromBeforeTheStartIT {
    @TempDir
    private Path folder;
    private EmbeddedPostgres postgres;
    private TestNetwork network;
    private Throwable why;

    @BeforeEach
    void restoreUnderARunningNode() throws Exception {
        postgres = DurablePostgres.start(folder.resolve("postgres"));
        network = new TestNetwork(folder);
        Path config = network.configure("hub", DurablePostgres.journal(postgres));
        network.stop(network.start(config));
        execute("CREATE TABLE epoch_then AS SELECT * FROM hub_epoch");
        HubNode hub = Await.get(HubNode.start(NodeConfig.read(config)));
        long epoch = epoch();
        Await.until("the next epoch", () -> epoch() > epoch);
        // One transaction.
        execute("DELETE FROM hub_epoch; INSERT INTO hub_epoch SELECT * FROM epoch_then; DELETE FROM hub_process");
        why = catchThrowable(() -> Await.get(hub.terminated()));
    }

    @AfterEach
    void close() throws Exception {
        network.close();
        postgres.close();
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = postgres.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private long epoch() {
        try {
            return Epoch.current(postgres.getPostgresDatabase());
        } catch (SQLException failed) {
            throw new IllegalStateException(failed);
        }
    }

    @Test
    void theProcessSaysSoAndNoOtherFolderGoesOnWithIt() throws Exception {
        assertThat(why).hasStackTraceContaining("a backup was restored");
        Path spare = network.configure("spare", DurablePostgres.journal(postgres));
        Files.copy(network.folder("hub").resolve("seed.txt"), network.folder("spare").resolve("seed.txt"));
        assertThatThrownBy(() -> network.start(spare)).hasStackTraceContaining("restored from an older backup");
    }
}
