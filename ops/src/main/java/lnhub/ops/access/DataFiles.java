package lnhub.ops.access;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Small files of the data folder: how each is written, and where lnd has those that its tools look for. */
public final class DataFiles {
    private static final Logger LOG = LoggerFactory.getLogger(DataFiles.class);

    private DataFiles() {
    }

    static Path certificate(Path folder) {
        return folder.resolve("tls.cert");
    }

    static Path key(Path folder) {
        return folder.resolve("tls.key");
    }

    /** One folder for each network, with the macaroons and the backup of the channels in it. */
    public static Path networks(Path folder) {
        return folder.resolve("data/chain/bitcoin");
    }

    /**
     * What a loss of power has left empty is made anew.
     *
     * @throws IOException when that cannot be seen: on a disk with errors a file is not missing
     */
    public static boolean isThere(Path file) throws IOException {
        return !Files.notExists(file) && Files.size(file) > 0;
    }

    /**
     * Whatever happens to disk or process meanwhile, the file has all that it had or all of this: it is complete, on
     * disk and read again before it takes the name.
     *
     * @param file stays a link if it is one; then what it leads to must be there, or a disk may not be mounted
     * @param secret only the owner may read it
     * @throws IOException when it is as it was
     */
    public static void write(Path file, byte[] content, boolean secret) throws IOException {
        write(file, content, secret, disk -> disk);
    }

    /** As {@link #write}, for a file that is there: its owner, group and mode stay. */
    public static void replace(Path file, byte[] content) throws IOException {
        write(file, content, true, disk -> disk, Optional.of(Files.readAttributes(file, PosixFileAttributes.class)));
    }

    /** @param disk what is written through: a full disk takes a part, and says so only when there is more */
    static void write(Path link, byte[] content, boolean secret, UnaryOperator<WritableByteChannel> disk)
            throws IOException {
        write(link, content, secret, disk, Optional.empty());
    }

    private static void write(Path link, byte[] content, boolean secret, UnaryOperator<WritableByteChannel> disk,
            Optional<PosixFileAttributes> access) throws IOException {
        if (Files.isSymbolicLink(link) && !Files.exists(link)) {
            throw new IOException(link + " cannot be written: it is a link to what is not there");
        }
        Path file = Files.exists(link) ? link.toRealPath() : link;
        Path partial = file.resolveSibling(file.getFileName() + ".partial");
        try {
            Files.deleteIfExists(partial);
            fill(partial, ByteBuffer.wrap(content), secret, disk);
            if (!Arrays.equals(Files.readAllBytes(partial), content)) {
                throw new IOException("the disk does not hold what was written to it");
            }
            if (access.isPresent()) {
                setAccess(partial, access.get());
            }
            rename(partial, file);
        } catch (IOException failed) {
            IOException told =
                    new IOException(file + " cannot be written, and is as it was: " + failed.getMessage(), failed);
            try {
                // It takes room, which may be what is missing.
                Files.deleteIfExists(partial);
            } catch (IOException stays) {
                told.addSuppressed(stays);
            }
            throw told;
        }
    }

    /** The mode comes last, so that no other group ever reads the file. */
    private static void setAccess(Path file, PosixFileAttributes access) throws IOException {
        PosixFileAttributeView view =
                Files.getFileAttributeView(file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        view.setGroup(access.group());
        view.setOwner(access.owner());
        view.setPermissions(access.permissions());
    }

    private static void fill(Path partial, ByteBuffer content, boolean secret,
            UnaryOperator<WritableByteChannel> disk) throws IOException {
        try (FileChannel out = FileChannel.open(partial, Set.of(StandardOpenOption.CREATE_NEW,
                StandardOpenOption.WRITE), PosixFilePermissions.asFileAttribute(
                        PosixFilePermissions.fromString(secret ? "rw-------" : "rw-r--r--")))) {
            WritableByteChannel through = disk.apply(out);
            while (content.hasRemaining()) {
                through.write(content);
            }
            out.force(true);
        }
    }

    /** In one step, which a loss of power does not undo where the file system can promise that. */
    public static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        try (FileChannel folder = FileChannel.open(to.toAbsolutePath().getParent(), StandardOpenOption.READ)) {
            folder.force(true);
        } catch (IOException filesOnly) {
            LOG.debug("{} has its name, which the disk may have later: {}", to, filesOnly.toString());
        }
    }
}
