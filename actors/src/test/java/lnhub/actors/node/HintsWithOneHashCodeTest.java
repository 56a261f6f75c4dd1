package lnhub.actors.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;
import lnhub.actors.payment.MissionControl;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.NodePairs;
import lnhub.persistence.tables.NodePairs.Row;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.routing.path.Avoid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A payee chooses the node ids of his hints and needs no keys for them: a garbled failure blames all pairs of a route.
 * Each later search, for whomever, collects their penalties in a thread of the channels.
 */
@Tag("ci")
@Timeout(300)
class HintsWithOneHashCodeTest {
    private static final Instant NOW = Instant.ofEpochSecond(1_700_000_000);
    private static final int NODES = 72;
    private static final int SEARCHES = 10;

    @TempDir
    private Path folder;

    @Test
    void makeNoSearchSlowerThanOthersDo() throws Exception {
        try (HikariDataSource database = JournalConfig.dataSource(JournalConfig.h2(folder), 4)) {
            Schema.migrate(database);
            MissionControl pairs = MissionControl.open(database, ForkJoinPool.commonPool(), () -> NOW);
            Duration others = fastestAfter(pairs, failures(30));

            assertThat(fastestAfter(pairs, failures(31))).as("others take %s", others)
                    .isLessThan(others.multipliedBy(20).plusMillis(150));
        }
    }

    /** What {@link lnhub.actors.payment.SplitSearch} does for each route that it looks for. */
    private static Duration fastestAfter(MissionControl pairs, List<Row> failures) throws Exception {
        pairs.reset().thenCompose(none -> pairs.importPairs(failures, true)).toCompletableFuture().get();
        long fastest = Long.MAX_VALUE;
        for (int search = 0; search < SEARCHES; search++) {
            long began = System.nanoTime();
            Avoid avoid = new Avoid(Set.of(), Map.of(), pairs.penalties(5_000_000));
            fastest = Math.min(fastest, System.nanoTime() - began);
            assertThat(avoid.pairsMsat().size()).isEqualTo(failures.size());
        }
        return Duration.ofNanos(fastest);
    }

    private static List<Row> failures(int factor) {
        List<PublicKey> nodes = IntStream.range(1, 1 << 16).mapToObj(number -> nodeId(number, factor))
                .filter(key -> Secp256k1.isValid(key)).limit(NODES).toList();
        return nodes.stream().flatMap(from -> nodes.stream().filter(to -> !to.equals(from))
                        .map(to -> new Row(from, to, 0, NOW.toEpochMilli(), 0, 0, 0)))
                .limit(NodePairs.MAX_PAIRS).toList();
    }

    /** @param factor with 31, two bytes cancel each other in Arrays.hashCode */
    private static PublicKey nodeId(int number, int factor) {
        byte[] key = new byte[PublicKey.SIZE];
        key[0] = 2;
        for (int bit = 0; bit < 16; bit++) {
            key[1 + 2 * bit] = (byte) (number >> bit & 1);
            key[2 + 2 * bit] = (byte) (-factor * key[1 + 2 * bit]);
        }
        return PublicKey.wrap(key);
    }
}
