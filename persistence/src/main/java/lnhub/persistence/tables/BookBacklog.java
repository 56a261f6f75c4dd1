package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import lnhub.protocol.books.Account;
import lnhub.protocol.units.Bytes32;

/** What the books have still to do: changed transactions and channels, and the opening balances after an upgrade. */
public final class BookBacklog {
    private static final String INSERT = "INSERT INTO book_backlog (source_kind, source) ";
    private static final String TRANSACTIONS = INSERT + "SELECT " + BookSource.Kind.TRANSACTION.number()
            + ", txid FROM wallet_transaction WHERE height BETWEEN ? AND ?";
    private static final Table UNOPENED = Table.of("book_unopened", "account VARBINARY(32)", "account");

    private final DataSource dataSource;

    /** @param upgraded whether an earlier release has run on this database */
    public record State(boolean upgraded, boolean begun) {
    }

    /** @param guard passes unless another process has stored entries from data at least as new */
    public record Item(BookSource source, BookEntries.Guard guard) {
    }

    public BookBacklog(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    static void add(Connection connection, BookSource.Kind kind, Bytes32 id) throws SQLException {
        Sql.update(connection, INSERT + "VALUES (?, ?)", kind.number(), id.unsafeArray());
    }

    /** The wallet's transactions in these blocks, both inclusive. */
    static void addBlocks(Connection connection, int from, int to) throws SQLException {
        Sql.update(connection, TRANSACTIONS, from, to);
    }

    /** The oldest ones. Whatever is read for them afterwards is new enough. */
    public List<Item> first(int limit) throws SQLException {
        List<Item> items = new ArrayList<>();
        for (BookSource source : new LinkedHashSet<>(Sql.query(dataSource, "SELECT source_kind, source "
                + "FROM book_backlog ORDER BY id FETCH FIRST ? ROWS ONLY", BookSource::read, limit))) {
            List<Long> ids = Sql.query(dataSource, "SELECT id FROM book_backlog WHERE source = ? AND source_kind = ?",
                    row -> row.getLong(1), source.id().unsafeArray(), source.kind().number());
            items.add(new Item(source, connection -> take(connection, source, ids)));
        }
        return items;
    }

    /** Where another process took some of the rows, nobody knows which of the two read later: it is done again. */
    private static boolean take(Connection connection, BookSource source, List<Long> ids) throws SQLException {
        int taken = Arrays.stream(Sql.batch(connection, "DELETE FROM book_backlog WHERE id = ?", ids, List::of)).sum();
        if (taken > 0 && taken < ids.size()) {
            add(connection, source.kind(), source.id32());
        }
        return taken > 0 && taken == ids.size();
    }

    public State state() throws SQLException {
        return Sql.query(dataSource, "SELECT upgraded, begun FROM books WHERE id = 1",
                row -> new State(row.getBoolean(1), row.getBoolean(2))).getFirst();
    }

    /**
     * Once no process of an earlier release runs, which would change the wallet without a row here.
     *
     * @param unopened accounts that need an opening balance
     */
    public void begin(List<Account> unopened) throws SQLException {
        Sql.transaction(dataSource, connection -> {
            if (Sql.update(connection, "UPDATE books SET begun = TRUE WHERE id = 1 AND begun = FALSE") == 1) {
                addBlocks(connection, 1, Integer.MAX_VALUE);
                Sql.batch(connection, Dialect.of(connection).insertIfAbsent(UNOPENED), unopened,
                        account -> List.of(account.id().unsafeArray()));
            }
            return null;
        });
    }

    public Set<Account> unopened() throws SQLException {
        return Set.copyOf(Sql.query(dataSource, "SELECT account FROM book_unopened",
                row -> BookEntries.account(row, 1)));
    }

    /** Passes once for each unopened account, so that no later difference becomes an opening balance. */
    public static BookEntries.Guard opening(Account account) {
        return connection -> Sql.update(connection, "DELETE FROM book_unopened WHERE account = ?",
                account.id().unsafeArray()) == 1;
    }
}
