package lnhub.persistence.journal;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.SpawnProtocol;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A connection begins with an event of each channel: what the journal takes when all peers connect at once. */
@Tag("benchmark")
@ResourceLock(Tallies.COUNTS)
class ReconnectionsTest {
    private static final int CHANNELS = 10_000;
    private static final int ROUNDS = 6;

    @Test
    void theirEventsShareTransactions(@TempDir Path folder) throws SQLException {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        try (HikariDataSource tables = database.dataSource()) {
            Schema.migrate(tables);
        }
        ActorSystem<SpawnProtocol.Command> system = Tally.system(database.config());
        List<ActorRef<Tally.Add>> channels = IntStream.range(0, CHANNELS)
                .mapToObj(number -> Tallies.spawn(system, "channel-" + number)).toList();
        addToAll(system, channels, 0);
        for (int round = 1; round <= ROUNDS; round++) {
            long before = CountedJournal.written().transactions();
            long began = System.nanoTime();
            addToAll(system, channels, 1);
            long transactions = CountedJournal.written().transactions() - before;
            System.out.printf("%,d channels connect: %d ms, %d transactions%n", CHANNELS,
                    (System.nanoTime() - began) / 1_000_000, transactions);
            assertThat(transactions).isBetween(1L, CHANNELS / 10L);
        }
        Tally.stop(system);
    }

    private static void addToAll(ActorSystem<?> system, List<ActorRef<Tally.Add>> channels, int events) {
        channels.stream().map(channel -> Tallies.add(system, channel, events)).toList()
                .forEach(CompletableFuture::join);
    }
}
