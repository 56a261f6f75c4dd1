package lnhub.persistence.tables;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.persistence.journal.TestDatabase;
import lnhub.protocol.books.Account;
import lnhub.protocol.books.Entry;
import lnhub.protocol.books.EntryKind;
import lnhub.protocol.books.Totals;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BookTablesTest {
    private static final Bytes32 IN = Bytes32.fromHex("11".repeat(32));
    private static final Bytes32 OUT = Bytes32.fromHex("22".repeat(32));
    private static final LocalDate DAY = LocalDate.of(2026, 1, 20);

    @TempDir
    private Path folder;

    private HikariDataSource tables(Dialect dialect) throws SQLException {
        HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource();
        Schema.migrate(tables);
        return tables;
    }

    private static BookEntries.Posting deposit(Bytes32 txid, LocalDate date, long msat) {
        return new BookEntries.Posting(BookSource.of(BookSource.Kind.TRANSACTION, txid), List.of(Entry.of(
                BookSums.midnightMs(date), EntryKind.DEPOSIT, Account.OUTSIDE, Account.WALLET, msat, Account.WALLET,
                "")), _ -> true);
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void anyPeriodHasItsChangeAndItsDailyBalances(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = tables(dialect)) {
            BookTables books = BookTables.of(tables);
            books.entries().post(List.of(deposit(IN, DAY, 1_000), deposit(OUT, DAY.plusDays(3), 999)));
            // A reorganisation has moved the second one to another month.
            books.entries().post(List.of(deposit(OUT, DAY.plusDays(25), 30)));

            for (int from = -25; from < 60; from += 7) {
                for (int to = from + 1; to < 110; to += 18) {
                    long change = (from <= 0 && to > 0 ? 1_000 : 0) + (from <= 25 && to > 25 ? 30 : 0);
                    double held = IntStream.range(from, to).map(day -> day < 0 ? 0 : day < 25 ? 1_000 : 1_030).sum();
                    for (Optional<Account> only : List.of(Optional.<Account>empty(), Optional.of(Account.WALLET))) {
                        assertThat(books.sums().figures(DAY.plusDays(from), DAY.plusDays(to), only)
                                .getOrDefault(Account.WALLET, new BookSums.Figures(Totals.ZERO, 0)))
                                .as("%d to %d", from, to).isEqualTo(new BookSums.Figures(Totals.booked(change), held));
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void forwardsAreDeletedOnlyWhenSummedAndAreNotStoredAgain(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = tables(dialect)) {
            BookTables books = BookTables.of(tables);
            ForwardingHistory history = new ForwardingHistory(tables);
            long dayMs = BookSums.midnightMs(DAY);
            List<ForwardingHistory.Forward> forwards = IntStream.range(0, 10)
                    .mapToObj(n -> new ForwardingHistory.Forward(IN, n, OUT, 1_007, 1_000, dayMs + n)).toList();
            history.insert(forwards);

            books.retention().keepFrom(dayMs + 8);
            assertThat(history.page(0, Long.MAX_VALUE, 0, 100)).isEqualTo(forwards.subList(8, 10));
            assertThat(books.retention().deleteSome(3)).isFalse();

            for (int process = 0; process < 2; process++) {
                books.sums().addForwards(0, dayMs + 10, history.flows(dayMs, dayMs + 10));
            }
            for (int slice = 0; slice < 3; slice++) {
                assertThat(books.retention().deleteSome(3)).isTrue();
            }
            assertThat(books.retention().deleteSome(3)).isFalse();
            // A channel repeats its last forwards after a restart.
            history.insert(forwards);

            assertThat(history.between(0, Long.MAX_VALUE)).isEqualTo(forwards.subList(8, 10));
            assertThat(books.sums().figures(DAY, DAY.plusDays(1), Optional.empty())
                    .get(Account.of(new ChannelRef(OUT))).totals().out()).isEqualTo(new Totals.Flow(10, 10_000, 70));
        }
    }
}
