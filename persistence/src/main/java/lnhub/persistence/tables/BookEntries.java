package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import lnhub.protocol.books.Account;
import lnhub.protocol.books.Entry;
import lnhub.protocol.books.EntryKind;
import lnhub.protocol.books.HtlcName;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * The entries of the books, without those of forwards. Every write changes {@link BookSums} in the same transaction.
 * Any process may write: a {@link Guard} keeps it from storing what it has derived from outdated rows.
 */
public final class BookEntries {
    private static final Table TABLE = Table.of("book_entry", "source_kind SMALLINT, source VARBINARY(32), "
            + "line INTEGER, at_ms BIGINT, kind VARCHAR(32), from_account VARBINARY(32), to_account VARBINARY(32), "
            + "msat BIGINT, about VARBINARY(32), reference VARCHAR(64), memo VARCHAR, htlc_subject VARBINARY(32), "
            + "htlc_number BIGINT", "source_kind", "source", "line");
    private static final String SELECT = "SELECT " + TABLE.list() + " FROM book_entry ";
    /** One statement, so that entries and sums are of the same moment. */
    private static final String BALANCES = """
            SELECT account, SUM(by_entries), SUM(by_sums) FROM (
              SELECT to_account AS account, SUM(msat) AS by_entries, 0 AS by_sums FROM book_entry GROUP BY to_account
              UNION ALL SELECT from_account, -SUM(msat), 0 FROM book_entry GROUP BY from_account
              UNION ALL SELECT account, SUM(in_msat - out_msat), SUM(booked_msat + in_msat - out_msat)
                FROM book_sum WHERE span = 2 GROUP BY account) AS parts GROUP BY account
            """;

    private final DataSource dataSource;

    /** Marks the work as done, in the transaction that stores it. */
    public interface Guard {
        /** @return false if another process has done it, or its input has changed */
        boolean passes(Connection connection) throws SQLException;
    }

    /** @param entries take the place of all that the source has */
    public record Posting(BookSource source, List<Entry> entries, Guard guard) {
    }

    /** An account's balance, computed in two ways. Reports show the second. */
    public record Balance(long byEntriesMsat, long bySumsMsat) {
        public static final Balance ZERO = new Balance(0, 0);
    }

    public BookEntries(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    public void post(List<Posting> postings) throws SQLException {
        if (!postings.isEmpty()) {
            Sql.transaction(dataSource, connection -> post(connection, postings));
        }
    }

    static Void post(Connection connection, List<Posting> postings) throws SQLException {
        BookSums.lock(connection);
        BookSums.Changes changes = new BookSums.Changes();
        for (Posting posting : postings) {
            if (posting.guard().passes(connection)) {
                replace(connection, posting.source(), posting.entries(), changes);
            }
        }
        changes.write(connection);
        return null;
    }

    private static void replace(Connection connection, BookSource source, List<Entry> entries,
            BookSums.Changes changes) throws SQLException {
        Object[] key = {source.kind().number(), source.id().unsafeArray()};
        List<Entry> old = Sql.query(connection, SELECT + "WHERE source_kind = ? AND source = ? ORDER BY line",
                BookEntries::read, key);
        if (old.equals(entries)) {
            return;
        }
        if (!old.isEmpty()) {
            Sql.update(connection, "DELETE FROM book_entry WHERE source_kind = ? AND source = ?", key);
        }
        Sql.batch(connection, Dialect.of(connection).insertIfAbsent(TABLE),
                IntStream.range(0, entries.size()).boxed().toList(), line -> values(key, line, entries.get(line)));
        old.forEach(entry -> changes.add(entry, -1));
        entries.forEach(entry -> changes.add(entry, 1));
    }

    private static List<?> values(Object[] key, int line, Entry entry) {
        return Arrays.asList(key[0], key[1], line, entry.atMs(), entry.kind().name(), entry.from().id().unsafeArray(),
                entry.to().id().unsafeArray(), entry.msat(), entry.about().id().unsafeArray(), entry.reference(),
                entry.memo(), entry.htlc().map(htlc -> htlc.subject().unsafeArray()).orElse(null),
                entry.htlc().map(HtlcName::number).orElse(null));
    }

    public List<Entry> of(BookSource source) throws SQLException {
        return Sql.query(dataSource, SELECT + "WHERE source_kind = ? AND source = ? ORDER BY line", BookEntries::read,
                source.kind().number(), source.id().unsafeArray());
    }

    /** In the order of their time, from {@code fromMs} inclusive to {@code toMs} exclusive. */
    public List<Entry> between(long fromMs, long toMs) throws SQLException {
        return Sql.query(dataSource, SELECT + "WHERE at_ms >= ? AND at_ms < ? "
                + "ORDER BY at_ms, source_kind, source, line", BookEntries::read, fromMs, toMs);
    }

    /** The time of the entry that has so many before it from {@code fromMs} on. */
    public Optional<Long> timeAfter(long fromMs, int entries) throws SQLException {
        return Sql.query(dataSource, "SELECT at_ms FROM book_entry WHERE at_ms >= ? ORDER BY at_ms "
                + "OFFSET ? ROWS FETCH NEXT 1 ROW ONLY", row -> row.getLong(1), fromMs, entries).stream().findFirst();
    }

    /** Of the wallet and the channels. Reads every entry. */
    public Map<Account, Balance> balances() throws SQLException {
        return Sql.query(dataSource, BALANCES, row -> Map.entry(account(row, 1),
                        new Balance(row.getLong(2), row.getLong(3)))).stream()
                .filter(each -> each.getKey().isAsset())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    static Account account(ResultSet row, int column) throws SQLException {
        return new Account(Bytes.wrap(row.getBytes(column)));
    }

    private static Entry read(ResultSet row) throws SQLException {
        byte[] subject = row.getBytes(12);
        return new Entry(row.getLong(4), EntryKind.valueOf(row.getString(5)), account(row, 6), account(row, 7),
                row.getLong(8), account(row, 9), row.getString(10), row.getString(11), subject == null
                        ? Optional.empty() : Optional.of(new HtlcName(Bytes32.wrap(subject), row.getLong(13))));
    }
}
