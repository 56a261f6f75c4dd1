package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.Period;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import lnhub.protocol.books.Account;
import lnhub.protocol.books.Entry;
import lnhub.protocol.books.Totals;
import lnhub.protocol.units.ChannelRef;

/**
 * The books by account, for each day and each month in UTC. A report reads these alone, so it costs the same however
 * many forwards there were. Periods include their first day and exclude their end.
 */
public final class BookSums {
    public static final long DAY_MS = 86_400_000;
    private static final int DAY = 1;
    private static final int MONTH = 2;
    private static final Table TABLE = Table.of("book_sum", "span SMALLINT, first_day INTEGER, account VARBINARY(32), "
            + "booked_msat BIGINT, in_forwards BIGINT, in_msat BIGINT, in_fee_msat BIGINT, out_forwards BIGINT, "
            + "out_msat BIGINT, out_fee_msat BIGINT, rebalancing_msat BIGINT, chain_fee_msat BIGINT, "
            + "lost_msat BIGINT, payment_fee_msat BIGINT, late_msat_days BIGINT", "span", "first_day", "account");
    private static final List<String> TOTALS = TABLE.values().subList(0, TABLE.values().size() - 1);
    private static final String SUMS = TOTALS.stream().map(column -> "SUM(" + column + ")")
            .collect(Collectors.joining(", "));
    private static final String CHANGE = "(booked_msat + in_msat - out_msat)";

    private final DataSource dataSource;

    /** @param msatDays the sum of the balances at the end of each day */
    public record Figures(Totals totals, double msatDays) {
        public static final Figures ZERO = new Figures(Totals.ZERO, 0);
        private static final int YEAR_DAYS = 365;

        public Figures plus(Figures other) {
            return new Figures(totals.plus(other.totals), msatDays + other.msatDays);
        }

        /** Profit over the average balance, for a year; empty if we had no balance. */
        public OptionalDouble yearlyReturn() {
            return msatDays < 1 ? OptionalDouble.empty()
                    : OptionalDouble.of(totals.profitMsat() / msatDays * YEAR_DAYS);
        }
    }

    /** One account on one day. */
    public record Day(LocalDate date, Account account, Totals totals) {
    }

    /** Rows of one span, by their first days. */
    private record Range(int span, LocalDate from, LocalDate to) {
    }

    /** What one transaction adds to the sums. */
    static final class Changes {
        private final Map<Key, Sum> sums = new HashMap<>();

        private record Key(int span, long firstDay, Account account) {
        }

        private record Sum(Totals totals, long lateMsatDays) {
            Sum plus(Sum other) {
                return new Sum(totals.plus(other.totals), lateMsatDays + other.lateMsatDays);
            }
        }

        /** @param sign -1 takes the entry back */
        void add(Entry entry, int sign) {
            add(entry.atMs(), entry.from(), Totals.booked(-sign * entry.msat()));
            add(entry.atMs(), entry.to(), Totals.booked(sign * entry.msat()));
            add(entry.atMs(), entry.about(), Totals.cost(entry.kind(), sign * entry.costMsat()));
        }

        void add(long atMs, Account account, Totals totals) {
            if (!account.isAsset() || totals.equals(Totals.ZERO)) {
                return;
            }
            LocalDate date = date(atMs);
            for (Account each : List.of(account, Account.NODE)) {
                sums.merge(new Key(DAY, date.toEpochDay(), each), new Sum(totals, 0), Sum::plus);
                sums.merge(new Key(MONTH, date.withDayOfMonth(1).toEpochDay(), each),
                        new Sum(totals, totals.changeMsat() * (date.getDayOfMonth() - 1)), Sum::plus);
            }
        }

        void write(Connection connection) throws SQLException {
            Sql.batch(connection, Dialect.of(connection).add(TABLE), List.copyOf(sums.entrySet()), row -> {
                Totals totals = row.getValue().totals();
                return List.of(row.getKey().span(), (int) row.getKey().firstDay(),
                        row.getKey().account().id().unsafeArray(), totals.bookedMsat(), totals.in().forwards(),
                        totals.in().amountMsat(), totals.in().feeMsat(), totals.out().forwards(),
                        totals.out().amountMsat(), totals.out().feeMsat(), totals.rebalancingMsat(),
                        totals.chainFeeMsat(), totals.lostMsat(), totals.paymentFeeMsat(),
                        row.getValue().lateMsatDays());
            });
        }
    }

    public BookSums(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    public static LocalDate date(long ms) {
        return LocalDate.ofEpochDay(Math.floorDiv(ms, DAY_MS));
    }

    public static long midnightMs(LocalDate date) {
        return date.toEpochDay() * DAY_MS;
    }

    /** Waits for other writers of the books. @return the time before which all forwards are summed */
    static long lock(Connection connection) throws SQLException {
        return Sql.query(connection, "SELECT summed_to_ms FROM books WHERE id = 1 FOR UPDATE", row -> row.getLong(1))
                .getFirst();
    }

    /** The time before which all forwards are summed. */
    public long summedToMs() throws SQLException {
        return Sql.query(dataSource, "SELECT summed_to_ms FROM books WHERE id = 1", row -> row.getLong(1)).getFirst();
    }

    /**
     * Does nothing if another process has summed from {@code fromMs} on meanwhile.
     *
     * @param flows of all forwards until {@code toMs}, which are of the day that ends with or after it
     */
    public void addForwards(long fromMs, long toMs, List<ForwardingHistory.Flow> flows) throws SQLException {
        Changes changes = new Changes();
        for (ForwardingHistory.Flow flow : flows) {
            Totals.Flow sum = new Totals.Flow(flow.forwards(), flow.amountMsat(), flow.feeMsat());
            changes.add(toMs - 1, Account.of(new ChannelRef(flow.channel())), flow.incoming()
                    ? Totals.forwards(sum, Totals.Flow.NONE) : Totals.forwards(Totals.Flow.NONE, sum));
        }
        Sql.transaction(dataSource, connection -> {
            if (lock(connection) == fromMs) {
                changes.write(connection);
                Sql.update(connection, "UPDATE books SET summed_to_ms = ? WHERE id = 1", toMs);
            }
            return null;
        });
    }

    /** The first day from this one on with anything in the books. */
    public Optional<LocalDate> firstDay(LocalDate from) throws SQLException {
        return Sql.query(dataSource, "SELECT first_day FROM book_sum WHERE span = 1 AND first_day >= ? "
                        + "ORDER BY span, first_day FETCH FIRST 1 ROW ONLY",
                row -> LocalDate.ofEpochDay(row.getInt(1)), from.toEpochDay()).stream().findFirst();
    }

    /** Every account to which something happened on that day, without {@link Account#NODE}. */
    public List<Day> of(LocalDate date) throws SQLException {
        return days("first_day = ? AND account <> ?", date.toEpochDay(), Account.NODE.id().unsafeArray());
    }

    /** The days on which something happened to these accounts. Looks each one up: for short periods. */
    public List<Day> of(Collection<Account> accounts, LocalDate from, LocalDate to) throws SQLException {
        List<Day> days = new ArrayList<>();
        for (Account account : accounts) {
            days.addAll(days("first_day IN (" + firstDays(new Range(DAY, from, to)) + ") AND account = ?",
                    account.id().unsafeArray()));
        }
        return days;
    }

    private List<Day> days(String which, Object... parameters) throws SQLException {
        return Sql.query(dataSource, "SELECT account, " + String.join(", ", TOTALS) + ", first_day FROM book_sum "
                + "WHERE span = 1 AND " + which + " ORDER BY first_day, account", row -> new Day(
                        LocalDate.ofEpochDay(row.getInt("first_day")), BookEntries.account(row, 1), totals(row)),
                parameters);
    }

    /**
     * Every account with a balance or a change in the period.
     *
     * @param only the one account that is wanted, which is much faster
     */
    public Map<Account, Figures> figures(LocalDate from, LocalDate to, Optional<Account> only) throws SQLException {
        Map<Account, Figures> figures = new HashMap<>();
        long days = to.toEpochDay() - from.toEpochDay();
        for (Range range : ranges(firstDay(LocalDate.EPOCH).orElse(from).withDayOfMonth(1), from)) {
            query("SUM" + CHANGE, range, only, row -> figures.merge(BookEntries.account(row, 1),
                    new Figures(Totals.ZERO, row.getDouble(2) * days), Figures::plus));
        }
        String held = "SUM(CAST(" + CHANGE + " AS DOUBLE PRECISION) * (" + to.toEpochDay()
                + " - first_day) - late_msat_days)";
        for (Range range : ranges(from, to)) {
            query(SUMS + ", " + held, range, only, row -> figures.merge(BookEntries.account(row, 1),
                    new Figures(totals(row), row.getDouble(TOTALS.size() + 2)), Figures::plus));
        }
        figures.values().removeIf(each -> each.totals().equals(Totals.ZERO) && Math.abs(each.msatDays()) < 1);
        return figures;
    }

    /** One account is found by whole keys: a range of days would read the rows of all accounts. */
    private void query(String sums, Range range, Optional<Account> only, Sql.Row<Figures> each) throws SQLException {
        String sql = "SELECT account, " + sums + " FROM book_sum WHERE span = " + range.span()
                + (only.isPresent() ? " AND first_day IN (" + firstDays(range) + ") AND account = ?"
                        : " AND first_day >= " + range.from().toEpochDay() + " AND first_day < "
                                + range.to().toEpochDay())
                + " GROUP BY account";
        Sql.transaction(dataSource, connection -> {
            Dialect.of(connection).planForRangeSums(connection);
            return Sql.query(connection, sql, each, only.stream().map(account -> account.id().unsafeArray()).toArray());
        });
    }

    private static String firstDays(Range range) {
        return range.from().datesUntil(range.to(), range.span() == DAY ? Period.ofDays(1) : Period.ofMonths(1))
                .map(date -> Long.toString(date.toEpochDay())).collect(Collectors.joining(", "));
    }

    /** The whole months of a period, and the days before and after them. */
    private static List<Range> ranges(LocalDate from, LocalDate to) {
        LocalDate firstMonth = from.minusDays(1).withDayOfMonth(1).plusMonths(1);
        LocalDate afterMonths = to.withDayOfMonth(1);
        return (firstMonth.isBefore(afterMonths) ? Stream.of(new Range(DAY, from, firstMonth),
                new Range(MONTH, firstMonth, afterMonths), new Range(DAY, afterMonths, to))
                : Stream.of(new Range(DAY, from, to))).filter(range -> range.from().isBefore(range.to())).toList();
    }

    /** From the second column on. */
    private static Totals totals(ResultSet row) throws SQLException {
        return new Totals(row.getLong(2), new Totals.Flow(row.getLong(3), row.getLong(4), row.getLong(5)),
                new Totals.Flow(row.getLong(6), row.getLong(7), row.getLong(8)), row.getLong(9), row.getLong(10),
                row.getLong(11), row.getLong(12));
    }
}
