package lnhub.node.signer.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.rules.Row;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;

/**
 * The signer's durable state. After any exception it must be closed, since its last commit may or may not have
 * happened. One thread uses it, and one more may call {@link #revokedHtlcs}.
 */
public final class SignerStore implements AutoCloseable {
    private static final long MIN_LOG_BYTES = 8 << 20;
    private static final List<String> SCHEMA = List.of(
            "CREATE TABLE IF NOT EXISTS signer_log (version BIGINT PRIMARY KEY, data BYTEA NOT NULL)",
            "CREATE TABLE IF NOT EXISTS signer_revoked_htlcs (channel BYTEA NOT NULL, first_number BIGINT NOT NULL,"
                    + " last_number BIGINT NOT NULL, data BYTEA NOT NULL)",
            "CREATE INDEX IF NOT EXISTS signer_revoked_htlcs_by_channel ON signer_revoked_htlcs (channel)",
            "CREATE TABLE IF NOT EXISTS signer_lease (id INT PRIMARY KEY, owner VARCHAR NOT NULL, format INT NOT NULL,"
                    + " holder BIGINT NOT NULL, version BIGINT NOT NULL)");

    private final Database database;
    private final Lease lease;
    private final RowLog log;
    private final Session writer;

    /**
     * Creates the tables in an empty database.
     *
     * @throws IllegalStateException if the database is another node's, or in another format
     */
    public SignerStore(Database database, PublicKey nodeId, String network, Lease lease) throws SQLException {
        this(database, nodeId, network, lease, MIN_LOG_BYTES);
    }

    SignerStore(Database database, PublicKey nodeId, String network, Lease lease, long minLogBytes)
            throws SQLException {
        this.database = database;
        this.lease = lease;
        this.log = new RowLog(minLogBytes);
        this.writer = new Session(database);
        try {
            claim("node " + nodeId + " on " + network.toLowerCase(Locale.ROOT));
        } catch (SQLException | RuntimeException e) {
            writer.close();
            throw e;
        }
        lease.connected();
    }

    private void claim(String owner) throws SQLException {
        // CREATE INDEX would wait for the lock of a frozen writer, even if the index exists.
        if (!writer.hasTable("signer_lease")) {
            for (String statement : SCHEMA) {
                writer.update(statement);
            }
            if (writer.isPostgresql()) {
                // Keys and hashes do not compress, and trying would be much of a commit's cost.
                writer.update("ALTER TABLE signer_log ALTER data SET STORAGE EXTERNAL");
            }
        }
        writer.update("INSERT INTO signer_lease (id, owner, format, holder, version) SELECT 1, ?, ?, ?, 0"
                + " WHERE NOT EXISTS (SELECT 1 FROM signer_lease)", owner, LogRecord.FORMAT, Lease.NOBODY);
        writer.commit();
        String found = writer.query(row -> row.getString(1) + " in format " + row.getInt(2),
                "SELECT owner, format FROM signer_lease").getFirst();
        String expected = owner + " in format " + LogRecord.FORMAT;
        if (!found.equals(expected)) {
            throw new IllegalStateException("the database " + database + " is that of " + found
                    + ", and this signer needs that of " + expected);
        }
    }

    /** Whether this process may write now. A standby asks a few times a second. */
    public boolean tryAcquire() throws SQLException {
        return lease.tryAcquire(writer);
    }

    /** Once, after {@link #tryAcquire}. It keeps the lease however long it takes. */
    public List<Row> load() throws SQLException {
        try (Session reader = new Session(database)) {
            return log.read(reader, () -> {
                if (lease.isHeartbeatDue()) {
                    lease.fence(writer);
                    lease.commit(writer);
                }
            });
        }
    }

    /** The committed rows, without the lease: an active signer is not disturbed. */
    public List<Row> peek() throws SQLException {
        return new RowLog(MIN_LOG_BYTES).read(writer, () -> { });
    }

    /** All or nothing, and only while no other process has taken over. Without rows it just renews the lease. */
    public void commit(List<Row> rows) throws SQLException {
        List<Row> logged = new ArrayList<>();
        List<Object[]> revoked = new ArrayList<>();
        List<Object[]> forgotten = new ArrayList<>();
        for (Row row : rows) {
            if (row instanceof Row.RevokedHtlcs(ChannelRef ref, List<RevokedHtlc> htlcs)) {
                revoked.add(new Object[] {ref.value().toArray(),
                    htlcs.stream().mapToLong(RevokedHtlc::firstNumber).min().orElse(0),
                    htlcs.stream().mapToLong(RevokedHtlc::lastNumber).max().orElse(0),
                    RevokedHtlc.encode(htlcs).unsafeArray()});
            } else {
                logged.add(row);
            }
            if (row instanceof Row.Forgotten(ChannelRef ref)) {
                forgotten.add(new Object[] {ref.value().toArray()});
            }
        }
        writer.updateEach("INSERT INTO signer_revoked_htlcs (channel, first_number, last_number, data)"
                + " VALUES (?, ?, ?, ?)", revoked);
        writer.updateEach("DELETE FROM signer_revoked_htlcs WHERE channel = ?", forgotten);
        log.append(writer, lease.fence(writer), logged);
        lease.commit(writer);
    }

    /** The committed ones that were in this commitment of the peer's. Only a breach asks, so it connects anew. */
    public List<RevokedHtlc> revokedHtlcs(ChannelRef ref, long number) throws SQLException {
        try (Session reader = new Session(database)) {
            return reader.query(row -> RevokedHtlc.decode(Bytes.wrap(row.getBytes(1))),
                            "SELECT data FROM signer_revoked_htlcs WHERE channel = ? AND first_number <= ?"
                                    + " AND last_number >= ?", ref.value().toArray(), number, number)
                    .stream().flatMap(List::stream).filter(htlc -> htlc.isIn(number)).toList();
        }
    }

    /** Of the rows that are kept in memory, encoded. Any thread may ask. */
    public long stateBytes() {
        return log.stateBytes();
    }

    /** For a clean stop of the holder. */
    public void release() throws SQLException {
        lease.release(writer);
    }

    @Override
    public void close() throws SQLException {
        writer.close();
    }
}
