package lnhub.node.lnd.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** A bbolt file as pages that are read on demand. Pages 0 and 1 are its meta pages. */
final class BoltFile {
    private final Path path;
    private final FileChannel channel;
    private final BoltMeta newer;
    private final BoltMeta older;

    /** The caller keeps writers away from the channel's file, and closes it. */
    BoltFile(Path path, FileChannel channel) throws IOException {
        this.path = path;
        this.channel = channel;
        // bbolt falls back to the other meta page if one is invalid. We must not: nothing tells a torn write from
        // later damage, and the transaction before the last may hold a commitment that has been revoked.
        BoltMeta first = BoltMeta.read(this, 0);
        BoltMeta second = BoltMeta.read(this, first.pageSize());
        boolean secondIsNewer = Long.compareUnsigned(second.txid(), first.txid()) > 0;
        newer = secondIsNewer ? second : first;
        older = secondIsNewer ? first : second;
        if (first.pageSize() != second.pageSize() || newer.note().isPresent() && older.note().isEmpty()) {
            throw damaged("its two meta pages disagree");
        }
        if (Long.compareUnsigned(newer.pages(), channel.size() / newer.pageSize()) > 0) {
            throw new IOException(path + " is truncated: it has " + channel.size() + " bytes, and should have "
                    + Long.toUnsignedString(newer.pages()) + " pages of " + newer.pageSize());
        }
    }

    Bucket root() throws IOException {
        return new BoltBucket(page(newer.root()), 0);
    }

    BoltMeta newer() {
        return newer;
    }

    BoltMeta older() {
        return older;
    }

    BoltPage page(long id) throws IOException {
        if (id < 2 || id >= newer.pages()) {
            throw damaged("it refers to page " + Long.toUnsignedString(id) + ", and has " + newer.pages());
        }
        long start = id * newer.pageSize();
        ByteBuffer head = read(start, newer.pageSize());
        long pages = 1 + Integer.toUnsignedLong(head.getInt(BoltPage.OVERFLOW));
        if (head.getLong(0) != id) {
            throw damaged("page " + id + " has another number in its header");
        }
        if (id + pages > newer.pages()) {
            throw damaged("page " + id + " overflows past the last page");
        }
        return new BoltPage(this, id, start, pages * newer.pageSize(), head);
    }

    /** bbolt writes in the machine's byte order. A big-endian file fails at its magic number. */
    ByteBuffer read(long position, int length) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        while (buffer.hasRemaining()) {
            int count;
            try {
                count = channel.read(buffer, position + buffer.position());
            } catch (IOException failed) {
                throw new IOException(path + " cannot be read: " + failed, failed);
            }
            if (count < 0) {
                throw new IOException(path + " is truncated: it ends before byte " + (position + length));
            }
        }
        return buffer.clear();
    }

    IOException damaged(String cause) {
        return new IOException(path + " is damaged: " + cause
                + ". Do not use an older copy instead: its channel states may be revoked");
    }
}
