package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import lnhub.node.sandbox.processes.LocalPostgres;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The database was made anew for a dump, and a supervisor starts the hub too soon. Into tables that the hub has made
 * there the dump would bring no channel.
 */
@Tag("proof")
@Timeout(300)
class EmptyDatabaseAtStartTest {
    private static final String TABLES = "SELECT COUNT(*) FROM information_schema.tables WHERE table_schema = 'public'";

    @Test
    void itIsLeftAsItIsUntilTheOperatorGivesTheOldOneUp(@TempDir Path folder) throws Exception {
        try (LocalPostgres postgres = new LocalPostgres(folder); TestNetwork network = new TestNetwork(folder)) {
            String url = postgres.database().url();
            String journal = "journal { kind = postgres, url = \"" + url + "\", user = postgres, password = postgres }";
            Path config = network.configure("hub", journal);
            network.stop(network.start(config));

            // The dump has made its tables, and brought no row yet.
            execute(url, "TRUNCATE hub_identity, hub_epoch");
            Throwable amidTheDump = catchThrowable(() -> network.start(config));
            long rows = count(url, "SELECT (SELECT COUNT(*) FROM hub_identity) + (SELECT COUNT(*) FROM hub_epoch)");
            execute(url, "DROP SCHEMA public CASCADE; CREATE SCHEMA public");
            Throwable beforeIt = catchThrowable(() -> network.start(config));

            assertThat(count(url, TABLES)).as("tables made").isZero();
            assertThat(rows).as("rows written").isZero();
            assertThat(beforeIt).hasStackTraceContaining("the database is empty");
            assertThat(amidTheDump).hasStackTraceContaining("the database is empty");

            network.start(network.configure("hub", journal + "\njournal.older-database = recover"));
            assertThat(count(url, TABLES)).isPositive();
        }
    }

    private static void execute(String url, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url, "postgres", "postgres");
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static long count(String url, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url, "postgres", "postgres");
                Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getLong(1);
        }
    }
}
