package lnhub.persistence.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.SpawnProtocol;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * A database that lacks a snapshot takes over while the deletion that follows on it waits for its connection. A channel
 * of which nothing is left does not even know that it has lost data: nobody watches its funding, or takes its balance.
 */
@ResourceLock(Tallies.COUNTS)
class DeletionAfterLostSnapshotTest {

    /** Events that make a snapshot, and let the first ones be deleted. */
    private static final int ROUND = Tally.SNAPSHOT_EVERY * (Tally.KEPT_SNAPSHOTS + 1);
    private static final int KNOWN = ROUND + 10;
    private static final String WAITS = "SELECT 1 FROM pg_locks WHERE NOT granted "
            + "AND pg_backend_pid() = ANY (pg_blocking_pids(pid))";

    @TempDir
    private Path folder;

    @Test
    void whatTheStandbyHasIsNotDeletedForASnapshotThatItLacks() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        ActorSystem<SpawnProtocol.Command> system = Tally.system(database.config());
        try (HikariDataSource tables = database.dataSource(); Connection standby = tables.getConnection();
                Statement statement = standby.createStatement()) {
            Schema.migrate(tables);
            ActorRef<Tally.Add> before = withKnownEvents(system);

            standby.setAutoCommit(false);
            statement.execute("SELECT 1 FROM event_journal FOR UPDATE");
            Tallies.add(system, before, 2 * ROUND - KNOWN).join();
            await(statement, WAITS);
            statement.execute("DELETE FROM event_journal WHERE sequence_number > " + KNOWN);
            statement.execute("DELETE FROM snapshot WHERE sequence_number > " + KNOWN);
            standby.commit();
            // It gets this once the deletion is over.
            statement.execute("LOCK TABLE event_journal IN SHARE MODE");
            standby.commit();

            assertThat(Tallies.add(system, Tallies.spawn(system, "channel"), 0).join().count()).isEqualTo(KNOWN);
        } finally {
            Tally.stop(system);
        }
    }

    /** The events were deleted in the old primary, and the snapshots are in the one that has taken over. */
    @Test
    void norIsTheLastSnapshotThatItHas() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        ActorSystem<SpawnProtocol.Command> system = Tally.system(database.config());
        try (HikariDataSource tables = database.dataSource(); Connection standby = tables.getConnection();
                Statement statement = standby.createStatement()) {
            Schema.migrate(tables);
            withKnownEvents(system);

            catchThrowable(() -> statement.execute("DELETE FROM snapshot WHERE sequence_number < " + 2 * ROUND));

            ActorRef<Tally.Add> after = Tallies.spawn(system, "channel");
            CompletableFuture<Void> failed = Tallies.ended(system, after);
            CompletableFuture<Tally.Total> read = Tallies.add(system, after, 0);
            CompletableFuture.anyOf(failed, read).join();
            assertThat(read).as("it can be read").isCompletedWithValue(new Tally.Total(KNOWN, Tally.sum(KNOWN)));
        } finally {
            Tally.stop(system);
        }
    }

    private static ActorRef<Tally.Add> withKnownEvents(ActorSystem<SpawnProtocol.Command> system) {
        CompletableFuture<Long> deleted = new CompletableFuture<>();
        ActorRef<Tally.Add> tally = Tallies.spawn(system, "channel", deleted::complete);
        Tallies.add(system, tally, ROUND).join();
        deleted.join();
        Tallies.add(system, tally, KNOWN - ROUND).join();
        return tally;
    }

    private static void await(Statement statement, String query) throws SQLException {
        long until = System.nanoTime() + 5_000_000_000L;
        boolean found = false;
        while (!found && System.nanoTime() < until) {
            try (ResultSet row = statement.executeQuery(query)) {
                found = row.next();
            }
        }
        assertThat(found).as("a deletion waits").isTrue();
    }
}
