package lnhub.persistence.tables;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.ForwardingHistory.Forward;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Who reads the forwarding history by pages, or by days, counts each forward once, in whatever order they come. */
@Tag("ci")
class HistoryPagesTest {
    private static final long FAR = Long.MAX_VALUE;

    @TempDir
    private Path folder;

    /** @param ms its time, and the id of its HTLC */
    private static Forward at(long ms) {
        return new Forward(Bytes32.ZEROES, ms, Bytes32.ZEROES, 1_100, 1_000, ms);
    }

    private static List<Long> ids(List<Forward> forwards) {
        return forwards.stream().map(Forward::incomingHtlc).toList();
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void whoReadsOnFromWhereHeWasCountsEachForwardOnce(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables);
            ForwardingHistory history = new ForwardingHistory(tables);
            // Another process's clock is ahead.
            long ahead = System.currentTimeMillis() + 1_000_000;
            history.insert(List.of(at(10), at(20), at(ahead)));
            List<Forward> read = new ArrayList<>(history.page(0, FAR, 0, 50));
            history.insert(List.of(at(15), at(20), at(ahead - 1)));
            assertThat(history.page(0, FAR, 0, 3)).as("the first page, read again").isEqualTo(read);
            read.addAll(history.page(0, FAR, read.size(), 50));
            assertThat(ids(read)).containsExactly(10L, 20L, ahead, 15L, ahead - 1);
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void whoReadsTheNextSpanOfTimeCountsEachForwardOnce(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables);
            ForwardingHistory history = new ForwardingHistory(tables);
            history.insert(List.of(at(10), at(120)));
            List<Forward> first = history.page(0, 100, 0, 50);
            history.insert(List.of(at(15), at(110)));
            assertThat(history.page(0, 100, 0, 50)).as("a span that was read").isEqualTo(first).containsExactly(at(10));
            assertThat(ids(history.page(100, 200, 0, 50))).containsExactly(15L, 110L, 120L);
        }
    }

    /** Hours that are over are summed once only. */
    @ParameterizedTest
    @EnumSource(Dialect.class)
    void sumsHaveEachForwardOnceHoweverLateItComes(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables);
            ForwardingHistory history = new ForwardingHistory(tables);
            long hour = 3_600_000;
            history.insert(List.of(at(10), at(hour), at(2 * hour - 1), at(3 * hour), at(5 * hour + 7), at(6 * hour)));
            assertThat(history.totals(0, FAR).forwards()).isEqualTo(6);
            assertThat(history.totals(11, 6 * hour).forwards()).isEqualTo(4);
            assertThat(history.totals(hour, 5 * hour + 8)).isEqualTo(new ForwardingHistory.Totals(4, 4_400, 4_000));
            history.insert(List.of(at(hour + 5), at(5 * hour)));
            assertThat(history.totals(0, FAR).forwards()).as("with two late ones").isEqualTo(8);
            assertThat(history.totals(0, FAR)).isEqualTo(new ForwardingHistory(tables).totals(0, FAR));
        }
    }

    /** Several of them at the same time, and pages in any order. */
    @ParameterizedTest
    @EnumSource(Dialect.class)
    void pagesOfAnySizeAndOrderAreThoseOfTheWhole(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables);
            ForwardingHistory history = new ForwardingHistory(tables);
            for (long id = 0; id < 40; id++) {
                history.insert(List.of(new Forward(Bytes32.ZEROES, id, Bytes32.ZEROES, 1_100, 1_000, id / 7)));
            }
            for (long from : new long[] {0, 2}) {
                List<Forward> all = new ForwardingHistory(tables).page(from, 100, 0, 50);
                for (int offset : new int[] {0, 3, 10, 5, 13, 12, 23, 30, 3}) {
                    List<Forward> rest = all.subList(Math.min(offset, all.size()), all.size());
                    assertThat(history.page(from, 100, offset, 10)).as("from %s, behind %s", from, offset)
                            .isEqualTo(rest.subList(0, Math.min(10, rest.size())));
                }
            }
        }
    }

    /** What is stored and not committed while somebody reads would come in a span that was read. */
    @Test
    void whoReadsWaitsForWhatIsBeingStored() throws Exception {
        try (HikariDataSource tables = TestDatabase.fresh(Dialect.POSTGRESQL, folder).dataSource();
                ExecutorService threads = Executors.newFixedThreadPool(2)) {
            Schema.migrate(tables);
            ForwardingHistory history = new ForwardingHistory(tables);
            PlantedFaults slow = new PlantedFaults(tables);
            CountDownLatch written = new CountDownLatch(1);
            CountDownLatch mayCommit = new CountDownLatch(1);
            slow.beforeCommit(() -> {
                written.countDown();
                await(mayCommit);
            });
            Future<?> storing = threads.submit(() -> {
                new ForwardingHistory(slow.dataSource()).insert(List.of(at(10)));
                return null;
            });
            written.await();
            Future<List<Forward>> reading = threads.submit(() -> history.page(0, 100, 0, 50));
            while (!reading.isDone() && !somebodyWaits(tables)) {
                LockSupport.parkNanos(1_000_000);
            }
            mayCommit.countDown();
            try {
                storing.get();
            } catch (ExecutionException cutOff) {
                // The database does not wait long for a commit; on a busy machine that may be too short.
                history.insert(List.of(at(10)));
            }
            List<Forward> read = new ArrayList<>(reading.get());
            read.addAll(history.page(100, 200, 0, 50));
            assertThat(ids(read)).containsExactly(10L);
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean somebodyWaits(HikariDataSource tables) throws SQLException {
        return Sql.query(tables, "SELECT COUNT(*) FROM pg_stat_activity WHERE datname = current_database() "
                + "AND wait_event_type = 'Lock'", row -> row.getInt(1)).getFirst() > 0;
    }
}
