package lnhub.node;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;
import javax.sql.DataSource;
import lnhub.ops.access.KeyIds;
import lnhub.persistence.tables.MacaroonKeys;

/** Keeps in the node's database which root keys of macaroons are in use. */
final class DatabaseKeyIds implements KeyIds {
    private final MacaroonKeys keys;
    private final boolean shared;

    /** @param shared whether other processes use the database too */
    DatabaseKeyIds(DataSource tables, boolean shared) {
        this.keys = new MacaroonKeys(tables);
        this.shared = shared;
    }

    private interface Work<T> {
        T run() throws SQLException;
    }

    private static <T> T ask(Work<T> work) throws IOException {
        try {
            return work.run();
        } catch (SQLException e) {
            throw new IOException("the database does not say which macaroons were deleted: " + e.getMessage(), e);
        }
    }

    @Override
    public Map<Long, Integer> inUse() throws IOException {
        return ask(keys::inUse);
    }

    @Override
    public void use(long id) throws IOException {
        ask(() -> {
            keys.use(id);
            return id;
        });
    }

    @Override
    public boolean delete(long id) throws IOException {
        return ask(() -> keys.delete(id));
    }

    @Override
    public void raise(long id, int generation) throws IOException {
        ask(() -> {
            keys.raise(id, generation);
            return id;
        });
    }

    @Override
    public boolean areShared() {
        return shared;
    }
}
