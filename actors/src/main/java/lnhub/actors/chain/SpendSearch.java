package lnhub.actors.chain;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.StageFailure;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/**
 * One walk through the blocks, backwards, for all who look for what has spent their outputs while nobody watched them.
 * Each has its answer as soon as it is complete.
 */
final class SpendSearch {

    /** @param block with the transaction that spends the output */
    record Found(OutPoint output, ChainTransaction transaction, Tip block) {
    }

    /** Spent outputs of one channel. */
    static final class Question {
        private final Set<OutPoint> wanted;
        private final int lowest;
        private final Set<OutPoint> known;
        private final List<Found> found = new ArrayList<>();
        private final CompletableFuture<List<Found>> answer = new CompletableFuture<>();

        /**
         * @param lowest no earlier block has what spent them
         * @param known  outputs whose spending whoever asks has seen: where its block has been pruned it is left out
         */
        Question(Set<OutPoint> spent, int lowest, Set<OutPoint> known) {
            this.wanted = new HashSet<>(spent);
            this.lowest = Math.max(0, lowest);
            this.known = known;
        }

        /** What was found, the earliest spends first. */
        CompletionStage<List<Found>> answer() {
            return answer;
        }

        private void found(Found spend) {
            wanted.remove(spend.output);
            found.add(spend);
        }

        /** @return whether it is answered, now that the next block to read is this one */
        private boolean endsAbove(int height) {
            return (wanted.isEmpty() || height < lowest) && end();
        }

        private boolean end() {
            answer.complete(List.copyOf(found.reversed()));
            return true;
        }

        /** Below a block that has been pruned there is none either. */
        void fail(Throwable cause) {
            if (ChainException.is(cause, ChainException.Kind.UNKNOWN_BLOCK) && known.containsAll(wanted)) {
                end();
            } else {
                answer.completeExceptionally(StageFailure.cause(cause));
            }
        }
    }

    private final Chain chain;
    private final List<Question> open;
    private final Map<OutPoint, List<Question>> asking = new HashMap<>();
    private final Runnable ended;

    private SpendSearch(Chain chain, List<Question> asked, Runnable ended) {
        this.chain = chain;
        this.open = new ArrayList<>(asked);
        this.ended = ended;
        asked.forEach(question -> question.wanted.forEach(output ->
                asking.computeIfAbsent(output, unasked -> new ArrayList<>()).add(question)));
    }

    /** @param tip the first block to read @param ended run once every question has its answer */
    static void start(Chain chain, List<Question> asked, int tip, Runnable ended) {
        new SpendSearch(chain, asked, ended).from(tip);
    }

    /**
     * The lowest of these blocks that is not in the chain any more. Fails where none is gone and one is still to be
     * followed: should that be orphaned first, this process would never hear of it, nor of its end.
     *
     * @param seen blocks by their heights, which a channel may have seen in another process
     */
    static CompletionStage<Optional<Integer>> firstGone(Chain chain, Map<Integer, Bytes32> seen, int followed) {
        CompletionStage<Optional<Integer>> result = CompletableFuture.completedFuture(Optional.empty());
        for (Map.Entry<Integer, Bytes32> block : new TreeMap<>(seen).entrySet()) {
            result = result.thenCombine(chain.blockHash(block.getKey()), (gone, found) -> gone.isPresent()
                    || found.equals(Optional.of(block.getValue())) ? gone : Optional.of(block.getKey()));
        }
        boolean isAhead = seen.keySet().stream().anyMatch(height -> height > followed);
        return result.thenApply(gone -> {
            if (gone.isEmpty() && isAhead) {
                throw new ChainException(ChainException.Kind.BUSY, "blocks are followed up to " + followed + " only");
            }
            return gone;
        });
    }

    /**
     * Fails where the chain has left the block that was followed last. Should it come back before its follower looks,
     * nobody would hear that it has answered from another branch. Only a longer one wins: else nothing is asked.
     *
     * @param height of the chain that has answered
     */
    static CompletionStage<Void> requireFollowed(Chain chain, Tip followed, int height) {
        if (height <= followed.height()) {
            return CompletableFuture.completedFuture(null);
        }
        return chain.blockHash(followed.height()).thenAccept(hash -> {
            if (!hash.equals(Optional.of(followed.hash()))) {
                throw new ChainException(ChainException.Kind.BUSY, "the chain has left block " + followed.height());
            }
        });
    }

    /** In a loop where the answers are there already: a search over many blocks must not need many stack frames. */
    private void from(int height) {
        int next = height;
        while (!isDone(next)) {
            CompletableFuture<Optional<Block>> block = chain.block(next--).toCompletableFuture();
            if (!block.isDone()) {
                int below = next;
                block.whenComplete((answer, failure) -> {
                    read(answer, failure);
                    from(below);
                });
                return;
            }
            block.whenComplete(this::read);
        }
        ended.run();
    }

    private boolean isDone(int height) {
        open.removeIf(question -> question.endsAbove(height));
        return open.isEmpty();
    }

    /** A block that bitcoind has forgotten in a crash comes back, and nobody is told of it again. */
    private void read(Optional<Block> block, Throwable failure) {
        if (failure != null) {
            fail(failure);
        } else if (block.isEmpty()) {
            fail(new ChainException(ChainException.Kind.BUSY, "the chain has become shorter during a search"));
        } else {
            look(block.get());
        }
    }

    private void fail(Throwable cause) {
        open.forEach(question -> question.fail(cause));
        open.clear();
    }

    private void look(Block block) {
        for (ChainTransaction transaction : block.transactions().reversed()) {
            for (ChainTransaction.Input input : transaction.inputs()) {
                List<Question> found = asking.remove(input.outPoint());
                if (found != null) {
                    found.forEach(question -> question.found(new Found(input.outPoint(), transaction, block.tip())));
                }
            }
        }
    }
}
