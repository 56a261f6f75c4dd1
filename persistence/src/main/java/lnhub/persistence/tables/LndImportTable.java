package lnhub.persistence.tables;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.protocol.books.ChannelAccount;
import lnhub.protocol.books.ChannelLabel;
import lnhub.protocol.books.Entry;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * How far the move from lnd has come. Its one row decides between a start and an undo, so that lnd and the hub never
 * both have the channels (ops/decisions/lnd-import.md).
 */
public final class LndImportTable {
    private static final Table TABLE = Table.of("lnd_import", "id INTEGER, import_id VARCHAR(64), state VARCHAR(16), "
            + "source VARCHAR, seed_id VARBINARY(33), node_alias VARCHAR(64), rgb_color INTEGER", "id");
    /** All that a {@link Writer} writes to. Until the first start they hold nothing else. */
    private static final List<String> IMPORTED =
            List.of("\"event_journal\"", "channel_directory", "channel_policy", "revoked_htlcs", "book_entry",
                    "book_sum", "book_channel", "key_family", "forwarding", "ledger_backlog");
    private static final String TRAFFIC = """
            SELECT channel, MIN(resolved_ms), MAX(resolved_ms), SUM(msat) FROM (
              SELECT incoming_channel AS channel, resolved_ms, amount_in_msat AS msat FROM forwarding
              UNION ALL SELECT outgoing_channel, resolved_ms, -amount_out_msat FROM forwarding) AS both_ways
            GROUP BY channel""";

    /** The names are stored. */
    public enum State {
        /** lnd may be disabled, and no channel is written. */
        BEGUN,
        /** lnd is disabled, and all channels are written. */
        READY,
        /** A process has started. This is final. */
        STARTED,
        /** The channels are deleted, and lnd may have them again. */
        UNDONE
    }

    /**
     * @param id also in the disabled database of lnd: it ties the two together
     * @param source where lnd's database was
     * @param seedId names the hub's seed, which the node id no longer does
     * @param alias lnd's; empty where it is not known, and then the colour is not either
     */
    public record Import(String id, State state, String source, PublicKey seedId, String alias, int rgbColor) {
    }

    /** The forwards of a channel. @param netMsat what they have added to our balance */
    public record Traffic(long firstMs, long lastMs, long netMsat) {
    }

    /** Writes all channels. */
    public interface Content {
        void write(Writer writer) throws SQLException, IOException;
    }

    /** The import's transaction. */
    public static final class Writer {
        private final Connection connection;

        private Writer(Connection connection) {
            this.connection = connection;
        }

        public void events(KryoCodec codec, List<JournalWriter.Row> rows) throws SQLException {
            JournalWriter.write(connection, codec, rows);
        }

        public void listing(ChannelDirectory.Listing listing) throws SQLException {
            ChannelDirectory.put(connection, listing);
        }

        public void policy(ChannelPolicies.Policy policy) throws SQLException {
            ChannelPolicies.put(connection, List.of(policy));
        }

        /** The first events of invoices. */
        public void invoices(KryoCodec codec, List<JournalWriter.Row> rows) throws SQLException {
            events(codec, rows);
            Sql.batch(connection, "INSERT INTO ledger_backlog (place, persistence_id, late) VALUES (?, ?, FALSE)",
                    IntStream.range(0, rows.size()).boxed().toList(), at -> List.of(at, rows.get(at).persistenceId()));
        }

        /** Adds those that are not there yet. */
        public void forwards(List<ForwardingHistory.Forward> forwards) throws SQLException {
            ForwardingHistory.insert(connection, forwards);
        }

        /** Of all that {@link #forwards} has added. */
        public Map<ChannelRef, Traffic> traffic() throws SQLException {
            return Sql.query(connection, TRAFFIC, row -> Map.entry(new ChannelRef(Bytes32.wrap(row.getBytes(1))),
                    new Traffic(row.getLong(2), row.getLong(3), row.getBigDecimal(4).longValueExact()))).stream()
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        }

        /** Names a channel that only the history has. */
        public void ended(ChannelRef channel, ChannelLabel label) throws SQLException {
            listing(new ChannelDirectory.Listing(channel.toHex(), 1, ChannelParams.channelId(label.funding()),
                    label.peer(), label.id(), label.capacitySat(), "Closed", true));
            BookChannels.put(connection, new ChannelAccount(channel, label, List.of(), Optional.empty(),
                    Optional.empty()), 1, true, 0);
        }

        /** Opens a channel's account in the books. */
        public void entries(ChannelRef channel, List<Entry> entries) throws SQLException {
            BookEntries.post(connection, List.of(new BookEntries.Posting(
                    BookSource.of(BookSource.Kind.IMPORT, channel.value()), entries, _ -> true)));
        }

        public void nextKeyIndex(int family, int index) throws SQLException {
            KeyFamilies.put(connection, family, index);
        }

        /** See {@link RevokedHtlcs#store}. */
        public void revoked(Bytes32 channel, long firstIndex, List<RevokedHtlc> records) throws SQLException {
            RevokedHtlcs.insert(connection, channel, firstIndex, records);
        }
    }

    private final DataSource dataSource;

    public LndImportTable(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    /** Also in a database that has no tables yet. */
    public Optional<Import> find() throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            return !Sql.exists(connection, TABLE) ? Optional.empty()
                    : Sql.query(connection, "SELECT " + TABLE.list() + " FROM lnd_import", row -> new Import(
                            row.getString(2), State.valueOf(row.getString(3)), row.getString(4),
                            PublicKey.wrap(row.getBytes(5)), row.getString(6), row.getInt(7))).stream().findFirst();
        }
    }

    /**
     * Also in the place of an import that has no channels here.
     *
     * @return false when one is there that has
     */
    public boolean add(Import row) throws SQLException {
        return Sql.transaction(dataSource, connection -> {
            Sql.update(connection, "DELETE FROM lnd_import WHERE state IN ('BEGUN', 'UNDONE')");
            return Sql.insertIfAbsent(connection, TABLE, 1, row.id, row.state.name(), row.source,
                    row.seedId.unsafeArray(), row.alias, row.rgbColor);
        });
    }

    /**
     * Writes all channels or none.
     *
     * @return false when this import is not {@link State#BEGUN}
     */
    public boolean complete(String id, Content content) throws SQLException, IOException {
        try {
            return Sql.transaction(dataSource, connection -> {
                boolean begun = change(connection, id, State.READY, State.BEGUN);
                try {
                    if (begun) {
                        content.write(new Writer(connection));
                    }
                } catch (IOException unreadable) {
                    throw new UncheckedIOException(unreadable);
                }
                return begun;
            });
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
    }

    /** @return false unless the import is complete */
    public boolean start(String id) throws SQLException {
        return Sql.transaction(dataSource, connection -> change(connection, id, State.STARTED, State.READY,
                State.STARTED));
    }

    /** Safe to repeat. @return false when a process has started */
    public boolean undo(String id) throws SQLException {
        return Sql.transaction(dataSource, connection -> {
            boolean undone = change(connection, id, State.UNDONE, State.BEGUN, State.READY, State.UNDONE);
            for (String table : undone ? IMPORTED : List.<String>of()) {
                Sql.update(connection, "DELETE FROM " + table);
            }
            return undone;
        });
    }

    /** Writes also where the state is {@code to} already: only a write waits for the synchronous standby. */
    private static boolean change(Connection connection, String id, State to, State... from) throws SQLException {
        String states = Stream.of(from).map(state -> "'" + state + "'").collect(Collectors.joining(", "));
        return Sql.update(connection, "UPDATE lnd_import SET state = ? WHERE import_id = ? AND state IN (" + states
                + ")", to.name(), id) == 1;
    }
}
