package lnhub.node.signer.store;

import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * One process's claim to be the only writer. The row of {@code signer_lease} has a version, which every transaction
 * raises by compare-and-set: a former holder's transaction finds another version, and fails. Time decides only when a
 * standby takes over, so no clock matters for safety. It outlives connections, and is for one thread.
 */
public final class Lease {
    /** The holder commits at least this often. */
    public static final Duration HEARTBEAT = Duration.ofMillis(500);
    /** A standby takes over when the version has not changed for so long. */
    public static final Duration TIMEOUT = Duration.ofSeconds(3);
    static final long NOBODY = 0;
    /** At another version it breaks NOT NULL, so that the commit which is sent along with it does not run. */
    private static final String FENCE = "UPDATE signer_lease SET version = CASE WHEN version = ? THEN version + 1 END";
    private static final String NOT_NULL_VIOLATION = "23502";
    /** A holder that froze in a transaction may have rows locked. */
    private static final String END_WRITERS = "SELECT pg_terminate_backend(pid) FROM pg_locks"
            + " WHERE relation IN ('signer_lease'::regclass, 'signer_revoked_htlcs'::regclass)"
            + " AND mode = 'RowExclusiveLock' AND granted"
            + " AND database = (SELECT oid FROM pg_database WHERE datname = current_database())"
            + " AND pid <> pg_backend_pid()";

    private final long holder = new SecureRandom().nextLong() | 1;
    private final LongSupplier nanos;
    /** The highest that we know to be committed. */
    private long version;
    private long changedAt;

    private record Current(long holder, long version) {
    }

    public Lease(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** After an outage the holder gets its time to come back. */
    void connected() {
        changedAt = nanos.getAsLong();
    }

    /** @throws SQLException also if the database has gone back in time: old states could be signed again */
    boolean tryAcquire(Session session) throws SQLException {
        Current current = session.query(row -> new Current(row.getLong(1), row.getLong(2)),
                "SELECT holder, version FROM signer_lease").getFirst();
        if (current.version < version) {
            throw new SQLException("the database has lost commits: it is at version " + current.version
                    + ", and was at " + version + ". Bring back the server that has them");
        }
        if (current.version > version) {
            version = current.version;
            changedAt = nanos.getAsLong();
        }
        if (current.holder != NOBODY && current.holder != holder && !hasPassed(TIMEOUT)) {
            return false;
        }
        if (session.isPostgresql()) {
            session.query(row -> row.getBoolean(1), END_WRITERS);
        }
        if (!raise(session, holder)) {
            session.commit();
            return false;
        }
        commit(session);
        return true;
    }

    /**
     * Each transaction needs this before its {@link #commit}.
     *
     * @return the version that it will have
     */
    long fence(Session session) {
        session.defer(FENCE, version);
        return version + 1;
    }

    void commit(Session session) throws SQLException {
        try {
            session.commit();
        } catch (SQLException e) {
            throw NOT_NULL_VIOLATION.equals(e.getSQLState()) ? new SQLException("another signer has taken over", e) : e;
        }
        version++;
        changedAt = nanos.getAsLong();
    }

    boolean isHeartbeatDue() {
        return hasPassed(HEARTBEAT);
    }

    /** Lets a standby take over at once. */
    void release(Session session) throws SQLException {
        if (raise(session, NOBODY)) {
            commit(session);
        }
    }

    private boolean raise(Session session, long next) throws SQLException {
        return session.update("UPDATE signer_lease SET holder = ?, version = version + 1 WHERE version = ?", next,
                version) == 1;
    }

    private boolean hasPassed(Duration time) {
        return nanos.getAsLong() - changedAt >= time.toNanos();
    }
}
