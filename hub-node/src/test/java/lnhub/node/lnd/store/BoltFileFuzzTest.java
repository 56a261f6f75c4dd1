package lnhub.node.lnd.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever bytes a file has, it is a consistent store or refused by its name. What bbolt wrote are the seeds. */
class BoltFileFuzzTest {
    /** Damage can make many keys lead to one bucket, and the number of paths explode. */
    private static final int MAX_BUCKETS = 200;

    @TempDir
    static Path folder;

    static Stream<byte[]> files() throws IOException {
        return Stream.of(Sample.bolt("sample.db"), Sample.bolt("migrated.db"));
    }

    @MethodSource("files")
    @FuzzTest
    void anyFileIsAStoreOrDamaged(byte[] content) throws IOException {
        if (content != null) {
            read(content);
        }
    }

    @Test
    void soIsTheSampleWithAFewBytesChanged() throws IOException {
        Random random = new Random(1);
        int refused = 0;
        for (int round = 0; round < 100; round++) {
            byte[] content = Sample.bolt("sample.db");
            for (int i = 0; i < 3; i++) {
                int page = 2 + random.nextInt(content.length / Sample.PAGE - 2);
                content[page * Sample.PAGE + random.nextInt(Sample.PAGE)] = (byte) random.nextInt();
            }
            refused += read(content) ? 0 : 1;
        }
        assertThat(refused).isBetween(1, 99);
    }

    private static boolean read(byte[] content) throws IOException {
        Path file = Files.write(folder.resolve("channel.db"), content);
        try (FileChannel channel = FileChannel.open(file)) {
            Deque<Bucket> buckets = new ArrayDeque<>(List.of(new BoltFile(file, channel).root()));
            for (int i = 0; i < MAX_BUCKETS && !buckets.isEmpty(); i++) {
                Bucket bucket = buckets.pop();
                List<Bytes> keys = new ArrayList<>();
                bucket.forEach((key, value) -> {
                    if (keys.size() % 20 == 0) {
                        assertThat(bucket.get(key)).contains(value);
                    }
                    keys.add(key);
                });
                assertThat(keys).isSorted().doesNotHaveDuplicates();
                for (Bytes key : bucket.bucketKeys()) {
                    buckets.add(bucket.bucket(key).orElseThrow());
                }
            }
            return true;
        } catch (IOException refused) {
            assertThat(refused.getMessage()).startsWith(file + " is ");
            return false;
        }
    }
}
