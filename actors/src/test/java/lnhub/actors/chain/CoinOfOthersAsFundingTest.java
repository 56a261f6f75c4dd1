package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.protocol.channel.Effect;
import org.junit.jupiter.api.Test;

/** A stranger names anybody's coin in a large block as his funding. He can do so a thousand times, for nothing. */
class CoinOfOthersAsFundingTest extends ChainWatcherHarness {
    private static final int BLOCKS = 20;

    @Test
    void itsBlockIsNotReadAgainWithEachNewOne() throws Exception {
        chain.add(funding);
        start();
        for (int block = 0; block < BLOCKS; block++) {
            asksAsWithEachTick();
            chain.mine();
        }
        assertThat(chain.blocksFetched()).as("gettxout has shown that it pays another script").isZero();
    }

    private void asksAsWithEachTick() {
        watcher.tell(new ChainWatcher.WatchFunding(STRANGER, new Effect.WatchFunding(funding.outPoint(0),
                ScriptedChain.script("agreed"), 1_000_000, DEPTH, 0, Optional.empty(), true)));
        CompletableFuture<Void> heard = new CompletableFuture<>();
        watcher.tell(new ChainWatcher.InTurn(() -> heard.complete(null)));
        heard.join();
    }
}
