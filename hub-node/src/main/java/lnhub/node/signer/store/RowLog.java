package lnhub.node.signer.store;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import lnhub.protocol.signer.rules.Row;
import lnhub.protocol.units.Bytes;

/**
 * The table {@code signer_log}, in which the last row of each key counts. A snapshot appends every current row once
 * more, a few with each commit, and then deletes the records from before its start. So no commit is long, and a crash
 * at any point leaves a complete log. It is of no use after a failed commit.
 */
final class RowLog {
    private static final int SNAPSHOT_ROWS_PER_COMMIT = 64;
    private static final int DELETED_RECORDS_PER_COMMIT = 256;
    /** The log grows to this multiple of its last snapshot before the next one starts. */
    private static final int GROWTH = 4;
    /** For its key and map entries, which are most of a small row's memory. */
    private static final int BYTES_PER_ROW = 64;

    private final long minBytes;
    private final Map<Object, Sized> current = new HashMap<>();
    private volatile long stateBytes;
    /** Of each record in the table, oldest first. */
    private final Deque<Stored> records = new ArrayDeque<>();
    private long bytes;
    private long snapshotBytes;
    /** The keys that the snapshot has yet to append. */
    private final SequencedSet<Object> remaining = new LinkedHashSet<>();
    /** The version at which the last snapshot has started. */
    private long snapshotVersion;
    private boolean snapshotting;

    private record Sized(Row row, int bytes) {
    }

    private record Stored(long version, int bytes) {
    }

    interface Progress {
        void recordRead() throws SQLException;
    }

    /** @param minBytes below this size the log needs no snapshot */
    RowLog(long minBytes) {
        this.minBytes = minBytes;
    }

    /** With one statement, so that it sees one state also while another process writes. */
    List<Row> read(Session session, Progress progress) throws SQLException {
        session.query(record -> {
            byte[] data = record.getBytes(2);
            LogRecord.CODEC.decode(data).rows().forEach(row -> remember(LogRecord.ROW.decode(row.unsafeArray()), row));
            progress.recordRead();
            return new Stored(record.getLong(1), data.length);
        }, "SELECT version, data FROM signer_log ORDER BY version").forEach(this::count);
        return current.values().stream().map(Sized::row).toList();
    }

    void append(Session session, long version, List<Row> changed) {
        if (!snapshotting && bytes > Math.max(minBytes, GROWTH * snapshotBytes)) {
            snapshotting = true;
            snapshotVersion = version;
            snapshotBytes = 0;
            remaining.addAll(current.keySet());
        }
        Map<Object, Row> rows = new LinkedHashMap<>();
        changed.forEach(row -> rows.put(row.key(), row));
        
        rows.keySet().forEach(remaining::remove);
        boolean appendsSnapshot = snapshotting && (!remaining.isEmpty() || version == snapshotVersion);
        for (int i = 0; i < SNAPSHOT_ROWS_PER_COMMIT && !remaining.isEmpty(); i++) {
            Object key = remaining.removeFirst();
            rows.put(key, current.get(key).row);
        }
        if (!rows.isEmpty()) {
            List<Bytes> encoded = new ArrayList<>();
            for (Row row : rows.values()) {
                encoded.add(Bytes.wrap(LogRecord.ROW.encode(row)));
                remember(row, encoded.getLast());
            }
            byte[] data = LogRecord.CODEC.encode(new LogRecord(encoded));
            session.defer("INSERT INTO signer_log (version, data) VALUES (?, ?)", version, data);
            count(new Stored(version, data.length));
            snapshotBytes += appendsSnapshot ? data.length : 0;
        }
        if (snapshotting && remaining.isEmpty()) {
            deleteOldest(session);
        }
    }

    /** In order, so that a row is never left without the later one that deletes it. */
    private void deleteOldest(Session session) {
        long from = records.isEmpty() ? 0 : records.getFirst().version;
        long to = 0;
        for (int i = 0; i < DELETED_RECORDS_PER_COMMIT && hasSuperseded(); i++) {
            Stored oldest = records.removeFirst();
            bytes -= oldest.bytes;
            to = oldest.version;
        }
        session.defer("DELETE FROM signer_log WHERE version BETWEEN ? AND ?", from, to);
        snapshotting = hasSuperseded();
    }

    private boolean hasSuperseded() {
        return !records.isEmpty() && records.getFirst().version < snapshotVersion;
    }

    private void remember(Row row, Bytes encoded) {
        int size = row.isEmpty() ? 0 : encoded.length() + BYTES_PER_ROW;
        Sized before = row.isEmpty() ? current.remove(row.key()) : current.put(row.key(), new Sized(row, size));
        stateBytes += size - (before == null ? 0 : before.bytes);
    }

    /** Of the current rows. Any thread may ask. */
    long stateBytes() {
        return stateBytes;
    }

    private void count(Stored record) {
        records.add(record);
        bytes += record.bytes;
    }
}
