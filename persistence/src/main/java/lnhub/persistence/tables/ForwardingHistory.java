package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.sql.DataSource;
import lnhub.persistence.tables.HistoryPlaces.Place;
import lnhub.protocol.channel.ForwardRecord;
import lnhub.protocol.units.Bytes32;

/**
 * Forwards that earned their fee, one row each, keyed by the incoming HTLC. Channels store theirs when they can, not in
 * the order of their time. One whose time was read already gets the time up to which was read: so whoever reads on, by
 * offset or by time, counts each forward once.
 */
public final class ForwardingHistory {
    /** As many as lnd's ForwardingHistory answers at once. */
    public static final int MAX_LIMIT = 50_000;

    private static final int BATCH = 1_000;
    private static final long HOUR_MS = 3_600_000;
    private static final Table TABLE = Table.of("forwarding", "incoming_channel VARBINARY(32), incoming_htlc BIGINT, "
            + "outgoing_channel VARBINARY(32), amount_in_msat BIGINT, amount_out_msat BIGINT, resolved_ms BIGINT",
            "incoming_channel", "incoming_htlc");
    private static final String COLUMNS = TABLE.list();
    private static final String SPAN = "SELECT kept_from_ms, to_ms FROM forwarding_read WHERE id = 1 ";

    /**
     * A settled forward.
     *
     * @param incomingChannel our reference of the channel it came in by; with {@code incomingHtlc} the key
     * @param resolvedMs      milliseconds since 1970 when the preimage was known, or later if it was stored too late
     */
    public record Forward(Bytes32 incomingChannel, long incomingHtlc, Bytes32 outgoingChannel, long amountInMsat,
            long amountOutMsat, long resolvedMs) {
        public static Forward of(ForwardRecord forward) {
            return new Forward(forward.incoming().value(), forward.htlcId(), forward.outgoing().value(),
                    forward.amountInMsat(), forward.amountOutMsat(), forward.resolvedAtMs());
        }

        public long feeMsat() {
            return amountInMsat - amountOutMsat;
        }
    }

    /** Sums over a span of time. */
    public record Totals(long forwards, long amountInMsat, long amountOutMsat) {
        private Totals and(Totals other) {
            return new Totals(forwards + other.forwards, amountInMsat + other.amountInMsat,
                    amountOutMsat + other.amountOutMsat);
        }

        public long feeMsat() {
            return amountInMsat - amountOutMsat;
        }
    }

    /**
     * What one channel has carried in a span of time, one way.
     *
     * @param incoming whether the forwards came by it; else they went by it
     * @param feeMsat  that these forwards have brought
     */
    public record Flow(Bytes32 channel, boolean incoming, long forwards, long amountMsat, long feeMsat) {
    }

    /** From when on forwards are kept, and up to when they were read. */
    public record Span(long keptFromMs, long readToMs) {
        static Span read(ResultSet row) throws SQLException {
            return new Span(row.getLong(1), row.getLong(2));
        }
    }

    private final DataSource dataSource;
    private final HistoryPlaces places = new HistoryPlaces();
    /** By the number of the hour since 1970. Nothing comes into them any more. */
    private final Map<Long, Totals> hours = new ConcurrentHashMap<>();

    public ForwardingHistory(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    /** Adds what is not there yet: the same forwards may be reported again after a crash. */
    public void insert(List<Forward> forwards) throws SQLException {
        for (int from = 0; from < forwards.size(); from += BATCH) {
            List<Forward> batch = forwards.subList(from, Math.min(from + BATCH, forwards.size()));
            Sql.transaction(dataSource, connection -> {
                Dialect dialect = Dialect.of(connection);
                // Who begins to read waits until these are there.
                Span span = Sql.query(connection, SPAN + dialect.keepRows(), Span::read).getFirst();
                try (PreparedStatement insert = connection.prepareStatement(dialect.insertIfAbsent(TABLE))) {
                    for (Forward forward : batch) {
                        if (forward.resolvedMs() >= span.keptFromMs()
                                || !HistoryRetention.wasDeleted(connection, forward)) {
                            bind(insert, forward, Math.max(forward.resolvedMs(), span.readToMs()));
                            insert.addBatch();
                        }
                    }
                    return insert.executeBatch();
                }
            });
        }
    }

    /** Before any process has run. */
    static void insert(Connection connection, List<Forward> forwards) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(Dialect.of(connection).insertIfAbsent(TABLE))) {
            for (Forward forward : forwards) {
                bind(insert, forward, forward.resolvedMs());
                insert.addBatch();
            }
            insert.executeBatch();
        }
    }

    private static void bind(PreparedStatement insert, Forward forward, long resolvedMs) throws SQLException {
        Sql.bind(insert, forward.incomingChannel().unsafeArray(), forward.incomingHtlc(),
                forward.outgoingChannel().unsafeArray(), forward.amountInMsat(), forward.amountOutMsat(), resolvedMs);
    }

    /**
     * Forwards in the order of their time, as lnd's ForwardingHistory pages them. What was once in a span that lies in
     * the past stays all that is in it; in one that goes on, more comes at its end only.
     *
     * @param wantedFromMs inclusive; the span begins later where {@link HistoryRetention} keeps less
     * @param toMs   exclusive
     * @param offset how many forwards of that span to skip
     * @param limit  1 to {@link #MAX_LIMIT}
     */
    public List<Forward> page(long wantedFromMs, long toMs, long offset, int limit) throws SQLException {
        Sql.requireLimit(limit, MAX_LIMIT);
        long fromMs = Math.max(wantedFromMs, readTo(toMs).keptFromMs());
        Place before = places.before(fromMs, offset);
        List<Long> numbers = new ArrayList<>();
        // The inner query touches the index only, so that a deep offset does not read the rows it skips.
        List<Forward> page = Sql.query(dataSource, "SELECT " + COLUMNS + ", at_number FROM (SELECT "
                + "resolved_ms AS at_ms, number AS at_number FROM forwarding WHERE resolved_ms >= ? "
                + "AND resolved_ms < ? AND (resolved_ms > ? OR number > ?) ORDER BY resolved_ms, number "
                + "OFFSET ? ROWS FETCH NEXT ? ROWS ONLY) AS page "
                + "JOIN forwarding ON resolved_ms = at_ms AND number = at_number ORDER BY at_ms, at_number",
                row -> {
                    numbers.add(row.getLong("at_number"));
                    return read(row);
                }, before.atMs(), toMs, before.atMs(), before.number(), offset - before.count(), limit);
        if (!page.isEmpty()) {
            places.add(new Place(fromMs, offset, page.getFirst().resolvedMs(), numbers.getFirst() - 1));
            places.add(new Place(fromMs, offset + page.size(), page.getLast().resolvedMs(), numbers.getLast()));
        }
        return page;
    }

    /**
     * The same of those that came and went by certain channels. Reads the span from its beginning.
     *
     * @param incoming our references of the channels; empty: any. Likewise {@code outgoing}
     */
    public List<Forward> page(long fromMs, long toMs, long offset, int limit, List<Bytes32> incoming,
            List<Bytes32> outgoing) throws SQLException {
        if (incoming.isEmpty() && outgoing.isEmpty()) {
            return page(fromMs, toMs, offset, limit);
        }
        Sql.requireLimit(limit, MAX_LIMIT);
        List<Object> parameters = new ArrayList<>(List.of(Math.max(fromMs, readTo(toMs).keptFromMs()), toMs));
        Stream.concat(incoming.stream(), outgoing.stream()).map(Bytes32::unsafeArray).forEach(parameters::add);
        parameters.addAll(List.of(offset, limit));
        return Sql.query(dataSource, "SELECT " + COLUMNS + " FROM forwarding WHERE resolved_ms >= ? AND resolved_ms < ?"
                + among("incoming_channel", incoming) + among("outgoing_channel", outgoing)
                + " ORDER BY resolved_ms, number OFFSET ? ROWS FETCH NEXT ? ROWS ONLY", ForwardingHistory::read,
                parameters.toArray());
    }

    private static String among(String column, List<Bytes32> channels) {
        return channels.isEmpty() ? "" : " AND " + column + " IN (?" + ", ?".repeat(channels.size() - 1) + ")";
    }

    /** From now on nothing is stored before {@code toMs}, as far as that is not in the future. */
    public Span readTo(long toMs) throws SQLException {
        return Sql.transaction(dataSource, connection -> {
            // First wait for those who store, then look at what they have stored: clocks of processes differ.
            Sql.query(connection, SPAN + "FOR UPDATE", Span::read);
            Sql.update(connection, "UPDATE forwarding_read SET to_ms = GREATEST(to_ms, LEAST(?, GREATEST(?, "
                    + "(SELECT COALESCE(MAX(resolved_ms), 0) FROM forwarding)))) WHERE id = 1", toMs,
                    System.currentTimeMillis());
            return Sql.query(connection, SPAN, Span::read).getFirst();
        });
    }

    /** The time of the forward that has so many before it from {@code fromMs} on, kept or not. */
    public Optional<Long> timeAfter(long fromMs, int forwards) throws SQLException {
        return Sql.query(dataSource, "SELECT resolved_ms FROM forwarding WHERE resolved_ms >= ? ORDER BY resolved_ms "
                + "OFFSET ? ROWS FETCH NEXT 1 ROW ONLY", row -> row.getLong(1), fromMs, forwards).stream().findFirst();
    }

    /** All of a span that {@link #timeAfter} has found to be short, kept or not. */
    public List<Forward> between(long fromMs, long toMs) throws SQLException {
        return Sql.query(dataSource, "SELECT " + COLUMNS + " FROM forwarding WHERE resolved_ms >= ? "
                + "AND resolved_ms < ? ORDER BY resolved_ms, number", ForwardingHistory::read, fromMs, toMs);
    }

    /** The newest first. */
    public List<Forward> latest(int forwards) throws SQLException {
        return Sql.query(dataSource, "SELECT " + COLUMNS + " FROM forwarding WHERE resolved_ms >= ? "
                + "ORDER BY resolved_ms DESC, number DESC FETCH FIRST ? ROWS ONLY", ForwardingHistory::read,
                new HistoryRetention(dataSource).keptFromMs(), forwards);
    }

    /** The channels over which the last so many forwards came and went. */
    public Set<Bytes32> latelyBusy(int forwards) throws SQLException {
        Set<Bytes32> channels = new HashSet<>();
        Sql.query(dataSource, "SELECT incoming_channel, outgoing_channel FROM forwarding "
                + "ORDER BY resolved_ms DESC, number DESC FETCH FIRST ? ROWS ONLY",
                row -> channels.add(Bytes32.wrap(row.getBytes(1))) | channels.add(Bytes32.wrap(row.getBytes(2))),
                forwards);
        return channels;
    }

    /**
     * Sums of those that are kept, from inclusive and to exclusive. A month may have ten millions, so hours that are
     * over are summed once each.
     */
    public Totals totals(long wantedFromMs, long toMs) throws SQLException {
        long fromMs = Math.max(wantedFromMs, new HistoryRetention(dataSource).keptFromMs());
        List<Long> ends = Sql.query(dataSource, "SELECT MIN(resolved_ms), MAX(resolved_ms) FROM forwarding "
                + "WHERE resolved_ms >= ? AND resolved_ms < ?", row -> List.of(row.getLong(1), row.getLong(2)),
                fromMs, toMs).getFirst();
        long firstHour = ends.getFirst() / HOUR_MS + 1;
        long lastHour = Math.min(ends.getLast(), System.currentTimeMillis()) / HOUR_MS;
        if (firstHour >= lastHour) {
            return sum(fromMs, toMs);
        }
        readTo(lastHour * HOUR_MS);
        Totals all = sum(fromMs, firstHour * HOUR_MS).and(sum(lastHour * HOUR_MS, toMs));
        for (long hour = firstHour; hour < lastHour; hour++) {
            Totals known = hours.get(hour);
            if (known == null) {
                known = sum(hour * HOUR_MS, (hour + 1) * HOUR_MS);
                hours.put(hour, known);
            }
            all = all.and(known);
        }
        return all;
    }

    private Totals sum(long fromMs, long toMs) throws SQLException {
        return Sql.query(dataSource, "SELECT COUNT(*), COALESCE(SUM(amount_in_msat), 0), "
                + "COALESCE(SUM(amount_out_msat), 0) FROM forwarding WHERE resolved_ms >= ? AND resolved_ms < ?",
                row -> new Totals(row.getLong(1), row.getBigDecimal(2).longValueExact(),
                        row.getBigDecimal(3).longValueExact()), fromMs, toMs).getFirst();
    }

    /** Each channel that carried anything, from {@code fromMs} inclusive to {@code toMs} exclusive. */
    public List<Flow> flows(long fromMs, long toMs) throws SQLException {
        List<Flow> flows = new ArrayList<>(flows("incoming_channel", "amount_in_msat", true, fromMs, toMs));
        flows.addAll(flows("outgoing_channel", "amount_out_msat", false, fromMs, toMs));
        return List.copyOf(flows);
    }

    /** The same, and nothing is stored in that span afterwards: who goes on from its end counts each forward once. */
    public List<Flow> finalFlows(long fromMs, long toMs) throws SQLException {
        readTo(toMs);
        return flows(fromMs, toMs);
    }

    private List<Flow> flows(String channel, String amount, boolean incoming, long fromMs, long toMs)
            throws SQLException {
        return Sql.query(dataSource, "SELECT " + channel + ", COUNT(*), SUM(" + amount + "), "
                + "SUM(amount_in_msat - amount_out_msat) FROM forwarding WHERE resolved_ms >= ? AND resolved_ms < ? "
                + "GROUP BY " + channel, row -> new Flow(Bytes32.wrap(row.getBytes(1)), incoming, row.getLong(2),
                        row.getBigDecimal(3).longValueExact(), row.getBigDecimal(4).longValueExact()), fromMs, toMs);
    }

    private static Forward read(ResultSet row) throws SQLException {
        return new Forward(Bytes32.wrap(row.getBytes(1)), row.getLong(2), Bytes32.wrap(row.getBytes(3)),
                row.getLong(4), row.getLong(5), row.getLong(6));
    }
}
