package lnhub.node.lnd.store;

import java.io.IOException;
import java.sql.Connection;
import java.util.Optional;

/** A snapshot of an lnd's database, on any backend. It and its buckets are for one thread, until it is closed. */
public final class LndDatabase implements AutoCloseable {
    private final String description;
    private final boolean locked;
    private final Resources resources = new Resources();
    private final Store store;

    private LndDatabase(LndFolder folder, boolean locked) throws IOException {
        this.description = folder.describe();
        this.locked = locked;
        try {
            store = folder.open(locked, resources);
            if (store.tombstone().isPresent() && disabledBy().isEmpty()) {
                throw new IOException(description + " has a tombstone: lnd's data was migrated to another database,"
                        + " and this one is out of date. Set db.backend in lnd.conf to the one that lnd used last");
            }
        } catch (IOException | RuntimeException failed) {
            try (resources) {
                throw failed;
            }
        }
    }

    /** Changes no file and leaves none behind. On SQLite and PostgreSQL lnd may be running; on bbolt it may not. */
    public static LndDatabase read(LndFolder folder) throws IOException {
        return new LndDatabase(folder, false);
    }

    /**
     * Keeps lnd from starting until this is closed, and is refused while lnd is running. Meanwhile this process must
     * not open lnd's SQLite files in another way: closing any descriptor of a file ends its fcntl(2) locks.
     */
    public static LndDatabase lock(LndFolder folder) throws IOException {
        return new LndDatabase(folder, true);
    }

    /** The root of channel.db or channeldb_kv. */
    public Bucket channels() {
        return store.channels();
    }

    /** The root of wallet.db or walletdb_kv. */
    public Optional<Bucket> wallet() {
        return store.wallet();
    }

    /**
     * Where lnd's native SQL tables are, if it has any: lnd.sqlite, or the PostgreSQL database. The connection is
     * not the caller's to close or commit. On PostgreSQL a failed statement ends the snapshot, so ask the metadata
     * whether a table exists.
     */
    public Optional<Connection> nativeSql() {
        return store.nativeSql();
    }

    /** The same for the tables of a native SQL wallet: wallet.sqlite, or the PostgreSQL database. */
    public Optional<Connection> walletSql() {
        return store.walletSql();
    }

    /** The file or the server's database, without a password. */
    public String describe() {
        return description;
    }

    /** The id of the import that has disabled this database. */
    public Optional<String> disabledBy() throws IOException {
        return store.tombstone().flatMap(Tombstone::importId);
    }

    /**
     * Makes lnd refuse this database, atomically and durably. It can be repeated, and reading goes on working.
     *
     * @param importId 1 to 128 printable ASCII characters without a space
     * @throws IOException also if another import has disabled it
     */
    public void disable(String importId) throws IOException {
        requireLock();
        Optional<String> earlier = disabledBy();
        if (earlier.isPresent() && !earlier.get().equals(importId)) {
            throw new IOException(description + " has already been moved to a hub, by import " + earlier.get());
        }
        store.setTombstone(Optional.of(Tombstone.text(importId)));
    }

    /** Gives the database back to lnd, atomically and durably. It can be repeated. */
    public void enable() throws IOException {
        requireLock();
        store.setTombstone(Optional.empty());
    }

    private void requireLock() {
        if (!locked) {
            throw new IllegalStateException(description + " was opened for reading only");
        }
    }

    @Override
    public void close() throws IOException {
        resources.close();
    }
}
