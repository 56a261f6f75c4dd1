package lnhub.persistence.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import javax.sql.DataSource;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.journal.OneWriterH2;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * H2 commits after each change of a table, and several times within one: it alters a table by making a copy, dropping
 * the table and renaming the copy. Here the file is kept as it is after each write, and each is started from.
 */
@Tag("ci")
@ResourceLock(KilledBetweenWritesTest.WRITES)
class KilledAmidMigrationTest {
    private static final String FILE = "hub.mv.db";
    private static final int BEFORE_THE_FIRST_ALTER = 15;
    private static final int CHANNELS = 10_000;

    @TempDir
    private Path folder;
    private final List<Path> left = new ArrayList<>();

    @AfterEach
    void stopWatching() {
        KilledBetweenWritesTest.afterWrite = () -> { };
    }

    @Test
    void aFirstStartIsMadeAgain() throws SQLException {
        KilledBetweenWritesTest.afterWrite = this::keepFile;
        try (HikariDataSource database = KilledBetweenWritesTest.watched(folder)) {
            assertThat(failuresAfterKills(database)).isEmpty();
        }
    }

    @Test
    void anUpdateIsMadeAgainAndLosesNothing() throws SQLException {
        try (HikariDataSource database = KilledBetweenWritesTest.watched(folder)) {
            Schema.migrate(database, BEFORE_THE_FIRST_ALTER);
            try (Connection connection = database.getConnection()) {
                Sql.update(connection, "INSERT INTO hub_epoch VALUES (1, 77)");
                Sql.update(connection, "INSERT INTO channel_policy SELECT REPEAT('c', 64) || x, 1, 2, 80, 3, 4 "
                        + "FROM SYSTEM_RANGE(1, " + CHANNELS + ")");
            }
            assertThat(failuresAfterKills(database)).isEmpty();
        }
    }

    /** The hub's pool wants one to spare, and opens it a tenth of a second after its first: amid the migration. */
    @Test
    void aConnectionThatIsOpenedMeanwhileChangesNothing() throws SQLException {
        try (HikariDataSource database = KilledBetweenWritesTest.watched(folder)) {
            Schema.migrate(database, BEFORE_THE_FIRST_ALTER);
            assertThat(failuresAfterKills(growing(database))).isEmpty();
        }
    }

    /** Tries to open another connection each time that a file has been applied, and like a pool may fail to. */
    private static DataSource growing(HikariDataSource pool) {
        return proxy(DataSource.class, (_, _, _) -> {
            Connection connection = pool.getConnection();
            return proxy(Connection.class, (_, method, arguments) -> {
                if (arguments != null && String.valueOf(arguments[0]).startsWith("INSERT INTO hub_schema")) {
                    catchThrowable(() -> new OneWriterH2().connect(pool.getJdbcUrl() + ";USER=sa;PASSWORD=",
                            new Properties()).close());
                }
                return method.invoke(connection, arguments);
            });
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(Schema.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private List<String> failuresAfterKills(DataSource database) throws SQLException {
        KilledBetweenWritesTest.afterWrite = this::keepFile;
        Schema.migrate(database);
        stopWatching();
        assertThat(left).as("written when the migration returns").isNotEmpty();
        List<String> whole = contents(database);
        List<String> failures = new ArrayList<>();
        for (Path killed : left) {
            String which = "write " + killed.getFileName() + " of " + left.size() + ": ";
            try (HikariDataSource next = JournalConfig.dataSource(JournalConfig.h2(killed), 1)) {
                Schema.migrate(next);
                if (!contents(next).equals(whole)) {
                    failures.add(which + "other tables or rows");
                }
            } catch (SQLException cannotStart) {
                failures.add(which + cannotStart.getMessage().lines().findFirst().orElseThrow());
            }
        }
        return failures;
    }

    private void keepFile() {
        try {
            Path killed = Files.createDirectory(folder.resolve(String.valueOf(left.size() + 1)));
            Files.copy(folder.resolve(FILE), killed.resolve(FILE));
            left.add(killed);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Each table with the number of its rows; a copy that was left over does no harm. */
    private static List<String> contents(DataSource database) throws SQLException {
        List<String> contents = new ArrayList<>();
        for (String table : Sql.query(database, "SELECT table_name FROM information_schema.tables WHERE table_schema "
                + "= CURRENT_SCHEMA AND table_name NOT LIKE '%_COPY_%' ORDER BY 1", row -> row.getString(1))) {
            contents.add(table + Sql.query(database, "SELECT COUNT(*) FROM \"" + table + "\"", row -> row.getLong(1)));
        }
        return contents;
    }
}
