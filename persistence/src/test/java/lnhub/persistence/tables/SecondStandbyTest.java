package lnhub.persistence.tables;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Durability.Risk;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Of two standbys one may lack commits although the other has all. The hub's user is seldom a superuser. */
@Tag("proof")
class SecondStandbyTest {
    private static Connection standby(String url, String name) throws SQLException {
        return DriverManager.getConnection(url + "?replication=database&preferQueryMode=simple"
                + "&assumeMinServerVersion=10&ApplicationName=" + name, "postgres", "");
    }

    private static Set<Risk> warnings(String names, String user) throws IOException, SQLException {
        return warnings(names, user, "on");
    }

    private static Set<Risk> warnings(String names, String user, String commit) throws IOException, SQLException {
        try (EmbeddedPostgres postgres = EmbeddedPostgres.builder().setServerConfig("fsync", "on")
                .setServerConfig("synchronous_commit", commit).setServerConfig("full_page_writes", "on").start();
                Connection admin = postgres.getPostgresDatabase().getConnection();
                Statement statement = admin.createStatement()) {
            statement.execute("CREATE ROLE hub LOGIN");
            statement.execute("ALTER SYSTEM SET synchronous_standby_names = '" + names + "'");
            statement.execute("SELECT pg_reload_conf()");
            String url = "jdbc:postgresql://localhost:" + postgres.getPort() + "/postgres";
            awaitSetting(url);
            try (Connection _ = standby(url, "a"); Connection _ = standby(url, "b");
                    HikariDataSource tables = JournalConfig.dataSource(JournalConfig.postgres(url, user, ""), 1)) {
                return Durability.risks(tables);
            }
        }
    }

    /** A new connection has what the server has read. */
    private static void awaitSetting(String url) throws SQLException {
        boolean isRead = false;
        while (!isRead) {
            try (Connection connection = DriverManager.getConnection(url, "postgres", "")) {
                isRead = !Sql.query(connection, "SHOW synchronous_standby_names", row -> row.getString(1))
                        .getFirst().isEmpty();
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"a | postgres", "a | hub", "a, b | hub", "ANY 1 (a, b) | hub"})
    void oneForWhichNoCommitWaitsIsWarnedOf(String names, String user) throws IOException, SQLException {
        assertThat(warnings(names, user)).containsExactly(Risk.STANDBY);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"2 (a, b)", "FIRST 2 (a, b)", "any 2 (a, b)"})
    void whereEachCommitWaitsForBothNothingIsSaid(String names) throws IOException, SQLException {
        assertThat(warnings(names, "hub")).isEmpty();
    }

    /** With remote_write a standby answers before it has flushed, so the hub's connections do not use it. */
    @ParameterizedTest
    @CsvSource({"remote_apply", "remote_write"})
    void theHubWaitsForTheirDisksWhateverTheServersDefault(String commit) throws IOException, SQLException {
        assertThat(warnings("2 (a, b)", "hub", commit)).isEmpty();
    }
}
