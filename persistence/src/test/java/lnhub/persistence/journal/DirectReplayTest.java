package lnhub.persistence.journal;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.SpawnProtocol;
import com.typesafe.config.ConfigValueFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@ResourceLock(Tallies.COUNTS)
class DirectReplayTest {
    private static final int EVENTS = 10;
    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void moreEventsThanOneStatementReadsComeAllOrNotAtAll(Dialect dialect) throws Exception {
        TestDatabase database = TestDatabase.fresh(dialect, folder);
        try (HikariDataSource tables = database.dataSource()) {
            Schema.migrate(tables);
            ActorSystem<SpawnProtocol.Command> system = Tally.system(database.config()
                    .withValue("jdbc-journal.replayBatchSize", ConfigValueFactory.fromAnyRef(3)));
            try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement()) {
                Tally.Total written = Tallies.add(system, Tallies.spawn(system, "channel"), EVENTS).join();
                assertThat(Tallies.add(system, Tallies.spawn(system, "channel"), 0).join()).isEqualTo(written);

                statement.execute("DELETE FROM \"event_journal\" WHERE \"sequence_number\" = 5");
                ActorRef<Tally.Add> reader = Tallies.spawn(system, "channel");
                CompletableFuture<Tally.Total> read = Tallies.add(system, reader, 0).exceptionally(_ -> null);
                CompletableFuture.anyOf(Tallies.ended(system, reader), read).join();
                assertThat(read.getNow(null)).as("what is read across a gap").isNull();
            } finally {
                Tally.stop(system);
            }
        }
    }
}
