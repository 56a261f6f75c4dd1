package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import lnhub.protocol.books.HtlcName;
import lnhub.protocol.books.OpenHtlc;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** The HTLCs that channels had in flight at their close, and which of them the books have as paid. */
public final class BookHtlcs {
    private static final Table TABLE = Table.of("book_htlc", "channel VARBINARY(32), subject VARBINARY(32), "
            + "number BIGINT, msat BIGINT, unearned_channel VARBINARY(32), unearned_msat BIGINT, paid BOOLEAN",
            "channel", "subject", "number");
    /** Of an HTLC h: its forward is in the history, or an entry for it changes its channel's account. */
    private static final String IS_PAID = """
            (EXISTS (SELECT 1 FROM forwarding WHERE incoming_channel = h.subject AND incoming_htlc = h.number)
            OR EXISTS (SELECT 1 FROM book_entry WHERE htlc_subject = h.subject AND htlc_number = h.number
              AND h.channel IN (from_account, to_account)))
            """;

    private final DataSource dataSource;

    public BookHtlcs(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    /** A closed channel's HTLCs stay the same ones, so none is removed. */
    static void put(Connection connection, ChannelRef channel, List<OpenHtlc> htlcs) throws SQLException {
        Map<OpenHtlc, Boolean> old = of(connection, channel);
        Set<HtlcName> paid = paid(old);
        Sql.batch(connection, Dialect.of(connection).put(TABLE),
                htlcs.stream().filter(htlc -> !old.containsKey(htlc)).toList(),
                htlc -> Arrays.asList(channel.value().unsafeArray(), htlc.name().subject().unsafeArray(),
                        htlc.name().number(), htlc.msat(),
                        htlc.unearned().map(out -> out.channel().value().unsafeArray()).orElse(null),
                        htlc.unearned().map(OpenHtlc.Outgoing::msat).orElse(0L), paid.contains(htlc.name())));
    }

    /** Each with whether it is paid. */
    static Map<OpenHtlc, Boolean> of(Connection connection, ChannelRef channel) throws SQLException {
        Map<OpenHtlc, Boolean> htlcs = new LinkedHashMap<>();
        Sql.query(connection, "SELECT " + TABLE.list() + " FROM book_htlc WHERE channel = ? ORDER BY subject, number",
                row -> {
                    long unearnedMsat = row.getLong(6);
                    return Map.entry(new OpenHtlc(new HtlcName(Bytes32.wrap(row.getBytes(2)), row.getLong(3)),
                            row.getLong(4), Optional.ofNullable(row.getBytes(5)).map(out ->
                                    new OpenHtlc.Outgoing(new ChannelRef(Bytes32.wrap(out)), unearnedMsat))),
                            row.getBoolean(7));
                }, channel.value().unsafeArray()).forEach(each -> htlcs.put(each.getKey(), each.getValue()));
        return htlcs;
    }

    static Set<HtlcName> paid(Map<OpenHtlc, Boolean> htlcs) {
        return htlcs.keySet().stream().filter(htlcs::get).map(OpenHtlc::name).collect(Collectors.toSet());
    }

    /** The channels of those that were paid since the last call are booked again. @return whether there were any */
    public boolean markPaid() throws SQLException {
        List<List<Object>> keys = Sql.query(dataSource, "SELECT channel, subject, number FROM book_htlc AS h "
                + "WHERE paid = FALSE AND " + IS_PAID,
                row -> List.of(row.getBytes(1), row.getBytes(2), row.getLong(3)));
        for (List<Object> key : keys) {
            Sql.transaction(dataSource, connection -> {
                BookBacklog.add(connection, BookSource.Kind.CHANNEL, Bytes32.wrap((byte[]) key.getFirst()));
                return Sql.update(connection, "UPDATE book_htlc SET paid = TRUE WHERE channel = ? AND subject = ? "
                        + "AND number = ?", key.toArray());
            });
        }
        return !keys.isEmpty();
    }

    /** Of any HTLC, also on an open channel. */
    public boolean isPaid(ChannelRef channel, HtlcName htlc) throws SQLException {
        return !Sql.query(dataSource, "SELECT 1 FROM (SELECT CAST(? AS BYTEA) AS channel, CAST(? AS BYTEA) AS subject, "
                        + "CAST(? AS BIGINT) AS number) AS h WHERE " + IS_PAID + " OR EXISTS (SELECT 1 "
                        + "FROM book_htlc AS b WHERE b.channel = h.channel AND b.subject = h.subject "
                        + "AND b.number = h.number AND b.paid)",
                _ -> true, channel.value().unsafeArray(), htlc.subject().unsafeArray(), htlc.number()).isEmpty();
    }

    public boolean wasInFlight(ChannelRef channel, HtlcName htlc) throws SQLException {
        return !Sql.query(dataSource, "SELECT 1 FROM book_htlc WHERE channel = ? AND subject = ? AND number = ?",
                _ -> true, channel.value().unsafeArray(), htlc.subject().unsafeArray(), htlc.number()).isEmpty();
    }
}
