package lnhub.persistence.tables;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import lnhub.protocol.books.ChannelAccount;
import lnhub.protocol.books.ChannelLabel;
import lnhub.protocol.books.EntryKind;
import lnhub.protocol.books.HtlcName;
import lnhub.protocol.books.OpenHtlc;
import lnhub.protocol.books.Remainder;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/** Each channel's {@link ChannelAccount}, as it was at the channel's latest change. */
public final class BookChannels {
    private static final long BLOCK_MS = 600_000;
    private static final Table TABLE = Table.of("book_channel", "channel VARBINARY(32), revision BIGINT, "
            + "digest VARBINARY(32), funding_txid VARBINARY(32), funding_index INTEGER, peer VARBINARY(33), "
            + "short_channel_id BIGINT, capacity_sat BIGINT, ended BOOLEAN, "
            + "remainder_kind VARCHAR(32), remainder_height INTEGER, remainder_msat BIGINT, limbo_msat BIGINT, "
            + "at_ms BIGINT", "channel");
    private static final Table FORMER_IDS = Table.of("book_former_id", "channel VARBINARY(32), short_channel_id BIGINT",
            "channel", "short_channel_id");

    private final DataSource dataSource;

    /** The chain's tip at some moment. It gives an estimate of a block's time, for when the chain lacks the block. */
    public record Now(long ms, int height) {
        long timeOf(int earlier) {
            return earlier == 0 ? ms : Math.max(0, ms - Math.max(0, height - earlier) * BLOCK_MS);
        }
    }

    /** @param digest of the account, to tell cheaply whether it has changed */
    public record Summary(ChannelLabel label, Bytes32 digest, boolean ended) {
        public boolean has(ChannelAccount account) {
            return digest.equals(BookChannels.digest(account));
        }
    }

    /** @param atMs of the close */
    public record Close(Remainder remainder, boolean ended, Set<HtlcName> paid, long atMs) {
    }

    public BookChannels(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    /** A release that prints an account differently only writes each one again. */
    private static Bytes32 digest(ChannelAccount account) {
        return Hashes.sha256(account.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Replaces what is stored, unless that has a newer revision. */
    public void put(ChannelAccount account, long revision, boolean ended, Now now) throws SQLException {
        byte[] channel = account.ref().value().unsafeArray();
        Collection<Summary> before = summaries("WHERE channel = ? AND ended = FALSE", channel).values();
        if (!ended && before.stream().anyMatch(stored -> stored.has(account))) {
            return;
        }
        Optional<ShortChannelId> formerId = before.stream().map(stored -> stored.label().id())
                .filter(id -> !id.equals(account.label().id())).flatMap(Optional::stream).findFirst();
        Optional<Remainder> remainder = account.remainder();
        int height = remainder.map(Remainder::height).orElse(0);
        Sql.transaction(dataSource, connection -> {
            long atMs = Sql.query(connection, "SELECT at_ms FROM book_channel WHERE channel = ? "
                            + "AND remainder_height = ? AND remainder_height > 0", row -> row.getLong(1), channel,
                    height).stream().findFirst().orElse(now.timeOf(height));
            if (put(connection, account, revision, ended, atMs)) {
                if (formerId.isPresent()) {
                    Sql.insertIfAbsent(connection, FORMER_IDS, channel, formerId.get().value());
                }
                BookMovements.replace(connection, account, now::timeOf);
                BookHtlcs.put(connection, account.ref(), remainder.map(Remainder::htlcs).orElse(List.of()));
                BookBacklog.add(connection, BookSource.Kind.CHANNEL, account.ref().value());
            }
            return null;
        });
    }

    /** Without its movements and HTLCs. */
    static boolean put(Connection connection, ChannelAccount account, long revision, boolean ended, long atMs)
            throws SQLException {
        ChannelLabel label = account.label();
        Optional<Remainder> remainder = account.remainder();
        return Sql.put(connection, TABLE, account.ref().value().unsafeArray(), revision, digest(account).unsafeArray(),
                label.funding().txid().unsafeArray(), label.funding().index(), label.peer().unsafeArray(),
                label.id().map(ShortChannelId::value).orElse(null), label.capacitySat(), ended,
                remainder.map(rest -> rest.kind().name()).orElse(null), remainder.map(Remainder::height).orElse(0),
                remainder.map(Remainder::msat).orElse(0L), remainder.map(Remainder::limboMsat).orElse(0L), atMs);
    }

    /** For a channel whose last state is not known any more: the stored one is final. */
    public void end(ChannelRef channel, long revision) throws SQLException {
        Sql.transaction(dataSource, connection -> {
            if (Sql.update(connection, "UPDATE book_channel SET ended = TRUE, revision = ? WHERE channel = ? "
                    + "AND revision <= ? AND ended = FALSE", revision, channel.value().unsafeArray(), revision) == 1) {
                BookBacklog.add(connection, BookSource.Kind.CHANNEL, channel.value());
            }
            return null;
        });
    }

    public Map<ChannelRef, Summary> all() throws SQLException {
        return summaries("");
    }

    /** Of the channels whose id has changed, the lowest first. */
    public Map<ChannelRef, List<ShortChannelId>> formerIds() throws SQLException {
        return Sql.query(dataSource, "SELECT channel, short_channel_id FROM book_former_id ORDER BY short_channel_id",
                row -> Map.entry(new ChannelRef(Bytes32.wrap(row.getBytes(1))), new ShortChannelId(row.getLong(2))))
                .stream().collect(Collectors.groupingBy(Map.Entry::getKey,
                        Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    private Map<ChannelRef, Summary> summaries(String which, Object... parameters) throws SQLException {
        return Sql.query(dataSource, "SELECT channel, funding_txid, funding_index, peer, short_channel_id, "
                        + "capacity_sat, digest, ended FROM book_channel " + which,
                        row -> Map.entry(new ChannelRef(Bytes32.wrap(row.getBytes(1))), summary(row)), parameters)
                .stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static Summary summary(ResultSet row) throws SQLException {
        return new Summary(new ChannelLabel(PublicKey.wrap(row.getBytes(4)),
                Optional.ofNullable(row.getObject(5, Long.class)).map(ShortChannelId::new), funding(row),
                row.getLong(6)), Bytes32.wrap(row.getBytes(7)), row.getBoolean(8));
    }

    /** Empty while no block has the channel's close. */
    public Optional<Close> close(ChannelRef channel) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            Map<OpenHtlc, Boolean> htlcs = BookHtlcs.of(connection, channel);
            return Sql.query(connection, "SELECT remainder_kind, remainder_height, remainder_msat, limbo_msat, ended, "
                            + "at_ms FROM book_channel WHERE channel = ? AND remainder_kind IS NOT NULL",
                    row -> new Close(new Remainder(EntryKind.valueOf(row.getString(1)), row.getInt(2), row.getLong(3),
                            row.getLong(4), List.copyOf(htlcs.keySet())), row.getBoolean(5), BookHtlcs.paid(htlcs),
                            row.getLong(6)), channel.value().unsafeArray()).stream().findFirst();
        }
    }

    private static OutPoint funding(ResultSet row) throws SQLException {
        return new OutPoint(Bytes32.wrap(row.getBytes(2)), row.getInt(3));
    }
}
