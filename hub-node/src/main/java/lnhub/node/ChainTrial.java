package lnhub.node;

import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainView;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether a process that joins others can follow the chain. One that has ended since its bitcoind is stuck, or gives no
 * blocks, is started again: it would take its channels back each time, and miss their deadlines.
 */
final class ChainTrial {
    private static final Logger LOG = LoggerFactory.getLogger(ChainTrial.class);

    private final Chain chain;
    private final ChainView view;
    private CompletableFuture<Boolean> blockRead;
    private volatile boolean said;

    ChainTrial(Chain chain, ChainView view) {
        this.chain = chain;
        this.view = view;
        this.blockRead = readBlock();
    }

    /** To be asked until it is. Does not block. */
    synchronized boolean isPassed() {
        if (blockRead.isDone() && !blockRead.join()) {
            blockRead = readBlock();
        }
        return blockRead.getNow(false) && view.reliableAt(chain).isAfter(Instant.EPOCH);
    }

    /** A process begins at the tip, and would need none until the next one comes. */
    private CompletableFuture<Boolean> readBlock() {
        return chain.block(view.height()).handle((block, failure) -> {
            if (failure != null && !said) {
                said = true;
                LOG.warn("this process takes no channels until its bitcoind gives it blocks: {}", failure.getMessage());
            }
            return failure == null && block.isPresent();
        }).toCompletableFuture();
    }
}
