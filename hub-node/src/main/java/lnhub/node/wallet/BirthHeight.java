package lnhub.node.wallet;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainException;

/** From which block on a seed can have coins. */
public final class BirthHeight {
    /** Blocks may say that they are some hours older or younger than they are, and dates have time zones. */
    private static final Duration MARGIN = Duration.ofDays(2);

    private BirthHeight() {
    }

    /**
     * Goes back from the tip, first by one block and then by twice as many each time. That may lead further than a
     * bitcoind that prunes has blocks: only the one that is found must be there.
     *
     * @throws ChainException when bitcoind does not answer, or has pruned what is needed
     */
    public static int of(Chain chain, Instant born) {
        Instant earliest = born.minus(MARGIN);
        int tip = ask(chain.tip()).height();
        int old = tip;
        int step = 1;
        while (old > 0 && isSince(chain, old, earliest)) {
            old = Math.max(0, old - step);
            step *= 2;
        }
        int young = Math.min(old + step / 2, tip);
        while (young - old > 1) {
            int middle = (old + young) >>> 1;
            if (isSince(chain, middle, earliest)) {
                young = middle;
            } else {
                old = middle;
            }
        }
        // Where it is pruned the seed may be older still, and what it was paid until then would never be read.
        if (!isBefore(chain, old, earliest) && old > 0) {
            throw new ChainException(ChainException.Kind.BUSY, "bitcoind has failed to give block " + old
                    + " that it has now: the seed's birthday is looked for again");
        }
        return old;
    }

    private static boolean isBefore(Chain chain, int height, Instant earliest) {
        return ask(chain.block(height)).filter(block -> Instant.ofEpochSecond(block.timeSeconds()).isBefore(earliest))
                .isPresent();
    }

    private static boolean isSince(Chain chain, int height, Instant earliest) {
        try {
            return !isBefore(chain, height, earliest);
        } catch (ChainException failed) {
            if (failed.kind() != ChainException.Kind.UNKNOWN_BLOCK) {
                throw failed;
            }
            return false;
        }
    }

    private static <T> T ask(CompletionStage<T> question) {
        try {
            return question.toCompletableFuture().join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof ChainException known ? known : failed;
        }
    }
}
