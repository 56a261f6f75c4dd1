package lnhub.persistence.tables;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import lnhub.persistence.journal.TestDatabase;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class UnrecordedChannelsTest {
    private static final PublicKey PEER =
            PublicKey.fromHex("0279be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798");

    @ParameterizedTest
    @EnumSource
    void onlyAnOpenChannelWithoutRecordsIsRemoved(Dialect dialect, @TempDir Path folder) throws Exception {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables);
            ChannelDirectory directory = new ChannelDirectory(tables);
            for (String id : List.of("event", "lost", "closed")) {
                directory.put(row(id));
            }
            record(tables, "event");

            assertThat(directory.removeUnrecorded("c|")).isOne();
            assertThat(directory.get("lost")).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRowIsRewoundOnlyToTheLastRecord(Dialect dialect, @TempDir Path folder) throws Exception {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables);
            ChannelDirectory directory = new ChannelDirectory(tables);
            directory.put(new ChannelDirectory.Listing("a", 3, Bytes32.ZEROES, PEER, Optional.empty(), 1, "", false));
            record(tables, "a");

            directory.rewind("c|", "a", 2);
            assertThat(directory.get("a").orElseThrow().revision()).isEqualTo(3);
            directory.rewind("c|", "a", 1);
            assertThat(directory.get("a")).hasValue(row("a"));
        }
    }

    /** A statement sees the journal as it was when it began, however long it takes: here behind a frozen process. */
    @Test
    @Timeout(120)
    void oneThatIsRestoredMeanwhileKeepsItsRow(@TempDir Path folder) throws Exception {
        try (HikariDataSource tables = TestDatabase.fresh(Dialect.POSTGRESQL, folder).dataSource();
                Connection frozen = tables.getConnection()) {
            Schema.migrate(tables);
            ChannelDirectory directory = new ChannelDirectory(tables);
            directory.put(row("lost"));
            directory.put(row("restored"));
            frozen.setAutoCommit(false);
            Sql.update(frozen, "SET LOCAL idle_in_transaction_session_timeout = 0");
            Sql.update(frozen, "UPDATE channel_directory SET revision = 2 WHERE entity_id = 'lost'");
            FutureTask<Integer> removed = new FutureTask<>(() -> directory.removeUnrecorded("c|"));
            Thread.ofVirtual().start(removed);
            while (!removed.isDone() && !isWaitedFor(tables)) {
                Thread.yield();
            }

            record(tables, "restored");
            directory.put(row("restored"));
            frozen.rollback();

            assertThat(removed.get()).isOne();
            assertThat(directory.get("restored")).isPresent();
        }
    }

    private static boolean isWaitedFor(DataSource tables) throws SQLException {
        return !Sql.query(tables, "SELECT 1 FROM pg_stat_activity WHERE datname = current_database() "
                + "AND wait_event_type = 'Lock'", row -> true).isEmpty();
    }

    private static ChannelDirectory.Listing row(String id) {
        return new ChannelDirectory.Listing(id, 1, Bytes32.ZEROES, PEER, Optional.empty(), 1, "",
                id.equals("closed"));
    }

    private static void record(DataSource tables, String id) throws SQLException {
        Sql.transaction(tables, connection -> Sql.update(connection, """
                INSERT INTO "event_journal" ("persistence_id", "sequence_number", "writer", "write_timestamp",
                    "adapter_manifest", "event_payload", "event_ser_id", "event_ser_manifest")
                VALUES (?, 1, '', 0, '', ?, 0, '')""", "c|" + id, new byte[1]));
    }
}
