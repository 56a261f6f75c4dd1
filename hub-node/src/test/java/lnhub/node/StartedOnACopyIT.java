package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import lnhub.ops.command.NodeClient;
import lnhub.ops.hubrpc.MembersRequest;
import lnhub.persistence.tables.Processes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A backup of a running node's database lists its processes. One that is started on the copy, to try a restore out,
 * finds them there. As a member it would host the node's channels as the backup knows them, behind another fence.
 */
@Tag("proof")
@Timeout(600)
class StartedOnACopyIT {
    private static final String IN_USE = "55006";

    @Test
    void theRunningClusterIsNotJoined(@TempDir Path folder) throws Exception {
        try (EmbeddedPostgres postgres = DurablePostgres.start(folder.resolve("postgres"));
                TestNetwork network = new TestNetwork(folder)) {
            execute(postgres, "CREATE DATABASE live");
            HubNode running = network.start(network.configure("running", on(postgres, "live")));
            copy(postgres);
            awaitHeartbeat(postgres);
            Path trial = network.configure("trial", on(postgres, "backup"));
            Files.copy(network.folder("running").resolve("seed.txt"), network.folder("trial").resolve("seed.txt"));

            assertThatThrownBy(() -> network.start(trial)).hasStackTraceContaining("its database does not list");

            try (NodeClient client = running.client()) {
                assertThat(client.hub().members(MembersRequest.getDefaultInstance()).getMembersCount())
                        .as("members of the running cluster").isEqualTo(1);
            }
        }
    }

    private static String on(EmbeddedPostgres postgres, String database) {
        return "cluster.enabled = true\n"
                + DurablePostgres.journal(postgres).replace("/postgres\"", "/" + database + "\"");
    }

    /** What a dump would hold. A template must have no sessions. */
    private static void copy(EmbeddedPostgres postgres) throws SQLException {
        execute(postgres, "ALTER DATABASE live ALLOW_CONNECTIONS false");
        Await.until("a copy", () -> isCopied(postgres));
        execute(postgres, "ALTER DATABASE live ALLOW_CONNECTIONS true");
    }

    /** A session that was just let in is not listed yet, and is ended at the next try. */
    private static boolean isCopied(EmbeddedPostgres postgres) {
        try {
            execute(postgres, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = 'live'");
            execute(postgres, "CREATE DATABASE backup TEMPLATE live");
            return true;
        } catch (SQLException failed) {
            if (IN_USE.equals(failed.getSQLState())) {
                return false;
            }
            throw new IllegalStateException(failed);
        }
    }

    /** The copying was an outage to the running process. Until it has its database again it lets anybody in. */
    private static void awaitHeartbeat(EmbeddedPostgres postgres) {
        Processes live = new Processes(postgres.getDatabase("postgres", "live"));
        Instant before = heardAt(live);
        Await.until("a heartbeat", () -> !heardAt(live).equals(before));
    }

    private static Instant heardAt(Processes processes) {
        try {
            return processes.all().getFirst().heardAt();
        } catch (SQLException failed) {
            throw new IllegalStateException(failed);
        }
    }

    private static void execute(EmbeddedPostgres postgres, String sql) throws SQLException {
        try (Connection connection = postgres.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
