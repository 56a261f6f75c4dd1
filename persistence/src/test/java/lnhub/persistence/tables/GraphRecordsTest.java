package lnhub.persistence.tables;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.GraphRecords.Kind;
import lnhub.persistence.tables.GraphRecords.Row;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The table of the stored graph, in both databases. */
@Tag("ci")
class GraphRecordsTest {
    @TempDir
    private Path folder;

    /** Every hundredth has the version in its record. */
    private static List<Row> rows(int from, int to, int version) {
        return IntStream.range(from, to).mapToObj(i -> Row.of(bytes(i), bytes(i % 100 == 0 ? version : -i))).toList();
    }

    private static Bytes bytes(int number) {
        return Bytes.wrap(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
    }

    private static List<Row> all(GraphRecords records, Kind kind) throws SQLException {
        List<Row> all = new ArrayList<>();
        for (List<Row> page = records.page(kind, Optional.empty()); !page.isEmpty();
                page = records.page(kind, Optional.of(page.getLast().id()))) {
            all.addAll(page);
        }
        return all;
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void rowsOfOneKindAreAddedChangedAndDeleted(Dialect dialect) throws SQLException {
        try (HikariDataSource database = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(database);
            GraphRecords records = new GraphRecords(database);
            records.replace(Kind.NODE, rows(0, 3, 1).iterator());
            records.replace(Kind.CHANNEL, rows(0, 2_500, 1).iterator());
            assertThat(all(records, Kind.CHANNEL)).isEqualTo(rows(0, 2_500, 1));
            records.replace(Kind.CHANNEL, rows(1_200, 2_600, 2).iterator());
            assertThat(all(records, Kind.CHANNEL)).isEqualTo(rows(1_200, 2_600, 2));
            assertThat(all(records, Kind.NODE)).isEqualTo(rows(0, 3, 1));
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void aTableThatIsMadeAnewIsEmptyAndTakesRows(Dialect dialect) throws SQLException {
        try (HikariDataSource database = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(database);
            GraphRecords records = new GraphRecords(database);
            records.replace(Kind.NODE, rows(0, 3, 1).iterator());
            records.recreate();
            records.replace(Kind.CHANNEL, rows(0, 3, 1).iterator());
            assertThat(all(records, Kind.NODE)).isEmpty();
            assertThat(all(records, Kind.CHANNEL)).hasSize(3);
        }
    }
}
