package lnhub.node.lnd.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * A meta page of a bbolt file: the root of one committed transaction.
 *
 * @param position of the page in the file
 * @param pages how many the transaction needs the file to have
 * @param note present if we have disabled this page: it has our magic number, and the note in its unused part
 */
record BoltMeta(long position, int pageSize, long root, long pages, long txid, Optional<String> note) {
    private static final int BOLT_MAGIC = 0xED0CDAED;
    /** "HUB!" in the file. */
    private static final int DISABLED_MAGIC = 0x21425548;
    private static final int FORMAT = 2;
    private static final int MAX_PAGE_SIZE = 1 << 16;
    /** A disk writes this much whole or not at all. */
    private static final int SECTOR = 512;

    // Offsets in the page.
    private static final int MAGIC = 16;
    private static final int VERSION = 20;
    private static final int PAGE_SIZE = 24;
    private static final int ROOT = 32;
    private static final int PAGES = 56;
    private static final int TXID = 64;
    private static final int CHECKSUM = 72;
    private static final int NOTE = 80;

    static BoltMeta read(BoltFile file, long position) throws IOException {
        ByteBuffer page = file.read(position, SECTOR);
        String name = "meta page " + (position == 0 ? 0 : 1);
        Optional<String> note = Optional.empty();
        if (page.getInt(MAGIC) == DISABLED_MAGIC) {
            note = Optional.of(new String(page.array(), NOTE, SECTOR - NOTE, StandardCharsets.US_ASCII).trim());
            page.putInt(MAGIC, BOLT_MAGIC);
        }
        if (page.getInt(MAGIC) != BOLT_MAGIC) {
            throw file.damaged(name + " lacks bbolt's magic number");
        }
        if (page.getLong(CHECKSUM) != checksum(page)) {
            throw file.damaged(name + " has a wrong checksum");
        }
        int pageSize = page.getInt(PAGE_SIZE);
        if (page.getInt(VERSION) != FORMAT || pageSize < SECTOR || pageSize > MAX_PAGE_SIZE) {
            throw file.damaged(name + " names format " + page.getInt(VERSION) + " with pages of " + pageSize
                    + " bytes");
        }
        return new BoltMeta(position, pageSize, page.getLong(ROOT), page.getLong(PAGES), page.getLong(TXID), note);
    }

    /** FNV-1a, 64 bits. */
    static long checksum(ByteBuffer page) {
        long hash = 0xcbf29ce484222325L;
        for (int i = MAGIC; i < CHECKSUM; i++) {
            hash = (hash ^ (page.get(i) & 0xff)) * 0x100000001b3L;
        }
        return hash;
    }

    /** Durably disables this page, or without a note restores it. What bbolt stored in it stays as it is. */
    void write(BoltFile file, FileChannel channel, Optional<String> newNote) throws IOException {
        ByteBuffer sector = ByteBuffer.allocate(SECTOR).order(ByteOrder.LITTLE_ENDIAN).put(file.read(position, NOTE));
        sector.putInt(MAGIC, newNote.isPresent() ? DISABLED_MAGIC : BOLT_MAGIC);
        sector.put(newNote.orElse("").getBytes(StandardCharsets.US_ASCII)).clear();
        while (sector.hasRemaining()) {
            channel.write(sector, position + sector.position());
        }
        channel.force(true);
    }
}
