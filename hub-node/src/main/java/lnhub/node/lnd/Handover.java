package lnhub.node.lnd;

import com.typesafe.config.Config;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import lnhub.node.DataFolder;
import lnhub.node.DatabaseStartup;
import lnhub.node.config.NodeConfig;
import lnhub.node.lnd.records.LndNode;
import lnhub.node.lnd.store.LndDatabase;
import lnhub.node.membership.DatabaseEpoch;
import lnhub.node.seed.LndKeyFile;
import lnhub.node.wallet.SeedWallet;
import lnhub.persistence.tables.Epoch;
import lnhub.persistence.tables.Identity;
import lnhub.persistence.tables.LndImportTable;
import lnhub.persistence.tables.LndImportTable.Import;
import lnhub.persistence.tables.LndImportTable.State;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wallet.WalletAccounts;

/**
 * Moves the channels between lnd's database and the hub's, so that after a kill at any point at most one of the two can
 * start (ops/decisions/lnd-import.md). It holds the hub's data folder; the caller has locked lnd's database.
 */
public final class Handover implements AutoCloseable {
    private static final Duration DATABASE_WITHIN = Duration.ofSeconds(10);

    private final LndDatabase lnd;
    private final Path folder;
    private final DataFolder held;
    private final HikariDataSource tables;
    private final LndImportTable imports;

    private Handover(LndDatabase lnd, Path folder, DataFolder held, HikariDataSource tables) {
        this.lnd = lnd;
        this.folder = folder;
        this.held = held;
        this.tables = tables;
        this.imports = new LndImportTable(tables);
    }

    /** False where {@link #open} would make one. */
    public static boolean hasDatabase(NodeConfig config) {
        return config.journal().kind() != NodeConfig.JournalKind.H2 || DataFolder.hasJournal(config.dataFolder());
    }

    /** @param raw the settings that {@code config} was read from */
    public static Handover open(LndDatabase lnd, NodeConfig config, Config raw)
            throws IOException, InterruptedException {
        DataFolder held = DataFolder.open(config.dataFolder());
        try {
            return new Handover(lnd, config.dataFolder(), held,
                    DatabaseStartup.open(DatabaseStartup.settings(config, raw), 1, DATABASE_WITHIN));
        } catch (IllegalStateException unreachable) {
            held.close();
            throw new IOException(unreachable.getMessage());
        }
    }

    /** Whether this lnd is in this database already, so that a repeated run has nothing to do. */
    public boolean isComplete() throws IOException, SQLException {
        return ofThisLnd().filter(row -> row.state() == State.READY || row.state() == State.STARTED).isPresent();
    }

    /** The import that has disabled lnd, if that was into this database. */
    private Optional<Import> ofThisLnd() throws IOException, SQLException {
        Optional<String> disabledBy = lnd.disabledBy();
        return imports.find().filter(row -> disabledBy.equals(Optional.of(row.id())));
    }

    /**
     * The import of this lnd that has not disabled it yet, or not any more.
     *
     * @throws IOException if the row may be all that can enable another database of lnd again
     */
    private Optional<Import> ofEnabledLnd() throws IOException, SQLException {
        Optional<Import> found = imports.find();
        if (found.filter(row -> row.state() == State.READY || row.state() == State.STARTED
                || !row.source().equals(lnd.describe())).isPresent()) {
            throw new IOException("the hub's database belongs to an earlier import"
                    + (found.get().source().isEmpty() ? "" : " from " + found.get().source()) + ", and "
                    + lnd.describe() + " is not the database that it has disabled; nothing was changed. If that is a"
                    + " copy of the same lnd, never start or import it");
        }
        return found;
    }

    /**
     * @param seed the hub's
     * @param progress told a line now and then
     */
    public void run(VerifiedNode node, ImportChain chain, NodeSeed seed, Consumer<String> progress)
            throws IOException, SQLException {
        String id = begin(node, seed);
        new LndKeyFile(node.root(), node.lnd().wallet().usedAddresses()).write(folder, seed);
        lnd.disable(id);
        progress.accept("lnd's database is disabled");
        List<ImportedChannel> channels = node.channels();
        List<Bytes> closeScripts =
                SeedWallet.closingScripts(WalletAccounts.of(seed, node.network().isMainnet()), channels.size());
        boolean written = imports.complete(id, writer -> {
            for (Map.Entry<Integer, Integer> next : node.lnd().wallet().nextKeyIndexes().entrySet()) {
                writer.nextKeyIndex(next.getKey(), next.getValue());
            }
            ChannelWriter each = new ChannelWriter(lnd, chain, writer);
            for (int i = 0; i < channels.size(); i++) {
                ImportedChannel channel = channels.get(i);
                String which = "channel " + (i + 1) + " of " + channels.size() + ", " + channel.lnd().channelPoint();
                long states = channel.lnd().close().isPresent() ? 0 : channel.lnd().remoteCommit().height();
                each.write(channel, closeScripts.get(i),
                        done -> progress.accept(which + ": " + done + " of " + states + " revoked states"));
                progress.accept(which + ": written with " + states + " revoked states");
            }
            each.write(node.lnd().invoices().invoices());
            new HistoryWriter(node.lnd(), channels, writer).write(lnd, chain, progress);
        });
        if (!written) {
            throw new IOException("another import has used the hub's database meanwhile; no channel was written");
        }
    }

    /** @return the id of this import, which the hub's database has before lnd's does */
    private String begin(VerifiedNode node, NodeSeed seed) throws IOException, SQLException {
        LndNode from = node.lnd();
        PublicKey seedId = seed.id();
        Optional<Import> interrupted = requireRoom(from.nodeId());
        if (LndKeyFile.read(folder, seed).filter(file -> !file.rootKey().equals(node.root())).isPresent()) {
            throw new IOException(folder.resolve(LndKeyFile.NAME) + " has the key of another lnd: give the import a new"
                    + " data folder");
        }
        if (interrupted.isPresent()) {
            if (!interrupted.get().seedId().equals(seedId)) {
                throw new IOException("the interrupted import was made with another seed than the one in " + folder
                        + ": repeat it with its data folder, or run \"hub import-lnd undo\" first");
            }
            return interrupted.get().id();
        }
        try {
            Identity.claim(tables, from.nodeId(), node.network().chainHash());
        } catch (IllegalStateException refused) {
            throw new IOException(refused.getMessage());
        }
        held.shutJournal();
        Import row = new Import(UUID.randomUUID().toString(), State.BEGUN, lnd.describe(), seedId, from.alias(),
                from.rgbColor());
        if (!imports.add(row)) {
            throw new IOException("another import has used the hub's database meanwhile; nothing was changed");
        }
        return row.id();
    }

    /**
     * Changes nothing.
     *
     * @return the interrupted import that a run continues
     * @throws IOException unless this lnd may be imported into this database
     */
    public Optional<Import> requireRoom(PublicKey nodeId) throws IOException, SQLException {
        if (lnd.disabledBy().isPresent()) {
            Import own = ofThisLnd().orElseThrow(() -> importedElsewhere(lnd, folder));
            if (own.state() != State.BEGUN) {
                throw new IOException("an undo of this import was interrupted: repeat \"hub import-lnd undo\" first");
            }
            return Optional.of(own);
        }
        Optional<PublicKey> owner = Identity.owner(tables).map(Identity.Owner::nodeId);
        Optional<Import> earlier = ofEnabledLnd();
        // Without a row, a run was killed before it wrote one, or a process has made the tables.
        if (owner.isPresent() && (!owner.get().equals(nodeId) || earlier.isEmpty() && Epoch.current(tables) != 0)) {
            throw new IOException("the hub's database is not empty, but belongs to node " + owner.get()
                    + ": give the import an empty database and a new data folder");
        }
        if (earlier.isEmpty() && DatabaseEpoch.hasRunIn(folder)) {
            throw new IOException("a node has run in " + folder + ": give the import a new data folder");
        }
        return Optional.empty();
    }

    /**
     * Voids the import, and only then gives the channels back to lnd. Safe to repeat.
     *
     * @return false when lnd was not disabled, so that there was nothing to give back
     */
    public boolean undo() throws IOException, SQLException {
        boolean disabled = lnd.disabledBy().isPresent();
        Optional<Import> row = !disabled ? ofEnabledLnd()
                : Optional.of(ofThisLnd().orElseThrow(() -> importedElsewhere(lnd, folder)));
        if (row.isPresent()) {
            if (!imports.undo(row.get().id())) {
                throw new IOException("the hub has been started on this import, so lnd's database may have revoked"
                        + " states; nothing was changed. Never start that lnd again");
            }
            Files.deleteIfExists(folder.resolve(LndKeyFile.NAME));
        }
        if (disabled) {
            lnd.enable();
        }
        return disabled;
    }

    /** For an lnd that is disabled, where this data folder's database does not have that import. */
    public static IOException importedElsewhere(LndDatabase lnd, Path folder) {
        return new IOException(lnd.describe() + " was disabled by an import into another database than that of "
                + folder + "; nothing was changed. Name the data folder of that import. If its database is lost, see"
                + " \"What can go wrong\" in ops/guide/from-lnd.md");
    }

    @Override
    public void close() throws IOException {
        try (held) {
            tables.close();
        }
    }
}
