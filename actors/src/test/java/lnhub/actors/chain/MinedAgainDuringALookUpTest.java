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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A channel moves here that has seen an output taken in a block that is gone. While blocks are searched for it the next
 * one takes that output again. The end of the search undoes this too, so it has to be told once more.
 */
class MinedAgainDuringALookUpTest extends ChainWatcherHarness {
    /** @param crosses whether the channel was still recording the new block when the search ended */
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
