package lnhub.persistence.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.SpawnProtocol;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * A standby that lacks the last commit takes over while their writer is cut off, and its successor has used the number
 * again: whoever has the lost event in memory would write on behind an event that it does not know.
 */
@ResourceLock(Tallies.COUNTS)
class OtherPredecessorTest {
    @TempDir
    private Path folder;

    @Test
    void whoeverWroteWhatIsLostCannotAppendBehindWhatItsSuccessorWroteInstead() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        ActorSystem<SpawnProtocol.Command> first = Tally.system(database.config());
        ActorSystem<SpawnProtocol.Command> second = Tally.system(database.config());
        try (HikariDataSource tables = database.dataSource()) {
            Schema.migrate(tables);
            ActorRef<Tally.Add> cutOff = Tallies.spawn(first, "channel");
            Tallies.add(first, cutOff, 2).join();
            Tallies.add(first, cutOff, 1).join();
            assertThat(run(tables, "DELETE FROM event_journal WHERE sequence_number > 2")).isOne();
            ActorRef<Tally.Add> successor = Tallies.spawn(second, "channel");
            assertThat(Tallies.add(second, successor, 1).join().count()).isEqualTo(3);

            CompletableFuture<Void> ended = Tallies.ended(first, cutOff);
            CompletableFuture<Tally.Total> late = Tallies.add(first, cutOff, 1);
            CompletableFuture.anyOf(ended, late).join();
            assertThat(late).as("the one that was cut off has appended and says so").isNotDone();
            assertThat(Tallies.add(second, successor, 1).join().count()).isEqualTo(4);
        } finally {
            Tally.stop(first);
            Tally.stop(second);
        }
    }

    /** The fence knows nothing of one that has only read so far. */
    @Test
    void norCanAChannelThatHasReadWhatIsLost() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        ActorSystem<SpawnProtocol.Command> first = Tally.system(database.config());
        ActorSystem<SpawnProtocol.Command> second = Tally.system(database.config());
        try (HikariDataSource tables = database.dataSource()) {
            Schema.migrate(tables);
            Tallies.add(second, Tallies.spawn(second, "channel|1"), 3).join();
            ActorRef<Tally.Add> reader = Tallies.spawn(first, "channel|1");
            assertThat(Tallies.add(first, reader, 0).join().count()).isEqualTo(3);
            assertThat(run(tables, "DELETE FROM event_journal WHERE sequence_number > 2")).isOne();
            assertThat(Tallies.add(second, Tallies.spawn(second, "channel|1"), 1).join().count()).isEqualTo(3);

            CompletableFuture<Void> ended = Tallies.ended(first, reader);
            CompletableFuture<Tally.Total> late = Tallies.add(first, reader, 1);
            CompletableFuture.anyOf(ended, late).join();
            assertThat(late).as("it has appended behind an event that it does not know").isNotDone();
            ActorRef<Tally.Add> readAgain = Tallies.spawn(first, "channel|1");
            assertThat(Tallies.add(first, readAgain, 1).join().count()).isEqualTo(4);
        } finally {
            Tally.stop(first);
            Tally.stop(second);
        }
    }

    /** What a start in the same process has read meanwhile must not be what its first append is compared with. */
    @Test
    void aChannelIsReadAgainWhenItHasOvertakenItsLastStart() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        List<CompletableFuture<Boolean>> reads = Stream.generate(CompletableFuture<Boolean>::new).limit(3).toList();
        AtomicInteger next = new AtomicInteger();
        ActorSystem<SpawnProtocol.Command> process = Tally.system(database.config(), new LatestDatabase(
                _ -> reads.get(next.getAndIncrement()).complete(true) && reads.get(1).join(), _ -> true));
        try (HikariDataSource tables = database.dataSource()) {
            Schema.migrate(tables);
            Tallies.spawn(process, "channel|1");
            reads.getFirst().get(1, TimeUnit.MINUTES);

            Tallies.add(process, Tallies.spawn(process, "channel|1"), 0).join();

            assertThat(reads).allMatch(CompletableFuture::isDone);
        } finally {
            reads.get(1).complete(true);
            Tally.stop(process);
        }
    }

    /** It would be read from that the next time, and nothing would show whose event it stands for. */
    @Test
    void aChannelLeavesNoSnapshotOfWhatItHasOnlyRead() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        ActorSystem<SpawnProtocol.Command> process = Tally.system(database.config());
        try (HikariDataSource tables = database.dataSource()) {
            Schema.migrate(tables);
            for (String id : List.of("channel|1", "invoice|1")) {
                Tallies.add(process, Tallies.spawn(process, id), 1).join();
                run(tables, """
                        INSERT INTO event_journal (persistence_id, sequence_number, writer, write_timestamp,
                        adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
                        SELECT persistence_id, n, writer, write_timestamp, adapter_manifest, event_ser_id,
                        event_ser_manifest, event_payload FROM event_journal, generate_series(2, %d) n
                        WHERE persistence_id = '%s'""".formatted(Tally.SNAPSHOT_EVERY, id));
                Tallies.add(process, Tallies.spawn(process, id), 0).join();
            }

            String snapshots = "DELETE FROM snapshot WHERE persistence_id = '%s'";
            assertThat(run(tables, snapshots.formatted("invoice|1"))).as("as Akka has it").isOne();
            assertThat(run(tables, snapshots.formatted("channel|1"))).isZero();
        } finally {
            Tally.stop(process);
        }
    }

    @Test
    void noSnapshotIsTakenOfALostEventWhoseNumberWasUsedAgain() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        try (HikariDataSource tables = database.dataSource()) {
            Schema.migrate(tables);
            run(tables, """
                    INSERT INTO event_journal (persistence_id, sequence_number, writer, write_timestamp,
                    adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
                    VALUES ('channel', 1, 'successor', 2000, '', 1, '', '')""");
            String snapshot = """
                    INSERT INTO snapshot (persistence_id, sequence_number, created, snapshot_ser_id,
                    snapshot_ser_manifest, snapshot_payload) VALUES ('channel', 1, %d, 1, '', '')""";
            assertThatThrownBy(() -> run(tables, snapshot.formatted(1999))).as("older than the event")
                    .isInstanceOf(SQLException.class);
            assertThat(run(tables, snapshot.formatted(2000))).isOne();
        }
    }

    private static int run(HikariDataSource tables, String sql) throws SQLException {
        try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement()) {
            return statement.executeUpdate(sql);
        }
    }
}
