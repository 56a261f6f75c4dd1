package lnhub.node.lnd.store;

import static lnhub.node.lnd.store.Bucket.key;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes;

/**
 * What the stores in these tests hold. Go's bbolt 1.4.3 wrote it to sample.db, with pages of 1,024 bytes so that "many"
 * has three levels; the transaction before the last has "revoked" for "latest". It also wrote migrated.db, which has
 * only a tombstone.
 */
final class Sample {
    static final int PAGE = 1_024;

    private Sample() {
    }

    static MemoryBucket content() {
        MemoryBucket root = new MemoryBucket();
        root.child("empty");
        root.child("inline").put("a", key("1")).put("nothing", Bytes.EMPTY);
        byte[] big = new byte[3_000];
        for (int i = 0; i < big.length; i++) {
            big[i] = (byte) (i % 251);
        }
        root.child("large").put("big", Bytes.wrap(big)).put("last", key("z"));
        for (long i = 0; i < 800; i++) {
            root.child("many").put(number(i << 54), number(i));
        }
        root.child("nested").put("value", key("v")).child("a").child("b").put("c", key("d"));
        root.child("state").put("number", key("latest"));
        return root;
    }

    static Bytes number(long value) {
        return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
    }

    static byte[] bolt(String name) throws IOException {
        try (InputStream in = Sample.class.getResourceAsStream(name)) {
            return in.readAllBytes();
        }
    }

    static Path write(Path file, byte[] content) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.write(file, content);
    }

    /** The hash of each file below a folder. */
    static Map<Path, String> files(Path folder) throws IOException {
        Map<Path, String> hashes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                hashes.put(file, Hashes.sha256(Files.readAllBytes(file)).toHex());
            }
        }
        return hashes;
    }
}
