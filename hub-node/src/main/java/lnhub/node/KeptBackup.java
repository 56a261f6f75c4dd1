package lnhub.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import lnhub.actors.api.Refused;
import lnhub.actors.backup.ChannelSeal;
import lnhub.actors.node.NodeRegistry;
import lnhub.node.config.Networks;
import lnhub.ops.access.DataFiles;
import lnhub.ops.access.ImpatientDisk;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * The {@code channel.backup} of a data folder, as a part of the backups that others ask for. When its disk fails it is
 * as it was last. If it was never read it may be all that is left of some channels: whoever got a backup without them
 * would put that in the place of a better one.
 */
final class KeptBackup implements Supplier<Bytes> {
    private final Path file;
    private final ImpatientDisk disk = new ImpatientDisk();
    private volatile Optional<Bytes> last = Optional.empty();

    /** @param folder of the node's network */
    KeptBackup(Path folder) {
        this.file = folder.resolve(BackupFile.NAME);
    }

    /** Empty where it is not there. @throws Refused when it is, and was never read */
    @Override
    public Bytes get() {
        try {
            Bytes now = disk.ask(() -> BackupFile.content(file));
            last = Optional.of(now);
            return now;
        } catch (IOException failed) {
            return last.orElseThrow(() -> new Refused(Refused.Code.FAILED_PRECONDITION, "no backup is made: " + file
                    + " cannot be read (" + failed + "), and may be all that is left of some channels. Keep the backups"
                    + " that you have. If the database is the latest one, move the file away"));
        }
    }

    /** The node whose channels a folder's backup has, if this secret opens it. */
    static Optional<PublicKey> owner(Path dataFolder, String network, Function<String, Bytes32> secrets) {
        ChannelSeal seal = new ChannelSeal(new KryoCodec(NodeRegistry.create()),
                secrets.apply(ChannelSeal.purpose(Networks.of(network).chainHash())));
        try {
            return seal.readable(new KeptBackup(DataFiles.networks(dataFolder).resolve(network)).get()).stream()
                    .map(channel -> channel.params().localNodeId()).findFirst();
        } catch (Refused unreadable) {
            // A node starts without the file too, and says then what is wrong with it.
            return Optional.empty();
        }
    }
}
