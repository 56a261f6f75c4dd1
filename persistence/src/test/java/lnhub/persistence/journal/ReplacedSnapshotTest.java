package lnhub.persistence.journal;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.SpawnProtocol;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A process is frozen between an event and its snapshot, and a standby that lacks the event takes over. Its successor
 * uses the number again, and so has a snapshot with the same key.
 */
@Tag("ci")
@ResourceLock(Tallies.COUNTS)
class ReplacedSnapshotTest {
    private static final int KNOWN = Tally.SNAPSHOT_EVERY - 1;

    @TempDir
    private Path folder;
    private final CompletableFuture<Void> frozen = new CompletableFuture<>();
    private final CompletableFuture<Void> woken = new CompletableFuture<>();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whoeverIsReadHasWhatTheSuccessorWroteAndNotWhatWasLost(boolean wakesUp) throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        ActorSystem<SpawnProtocol.Command> first = Tally.system(database.config());
        ActorSystem<SpawnProtocol.Command> second = Tally.system(database.config());
        try (HikariDataSource tables = database.dataSource()) {
            Schema.migrate(tables);
            ActorRef<Tally.Add> sleeper = Tallies.spawn(first, Tally.doubling("channel", this::freeze));
            Tallies.add(first, sleeper, KNOWN).join();
            CompletableFuture<Tally.Total> late = Tallies.add(first, sleeper, 1);
            frozen.get(1, TimeUnit.MINUTES);
            loseLastEvent(tables);
            ActorRef<Tally.Add> successor = Tallies.spawn(second, "channel");
            Tallies.add(second, successor, 1).join();
            Tally.Total latest = Tallies.add(second, successor, 1).join();

            if (wakesUp) {
                woken.complete(null);
                late.join();
            }

            assertThat(Tallies.add(second, Tallies.spawn(second, "channel"), 0).join()).isEqualTo(latest);
        } finally {
            woken.complete(null);
            Tally.stop(first);
            Tally.stop(second);
        }
    }

    /** The successor ends before its own snapshot. The sleeper's is dated when it wakes up, so after the event. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void norWhereTheSuccessorHasLeftThatSnapshotOut(boolean wakesUp) throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        ActorSystem<SpawnProtocol.Command> first = Tally.system(database.config(),
                new LatestDatabase(_ -> true, _ -> !frozen.isDone()));
        ActorSystem<SpawnProtocol.Command> second = Tally.system(database.config());
        try (HikariDataSource tables = database.dataSource()) {
            Schema.migrate(tables);
            ActorRef<Tally.Add> sleeper = Tallies.spawn(first, Tally.doubling("channel", this::freeze));
            Tallies.add(first, sleeper, KNOWN).join();
            CompletableFuture<Tally.Total> late = Tallies.add(first, sleeper, 1);
            frozen.get(1, TimeUnit.MINUTES);
            loseLastEvent(tables);
            ActorRef<Tally.Add> successor = Tallies.spawn(second, Tally.dying("channel"));
            Tallies.add(second, successor, 1);
            Tallies.ended(second, successor).join();
            Tally.Total latest = new Tally.Total(KNOWN + 1, 2 * Tally.sum(KNOWN) + KNOWN + 1);

            if (wakesUp) {
                woken.complete(null);
                late.join();
            }

            assertThat(Tallies.add(second, Tallies.spawn(second, "channel"), 0).join()).isEqualTo(latest);
        } finally {
            woken.complete(null);
            Tally.stop(first);
            Tally.stop(second);
        }
    }

    private void freeze() {
        frozen.complete(null);
        woken.join();
    }

    private static void loseLastEvent(HikariDataSource tables) throws SQLException {
        try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement()) {
            assertThat(statement.executeUpdate("DELETE FROM event_journal WHERE sequence_number > " + KNOWN)).isOne();
        }
    }
}
