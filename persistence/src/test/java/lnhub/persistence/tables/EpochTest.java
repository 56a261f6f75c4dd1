package lnhub.persistence.tables;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.Epoch.Seen;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("ci")
class EpochTest {
    private static final long RUN = 7;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void onlyGrows(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables);
            assertThat(Epoch.current(tables)).isZero();
            assertThat(advance(tables, 0)).contains(1L);
            assertThat(advance(tables, 1)).contains(2L);
            assertThat(advance(tables, 0)).as("of another process, which has seen less").contains(3L);
            assertThat(Epoch.current(tables)).isEqualTo(3);
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void anOlderDatabaseIsNotAdvancedUntilItIsAccepted(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables);
            advance(tables, 0);
            assertThat(advance(tables, 40)).isEmpty();
            assertThat(Epoch.current(tables)).as("the epoch of the older one").isEqualTo(1);
            assertThat(advanceOrMark(tables, 40)).isEmpty();
            assertThat(advance(tables, 1)).as("what others may do with one that is marked").isEmpty();
            assertThat(advance(tables, 0)).as("what a new one may do with it").isEmpty();
            Epoch.accept(tables, new Seen(40));
            assertThat(advanceOrMark(tables, 40)).isPresent();
            assertThat(advanceOrMark(tables, 4_000)).as("a process that has seen more").isPresent();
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
            Epoch.declareLost(tables, "channel|", new Seen(0));
            insert(tables, "channel|cc");
            assertThat(Epoch.lost(tables)).containsExactlyInAnyOrder("channel|aa", "channel|bb");
            Epoch.declareLost(tables, "channel|", new Seen(0));
            assertThat(Epoch.lost(tables)).hasSize(3);
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void whatOneRunHasAddedNoOtherMakesUpFor(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource();
                Connection connection = tables.getConnection()) {
            Schema.migrate(tables);
            Seen kept = Epoch.advance(tables, new Seen(0), Long.MAX_VALUE).orElseThrow();
            advance(tables, 0);
            advance(tables, 0);
            assertThat(Epoch.follows(connection, kept)).isTrue();
            for (Seen lost : List.of(new Seen(2, kept.run()), new Seen(2, RUN + 1))) {
                assertThat(Epoch.follows(connection, lost)).isFalse();
                assertThat(Epoch.advance(tables, lost, RUN)).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void ofRetiredRunsTheLatestThousandAreKept(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource();
                Connection connection = tables.getConnection()) {
            Schema.migrate(tables);
            Seen absent = Epoch.advance(tables, new Seen(0), RUN).orElseThrow();
            Epoch.retire(tables, new Seen(1));
            for (long run = 10; run < 1_011; run++) {
                Epoch.retire(tables, Epoch.advance(tables, new Seen(0), run).orElseThrow());
            }
            assertThat(Epoch.follows(connection, absent)).isTrue();
            assertThat(Epoch.follows(connection, new Seen(2, 10))).isFalse();
            assertThat(Epoch.follows(connection, new Seen(3, 11))).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void theOperatorsWordHoldsForWhatWasSeenBeforeItGiveOrTakeTenMinutes(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables);
            long before = Epoch.advance(tables, new Seen(0), RUN).orElseThrow().at();
            Epoch.accept(tables, new Seen(40));
            long after = Epoch.advance(tables, new Seen(0), RUN).orElseThrow().at();
            assertThat(Epoch.advance(tables, new Seen(400, RUN + 1, before + 600), RUN)).isPresent();
            assertThat(Epoch.advance(tables, new Seen(400, RUN + 1, after + 601), RUN)).isEmpty();
        }
    }

    private static Optional<Long> advance(HikariDataSource tables, long seen) throws SQLException {
        return Epoch.advance(tables, new Seen(seen), RUN).map(Seen::epoch);
    }

    private static Optional<Long> advanceOrMark(HikariDataSource tables, long seen) throws SQLException {
        return Epoch.advanceOrMark(tables, Optional.empty(), new Seen(seen), RUN).map(Seen::epoch);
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
