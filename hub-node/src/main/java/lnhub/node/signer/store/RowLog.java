package lnhub.node.signer.store;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import lnhub.protocol.signer.rules.Row;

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

    private final long minBytes;
    private final Map<Object, Row> current = new HashMap<>();
    /** Of each record in the table, oldest first. */
    private final Deque<Stored> records = new ArrayDeque<>();
    private long bytes;
    private long snapshotBytes;
    /** The keys that the snapshot has yet to append. */
    private final SequencedSet<Object> remaining = new LinkedHashSet<>();
    /** The version at which the last snapshot has started. */
    private long snapshotVersion;
    private boolean snapshotting;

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
            LogRecord.CODEC.decode(data).rows().forEach(this::remember);
            progress.recordRead();
            return new Stored(record.getLong(1), data.length);
        }, "SELECT version, data FROM signer_log ORDER BY version").forEach(this::count);
        return List.copyOf(current.values());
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
        rows.values().forEach(this::remember);
        rows.keySet().forEach(remaining::remove);
        boolean appendsSnapshot = snapshotting && (!remaining.isEmpty() || version == snapshotVersion);
        for (int i = 0; i < SNAPSHOT_ROWS_PER_COMMIT && !remaining.isEmpty(); i++) {
            Object key = remaining.removeFirst();
            rows.put(key, current.get(key));
        }
        if (!rows.isEmpty()) {
            byte[] data = LogRecord.CODEC.encode(new LogRecord(List.copyOf(rows.values())));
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

    private void remember(Row row) {
        current.compute(row.key(), (_, _) -> row.isEmpty() ? null : row);
    }

    private void count(Stored record) {
        records.add(record);
        bytes += record.bytes;
    }
}
