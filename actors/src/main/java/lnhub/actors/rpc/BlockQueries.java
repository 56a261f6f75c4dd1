package lnhub.actors.rpc;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.Tip;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * Passes clients' requests for blocks on to bitcoind, a few at a time: claims must not wait behind them. A block that
 * it lacks is refused with NOT_FOUND.
 */
public final class BlockQueries {
    private static final int AT_ONCE = 2;
    private static final int MOST_WAITING = 100;

    private final ApiServices services;
    private final Queue<CompletionStage<?>> turns =
            new ArrayDeque<>(Collections.nCopies(AT_ONCE, CompletableFuture.completedStage(null)));
    private final Semaphore room = new Semaphore(MOST_WAITING);

    public BlockQueries(ApiServices services) {
        this.services = services;
    }

    public CompletionStage<Tip> tip() {
        return ask(Chain::tip);
    }

    public CompletionStage<Bytes32> hash(int height) {
        return ask(chain -> chain.blockHash(height)).thenApply(hash ->
                hash.orElseThrow(() -> Refusals.notFound("the chain has no block " + height + " yet")));
    }

    /** Serialised, or its header alone. */
    public CompletionStage<Bytes> raw(Bytes32 hash, boolean headerOnly) {
        return ask(chain -> chain.rawBlock(hash, headerOnly).exceptionallyCompose(failure ->
                CompletableFuture.failedFuture(!ChainException.is(failure, ChainException.Kind.UNKNOWN_BLOCK) ? failure
                        : Refusals.notFound("bitcoind has no block " + hash.reversed() + ", or has pruned it"))));
    }

    private synchronized <T> CompletionStage<T> ask(Function<Chain, CompletionStage<T>> question) {
        if (!room.tryAcquire()) {
            throw Refusals.unavailable(MOST_WAITING + " questions for blocks wait already");
        }
        CompletionStage<T> answer = turns.remove().thenCompose(_ -> question.apply(services.chain().blocks()));
        turns.add(answer.handle((_, _) -> {
            room.release();
            return null;
        }));
        return Refusals.ofWallet(answer);
    }

    public Subscription blocks(Optional<Tip> known, Updates<Tip> updates) {
        return BlockStream.start(services, known, updates);
    }
}
