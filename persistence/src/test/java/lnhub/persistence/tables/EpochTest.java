package lnhub.persistence.tables;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import lnhub.persistence.journal.TestDatabase;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EpochTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void onlyGrows(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables);
            assertThat(Epoch.current(tables)).isZero();
            assertThat(Epoch.advance(tables, 0)).contains(1L);
            assertThat(Epoch.advance(tables, 1)).contains(2L);
            assertThat(Epoch.advance(tables, 0)).as("of another process, which has seen less").contains(3L);
            assertThat(Epoch.current(tables)).isEqualTo(3);
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void anOlderDatabaseIsNotAdvancedUntilItIsAccepted(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables);
            Epoch.advance(tables, 0);
            assertThat(Epoch.advance(tables, 40)).isEmpty();
            assertThat(Epoch.current(tables)).as("the epoch of the older one").isEqualTo(1);
            assertThat(Epoch.advanceOrMark(tables, 40)).isEmpty();
            assertThat(Epoch.advance(tables, 1)).as("what others may do with one that is marked").isEmpty();
            assertThat(Epoch.advance(tables, 0)).as("what a new one may do with it").isEmpty();
            Epoch.accept(tables, 40);
            assertThat(Epoch.advanceOrMark(tables, 40)).isPresent();
            assertThat(Epoch.advanceOrMark(tables, 4_000)).as("a process that has seen more").isPresent();
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void whatTheDatabaseKnowsOfAKindIsLostAndWhatComesLaterIsNot(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables);
            insert(tables, "channel|aa");
            insert(tables, "channel|bb");
            insert(tables, "peer|aa");
            assertThat(Epoch.lost(tables)).isEmpty();
            Epoch.declareLost(tables, "channel|", 0);
            insert(tables, "channel|cc");
            assertThat(Epoch.lost(tables)).containsExactlyInAnyOrder("channel|aa", "channel|bb");
            Epoch.declareLost(tables, "channel|", 0);
            assertThat(Epoch.lost(tables)).hasSize(3);
        }
    }

    private static void insert(HikariDataSource tables, String persistenceId) throws SQLException {
        insert(tables, persistenceId, """
                INSERT INTO "event_journal" ("persistence_id", "sequence_number", "writer", "write_timestamp",
                "adapter_manifest", "event_ser_id", "event_ser_manifest", "event_payload")
                VALUES (?, 1, '', 1, '', 1, '', ?)""");
        insert(tables, persistenceId, """
                INSERT INTO "snapshot" ("persistence_id", "sequence_number", "created", "snapshot_ser_id",
                "snapshot_ser_manifest", "snapshot_payload") VALUES (?, 1, 1, 1, '', ?)""");
    }

    private static void insert(HikariDataSource tables, String persistenceId, String sql) throws SQLException {
        try (Connection connection = tables.getConnection();
                PreparedStatement insert = connection.prepareStatement(sql)) {
            insert.setString(1, persistenceId);
            insert.setBytes(2, new byte[1]);
            insert.executeUpdate();
        }
    }
}
