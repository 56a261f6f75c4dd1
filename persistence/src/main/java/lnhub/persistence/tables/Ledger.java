package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.protocol.units.Bytes32;

/**
 * The node's own payments, or its invoices, one row for each payment hash. They are numbered in the order in which they
 * began, and who begins again after a failure gets a new number. A page costs the same wherever it is, and however many
 * others there are between those that are wanted.
 */
public final class Ledger {
    public static final int MAX_LIMIT = 5_000;
    private static final int SLICE = 500;
    /** Of what does not end by itself. */
    public static final long NEVER = Long.MAX_VALUE;
    /** Of what succeeded long before it was listed, and is no news to whoever follows those that succeed. */
    public static final long UNNUMBERED = -1;

    private static final Table TABLE = Table.of("ledger", "kind SMALLINT, payment_hash VARBINARY(32), revision BIGINT, "
            + "number BIGINT, success BIGINT, state SMALLINT, begun_ms BIGINT, listed_ms BIGINT, ends_ms BIGINT, "
            + "address VARBINARY(32), record VARBINARY", "kind", "payment_hash");
    private static final String ROW = "SELECT number, success, revision, begun_ms, listed_ms, record FROM ledger ";

    /** Stored as its place here, from 1: only add at the end. */
    public enum Kind { PAYMENT, INVOICE }

    /** Stored likewise. What was deleted keeps its row: else whoever tells of it again would list it again. */
    public enum State { OPEN, SUCCEEDED, FAILED, DELETED }

    /**
     * What became of one so far.
     *
     * @param revision of two with the same hash the higher one stays, unless only the other has succeeded
     * @param begunMs  when it began: with another time it has begun again
     * @param endsMs   from then on an open one has failed
     * @param address  by which it can be found, too
     * @param record   everything else, at most 1 MB
     */
    public record Entry(Bytes32 paymentHash, long revision, long begunMs, State state, long endsMs,
            Optional<Bytes32> address, byte[] record) {
        public boolean follows(Entry other) {
            return follows(other.revision, other.state == State.SUCCEEDED);
        }

        /** Nothing undoes a success: what lacks it is older, or of a record that a failover has lost. */
        private boolean follows(long otherRevision, boolean otherSucceeded) {
            boolean succeeded = state == State.SUCCEEDED;
            return succeeded == otherSucceeded ? revision > otherRevision : succeeded;
        }

        /** To compare with a row later. */
        public Entry withoutRecord() {
            return new Entry(paymentHash, revision, begunMs, state, endsMs, address, new byte[0]);
        }
    }

    /**
     * @param number 1, 2, ...
     * @param success the same among those that succeeded; 0 until then, {@link #UNNUMBERED} if it gets none
     */
    public record Row(long number, long success, long revision, long begunMs, long listedMs, byte[] record) {
        public boolean has(Entry entry) {
            return !entry.follows(revision, success != 0);
        }

        public boolean isDeleted() {
            return record.length == 0;
        }
    }

    /**
     * @param offset    the page is of what comes after this number, or before it; 0 for the first page
     * @param backwards whether pages go from the end to the beginning
     * @param fromMs    inclusive
     * @param toMs      exclusive
     * @param limit     1 to {@link #MAX_LIMIT}
     */
    public record Query(Set<State> states, long offset, boolean backwards, long fromMs, long toMs, int limit) {
    }

    /**
     * What an operator wants to be left of a row.
     *
     * @param row as it was read
     * @param record empty: nothing, and it is on no page any more
     */
    public record Cut(Row row, Optional<byte[]> record) {
    }

    /** The last numbers that were given. */
    private record Last(long number, long success, long listedMs) {
    }

    private record Change(Entry entry, Row row) {
    }

    private final DataSource dataSource;
    private final int kind;

    public Ledger(DataSource dataSource, Kind kind) {
        this.dataSource = dataSource;
        this.kind = kind.ordinal() + 1;
    }

    private static int number(State state) {
        return state.ordinal() + 1;
    }

    /** Adds or replaces, in this order; may be repeated. @return the rows that are there now */
    public List<Row> put(List<Entry> entries) throws SQLException {
        return put(entries, Set.of());
    }

    /** @param unnumbered the payment hashes of those that get no number among those that succeeded */
    public List<Row> put(List<Entry> entries, Set<Bytes32> unnumbered) throws SQLException {
        return Sql.transaction(dataSource, connection -> put(connection, entries, unnumbered));
    }

    /** @param events are written into the journal by the same transaction */
    public List<Row> put(List<Entry> entries, KryoCodec codec, List<JournalWriter.Row> events) throws SQLException {
        return Sql.transaction(dataSource, connection -> {
            if (!events.isEmpty()) {
                JournalWriter.write(connection, codec, events);
            }
            return put(connection, entries, Set.of());
        });
    }

    private List<Row> put(Connection connection, List<Entry> entries, Set<Bytes32> unnumbered) throws SQLException {
        Last before = Sql.query(connection, "SELECT number, success, listed_ms FROM ledger_last WHERE kind = ? "
                + "FOR UPDATE", row -> new Last(row.getLong(1), row.getLong(2), row.getLong(3)), kind).getFirst();
        Last last = before;
        List<Row> rows = new ArrayList<>();
        Map<Bytes32, Change> changes = new LinkedHashMap<>();
        for (Entry entry : entries) {
            Bytes32 hash = entry.paymentHash();
            Optional<Row> known = changes.containsKey(hash) ? Optional.of(changes.get(hash).row())
                    : find(connection, hash);
            if (known.isPresent() && known.get().has(entry)) {
                rows.add(known.get());
                continue;
            }
            Row row = next(entry, known, last, unnumbered.contains(hash) ? UNNUMBERED : last.success() + 1);
            last = new Last(Math.max(last.number(), row.number()), Math.max(last.success(), row.success()),
                    Math.max(last.listedMs(), row.listedMs()));
            changes.put(hash, new Change(entry, row));
            rows.add(row);
        }
        Sql.batch(connection, Dialect.of(connection).put(TABLE), List.copyOf(changes.values()), this::values);
        if (!last.equals(before)) {
            Sql.update(connection, "UPDATE ledger_last SET number = ?, success = ?, listed_ms = ? WHERE kind = ?",
                    last.number(), last.success(), last.listedMs(), kind);
        }
        return rows;
    }

    private static Row next(Entry entry, Optional<Row> known, Last last, long nextSuccess) {
        Row place = known.filter(row -> row.begunMs() == entry.begunMs()).orElseGet(() -> new Row(last.number() + 1, 0,
                0, 0, Math.max(last.listedMs(), entry.begunMs()), entry.record()));
        long success = place.success() == 0 && entry.state() == State.SUCCEEDED ? nextSuccess : place.success();
        long revision = Math.max(entry.revision(), known.map(Row::revision).orElse(0L));
        return new Row(place.number(), success, revision, entry.begunMs(), place.listedMs(), entry.record());
    }

    private List<Object> values(Change change) {
        Entry entry = change.entry();
        Row row = change.row();
        return Arrays.asList(kind, entry.paymentHash().unsafeArray(), row.revision(), row.number(), row.success(),
                number(entry.state()), row.begunMs(), row.listedMs(), entry.endsMs(),
                entry.address().map(Bytes32::unsafeArray).orElse(null), row.record());
    }

    public Optional<Row> find(Bytes32 paymentHash) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            return find(connection, paymentHash);
        }
    }

    private Optional<Row> find(Connection connection, Bytes32 paymentHash) throws SQLException {
        return Sql.query(connection, ROW + "WHERE kind = ? AND payment_hash = ?", Ledger::read, kind,
                paymentHash.unsafeArray()).stream().findFirst();
    }

    public Optional<Row> findByAddress(Bytes32 address) throws SQLException {
        return Sql.query(dataSource, ROW + "WHERE address = ? AND kind = ?", Ledger::read, address.unsafeArray(), kind)
                .stream().findFirst();
    }

    public long count() throws SQLException {
        return Sql.query(dataSource, "SELECT COUNT(*) FROM ledger WHERE kind = ? AND state <> ?",
                row -> row.getLong(1), kind, number(State.DELETED)).getFirst();
    }

    /** Unless it is open, or has changed since it was read. @return how many were cut */
    public int cut(List<Cut> cuts) throws SQLException {
        return Sql.transaction(dataSource, connection -> {
            int done = 0;
            for (Cut cut : cuts) {
                done += Sql.update(connection, "UPDATE ledger SET record = ?"
                        + (cut.record().isEmpty() ? ", state = " + number(State.DELETED) : "")
                        + " WHERE kind = ? AND state IN (?, ?) AND number = ? AND revision = ?",
                        cut.record().orElse(new byte[0]), kind, number(State.SUCCEEDED), number(State.FAILED),
                        cut.row().number(), cut.row().revision());
            }
            return done;
        });
    }

    /** Those whose time is over have failed. In slices: with H2 the channels' events wait for each. */
    public void end(long nowMs) throws SQLException {
        int ended = SLICE;
        while (ended == SLICE) {
            ended = Sql.transaction(dataSource, connection -> Sql.update(connection, "UPDATE ledger SET state = ? "
                    + "WHERE kind = ? AND state = ? AND payment_hash IN (SELECT payment_hash FROM ledger "
                    + "WHERE kind = ? AND state = ? AND ends_ms <= ? ORDER BY ends_ms FETCH FIRST ? ROWS ONLY)",
                    number(State.FAILED), kind, number(State.OPEN), kind, number(State.OPEN), nowMs, SLICE));
        }
    }

    /** By number, upwards in either direction. */
    public List<Row> page(Query query) throws SQLException {
        Sql.requireLimit(query.limit(), MAX_LIMIT);
        try (Connection connection = dataSource.getConnection()) {
            // Times never decrease from one number to the next: a span of time is a span of numbers.
            long first = query.fromMs() <= 0 ? 1 : Sql.query(connection, "SELECT number FROM ledger WHERE kind = ? "
                    + "AND listed_ms >= ? ORDER BY listed_ms, number FETCH FIRST 1 ROW ONLY", row -> row.getLong(1),
                    kind, query.fromMs()).stream().findFirst().orElse(Long.MAX_VALUE);
            long last = query.toMs() == NEVER ? Long.MAX_VALUE : Sql.query(connection, "SELECT number FROM ledger "
                    + "WHERE kind = ? AND listed_ms < ? ORDER BY listed_ms DESC, number DESC FETCH FIRST 1 ROW ONLY",
                    row -> row.getLong(1), kind, query.toMs()).stream().findFirst().orElse(0L);
            return query.backwards()
                    ? page(connection, query, first, query.offset() == 0 ? last : Math.min(last, query.offset() - 1))
                    : page(connection, query, Math.max(first, query.offset() + 1), last);
        }
    }

    /** The number of the last that has succeeded; 0 if none has. */
    public long lastSuccess() throws SQLException {
        return Sql.query(dataSource, "SELECT MAX(success) FROM ledger_last WHERE kind = ?", row -> row.getLong(1), kind)
                .getFirst();
    }

    /** Those that succeeded, by their numbers in that order. @param after the page begins behind this one */
    public List<Row> succeeded(long after, int limit) throws SQLException {
        Sql.requireLimit(limit, MAX_LIMIT);
        return Sql.query(dataSource, ROW + "WHERE kind = ? AND success > ? ORDER BY success FETCH FIRST ? ROWS ONLY",
                Ledger::read, kind, Math.max(0, after), limit);
    }

    /** Those that succeeded and are not in the books for good, by number. @param after 0 for the first page */
    public List<Row> unbooked(long after, int limit) throws SQLException {
        return Sql.query(dataSource, ROW + "WHERE kind = ? AND state = ? AND booked = FALSE AND number > ? "
                + "ORDER BY kind, state, booked, number FETCH FIRST ? ROWS ONLY", Ledger::read, kind,
                number(State.SUCCEEDED), after, limit);
    }

    /** Passes unless the row has changed or was deleted. @param forGood whether no more of it can be paid */
    public BookEntries.Guard booking(Row row, boolean forGood) {
        return connection -> Sql.update(connection, "UPDATE ledger SET booked = ? WHERE kind = ? AND state <> ? "
                + "AND number = ? AND revision = ?", forGood, kind, number(State.DELETED), row.number(),
                row.revision()) == 1;
    }

    /** Each state has its own order in the index: the numbers are merged first, then the rows are read. */
    private List<Row> page(Connection connection, Query query, long first, long last) throws SQLException {
        String order = query.backwards() ? "number DESC" : "number";
        List<Long> numbers = new ArrayList<>();
        for (State state : query.states()) {
            numbers.addAll(Sql.query(connection, "SELECT number FROM ledger WHERE kind = ? AND state = ? "
                    + "AND number BETWEEN ? AND ? ORDER BY " + order + " FETCH FIRST ? ROWS ONLY",
                    row -> row.getLong(1), kind, number(state), first, last, query.limit()));
        }
        long[] page = numbers.stream().mapToLong(Long::longValue).sorted().toArray();
        if (page.length == 0) {
            return List.of();
        }
        int most = Math.min(page.length, query.limit());
        long from = query.backwards() ? page[page.length - most] : page[0];
        long to = query.backwards() ? page[page.length - 1] : page[most - 1];
        String states = query.states().stream().map(state -> Integer.toString(number(state)))
                .collect(Collectors.joining(", "));
        List<Row> rows = Sql.query(connection, ROW + "WHERE kind = ? AND state IN (" + states + ") "
                + "AND number BETWEEN ? AND ? ORDER BY " + order + " FETCH FIRST ? ROWS ONLY", Ledger::read, kind,
                from, to, most);
        return query.backwards() ? rows.reversed() : rows;
    }

    private static Row read(ResultSet row) throws SQLException {
        return new Row(row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4), row.getLong(5),
                row.getBytes(6));
    }
}
