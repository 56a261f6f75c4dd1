package lnhub.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import javax.sql.DataSource;
import lnhub.actors.node.NodeSettings;
import lnhub.node.config.Networks;
import lnhub.node.config.NodeConfig.OlderDatabase;
import lnhub.node.seed.LndKeyFile;
import lnhub.persistence.tables.LndImportTable;
import lnhub.persistence.tables.LndImportTable.Import;
import lnhub.persistence.tables.LndImportTable.State;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.HubKeys;
import lnhub.protocol.units.WrittenText;

/**
 * The import's part in a start: lnd's root key is used only with a database that has taken over lnd's channels. With
 * any other the hub would tell lnd's peers that it does not know their channels, and they would close them.
 */
public final class ImportedIdentity {
    private final LndImportTable table;
    /** Empty for a node that is not from lnd. */
    private final Optional<Import> row;

    private ImportedIdentity(LndImportTable table, Optional<Import> row) {
        this.table = table;
        this.row = row;
    }

    /**
     * Before anything is written to the database.
     *
     * @throws IllegalStateException when the keys in the data folder and the database do not go together
     */
    public static ImportedIdentity check(DataSource tables, HubKeys keys, Path folder, OlderDatabase olderDatabase)
            throws SQLException {
        LndImportTable table = new LndImportTable(tables);
        Optional<Import> found = table.find();
        Path keyFile = folder.resolve(LndKeyFile.NAME);
        if (found.isPresent()) {
            refusal(found.get(), keys, keyFile).ifPresent(why -> {
                throw new IllegalStateException(why);
            });
        } else if (keys.isFromLnd() && olderDatabase != OlderDatabase.RECOVER) {
            throw new IllegalStateException(keyFile + " has the root key of an lnd, but nothing was imported into this"
                    + " database: check hub.journal. Only if the node's database is lost, see \"Restore without a"
                    + " database\" in ops/guide/backup.md");
        }
        return new ImportedIdentity(table, found.or(() -> Optional.of(keys).filter(HubKeys::isFromLnd)
                .map(_ -> new Import(UUID.randomUUID().toString(), State.STARTED, "", keys.seedId(), "", 0))));
    }

    /** Before a database is made. @throws IllegalStateException if that would be under another id than the node's */
    static void requireKeyOfBackup(HubKeys keys, Path folder, String network) {
        if (!keys.isFromLnd()) {
            KeptBackup.owner(folder, network, keys::secret).filter(Predicate.not(keys.nodeKey().publicKey()::equals))
                    .ifPresent(owner -> {
                        throw new IllegalStateException("the " + BackupFile.NAME + " in " + folder + " is of node "
                                + owner + ", which has moved in from lnd: run \"hub import-lnd key\" first");
                    });
        }
    }

    /** The id that a node with this seed has in this folder, if that tells of a move from lnd. */
    public static Optional<PublicKey> idIn(Path folder, NodeSeed seed, String network) throws IOException {
        Optional<PublicKey> ofKey = LndKeyFile.read(folder, seed)
                .map(file -> file.rootKey().nodeKey(Networks.of(network).isMainnet()).publicKey());
        return ofKey.or(() -> KeptBackup.owner(folder, network, seed::secret))
                .filter(Predicate.not(seed.nodeKey().publicKey()::equals));
    }

    private static Optional<String> refusal(Import row, HubKeys keys, Path keyFile) {
        if (row.state() == State.BEGUN) {
            return Optional.of("the import from lnd into this database was interrupted: repeat \"hub import-lnd run\"");
        }
        if (row.state() == State.UNDONE) {
            return Optional.of("the import from lnd into this database was undone, and the channels are lnd's: repeat"
                    + " \"hub import-lnd run\", or give a new node an empty database");
        }
        if (!keys.isFromLnd()) {
            return Optional.of(keyFile + " is missing, and this node has moved in from lnd: copy it from another"
                    + " process of the node, or make it from lnd's words with \"hub import-lnd key\"");
        }
        return row.seedId().equals(keys.seedId()) ? Optional.empty()
                : Optional.of("the seed in " + keyFile.getParent() + " is not the one that this node has had since it"
                        + " moved in from lnd: copy seed.txt and " + LndKeyFile.NAME + " from another process of the"
                        + " node, or restore both from their words");
    }

    /**
     * Before any channel can wake up, and as late as possible, so that a start that fails for a wrong setting can still
     * be undone.
     *
     * @throws IllegalStateException when an undo has come first
     */
    public void markStarted() throws SQLException {
        if (row.isPresent() && !table.start(row.get().id())) {
            // After a restore without a database there is no row yet.
            if (table.find().isPresent() || !table.add(row.get())) {
                throw new IllegalStateException("the import from lnd has changed during this start: start again");
            }
        }
    }

    /** With lnd's alias and colour in the place of the defaults. */
    public NodeSettings named(NodeSettings settings, Config raw) {
        Predicate<String> isDefault = key -> raw.getString(key).equals(ConfigFactory.defaultReference().getString(key));
        return row.filter(lnd -> !WrittenText.withoutForbidden(lnd.alias()).isEmpty()).map(lnd -> settings.named(
                isDefault.test("hub.alias") ? WrittenText.withoutForbidden(lnd.alias()) : settings.alias(),
                isDefault.test("hub.color") ? lnd.rgbColor() : settings.rgbColor())).orElse(settings);
    }
}
