package lnhub.node.lnd.store;

import java.io.IOException;
import java.sql.Connection;
import java.util.Optional;

/** What differs between lnd's database backends. */
interface Store {
    Bucket channels();

    Optional<Bucket> wallet();

    Optional<Connection> nativeSql();

    /** Where the tables of a native SQL wallet would be. */
    default Optional<Connection> walletSql() {
        return nativeSql();
    }

    /** The text that keeps lnd from starting on this store, whoever wrote it. */
    default Optional<String> tombstone() throws IOException {
        return Tombstone.read(channels());
    }

    /** Sets or removes our tombstone, atomically and durably. Only for a store that was opened exclusively. */
    void setTombstone(Optional<String> text) throws IOException;
}
