package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import lnhub.protocol.channel.Command;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Test;

/**
 * A channel that was on chain before the process started never asks for its funding alone. It fails HTLCs upstream as
 * soon as it has been told of a height: by then it must have been told of every preimage up to there.
 */
class OnChainBeforeTheStartTest extends ChainWatcherHarness {
    @Test
    void noBlockIsToldBeforeItIsKnownWhatTookTheOutputsOfAnotherClose() throws Exception {
        chain.add(funding);
        Block seen = chain.add(close);
        start();
        watchSpent(seen, close.outPoint(0));
        expectCaughtUp();
        chain.undo();
        assertThat(next()).isEqualTo(new Command.BlocksUndone(seen.height()));
        watchFunding();
        expectCaughtUp();
        ChainTransaction other = ScriptedChain.transaction("other", funding.outPoint(0));
        ChainTransaction preimage = ScriptedChain.transaction("preimage", other.outPoint(0));
        Block instead = chain.add(other, preimage);
        chain.connect(instead);
        expectSpent(other, instead.height());
        told.expectNoMessage(Duration.ofMillis(200));
        watchSpent(instead, other.outPoint(0));
        expectSpent(preimage, instead.height());
        expectCaughtUp();
        expectNothingBut(new Command.FundingDeep(ShortChannelId.of(START + 1, 0, 0)));
    }

    /** A new block may have an HTLC transaction of ours, whose output is looked up in no time. */
    @Test
    void aLaterQuestionDoesNotOvertakeTheSearchThroughMissedBlocks() throws Exception {
        ChainTransaction ours = ScriptedChain.transaction("ours");
        chain.add(funding);
        Block seen = chain.add(close);
        chain.add(claim, ours);
        start();
        CompletableFuture<Void> blocks = chain.holdBlocks();
        watchSpent(seen, close.outPoint(0));
        watchSpent(seen, ours.outPoint(0));
        told.expectNoMessage(Duration.ofMillis(200));
        blocks.complete(null);
        expectSpent(claim, seen.height() + 1);
        expectCaughtUp();
        expectNothingBut();
    }
}
