package lnhub.node.lnd.store;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * lnd's channel.db and wallet.db.
 *
 * <p>channel.db is disabled in place, by changing the magic number of both meta pages. Putting another file under its
 * name would not do: an lnd that starts while we hold the lock opens the real file, waits up to a minute for the lock,
 * and would then run on it under whatever name it has.
 */
final class BoltStore implements Store {
    static final String CHANNELS = "channel.db";

    private final Path path;
    private final Object inode;
    private final FileChannel channel;
    private final BoltFile file;
    private final Bucket channels;
    private final Optional<Bucket> wallet;

    BoltStore(Path graphFolder, Path chainFolder, boolean exclusive, Resources resources) throws IOException {
        path = graphFolder.resolve(CHANNELS);
        inode = inode();
        channel = open(path, exclusive, resources);
        file = new BoltFile(path, channel);
        channels = file.root();
        Path walletPath = chainFolder.resolve("wallet.db");
        wallet = Files.notExists(walletPath) ? Optional.empty()
                : Optional.of(new BoltFile(walletPath, open(walletPath, false, resources)).root());
        requireSameFile();
    }

    /** lnd holds an exclusive lock for as long as it runs, so even a shared one keeps it away. */
    private static FileChannel open(Path path, boolean exclusive, Resources resources) throws IOException {
        FileChannel opened = resources.add(FileChannel.open(path, exclusive ? Set.of(READ, WRITE) : Set.of(READ)));
        resources.add(Flock.tryLock(path, exclusive).orElseThrow(() -> new IOException(
                "lnd is running, or another program has locked " + path + ": stop it"
                        + (exclusive ? "" : ", or use a copy of the folder"))));
        return opened;
    }

    @Override
    public Bucket channels() {
        return channels;
    }

    @Override
    public Optional<Bucket> wallet() {
        return wallet;
    }

    @Override
    public Optional<Connection> nativeSql() {
        return Optional.empty();
    }

    @Override
    public Optional<String> tombstone() throws IOException {
        Optional<String> ofLnd = Tombstone.read(channels);
        return ofLnd.isPresent() ? ofLnd : BoltMeta.read(file, file.newer().position()).note();
    }

    @Override
    public void setTombstone(Optional<String> text) throws IOException {
        // bbolt uses whichever meta page is valid, so the older one must never be the only one.
        for (BoltMeta meta : text.isPresent() ? List.of(file.older(), file.newer())
                : List.of(file.newer(), file.older())) {
            try {
                meta.write(file, channel, text);
            } catch (IOException failed) {
                throw new IOException(path + " cannot be written: " + failed.getMessage(), failed);
            }
        }
        requireSameFile();
    }

    /** lnd's compaction renames a new file over the old one, after it has released the lock. */
    private void requireSameFile() throws IOException {
        if (!inode().equals(inode)) {
            throw new IOException("lnd is running, or another program has replaced " + path + ": stop it");
        }
    }

    private Object inode() throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    }
}
