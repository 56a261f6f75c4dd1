package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A channel on chain moves here from a process that has followed other blocks. */
class FromAnotherBranchTest extends ChainWatcherHarness {

    /** Its branch wins. Its first question waits behind a write while this process changes over. */
    @Test
    void whatItForgetsWithAnOrphanOfThisProcessIsToldAgain() throws Exception {
        chain.add(funding);
        Block closed = chain.add(close);
        chain.add();
        start();
        chain.undo();
        Block won = chain.add(claim);
        chain.connect(won);
        assertThat(next()).isEqualTo(new Command.BlocksUndone(won.height()));

        watchTaken(closed, won);
        watchSpent(closed, close.outPoint(0));
        awaitTurn();
        watchSpent(closed, close.outPoint(0));

        assertThat(toldSince()).contains(
                new Command.OutputSpent(close.outPoint(0), claim.raw(), won.height(), won.hash()));
    }

    /** This bitcoind has the first of its two blocks, which is orphaned before it is followed. */
    @Test
    void aBlockBelowOneThatIsGoneIsComparedUntilItIsFollowed() throws Exception {
        chain.add(funding);
        start();
        Block closed = chain.add(close);
        Block taken = chain.add(claim);
        chain.drop();
        watchTaken(closed, taken);
        assertThat(next()).isEqualTo(new Command.BlocksUndone(taken.height()));
        watchSpent(closed, close.outPoint(0));
        assertThat(toldSince()).isEmpty();
        chain.drop();
        chain.mine();

        watchSpent(closed, close.outPoint(0));

        assertThat(toldSince()).contains(new Command.BlocksUndone(closed.height()));
    }

    /** It would give up an HTLC whose preimage is in a block that nobody has searched yet. */
    @Test
    void itDoesNotCatchUpByALateQuestionForACloseThatIsGone() throws Exception {
        chain.add(funding);
        chain.add();
        Block seen = chain.add(close);
        chain.drop();
        chain.drop();
        chain.add(close, claim);
        chain.add();
        start();
        watchSpent(seen, close.outPoint(0));
        assertThat(next()).isEqualTo(new Command.BlocksUndone(seen.height()));

        watchSpent(seen, close.outPoint(0));

        assertThat(toldSince()).noneMatch(Command.CaughtUp.class::isInstance);
    }

    /**
     * While blocks are searched the next one takes the output again. The end of the search undoes this too.
     *
     * @param crosses whether the channel was still recording the new block when the search ended
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatTheSearchHasUndoneIsToldAgain(boolean crosses) throws Exception {
        chain.add(funding);
        Block closed = chain.add(close);
        Block orphan = chain.add(claim);
        chain.drop();
        chain.add();
        start();
        CompletableFuture<Void> search = arrive(closed, orphan);
        Block again = chain.add(claim);
        chain.connect(again);
        expectSpent(claim, again.height());
        search.complete(null);
        assertThat(next()).isEqualTo(new Command.BlocksUndone(orphan.height()));

        if (crosses) {
            watchTaken(closed, again);
        }
        watchSpent(closed, close.outPoint(0));
        awaitTurn();
        watchSpent(closed, close.outPoint(0));

        assertThat(toldSince()).contains(
                new Command.OutputSpent(close.outPoint(0), claim.raw(), again.height(), again.hash()));
    }

    /** @return lets the search end, which has begun now that the blocks are compared */
    private CompletableFuture<Void> arrive(Block closed, Block taken) throws Exception {
        CompletableFuture<Void> comparison = chain.holdBlocks();
        watchTaken(closed, taken);
        awaitTurn();
        CompletableFuture<Void> search = chain.holdBlocks();
        comparison.complete(null);
        return search;
    }

    private void watchTaken(Block closed, Block taken) {
        Set<OutPoint> both = Set.of(funding.outPoint(0), close.outPoint(0));
        watcher.tell(new ChainWatcher.WatchOutputs(REF, new Effect.WatchOutputs(funding.outPoint(0), both,
                closed.height(), Map.of(closed.height(), closed.hash(), taken.height(), taken.hash()), both)));
    }

    private void awaitTurn() throws Exception {
        CompletableFuture<Void> turn = new CompletableFuture<>();
        watcher.tell(new ChainWatcher.InTurn(() -> turn.complete(null)));
        turn.get(60, TimeUnit.SECONDS);
    }

    /** The chain answers at once: one turn for the questions, and one for what was looked up. */
    private List<Command> toldSince() throws Exception {
        awaitTurn();
        awaitTurn();
        told.ref().tell(new Command.PayDebts());
        return Stream.generate(this::next).takeWhile(command -> !(command instanceof Command.PayDebts)).toList();
    }
}
