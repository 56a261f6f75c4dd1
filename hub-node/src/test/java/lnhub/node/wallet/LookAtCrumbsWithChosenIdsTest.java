package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

/**
 * The coins of {@link CrumbsWithChosenIdsTest}. The wallet asks what spends them in the thread that follows the chain:
 * after each block, and before it serves the first claim.
 */
class LookAtCrumbsWithChosenIdsTest extends SeedWalletFixture {
    private static final int TRANSACTIONS = 25;
    private static final int CRUMBS_OF_EACH = 3_000;
    private static final int HASH_CODES = 1 << 14;

    private final Random random = new Random(1);

    @Test
    void doesNotHoldUpWhoAsks() {
        Set<OutPoint> crumbs = new HashSet<>();
        for (int count = 0; count < TRANSACTIONS; count++) {
            Bytes32 txid = chosenId();
            IntStream.range(0, CRUMBS_OF_EACH).forEach(index -> crumbs.add(new OutPoint(txid, index)));
        }

        long began = System.nanoTime();
        chain.unconfirmedSpends(crumbs);

        assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofSeconds(15));
    }

    private Bytes32 chosenId() {
        byte[] id = new byte[Bytes32.SIZE];
        do {
            random.nextBytes(id);
        } while (Integer.compareUnsigned(new OutPoint(Bytes32.wrap(id), 0).hashCode(), HASH_CODES) >= 0);
        return Bytes32.wrap(id);
    }
}
