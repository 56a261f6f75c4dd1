package lnhub.node.lnd.store;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Damage to sample.db. Its pages: 1 the newer meta page, 2 the root, 4 a leaf with two overflow pages, 62 the root of
 * "many" with the branches 60 and 61, and 7 to 59 their leaves.
 */
class BoltFileTest {
    @TempDir
    Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            not bbolt                 |  0 |  16 | 53514c69         | meta page 0 lacks bbolt's magic number
            older meta page           |  0 |  64 | 07               | meta page 0 has a wrong checksum
            newer meta page           |  1 |  64 | 01               | meta page 1 has a wrong checksum
            newer meta page zeroed    |  1 |  16 | 00000000         | meta page 1 lacks bbolt's magic number
            page zeroed               |  7 |   0 | 0000000000000000 | page 7 has another number
            freelist for a leaf       |  7 |   8 | 1000             | page 7 is neither a branch nor a leaf
            branch without children   | 60 |  10 | 0000             | page 60 is neither a branch nor a leaf
            no elements               |  7 |  10 | 0000             | page 7 counts no elements
            fewer elements            |  7 |  10 | 0e00             | page 7 has a malformed element
            too many elements         |  7 |  10 | ffff             | page 7 has no room for its 65535 elements
            huge overflow             |  4 |  12 | ffffffff         | page 4 overflows past the last page
            overflow lost             |  4 |  12 | 00               | page 4 has a malformed element
            unknown element flag      |  7 |  16 | 02               | page 7 has a malformed element
            key far away              |  7 |  20 | ffffffff         | page 7 has a malformed element
            huge key                  |  7 |  24 | ffffff7f         | page 7 has a malformed element
            huge value                |  4 |  44 | 00000070         | page 4 has a malformed element
            negative value size       |  4 |  44 | ffffffff         | page 4 has a malformed element
            keys out of order         |  7 | 256 | ff               | page 7 has keys out of order
            child past the end        | 60 |  24 | 42               | refers to page 66, and has 66
            meta page as a child      | 60 |  24 | 01               | refers to page 1,
            child of the next key     | 60 |  24 | 08               | page 8 has keys that do not belong
            child of the previous key | 60 |  40 | 07               | page 7 has keys that do not belong
            branch in itself          | 62 |  24 | 3e               | page 62 has keys that do not belong
            bucket in itself          |  2 | 253 | 02               | is part of a cycle
            bucket without a root     |  2 | 253 | 00               | page 2 has a malformed bucket
            inline bucket with a root |  2 | 117 | 07               | page 2 has a malformed bucket
            value taken for a bucket  |  4 |  32 | 01               | page 4 has a malformed bucket
            """)
    void changedBytesAreNamed(String damage, int page, int offset, String hex, String cause) throws IOException {
        assertRefused(sample().put(page * Sample.PAGE + offset, HexFormat.of().parseHex(hex)).array(), cause);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            another format    | 20 | 03               | names format 3
            no page size      | 24 | 00000000         | with pages of 0 bytes
            huge page size    | 24 | 00000040         | with pages of 1073741824 bytes
            two page sizes    | 24 | 00020000         | its two meta pages disagree
            root past the end | 32 | ffffffffffffffff | refers to page 18446744073709551615
            too many pages    | 56 | ffffffffffffffff | is truncated
            """)
    void aMetaPageIsCheckedBeyondItsChecksum(String damage, int offset, String hex, String cause) throws IOException {
        ByteBuffer content = sample();
        ByteBuffer meta = content.slice(Sample.PAGE, Sample.PAGE).order(ByteOrder.LITTLE_ENDIAN);
        meta.put(offset, HexFormat.of().parseHex(hex)).putLong(72, BoltMeta.checksum(meta));
        assertRefused(content.array(), cause);
    }

    @ParameterizedTest
    @CsvSource({"0", "79", "1024", "2048", "67583"})
    void aTruncatedFileIsNamed(int length) throws IOException {
        assertRefused(Arrays.copyOf(sample().array(), length), "is truncated");
    }

    private static ByteBuffer sample() throws IOException {
        return ByteBuffer.wrap(Sample.bolt("sample.db"));
    }

    private void assertRefused(byte[] content, String cause) throws IOException {
        Path file = Files.write(folder.resolve("channel.db"), content);
        try (FileChannel channel = FileChannel.open(file)) {
            assertThatIOException().isThrownBy(() -> MemoryBucket.copyOf(new BoltFile(file, channel).root()))
                    .withMessageStartingWith(file.toString()).withMessageContaining(cause);
        }
    }
}
