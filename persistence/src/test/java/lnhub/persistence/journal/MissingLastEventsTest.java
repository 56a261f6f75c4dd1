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
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * The latest database says up to which event an entity is to be read, an older one gives the events, and the latest is
 * back for the next append. Akka gives the entity the number that it was told, however few events have come.
 */
@ResourceLock(Tallies.COUNTS)
class MissingLastEventsTest {
    private static final int EVENTS = 10;

    @TempDir
    private Path folder;

    @Test
    void whoWasReadWithoutItsLastEventsDoesNotWriteOnBehindThem() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        try (HikariDataSource tables = database.dataSource(); Connection connection = tables.getConnection()) {
            Schema.migrate(tables);
            ActorSystem<SpawnProtocol.Command> first = Tally.system(database.config());
            ActorSystem<SpawnProtocol.Command> second = Tally.system(database.config(),
                    new LatestDatabase(_ -> true, MissingLastEventsTest::putAnOlderOneInPlace));
            try {
                Tallies.add(first, Tallies.spawn(first, "channel"), EVENTS).join();

                ActorRef<Tally.Add> reader = Tallies.spawn(second, "channel");
                CompletableFuture<Void> ended = Tallies.ended(second, reader);
                CompletableFuture.anyOf(ended, Tallies.add(second, reader, 0).exceptionally(_ -> null)).join();
                execute(connection, "INSERT INTO event_journal SELECT * FROM lacking ORDER BY sequence_number");

                CompletableFuture<Tally.Total> late = Tallies.add(second, reader, 1).exceptionally(_ -> null);
                CompletableFuture.anyOf(ended, late).join();
                assertThat(late.getNow(null)).as("what the reader says after an append").isNull();
                assertThat(Tallies.add(first, Tallies.spawn(first, "channel"), 0).join().count()).isEqualTo(EVENTS);
            } finally {
                Tally.stop(first);
                Tally.stop(second);
            }
        }
    }

    /** Right after the last question to the latest one. */
    private static boolean putAnOlderOneInPlace(Connection connection) throws SQLException {
        execute(connection, "CREATE TABLE lacking AS SELECT * FROM event_journal WHERE sequence_number > 4");
        execute(connection, "DELETE FROM event_journal WHERE sequence_number > 4");
        return true;
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
