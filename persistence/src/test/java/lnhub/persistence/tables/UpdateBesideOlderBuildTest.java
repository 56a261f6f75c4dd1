package lnhub.persistence.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.net.Socket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import lnhub.persistence.journal.HalfSent;
import lnhub.persistence.journal.HalfSentSnapshot;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.Processes.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A build without a cluster version could not start again on newer tables, nor read what a newer one writes. */
@Tag("proof")
class UpdateBesideOlderBuildTest {
    private static final Duration DEAD = Duration.ofSeconds(10);
    private static final int LAST_WITHOUT_CLUSTER_VERSION = 25;
    private static final int BEFORE_A_TRIGGER = 20;
    private static final String APPEND = "INSERT INTO event_journal (persistence_id, sequence_number, writer, "
            + "event_payload, event_ser_id, event_ser_manifest) VALUES ('channel', 1, 'frozen', '', 1, '')";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void theTablesStayWhileAnOlderBuildRuns(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Processes processes = olderBuild(tables);
            assertThatThrownBy(() -> Schema.migrate(tables)).hasMessageContaining("an older build runs this node");
            assertThat(version(tables)).isEqualTo(LAST_WITHOUT_CLUSTER_VERSION);
            assertThat(processes.heard("older", Stage.MEMBER)).as("whether it goes on").isTrue();
            processes.gone("older");
            Schema.migrate(tables);
            assertThat(version(tables)).isEqualTo(Schema.VERSION);
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void oneThatWasFrozenDuringTheUpdateEnds(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Processes processes = olderBuild(tables);
            execute(tables, "UPDATE hub_process SET heard_at = heard_at - INTERVAL '60' SECOND");
            Schema.migrate(tables);
            assertThat(processes.heard("older", Stage.MEMBER)).as("whether it goes on").isFalse();
        }
    }

    /** Its transaction keeps the journal's table from being changed, and no other process is there to end it. */
    @ParameterizedTest
    @EnumSource(value = Dialect.class, names = "POSTGRESQL")
    void oneThatFrozeWhileItSentABatchDoesNotHoldUpTheUpdate(Dialect dialect) throws Exception {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource();
                ExecutorService newer = Executors.newSingleThreadExecutor()) {
            Schema.migrate(tables, BEFORE_A_TRIGGER);
            list(tables);
            try (Socket _ = HalfSent.batch(tables, APPEND)) {
                newer.submit(() -> {
                    execute(tables, "UPDATE hub_process SET heard_at = heard_at - INTERVAL '10' SECOND");
                    Schema.migrate(tables);
                    return null;
                }).get(40, TimeUnit.SECONDS);
            }
            assertThat(version(tables)).isEqualTo(Schema.VERSION);
        }
    }

    /** The plugin saves one by an update, with an insert behind it. */
    @ParameterizedTest
    @EnumSource(value = Dialect.class, names = "POSTGRESQL")
    void norDoesOneThatFrozeWhileItSentASnapshot(Dialect dialect) throws Exception {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource();
                ExecutorService newer = Executors.newSingleThreadExecutor()) {
            Schema.migrate(tables, BEFORE_A_TRIGGER);
            list(tables);
            try (HalfSentSnapshot _ = new HalfSentSnapshot(tables)) {
                newer.submit(() -> {
                    execute(tables, "UPDATE hub_process SET heard_at = heard_at - INTERVAL '10' SECOND");
                    Schema.migrate(tables);
                    return null;
                }).get(40, TimeUnit.SECONDS);
            }
            assertThat(version(tables)).isEqualTo(Schema.VERSION);
        }
    }

    /** Nobody was heard of while the database was away, and the newer build is there before the next heartbeat. */
    @ParameterizedTest
    @EnumSource(Dialect.class)
    void theTablesStayJustAfterAnOutageOfTheDatabase(Dialect dialect) throws Exception {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource();
                ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
            Processes processes = olderBuild(tables);
            execute(tables, "UPDATE hub_process SET heard_at = heard_at - INTERVAL '11' SECOND");
            Future<Boolean> heartbeat = timer.schedule(() -> processes.heard("older", Stage.MEMBER), 2,
                    TimeUnit.SECONDS);
            assertThatThrownBy(() -> Schema.migrate(tables)).hasMessageContaining("an older build runs this node");
            assertThat(heartbeat.get()).as("whether it goes on").isTrue();
            assertThat(version(tables)).isEqualTo(LAST_WITHOUT_CLUSTER_VERSION);
        }
    }

    /**
     * The test holds the turn for longer than one frozen process could: it takes two in a row, seven seconds each.
     * The older build is heard of all the time.
     */
    @ParameterizedTest
    @EnumSource(value = Dialect.class, names = "POSTGRESQL")
    void theTablesStayAfterALongWaitForTheTurn(Dialect dialect) throws Exception {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource();
                ScheduledExecutorService timer = Executors.newScheduledThreadPool(2);
                Connection holder = tables.getConnection()) {
            Processes processes = olderBuild(tables);
            holder.setAutoCommit(false);
            dialect.takeTurn(holder, Processes.START_LOCK);
            Future<?> update = timer.submit(() -> {
                Schema.migrate(tables);
                return null;
            });
            for (int beat = 0; beat < 6; beat++) {
                timer.schedule(() -> processes.heard("older", Stage.MEMBER), 2, TimeUnit.SECONDS).get();
                Sql.query(holder, "SELECT 1", row -> true);
            }
            holder.commit();
            assertThatThrownBy(update::get).hasMessageContaining("an older build runs this node");
            assertThat(processes.heard("older", Stage.MEMBER)).as("whether it goes on").isTrue();
        }
    }

    /** Between its look at the tables and its row it waits for bitcoind. */
    @ParameterizedTest
    @EnumSource(Dialect.class)
    void oneThatWasStillStartingIsNotListed(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables);
            execute(tables, "UPDATE hub_cluster SET version = 99");
            assertThatThrownBy(() -> new Processes(tables).start("older", "", "akka://hub@10.0.0.1:25520", DEAD))
                    .hasMessageContaining("committed to cluster version 99");
        }
    }

    private static Processes olderBuild(HikariDataSource tables) throws SQLException {
        Schema.migrate(tables, LAST_WITHOUT_CLUSTER_VERSION);
        Processes processes = new Processes(tables);
        list(tables);
        processes.heard("older", Stage.MEMBER);
        return processes;
    }

    /** As such a build does it. */
    private static void list(HikariDataSource tables) throws SQLException {
        execute(tables, "INSERT INTO hub_process (id, address, stage, started_at, heard_at) "
                + "VALUES ('older', 'akka://hub@10.0.0.1:25520', 'STARTING', CURRENT_TIMESTAMP, CURRENT_TIMESTAMP)");
    }

    private static int version(HikariDataSource tables) throws SQLException {
        return Sql.query(tables, "SELECT MAX(version) FROM hub_schema", row -> row.getInt(1)).getFirst();
    }

    private static void execute(HikariDataSource tables, String sql) throws SQLException {
        try (Connection connection = tables.getConnection()) {
            Sql.update(connection, sql);
        }
    }
}
