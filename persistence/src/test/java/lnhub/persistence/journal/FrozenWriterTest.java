package lnhub.persistence.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.SpawnProtocol;
import akka.persistence.jdbc.db.SlickExtension;
import akka.persistence.jdbc.db.SlickExtensionImpl;
import com.zaxxer.hikari.HikariDataSource;
import java.net.Socket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.postgresql.PGConnection;

/**
 * A process that is frozen while it writes an event keeps its successor, which writes the same key, waiting for seconds
 * and not for as long as it is frozen. An append that takes ten seconds fails, and its tally never answers.
 */
@Tag("proof")
@ResourceLock(Tallies.COUNTS)
class FrozenWriterTest {
    private static final String APPEND = "INSERT INTO event_journal (persistence_id, sequence_number, writer, "
            + "event_payload, event_ser_id, event_ser_manifest) VALUES ('channel', 4, 'frozen', '', 1, '')";

    @TempDir
    private Path folder;
    private HikariDataSource tables;
    private ActorSystem<SpawnProtocol.Command> process;
    private ActorRef<Tally.Add> successor;

    @BeforeEach
    void start() throws SQLException {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        tables = database.dataSource();
        Schema.migrate(tables);
        process = Tally.system(database.config());
        successor = Tallies.spawn(process, "channel");
        assertThat(Tallies.add(process, successor, 3).join().count()).isEqualTo(3);
    }

    @AfterEach
    void stop() {
        Tally.stop(process);
        tables.close();
    }

    @Test
    void whoIsFrozenBetweenInsertAndCommitIsCutOff() throws SQLException {
        // One of the connections that the journal writes by.
        try (Connection frozen = ((SlickExtensionImpl) SlickExtension.get(process)).database(
                process.settings().config().getConfig("jdbc-journal")).database().source().createConnection();
                Statement insert = frozen.createStatement()) {
            frozen.setAutoCommit(false);
            insert.execute(APPEND);
            assertThat(Tallies.add(process, successor, 1).join().count()).isEqualTo(4);
            assertThatThrownBy(frozen::commit).as("when it wakes up").isInstanceOf(SQLException.class);
        }
    }

    @Test
    void whoIsFrozenWhileItSendsABatchIsCutOffByTheOthers() throws Exception {
        try (Socket _ = HalfSent.batch(tables, APPEND)) {
            CompletableFuture<Tally.Total> next = Tallies.add(process, successor, 1);
            Processes processes = new Processes(tables);
            while (!next.isDone()) {
                processes.heard("another", Processes.Stage.MEMBER);
                LockSupport.parkNanos(100_000_000);
            }
            assertThat(next.join().count()).isEqualTo(4);
        }
    }

    /** All other entities of the successor's process would wait with it, for the seconds that are left. */
    @Test
    void whoIsGivenUpIsCutOffAtOnce() throws SQLException {
        Processes processes = new Processes(tables);
        processes.start("next", "", "here", Processes.DEAD);
        processes.heard("next", Processes.Stage.MEMBER);
        try (Connection frozen = DriverManager.getConnection("jdbc:" + HalfSent.address(tables), "postgres", "");
                Connection operator = DriverManager.getConnection("jdbc:" + HalfSent.address(tables), "postgres", "");
                Statement insert = frozen.createStatement(); Statement look = operator.createStatement()) {
            operator.setAutoCommit(false);
            look.execute("SELECT * FROM event_journal");
            frozen.setAutoCommit(false);
            insert.execute(APPEND);
            CompletableFuture<Void> failed = Tallies.ended(process, successor);
            CompletableFuture<Tally.Total> next = Tallies.add(process, successor, 1);
            while (!next.isDone() && !failed.isDone()) {
                assertThat(processes.goOnWith("next", Set.of("here"), Set.of())).isTrue();
                LockSupport.parkNanos(100_000_000);
            }

            assertThat(next).as("no timeout of the database ends these connections").isCompleted();
            assertThatCode(operator::commit).doesNotThrowAnyException();
        }
    }

    /**
     * An answer that the sockets do not hold keeps its statement running: nothing that is deleted meanwhile can be
     * vacuumed, and a migration waits for the table. A copy is the only answer that the driver lets one leave unread.
     */
    @Test
    void whoIsFrozenWhileItReadsIsCutOff() throws SQLException {
        try (Connection next = tables.getConnection(); Statement migration = next.createStatement()) {
            Connection frozen = tables.getConnection();
            try {
                frozen.unwrap(PGConnection.class).getCopyAPI().copyOut(
                        "COPY (SELECT repeat('x', 4000000) FROM event_journal) TO STDOUT");
                next.setNetworkTimeout(Runnable::run, 40_000);
                assertThatCode(() -> migration.execute("ALTER TABLE event_journal ADD COLUMN later INTEGER"))
                        .doesNotThrowAnyException();
            } finally {
                frozen.abort(Runnable::run);
            }
        }
    }

    /** A machine that is gone while it sends leaves a connection that is not idle either. */
    @Test
    void theDatabaseAsksWhetherAMachineIsStillThere() throws SQLException {
        try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT current_setting('tcp_keepalives_idle')::int "
                        + "+ current_setting('tcp_keepalives_interval')::int "
                        + "* current_setting('tcp_keepalives_count')::int")) {
            row.next();
            assertThat(row.getInt(1)).as("seconds until the connection of one that is gone ends").isBetween(1, 7);
        }
    }
}
