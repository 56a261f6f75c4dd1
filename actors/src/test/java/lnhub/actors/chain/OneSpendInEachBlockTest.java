package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.api.Test;

/** While the hub is stopped a peer takes the HTLCs of his commitment, one in each block. A block takes megabytes. */
class OneSpendInEachBlockTest {
    private static final int HTLCS = 240;

    private final ScriptedChain chain = new ScriptedChain(0);
    private final Set<OutPoint> outputs = new HashSet<>();
    private final List<WeakReference<Block>> blocks = new ArrayList<>();

    @Test
    void whatIsFoundDoesNotKeepItsBlock() {
        for (int htlc = 0; htlc < HTLCS; htlc++) {
            OutPoint output = new OutPoint(ScriptedChain.hash("commitment"), htlc);
            outputs.add(output);
            blocks.add(new WeakReference<>(chain.add(ScriptedChain.transaction("timeout " + htlc, output))));
        }
        List<SpendSearch.Found> found =
                new SpendLookups(chain, () -> HTLCS, 1).find(outputs, 0, Set.of()).toCompletableFuture().join();
        // A real chain has them on its own disk.
        blocks.forEach(block -> chain.drop());
        System.gc();

        assertThat(blocks.stream().filter(block -> !block.refersTo(null)).count()).as("in memory").isLessThan(3);
        assertThat(found).hasSize(HTLCS);
    }
}
