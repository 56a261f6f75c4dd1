package lnhub.node.lnd.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.units.Bytes;

/**
 * A branch or leaf page of a bbolt file, with its overflow pages: a header, a table of elements, and then each
 * element's key and value. These pages have no checksum, so all that their layout allows is checked.
 */
final class BoltPage {
    /** Offset of the number of overflow pages. */
    static final int OVERFLOW = 12;
    private static final int FLAGS = 8;
    private static final int COUNT = 10;
    private static final int HEADER = 16;
    private static final int ELEMENT = 16;
    /** A bucket's value: its root page and its sequence number; with root 0, its only leaf follows inline. */
    private static final int BUCKET_HEADER = 16;
    private static final int BRANCH = 1;
    private static final int LEAF = 2;
    private static final int MAX_KEY = 32_768;
    private static final int MAX_VALUE = Integer.MAX_VALUE - 8;

    private final BoltFile file;
    private final long id;
    private final long start;
    private final ByteBuffer head;
    private final boolean leaf;
    private final List<Bytes> keys = new ArrayList<>();
    private final List<Element> elements = new ArrayList<>();

    /** @param target in a branch the child's page, in a leaf the value's offset */
    private record Element(long target, int valueSize, boolean isBucket) {
    }

    /**
     * @param start position in the file
     * @param head the first of its {@code size} bytes, at least the header. The others are read on demand.
     */
    BoltPage(BoltFile file, long id, long start, long size, ByteBuffer head) throws IOException {
        this.file = file;
        this.id = id;
        this.start = start;
        this.head = head;
        int count = Short.toUnsignedInt(head.getShort(COUNT));
        leaf = head.getShort(FLAGS) == LEAF;
        if (!leaf && (head.getShort(FLAGS) != BRANCH || count == 0)) {
            throw damaged("is neither a branch nor a leaf");
        }
        long next = HEADER + (long) count * ELEMENT;
        if (next > size) {
            throw damaged("has no room for its " + count + " elements");
        }
        if (count == 0 && size >= HEADER + ELEMENT && read(HEADER, ELEMENT).getLong() != 0) {
            throw damaged("counts no elements, but has one");
        }
        ByteBuffer table = read(HEADER, count * ELEMENT);
        for (int i = 0; i < count; i++) {
            int flags = leaf ? table.getInt() : 0;
            long keyOffset = HEADER + (long) i * ELEMENT + Integer.toUnsignedLong(table.getInt());
            int keySize = table.getInt();
            int valueSize = leaf ? table.getInt() : 0;
            if (flags >>> 1 != 0 || keyOffset != next || keySize < 1 || keySize > MAX_KEY || valueSize < 0
                    || valueSize > MAX_VALUE || next + keySize + valueSize > size) {
                throw damaged("has a malformed element");
            }
            Bytes key = Bytes.wrap(read(next, keySize).array());
            if (i > 0 && key.compareTo(keys.getLast()) <= 0) {
                throw damaged("has keys out of order");
            }
            keys.add(key);
            elements.add(new Element(leaf ? next + keySize : table.getLong(), valueSize, flags == 1));
            next += (long) keySize + valueSize;
        }
    }

    boolean isLeaf() {
        return leaf;
    }

    int count() {
        return keys.size();
    }

    Bytes key(int index) {
        return keys.get(index);
    }

    /** The index of the last key that is not above this one, or -1. */
    int floor(Bytes key) {
        int found = Collections.binarySearch(keys, key);
        return found >= 0 ? found : -found - 2;
    }

    /**
     * A branch's child. Its keys must lie in the range that the branch gives it, so no walk meets a key twice.
     *
     * @param limit the child's keys are below this one
     */
    BoltPage child(int index, Optional<Bytes> limit) throws IOException {
        BoltPage child = file.page(elements.get(index).target());
        if (child.count() > 0 && (child.keys.getFirst().compareTo(key(index)) < 0
                || limit.isPresent() && child.keys.getLast().compareTo(limit.get()) >= 0)) {
            throw child.damaged("has keys that do not belong below page " + id);
        }
        return child;
    }

    boolean isBucket(int index) {
        return elements.get(index).isBucket();
    }

    Bytes value(int index) throws IOException {
        Element element = elements.get(index);
        return Bytes.wrap(read(element.target(), element.valueSize()).array());
    }

    /** The root page of the bucket that a leaf's element holds. */
    BoltPage bucket(int index) throws IOException {
        Element element = elements.get(index);
        int inlineSize = element.valueSize() - BUCKET_HEADER;
        long root = inlineSize < 0 ? 0 : read(element.target(), BUCKET_HEADER).getLong(0);
        if (root != 0 && inlineSize == 0) {
            return file.page(root);
        }
        if (root != 0 || inlineSize < HEADER) {
            throw damaged("has a malformed bucket");
        }
        long offset = element.target() + BUCKET_HEADER;
        return new BoltPage(file, id, start + offset, inlineSize, read(offset, Math.min(inlineSize, head.capacity())));
    }

    private ByteBuffer read(long offset, int length) throws IOException {
        if (offset + length > head.capacity()) {
            return file.read(start + offset, length);
        }
        return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN).put(0, head, (int) offset, length);
    }

    IOException damaged(String cause) {
        return file.damaged("page " + id + " " + cause);
    }
}
