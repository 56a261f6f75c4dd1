package lnhub.persistence.tables;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.NodePairs.Change;
import lnhub.persistence.tables.NodePairs.News;
import lnhub.persistence.tables.NodePairs.Row;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What payments have taught of pairs of nodes, and the labels of transactions. */
@Tag("ci")
class LearnedTablesTest {
    private static final PublicKey A = node(1);
    private static final Bytes32 TXID = Bytes32.fromHex("ab".repeat(32));

    @TempDir
    private Path folder;

    private static PublicKey node(int n) {
        return PublicKey.fromHex("02" + String.format("%064x", n));
    }

    private HikariDataSource tables(Dialect dialect) throws SQLException {
        HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource();
        Schema.migrate(tables);
        return tables;
    }

    /** Makes the time of its last failure later. */
    private static Change later(int to, long ms) {
        return new Change(A, node(to), known -> new Row(known.from(), known.to(), known.number(),
                known.failedMs() + ms, 7, 0, 0));
    }

    private static Row row(int to, long number, long failedMs) {
        return new Row(A, node(to), number, failedMs, 7, 0, 0);
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void eachReadsWhatIsNewToIt(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = tables(dialect)) {
            NodePairs pairs = new NodePairs(tables);
            assertThat(pairs.since(0)).isEqualTo(new News(0, false, List.of()));
            pairs.change(List.of(later(2, 5), later(3, 6), later(2, 1)));
            assertThat(pairs.since(0)).isEqualTo(new News(3, false, List.of(row(3, 2, 6), row(2, 3, 6))));
            pairs.change(List.of(new Change(A, node(2), known -> known)));
            assertThat(pairs.since(3)).isEqualTo(new News(3, false, List.of()));
            pairs.forget();
            pairs.change(List.of(later(4, 1)));
            assertThat(pairs.since(3)).isEqualTo(new News(5, true, List.of(row(4, 5, 1))));
            assertThat(pairs.since(4)).isEqualTo(new News(5, false, List.of(row(4, 5, 1))));
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void theOldestAreForgotten(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = tables(dialect)) {
            NodePairs pairs = new NodePairs(tables);
            pairs.change(IntStream.rangeClosed(1, NodePairs.MAX_PAIRS).mapToObj(n -> later(n, 1)).toList());
            pairs.change(List.of(later(1, 1), later(NodePairs.MAX_PAIRS + 1, 1)));
            List<Row> left = pairs.since(0).rows();
            assertThat(left).hasSize(NodePairs.MAX_PAIRS);
            assertThat(left.getFirst().to()).isEqualTo(node(3));
            assertThat(left.get(left.size() - 2)).isEqualTo(row(1, NodePairs.MAX_PAIRS + 1, 2));
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void aLabelStaysUnlessItIsToBeReplaced(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = tables(dialect)) {
            TransactionLabels labels = new TransactionLabels(tables);
            assertThat(labels.put(TXID, "rent", false)).isTrue();
            assertThat(labels.put(TXID, "food", false)).isFalse();
            assertThat(labels.of(List.of(TXID, Bytes32.ZEROES))).isEqualTo(Map.of(TXID, "rent"));
            assertThat(labels.put(TXID, "food", true)).isTrue();
            assertThat(labels.of(List.of(TXID))).isEqualTo(Map.of(TXID, "food"));
            assertThat(labels.of(List.of())).isEmpty();
            assertThat(labels.put(Bytes32.ZEROES, "not asked for", false)).isTrue();
            List<Bytes32> many = IntStream.rangeClosed(1, 1_000)
                    .mapToObj(n -> Bytes32.fromHex(String.format("%064x", n))).collect(Collectors.toList());
            many.add(TXID);
            assertThat(labels.of(many)).isEqualTo(Map.of(TXID, "food"));
        }
    }
}
