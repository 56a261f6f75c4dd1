package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import lnhub.protocol.channel.Command;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A block takes the preimage out of the mempool just before that is asked. Told that it has caught up with the block
 * before, a channel on chain fails upstream what is due there.
 */
class PreimageMinedDuringALookUpTest extends ChainWatcherHarness {
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.ofEpochSecond(1_700_000_000));
    private Block seen;

    @BeforeEach
    void closed() throws Exception {
        clock = now::get;
        chain.add(funding);
        seen = chain.add(close);
        start();
    }

    @Test
    void afterAStartTheChannelWaitsForThatBlock() throws Exception {
        chain.untold(claim);
        CompletableFuture<Block> mined = chain.minedBeforeTheMempoolAnswers();
        watchSpent(seen, close.outPoint(0));
        Block block = mined.get(60, TimeUnit.SECONDS);
        // When this has come through, the watcher has the answers to its questions before it has the block.
        chain.mempool(ScriptedChain.transaction("rival", funding.outPoint(0)));
        assertThat(next()).isInstanceOf(Command.OutputSpentUnconfirmed.class);
        chain.connect(block);
        expectSpent(claim, block.height());
        expectCaughtUp();
    }

    @Test
    void afterAnOutageToo() {
        watchSpent(seen, close.outPoint(0));
        expectCaughtUp();
        now.updateAndGet(time -> time.plus(Duration.ofHours(5)));
        chain.untold(claim);
        chain.mine();
        CompletableFuture<Block> mined = chain.minedBeforeTheMempoolAnswers();
        chain.quiet();
        chain.connect(mined.join());
        expectSpent(claim, mined.join().height());
        expectCaughtUp();
    }
}
