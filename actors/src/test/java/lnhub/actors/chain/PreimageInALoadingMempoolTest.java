package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import lnhub.protocol.channel.Command;
import org.junit.jupiter.api.Test;

/**
 * The hub was off for hours, and its machine was started again: bitcoind has its blocks at once, and its mempool only
 * minutes later. Told of a height, a channel on chain fails upstream what is due there.
 */
class PreimageInALoadingMempoolTest extends ChainWatcherHarness {

    @Test
    void aChannelOnChainHearsAtOnceWhatBlocksHaveAndOfNoHeightBeforeThePreimage() throws Exception {
        chain.add(funding);
        Block seen = chain.add(close);
        chain.untold(claim);
        chain.mempoolLoads(true);
        start();

        watchOutputs(funding.outPoint(0), seen.height(), Map.of());
        expectSpent(close, seen.height());
        watchSpent(seen, close.outPoint(0));
        chain.mine();
        chain.mempoolLoads(false);
        chain.quiet();

        assertThat(told.receiveMessage(Duration.ofSeconds(60)))
                .isEqualTo(new Command.OutputSpentUnconfirmed(close.outPoint(0), claim.raw()));
        expectCaughtUp();
    }

    /** The question for all outputs was put before those of the close were among them. */
    @Test
    void aLateAnswerAboutOtherOutputsDoesNotEndTheWait() throws Exception {
        chain.add(funding);
        Block seen = chain.add(close);
        chain.untold(claim);
        start();
        watchOutputs(funding.outPoint(0), seen.height(), Map.of());
        expectSpent(close, seen.height());
        CompletableFuture<Void> late = chain.hold();
        chain.quiet();
        chain.hold().complete(null);

        chain.mempoolLoads(true);
        watchSpent(seen, close.outPoint(0));
        chain.mine();
        late.complete(null);
        chain.mempool(claim);

        assertThat(told.receiveMessage(Duration.ofSeconds(60)))
                .isEqualTo(new Command.OutputSpentUnconfirmed(close.outPoint(0), claim.raw()));
    }

    /** It has no HTLC output that anybody could take. */
    @Test
    void anOpenChannelDoesNotWaitForIt() throws Exception {
        chain.add(funding);
        chain.mempoolLoads(true);
        start();
        watchFunding();
        expectCaughtUp();
    }
}
