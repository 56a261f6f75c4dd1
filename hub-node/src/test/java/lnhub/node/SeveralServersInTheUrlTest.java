package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.stream.Stream;
import lnhub.node.sandbox.processes.LocalPostgres;
import lnhub.persistence.journal.JournalConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The URL names both servers, so that nobody has to change an address when the standby takes over. */
class SeveralServersInTheUrlTest {
    @TempDir
    private Path folder;

    /** Its machine has started again, and with it PostgreSQL: nobody has made that a standby yet. */
    @Tag("found")
    @Test
    void anOldPrimaryThatComesBackByItselfIsNotTaken() throws Exception {
        try (LocalPostgres postgres = new LocalPostgres(folder)) {
            postgres.addStandby();
            int old = port("postgres");
            int promoted = port("standby-");
            postgres.crash();
            promote(promoted);
            postgres.startAgain();
            String url = "jdbc:postgresql://127.0.0.1:" + old + ",127.0.0.1:" + promoted + "/postgres";
            assertThat(portBehind(url)).as("the server taken; the old one has %d", old).isEqualTo(promoted);
        }
    }

    /** Not by {@link LocalPostgres}, which would forget how to start the old one. */
    private static void promote(int port) throws SQLException {
        try (Connection standby = DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/postgres",
                "postgres", "postgres"); Statement statement = standby.createStatement()) {
            statement.execute("SELECT pg_promote()");
        }
    }

    private int port(String name) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            Path data = all.filter(Files::isDirectory).filter(one -> one.getFileName().toString().startsWith(name))
                    .findFirst().orElseThrow();
            return Integer.parseInt(Files.readAllLines(data.resolve("postmaster.pid")).get(3));
        }
    }

    private static int portBehind(String url) throws SQLException, InterruptedException {
        try (HikariDataSource tables = DatabaseStartup.open(
                JournalConfig.postgres(url, "postgres", "postgres").resolve(), 1, Duration.ZERO);
                Connection connection = tables.getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT inet_server_port()")) {
            row.next();
            return row.getInt(1);
        }
    }
}
