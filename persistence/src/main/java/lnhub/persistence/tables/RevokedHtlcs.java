package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import javax.sql.DataSource;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * The HTLCs of revoked commitments, kept until their channel is closed and buried: without them the HTLC outputs of a
 * revoked commitment cannot be recognised, and so not be taken (BOLT 5, "Revoked Transaction Close Handling"). Records
 * of a channel are numbered from 0 and stored in chunks, one row each: with 64 records in a chunk, table and indexes
 * together take less than 50 bytes per HTLC on PostgreSQL, and 500 rows that are deleted are 32,000 HTLCs.
 */
public final class RevokedHtlcs {
    /** Records in one chunk, at most. */
    public static final int MAX_RECORDS = 1_024;
    /**
     * Chunks that may hold HTLCs of one commitment. It has at most 966 HTLCs (BOLT 2, max_accepted_htlcs), hence at
     * most as many chunks unless records claim many more commitments than their HTLC was in.
     */
    public static final int MAX_CHUNKS = 4_096;
    /** Rows that one transaction may delete. */
    public static final int MAX_SLICE = 10_000;

    private static final Table TABLE = Table.of("revoked_htlcs", "channel VARBINARY(32), first_index BIGINT, "
            + "lowest_number BIGINT, highest_number BIGINT, records VARBINARY(65536)", "channel", "first_index");
    private static final Table DROPPED = Table.of("revoked_dropped", "channel VARBINARY(32)", "channel");

    private final DataSource dataSource;

    public RevokedHtlcs(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    /**
     * Adds a chunk; the same one may be stored again. So may another under its index, and then both are kept: a write
     * can reach a standby that lacks the channel's record of it, and the peer may repeat its words in another order.
     * A record too many finds no output, and nothing tells which of the two writes is the late one.
     *
     * @param firstIndex the number of the first of the records in its channel
     * @param records    1 to {@link #MAX_RECORDS}
     * @throws IllegalStateException when that makes more than {@link #MAX_RECORDS} under one index
     */
    public void store(Bytes32 channel, long firstIndex, List<RevokedHtlc> records) throws SQLException {
        if (firstIndex < 0 || records.isEmpty() || records.size() > MAX_RECORDS) {
            throw new IllegalArgumentException(records.size() + " revoked HTLCs from index " + firstIndex
                    + "; allowed are 1 to " + MAX_RECORDS + " from 0 on");
        }
        // A repetition writes too: the row may not be on the synchronous standby yet, and only a write waits for that.
        Sql.transaction(dataSource, connection -> insert(connection, channel, firstIndex, records)
                || Sql.update(connection, "UPDATE revoked_htlcs SET lowest_number = lowest_number "
                        + "WHERE channel = ? AND first_index = ?", channel.unsafeArray(), firstIndex) == 1);
    }

    /** @return whether anything was added, and not there already */
    static boolean insert(Connection connection, Bytes32 channel, long firstIndex, List<RevokedHtlc> records)
            throws SQLException {
        if (Sql.insertIfAbsent(connection, TABLE, channel.unsafeArray(), firstIndex, lowest(records), highest(records),
                RevokedHtlc.encode(records).unsafeArray())) {
            return true;
        }
        // Nearly always it is a repetition, which changes nothing.
        if (chunk(connection, channel, firstIndex, "").containsAll(records)) {
            return false;
        }
        List<RevokedHtlc> both = Stream.concat(chunk(connection, channel, firstIndex, " FOR UPDATE").stream(),
                records.stream()).distinct().toList();
        if (both.size() > MAX_RECORDS) {
            throw new IllegalStateException("channel " + channel + " has too many other revoked HTLCs stored at index "
                    + firstIndex);
        }
        return replace(connection, channel, firstIndex, both);
    }

    private static boolean replace(Connection connection, Bytes32 channel, long firstIndex, List<RevokedHtlc> records)
            throws SQLException {
        return !records.isEmpty() && Sql.update(connection, "UPDATE revoked_htlcs SET lowest_number = ?, "
                + "highest_number = ?, records = ? WHERE channel = ? AND first_index = ?", lowest(records),
                highest(records), RevokedHtlc.encode(records).unsafeArray(), channel.unsafeArray(), firstIndex) == 1;
    }

    private static List<RevokedHtlc> chunk(Connection connection, Bytes32 channel, long firstIndex, String lock)
            throws SQLException {
        return Sql.query(connection, "SELECT records FROM revoked_htlcs WHERE channel = ? AND first_index = ?" + lock,
                row -> RevokedHtlc.decode(Bytes.wrap(row.getBytes(1))), channel.unsafeArray(), firstIndex)
                .stream().flatMap(List::stream).toList();
    }

    private static long lowest(List<RevokedHtlc> records) {
        return records.stream().mapToLong(RevokedHtlc::firstNumber).min().orElseThrow();
    }

    private static long highest(List<RevokedHtlc> records) {
        return records.stream().mapToLong(RevokedHtlc::lastNumber).max().orElseThrow();
    }

    /**
     * The stored HTLCs that one of the peer's commitments contained, in the order of their index.
     *
     * @throws IllegalStateException when more than {@link #MAX_CHUNKS} chunks may hold some
     */
    public List<RevokedHtlc> load(Bytes32 channel, long commitmentNumber) throws SQLException {
        List<List<RevokedHtlc>> chunks = Sql.query(dataSource, "SELECT records FROM revoked_htlcs WHERE channel = ? "
                + "AND lowest_number <= ? AND highest_number >= ? ORDER BY first_index FETCH FIRST ? ROWS ONLY",
                row -> RevokedHtlc.decode(Bytes.wrap(row.getBytes(1))).stream()
                        .filter(htlc -> htlc.isIn(commitmentNumber)).toList(),
                channel.unsafeArray(), commitmentNumber, commitmentNumber, MAX_CHUNKS + 1);
        if (chunks.size() > MAX_CHUNKS) {
            throw new IllegalStateException("more than " + MAX_CHUNKS + " chunks of channel " + channel
                    + " may hold HTLCs of commitment " + commitmentNumber);
        }
        List<RevokedHtlc> htlcs = new ArrayList<>();
        chunks.forEach(htlcs::addAll);
        return List.copyOf(htlcs);
    }

    /** One row. */
    public record Chunk(long firstIndex, List<RevokedHtlc> records) {
    }

    /** A channel's chunks from this index on, in order. @param limit rows, 1 to {@link #MAX_SLICE} */
    public List<Chunk> page(Bytes32 channel, long fromIndex, int limit) throws SQLException {
        Sql.requireLimit(limit, MAX_SLICE);
        return Sql.query(dataSource, "SELECT first_index, records FROM revoked_htlcs WHERE channel = ? "
                + "AND first_index >= ? ORDER BY first_index FETCH FIRST ? ROWS ONLY",
                row -> new Chunk(row.getLong(1), RevokedHtlc.decode(Bytes.wrap(row.getBytes(2)))),
                channel.unsafeArray(), fromIndex, limit);
    }

    /**
     * Deletes a slice of the HTLCs whose last commitment has a number below this one, in one transaction. A chunk that
     * has others too keeps those.
     *
     * @param limit rows, 1 to {@link #MAX_SLICE}
     * @param fromIndex 0, or what the slice before has returned
     * @return where to go on; empty when none is left
     */
    public OptionalLong prune(Bytes32 channel, long belowNumber, long fromIndex, int limit) throws SQLException {
        Sql.requireLimit(limit, MAX_SLICE);
        return Sql.transaction(dataSource, connection -> {
            List<long[]> rows = Sql.query(connection, "SELECT first_index, highest_number FROM revoked_htlcs "
                    + "WHERE channel = ? AND first_index >= ? AND lowest_number < ? ORDER BY first_index "
                    + "FETCH FIRST ? ROWS ONLY", row -> new long[] {row.getLong(1), row.getLong(2)},
                    channel.unsafeArray(), fromIndex, belowNumber, limit);
            if (rows.isEmpty()) {
                return OptionalLong.empty();
            }
            long lastIndex = rows.getLast()[0];
            Sql.update(connection, "DELETE FROM revoked_htlcs WHERE channel = ? AND first_index BETWEEN ? AND ? "
                    + "AND highest_number < ?", channel.unsafeArray(), fromIndex, lastIndex, belowNumber);
            for (long[] row : rows) {
                if (row[1] >= belowNumber) {
                    replace(connection, channel, row[0], chunk(connection, channel, row[0], " FOR UPDATE").stream()
                            .filter(htlc -> htlc.lastNumber() >= belowNumber).toList());
                }
            }
            return OptionalLong.of(lastIndex + 1);
        });
    }

    /** Nothing of this channel will be asked for or stored again; {@link #deleteSome} may have it. One small write. */
    public void forget(Bytes32 channel) throws SQLException {
        Sql.transaction(dataSource, connection -> Sql.insertIfAbsent(connection, DROPPED, channel.unsafeArray()));
    }

    /**
     * Deletes a slice of one forgotten channel, in one transaction.
     *
     * @param limit rows, 1 to {@link #MAX_SLICE}
     * @return whether something is left of any forgotten channel
     */
    public boolean deleteSome(int limit) throws SQLException {
        Sql.requireLimit(limit, MAX_SLICE);
        return Sql.transaction(dataSource, connection -> {
            List<byte[]> dropped = nextDropped(connection);
            if (dropped.isEmpty()) {
                return false;
            }
            deleteSlice(connection, dropped.getFirst(), limit);
            return !nextDropped(connection).isEmpty();
        });
    }

    private static List<byte[]> nextDropped(Connection connection) throws SQLException {
        return Sql.query(connection, "SELECT channel FROM revoked_dropped ORDER BY channel FETCH FIRST 1 ROW ONLY",
                row -> row.getBytes(1));
    }

    private static void deleteSlice(Connection connection, byte[] channel, int limit) throws SQLException {
        List<Long> beyond = Sql.query(connection, "SELECT first_index FROM revoked_htlcs WHERE channel = ? "
                + "ORDER BY first_index OFFSET ? ROWS FETCH NEXT 1 ROW ONLY", row -> row.getLong(1), channel, limit);
        long end = beyond.isEmpty() ? Long.MAX_VALUE : beyond.getFirst();
        Sql.update(connection, "DELETE FROM revoked_htlcs WHERE channel = ? AND first_index < ?", channel, end);
        if (beyond.isEmpty()) {
            Sql.update(connection, "DELETE FROM revoked_dropped WHERE channel = ?", channel);
        }
    }
}
