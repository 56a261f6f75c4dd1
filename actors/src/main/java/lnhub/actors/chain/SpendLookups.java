package lnhub.actors.chain;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;
import lnhub.actors.chain.SpendSearch.Found;
import lnhub.actors.chain.SpendSearch.Question;
import lnhub.protocol.transactions.OutPoint;

/**
 * What has spent outputs that are not there. Few walks through the blocks at a time, each for all who have come since
 * the one before: after a stop of two weeks hundreds of channels may have been closed, and strangers may have begun a
 * thousand that they never funded.
 */
final class SpendLookups {
    private final Chain chain;
    private final IntSupplier tip;
    private final int mostWalks;
    private List<Question> waiting = new ArrayList<>();
    private int walks;

    /**
     * @param tip       up to which whoever asks hears of blocks
     * @param mostWalks at once: one that goes back for months must not hold up those that need the last blocks
     */
    SpendLookups(Chain chain, IntSupplier tip, int mostWalks) {
        this.chain = chain;
        this.tip = tip;
        this.mostWalks = mostWalks;
    }

    /**
     * Of these outputs, those that are not unspent, each with what spent it if a block from {@code lowest} on has that;
     * the earliest spends first.
     *
     * @param known outputs whose spending whoever asks has seen: where its block has been pruned it is left out
     */
    CompletionStage<List<Found>> find(Set<OutPoint> outputs, int lowest, Set<OutPoint> known) {
        int told = tip.getAsInt();
        return notBehind(told).thenCompose(there -> spent(outputs, told)).thenCompose(spent -> {
            if (spent.isEmpty()) {
                return CompletableFuture.completedFuture(List.of());
            }
            Question question = new Question(spent, lowest, known);
            synchronized (this) {
                waiting.add(question);
            }
            walk();
            // What the listener was still to be told comes with its block, unless another takes the place of that.
            return question.answer().thenApply(found -> found.stream()
                    .filter(spend -> spend.block().height() <= told).toList());
        });
    }

    /** After a crash bitcoind lacks its last blocks for a while. Of what they spend nobody would be told again. */
    private CompletionStage<Void> notBehind(int told) {
        return chain.tip().thenAccept(top -> requireAt(told, top.height()));
    }

    private static void requireAt(int told, int height) {
        if (height < told) {
            throw new ChainException(ChainException.Kind.BUSY, "the chain is not at block " + told + " again");
        }
    }

    private CompletionStage<Set<OutPoint>> spent(Set<OutPoint> outputs, int told) {
        CompletionStage<Set<OutPoint>> missing = CompletableFuture.completedFuture(new HashSet<>());
        for (OutPoint output : outputs) {
            missing = missing.thenCombine(chain.unspentOutput(output), (spent, unspent) -> {
                unspent.ifPresentOrElse(there -> requireAt(told, there.height() + there.confirmations() - 1),
                        () -> spent.add(output));
                return spent;
            });
        }
        return missing;
    }

    private void walk() {
        List<Question> now;
        synchronized (this) {
            if (waiting.isEmpty() || walks == mostWalks) {
                return;
            }
            now = waiting;
            waiting = new ArrayList<>();
            walks++;
        }
        // The chain may know of spends in blocks of which we have not heard: else they are looked for in all others.
        chain.tip().whenComplete((top, failure) -> {
            if (failure == null) {
                SpendSearch.start(chain, now, Math.max(top.height(), tip.getAsInt()), this::ended);
            } else {
                now.forEach(question -> question.fail(failure));
                ended();
            }
        });
    }

    private void ended() {
        synchronized (this) {
            walks--;
        }
        walk();
    }
}
