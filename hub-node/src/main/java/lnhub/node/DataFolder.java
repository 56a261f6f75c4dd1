package lnhub.node;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import lnhub.node.seed.HubKeysFile;
import lnhub.node.seed.LndKeyFile;
import lnhub.node.seed.Passphrase;
import lnhub.node.seed.SeedFile;
import lnhub.ops.access.DataFiles;
import lnhub.protocol.crypto.NodeSeed;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's data folder, held by one process at a time, with the seed in it. The seed is the node: every key derives
 * from it.
 */
public final class DataFolder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DataFolder.class);
    static final String JOURNAL = "hub.mv.db";
    static final String SEED = SeedFile.NAME;
    private static final String ID = "process-id";
    private static final String LOCK = "lock";

    private final Path path;
    private final FileChannel channel;
    private final FileLock lock;

    private DataFolder(Path path, FileChannel channel, FileLock lock) {
        this.path = path;
        this.channel = channel;
        this.lock = lock;
    }

    /** @throws IOException when another process, or this one, uses the folder already */
    public static DataFolder open(Path path) throws IOException {
        Files.createDirectories(path);
        FileChannel channel = FileChannel.open(path.resolve(LOCK), StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        FileLock lock;
        try {
            lock = channel.tryLock();
        } catch (OverlappingFileLockException sameProcess) {
            lock = null;
        }
        if (lock == null) {
            channel.close();
            throw new IOException("the data folder " + path + " is in use by another process");
        }
        DataFolder folder = new DataFolder(path, channel, lock);
        if (folder.shut(SEED)) {
            LOG.warn("until now {} was open to every user who reaches that folder: it has all keys of this node",
                    path.resolve(SEED));
        }
        if (folder.shut(HubKeysFile.NAME)) {
            LOG.warn("until now {} was open to every user who reaches that folder: it has the node's identity",
                    path.resolve(HubKeysFile.NAME));
        }
        folder.shut(LOCK); // who reads it can hold it against the next start
        return folder;
    }

    /** Once the embedded database has made its file, which has the preimages of invoices. */
    public void shutJournal() {
        shut(JOURNAL);
    }

    /** To other users; the group and the folder are the operator's, for his tools. @return whether it was open */
    private boolean shut(String name) {
        Path file = path.resolve(name);
        try {
            Set<PosixFilePermission> allowed = Files.getPosixFilePermissions(file);
            boolean open = allowed.removeAll(Set.of(PosixFilePermission.OTHERS_READ, PosixFilePermission.OTHERS_WRITE));
            if (open) {
                Files.setPosixFilePermissions(file, allowed);
            }
            return open;
        } catch (NoSuchFileException nothingToRead) {
            return false;
        } catch (IOException failed) {
            LOG.warn("see to it that no other user can read {}: {}", file, failed.toString());
            return false;
        }
    }

    Path path() {
        return path;
    }

    /**
     * What names a process among those of the node.
     *
     * @param past the one that ran in this folder before and has ended, since its lock is free; empty if there is none
     */
    record ProcessId(String id, String past) {
    }

    /**
     * A new one. With the last one the file says which lock was held: in a copy of the folder it is another one, and
     * proves nothing about a process that may still run in the original.
     */
    ProcessId newProcess() throws IOException {
        Path file = path.resolve(ID);
        String held = String.valueOf(Files.readAttributes(path.resolve(LOCK), BasicFileAttributes.class).fileKey());
        List<String> last = Files.exists(file) ? Files.readAllLines(file, StandardCharsets.US_ASCII) : List.of();
        String id = UUID.randomUUID().toString();
        DataFiles.write(file, (id + "\n" + held + "\n").getBytes(StandardCharsets.US_ASCII), false);
        return new ProcessId(id, last.size() == 2 && last.getLast().equals(held) ? last.getFirst() : "");
    }

    /** Whether there is one, or may be: a disk with errors, or one that is not mounted, does not show it. */
    public static boolean hasSeed(Path folder) {
        return !Files.notExists(folder.resolve(SEED), LinkOption.NOFOLLOW_LINKS);
    }

    /** The same of the embedded database. */
    public static boolean hasJournal(Path folder) {
        return !Files.notExists(folder.resolve(JOURNAL));
    }

    /** @throws IOException when a node has run here, whose seed a new one must not take the place of */
    public static void requireNoJournal(Path folder) throws IOException {
        if (hasJournal(folder)) {
            throw new IOException(folder.resolve(SEED)
                    + " is missing, but the folder has a journal: restore the mnemonic of that node");
        }
    }

    /** @throws IOException when the folder has no seed because its node's signer has it */
    public static void requireNoSigner(Path folder) throws IOException {
        if (!hasSeed(folder) && HubKeysFile.isIn(folder)) {
            throw new IOException(folder + " has " + HubKeysFile.NAME + " and no seed: the node's validating signer has"
                    + " the seed. A start needs hub.signer.address. To do without the signer, copy " + SEED
                    + " (and " + LndKeyFile.NAME + ", if there is one) here from its folder");
        }
    }

    /**
     * lnd's root key counts as the seed does, since {@link HubKeys} open its file.
     *
     * @throws IOException unless the folder is fit for a hub with a validating signer
     */
    public static void requireOnlyHubKeys(Path folder) throws IOException {
        if (!HubKeysFile.isIn(folder)) {
            throw new IOException(folder.resolve(HubKeysFile.NAME) + " is missing, and hub.signer.address is set: check"
                    + " hub.data-folder, or copy the file from another process of the node or the signer's machine");
        }
        for (String secret : List.of(SEED, LndKeyFile.NAME)) {
            if (!Files.notExists(folder.resolve(secret), LinkOption.NOFOLLOW_LINKS)) {
                throw new IOException(folder.resolve(secret) + " exists, and hub.signer.address is set: whoever gets"
                        + " this machine would have the funds without the signer. Make sure that the signer has the"
                        + " file and that you have its words, then delete it here; or remove the setting");
            }
        }
    }

    /** The seed; a new one at the first start. A file that cannot be read is an error, never a reason for a new one. */
    NodeSeed seed(SecureRandom random, Passphrase passphrase) throws IOException {
        Path file = path.resolve(SEED);
        if (!hasSeed(path)) {
            requireNoSigner(path);
            requireNoJournal(path);
            if (passphrase.isGiven()) {
                throw new IOException(file + " is missing, and a passphrase is given for it: put the node's seed"
                        + " there, or make one with \"hub init\"");
            }
            SeedFile.generate(random).write(file);
        }
        SeedFile seed = SeedFile.read(file);
        if (passphrase.isGiven() && !seed.isEncrypted()) {
            LOG.warn("a passphrase is given, but {} is not encrypted: run \"hub seed encrypt\"", file);
        }
        return seed.open(passphrase);
    }

    @Override
    public void close() throws IOException {
        lock.release();
        channel.close();
    }
}
