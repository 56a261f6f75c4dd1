package lnhub.persistence.tables;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.journal.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class CompactionTest {
    private static final int ROWS = 4_000;

    @TempDir
    Path folder;

    /** Keys in no order, as many channels write them, leave a little that is needed in each part of the file. */
    private static void write(Connection connection, int from, int count) throws SQLException {
        Random random = new Random(from);
        byte[] event = new byte[900];
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO events (k, event) VALUES (?, ?)")) {
            for (int i = 0; i < count; i++) {
                random.nextBytes(event);
                insert.setString(1, "channel-" + i * 7919 % 1000 + "-" + (from + i));
                insert.setBytes(2, event);
                insert.executeUpdate();
            }
        }
    }

    private static int inUse(Connection connection) throws SQLException {
        return Dialect.store(connection).getFileStore().getChunksFillRate();
    }

    /** A scheduled task that fails once never runs again. */
    @Test
    @Timeout(60)
    void aStepThatFailsIsNotTheLast() throws Exception {
        try (HikariDataSource database = JournalConfig.dataSource(JournalConfig.h2(folder), 2)) {
            AtomicInteger asked = new AtomicInteger();
            CountDownLatch goesOn = new CountDownLatch(3);
            DataSource failing = (DataSource) Proxy.newProxyInstance(getClass().getClassLoader(),
                    new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                        goesOn.countDown();
                        if (asked.incrementAndGet() == 2) {
                            throw new IllegalStateException("planted");
                        }
                        return database.getConnection();
                    });
            try (Compaction compaction = Compaction.start(failing)) {
                assertThat(goesOn.await(30, TimeUnit.SECONDS)).as("another step after the one that failed").isTrue();
            }
        }
    }

    @Test
    @Timeout(120)
    void theFileKeepsNearTheSizeOfItsContentsWhileItIsInUse() throws SQLException {
        try (HikariDataSource database = JournalConfig.dataSource(JournalConfig.h2(folder), 2);
                Connection connection = database.getConnection()) {
            try (Statement create = connection.createStatement()) {
                create.execute("CREATE TABLE events (n BIGINT AUTO_INCREMENT PRIMARY KEY, k VARCHAR(100), event"
                        + " VARBINARY(1000))");
                create.execute("CREATE UNIQUE INDEX by_key ON events (k)");
            }
            write(connection, 0, ROWS);
            assertThat(inUse(connection)).as("percent in use without compaction").isLessThan(25);
            try (Compaction compaction = Compaction.start(database)) {
                // What nobody needs any more goes with the commits after it.
                for (int more = 1; inUse(connection) < 35; more++) {
                    assertThat(Thread.currentThread().isInterrupted()).as("after two minutes").isFalse();
                    LockSupport.parkNanos(20_000_000);
                    write(connection, more * ROWS, 1);
                }
            }
            try (Statement count = connection.createStatement()) {
                var row = count.executeQuery("SELECT COUNT(*) FROM events");
                row.next();
                assertThat(row.getInt(1)).isGreaterThan(ROWS);
            }
        }
    }

    /** One that is given up ends in the server, and the next begins anew: a large table would only grow. */
    @Test
    void aVacuumMayTakeLongerThanOtherAnswers() throws SQLException {
        try (HikariDataSource database = TestDatabase.fresh(Dialect.POSTGRESQL, folder).dataSource();
                Connection connection = database.getConnection(); Statement statement = connection.createStatement()) {
            Schema.migrate(database);
            statement.execute("INSERT INTO event_journal (persistence_id, sequence_number, writer, event_ser_id, "
                    + "event_ser_manifest, event_payload) SELECT 'channel' || n, 1, '', 1, '', "
                    + "decode(repeat('00', 1000), 'hex') FROM generate_series(1, 70) n");
            statement.execute("SET vacuum_cost_delay = 10; SET vacuum_cost_limit = 1");
            connection.setNetworkTimeout(Runnable::run, 20);

            Dialect.POSTGRESQL.compact(connection);

            assertThat(connection.isClosed()).isFalse();
        }
    }

    /** The server's own pass comes once a minute, and a test is over by then. */
    @Test
    void theJournalsTableInPostgresqlUsesItsRoomAgain() throws SQLException {
        try (HikariDataSource database = TestDatabase.fresh(Dialect.POSTGRESQL, folder).dataSource();
                Connection connection = database.getConnection(); Statement statement = connection.createStatement()) {
            Schema.migrate(database);
            for (int round = 0; round < 10; round++) {
                statement.execute("INSERT INTO event_journal (persistence_id, sequence_number, writer, event_ser_id, "
                        + "event_ser_manifest, event_payload) SELECT 'channel' || n || '-" + round + "', 1, '', 1, '', "
                        + "decode(repeat('00', 1000), 'hex') FROM generate_series(1, 2000) n");
                statement.execute("DELETE FROM event_journal");
                Dialect.POSTGRESQL.compact(connection);
            }
            long bytes = Sql.query(connection, "SELECT pg_relation_size('event_journal')", row -> row.getLong(1))
                    .getFirst();
            assertThat(bytes).as("what ten rounds of 2 MB each have left").isLessThan(6_000_000);
        }
    }
}
