package lnhub.actors.chain;

import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.transactions.OutPoint;

/**
 * How far the questions of one channel are answered. Told of a height, a channel on chain fails HTLCs upstream: it must
 * have been told of every preimage up to there. So it waits while it has a question to ask, or one is being looked up.
 * Nothing waits for ever by that: each channel repeats its question every few seconds, and asks for its funding again
 * when its close is undone. For one thread at a time.
 */
final class Inquiry {
    private final OutPoint funding;
    private boolean wasOnChain;
    private boolean knowsClose;
    /** Whether it has to ask: it was told of a close or of blocks that are gone, or a look-up came to nothing. */
    private boolean mustAsk;
    private boolean compared;
    /** Watched without a search, on its word that they are taken. */
    private Set<OutPoint> believed = Set.of();
    private int lookUps;
    /** Whether the mempool could not be asked for some of its outputs, and has not been since. */
    private boolean lacksMempool;
    /** Up to this one, rounds of questions for all outputs began too early to make up for that. */
    private long staleRounds;
    /** Its outputs were looked up in a chain of this height, and it was not told that yet. */
    private OptionalInt reached = OptionalInt.empty();

    Inquiry(OutPoint funding) {
        this.funding = funding;
    }

    /** Whether its last question was for the outputs of a close. */
    boolean knowsClose() {
        return knowsClose;
    }

    boolean isAbout(OutPoint output) {
        return funding.equals(output);
    }

    /** What takes the place of one when the channel knows of no close any more, or has another funding output. */
    static Inquiry anew(OutPoint funding) {
        Inquiry next = new Inquiry(funding);
        next.wasOnChain = true;
        return next;
    }

    /** @return whether the blocks that it has seen are to be compared with the chain */
    boolean asksForOutputs() {
        boolean first = !compared;
        wasOnChain = true;
        knowsClose = true;
        compared = true;
        return first;
    }

    /**
     * What it knows to be taken needs no search: that may be months old. But its question may have crossed the news of
     * undone blocks, and name what it forgets a moment later.
     *
     * @return the outputs that are not watched yet, or only on a word that it has taken back
     */
    Set<OutPoint> fresh(Effect.WatchOutputs question, Predicate<OutPoint> isWatched) {
        Set<OutPoint> fresh = question.outputs().stream().filter(output -> !isWatched.test(output)
                || believed.contains(output) && !question.taken().contains(output)).collect(Collectors.toSet());
        believed = Stream.concat(believed.stream().filter(output -> !fresh.contains(output)),
                fresh.stream().filter(question.taken()::contains)).collect(Collectors.toSet());
        return fresh;
    }

    void lookingUp() {
        lookUps++;
        mustAsk = false;
    }

    /** @param height where the chain was afterwards @param undone whether blocks that it has seen are gone */
    void lookedUp(int height, boolean undone) {
        lookUps--;
        mustAsk |= undone;
        compared &= !undone;
        reached = OptionalInt.of(Math.max(height, reached.orElse(height)));
    }

    /** It may have a preimage for the outputs of a close. Nobody else waits for it. */
    void lacksMempool(long rounds) {
        lacksMempool = knowsClose;
        staleRounds = Math.max(staleRounds, rounds);
    }

    /** @param height where the chain was afterwards: what has left the mempool may be in a new block */
    void knowsMempool(long round, int height) {
        if (lacksMempool && round > staleRounds) {
            lacksMempool = false;
            reached = OptionalInt.of(Math.max(height, reached.orElse(height)));
        }
    }

    /** This block is of an outage, in which nothing was heard of the mempool either. */
    void missed(int height, long rounds) {
        if (knowsClose) {
            lacksMempool(rounds);
            reached = OptionalInt.of(Math.max(height, reached.orElse(height)));
        }
    }

    void notLookedUp() {
        lookUps--;
        mustAsk = true;
        compared = false;
    }

    /** The outputs of what has spent its funding may have been taken already. */
    void toldSpent(OutPoint output) {
        if (output.equals(funding)) {
            wasOnChain = true;
            mustAsk = true;
            compared = false;
        }
    }

    /** Whatever it asks next is looked up: one that knows of a close on the splice goes on asking for its outputs. */
    void toldSpliceIsGone() {
        wasOnChain = true;
        mustAsk = true;
        compared = false;
    }

    /** An open channel has deadlines to keep, whatever becomes of its questions. */
    boolean holdsBlocksBack() {
        return wasOnChain && !isAnswered();
    }

    /** True once for what was looked up: when all is answered, and blocks have come up to where the chain was then. */
    boolean catchesUpAt(int height) {
        boolean there = isAnswered() && reached.isPresent() && reached.getAsInt() <= height;
        if (there) {
            reached = OptionalInt.empty();
        }
        return there;
    }

    /** Whether it is still to be told that it has caught up with a chain whose height is known. */
    boolean isBehind() {
        return reached.isPresent();
    }

    private boolean isAnswered() {
        return !mustAsk && lookUps == 0 && !lacksMempool;
    }
}
