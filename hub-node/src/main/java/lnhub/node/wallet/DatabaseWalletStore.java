package lnhub.node.wallet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.function.Consumer;
import javax.sql.DataSource;
import lnhub.actors.chain.WalletTakenOver;
import lnhub.persistence.tables.WalletStates;
import lnhub.protocol.units.Bytes;

/**
 * A wallet's row in the node's database. A file in the data folder, where earlier versions kept the same, is taken over
 * when there is no row yet: so the process that has such a file must be the first to run.
 */
public final class DatabaseWalletStore implements WalletStore {
    private final WalletStates states;
    private final String name;
    private final OldWalletFile oldFile;
    private final Place place;
    private final Runnable takenOver;
    private WalletStates.Owned owned;

    /** Of this process among those that run the node. */
    public interface Place {
        /** @return false when others go on without it */
        boolean isListed() throws SQLException;
    }

    /**
     * @param name      of the wallet
     * @param oldFile   where earlier versions kept it, in this process's data folder
     * @param takenOver run when it is found that another process has taken the wallet
     */
    public DatabaseWalletStore(DataSource tables, String name, Path oldFile, Place place, Runnable takenOver) {
        this.states = new WalletStates(tables);
        this.name = name;
        this.oldFile = new OldWalletFile(oldFile);
        this.place = place;
        this.takenOver = takenOver;
    }

    @Override
    public synchronized Bytes take(Bytes initial, Consumer<Bytes> check) {
        try {
            owned = states.take(name, () -> oldFile.read(check).orElse(initial),
                    check.andThen(read -> requireListed()));
        } catch (SQLException failed) {
            throw failure("cannot take over the wallet " + name, failed);
        }
        oldFile.retire(owned.isNew());
        return owned.taken();
    }

    /**
     * Between reading the row and taking it, so that a process may be frozen anywhere: it is struck off before its
     * successor takes the row, which is read again if that has happened since.
     */
    private void requireListed() {
        try {
            require(place.isListed());
        } catch (SQLException failed) {
            throw failure("cannot take over the wallet " + name, failed);
        }
    }

    @Override
    public boolean isKept() {
        try {
            return states.isThere(name) || oldFile.isThere();
        } catch (SQLException failed) {
            throw failure("cannot read the wallet " + name, failed);
        }
    }

    @Override
    public synchronized void write(Bytes content) {
        try {
            require(owned.write(content));
        } catch (SQLException failed) {
            throw failure("cannot store the wallet " + name, failed);
        }
    }

    @Override
    public synchronized void requireHeld() {
        try {
            require(owned.isHeld());
        } catch (SQLException failed) {
            throw failure("cannot read the wallet " + name, failed);
        }
    }

    private void require(boolean held) {
        if (!held) {
            takenOver.run();
            throw new WalletTakenOver();
        }
    }

    private static UncheckedIOException failure(String what, SQLException why) {
        return new UncheckedIOException(what, new IOException(why.getMessage(), why));
    }
}
