package lnhub.actors.rpc;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.Block;
import lnhub.actors.chain.Chain;
import lnhub.actors.services.Refusals;

/**
 * Reads blocks that watches have missed. One walk at a time, for all that have come meanwhile: blocks are large, and
 * bitcoind has others to answer.
 */
final class MissedBlocks {
    private final Chain chain;
    private List<Missing> waiting = new ArrayList<>();
    private boolean walking;

    /** @param from the first height @param upTo the last one */
    record Missing(ChainWatch watch, int from, int upTo) {
    }

    MissedBlocks(Chain chain) {
        this.chain = chain;
    }

    void read(Missing missing) {
        synchronized (this) {
            waiting.add(missing);
            if (walking) {
                return;
            }
            walking = true;
        }
        walk();
    }

    synchronized void forget(ChainWatch watch) {
        waiting.removeIf(missing -> missing.watch() == watch);
    }

    private void walk() {
        List<Missing> now;
        synchronized (this) {
            now = waiting;
            waiting = new ArrayList<>();
            walking = !now.isEmpty();
        }
        if (!now.isEmpty()) {
            next(0, now).whenComplete((done, never) -> walk());
        }
    }

    /** The lowest block from a height on that anybody wants, and those after it. */
    private CompletionStage<Void> next(int least, List<Missing> before) {
        List<Missing> left = new ArrayList<>();
        for (Missing missing : before) {
            if (missing.upTo() >= least && missing.watch().isLooking()) {
                left.add(missing);
            } else {
                missing.watch().caughtUp();
            }
        }
        OptionalInt lowest = left.stream().mapToInt(missing -> Math.max(least, missing.from())).min();
        if (lowest.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        int height = lowest.getAsInt();
        return chain.block(height).handle((block, failure) -> {
            left.stream().filter(missing -> missing.from() <= height).map(Missing::watch)
                    .forEach(watch -> tell(watch, block, failure));
            return height + 1;
        }).thenCompose(above -> next(above, left));
    }

    private static void tell(ChainWatch watch, Optional<Block> block, Throwable failure) {
        if (failure == null) {
            block.ifPresent(watch::missed);
        } else {
            watch.stream().failed(Refusals.ofWallet(StageFailure.cause(failure)));
        }
    }
}
