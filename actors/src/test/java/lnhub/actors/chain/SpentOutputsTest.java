package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.claims.ChainTransaction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a channel is told of its end, whenever that was. */
@Tag("ci")
class SpentOutputsTest extends ChainWatcherHarness {

    @Test
    void spendsInTheMempoolAndInBlocksAreTold() throws Exception {
        chain.add(funding);
        start();
        watchFunding();
        expectCaughtUp();
        chain.mempool(close);
        assertThat(next()).isEqualTo(new Command.OutputSpentUnconfirmed(funding.outPoint(0), close.raw()));
        chain.mine(close);
        expectSpent(close, START + 2);
        watchOutputs(close.outPoint(0), START + 2, Map.of());
        expectCaughtUp();
        chain.mine(claim);
        expectSpent(claim, START + 3);
    }

    /**
     * Once it has caught up a channel closes for a peer's numbers, and fails HTLCs upstream: the mempool may have a
     * later commitment than it knows, or a preimage.
     */
    @Test
    void whatTheMempoolHasAlreadyIsToldBeforeTheChannelMayGoOn() throws Exception {
        chain.add(funding);
        chain.mempool(close);
        start();
        watchFunding();
        assertThat(next()).isEqualTo(new Command.OutputSpentUnconfirmed(funding.outPoint(0), close.raw()));
        expectCaughtUp();
    }

    /** Of a large mempool bitcoind tells nothing without ZMQ: a preimage in it may be worth an HTLC. */
    @Test
    void whatComesIntoTheMempoolUntoldIsLookedUpOnce() throws Exception {
        chain.add(funding);
        start();
        watchFunding();
        expectCaughtUp();
        chain.untold(close);
        chain.quiet();
        assertThat(next()).isEqualTo(new Command.OutputSpentUnconfirmed(funding.outPoint(0), close.raw()));
        chain.quiet();
        expectNothingBut();
    }

    @Test
    void whatWasSpentWhileNobodyWatchedIsToldBeforeTheChannelMayGoOn() throws Exception {
        chain.add(funding);
        chain.add(close);
        chain.add(claim);
        chain.add();
        start();
        watchFunding();
        expectSpent(close, START + 2);
        told.expectNoMessage(Duration.ofMillis(200));
        watchOutputs(close.outPoint(0), START + 2, Map.of());
        expectSpent(claim, START + 3);
        expectCaughtUp();
    }

    /** After an outage blocks come all at once: an HTLC that the peer has taken would be failed upstream. */
    @Test
    void noBlockIsToldBeforeItIsKnownWhatTookTheOutputsOfAClose() throws Exception {
        chain.add(funding);
        start();
        watchFunding();
        expectCaughtUp();
        chain.mine(close);
        expectSpent(close, START + 2);
        chain.mine(claim);
        assertThat(next()).isInstanceOf(Command.FundingDeep.class);
        told.expectNoMessage(Duration.ofMillis(200));
        CompletableFuture<Void> gate = chain.hold();
        watchOutputs(close.outPoint(0), START + 2, Map.of());
        chain.mine();
        told.expectNoMessage(Duration.ofMillis(200));
        gate.complete(null);
        expectSpent(claim, START + 3);
        expectCaughtUp();
        expectNothingBut();
    }

    /** The chain has a block of which we were not told when it was asked. */
    @Test
    void aSpendThatIsOnlyOnItsWayToUsIsToldFirstToo() throws Exception {
        chain.add(funding);
        start();
        Block ahead = chain.add(close);
        watchFunding();
        assertThat(told.receiveMessage(Duration.ofSeconds(60))).as("as far as we were told")
                .isEqualTo(new Command.FundingUnconfirmed());
        told.expectNoMessage(Duration.ofMillis(200));
        chain.connect(ahead);
        expectSpent(close, START + 2);
    }

    @Test
    void withoutAnAnswerOfTheChainNobodyGoesOnAndAskingAgainHelps() throws Exception {
        chain.add(funding);
        chain.add(close);
        start();
        chain.reachable(false);
        watchFunding();
        told.expectNoMessage(Duration.ofMillis(200));
        chain.reachable(true);
        watchFunding();
        expectSpent(close, START + 2);
    }

    @Test
    void outputsAndSeenBlocksThatCouldNotBeLookedUpAreWhenTheChannelAsksAgain() throws Exception {
        chain.add(funding);
        Block gone = chain.add();
        chain.drop();
        chain.add(close);
        start();
        chain.reachable(false);
        watchOutputs(funding.outPoint(0), START + 2, Map.of(gone.height(), gone.hash()));
        told.expectNoMessage(Duration.ofMillis(200));
        chain.reachable(true);
        watchOutputs(funding.outPoint(0), START + 2, Map.of(gone.height(), gone.hash()));
        assertThat(next()).isEqualTo(new Command.BlocksUndone(START + 2));
        expectSpent(close, START + 2);
    }

    @Test
    void blocksUndoneWhileRunningAreToldAndTheOutputIsStillWatched() throws Exception {
        chain.add(funding);
        start();
        watchFunding();
        expectCaughtUp();
        chain.mine(close);
        expectSpent(close, START + 2);
        chain.undo();
        assertThat(next()).isEqualTo(new Command.BlocksUndone(START + 2));
        ChainTransaction other = ScriptedChain.transaction("other", funding.outPoint(0));
        chain.mine(other);
        expectSpent(other, START + 2);
    }

    /** The channel has seen the spend in a block above the one in which another transaction spends it now. */
    @Test
    void blocksUndoneWhileDownAreToldAndAllIsLookedUpAgain() throws Exception {
        chain.add(funding);
        ChainTransaction other = ScriptedChain.transaction("other", funding.outPoint(0));
        Block lower = chain.add();
        chain.add();
        Block seen = chain.add(close);
        for (int i = 0; i < 3; i++) {
            chain.drop();
        }
        chain.add(other);
        chain.add();
        chain.add();
        start();
        watchOutputs(funding.outPoint(0), seen.height(), Map.of(seen.height(), seen.hash()));
        assertThat(next()).isEqualTo(new Command.BlocksUndone(seen.height()));
        watchFunding();
        expectSpent(other, lower.height());
    }

    @Test
    void seenBlocksThatAreStillThereAreNotUndone() throws Exception {
        chain.add(funding);
        Block seen = chain.add(close);
        start();
        watchOutputs(close.outPoint(0), seen.height(), Map.of(seen.height(), seen.hash()));
        expectCaughtUp();
        expectNothingBut();
    }

    /** A look-up that began before a block was abandoned may have found what is in it. */
    @Test
    void whatWasFoundInABlockThatIsGoneMeanwhileIsNotTold() throws Exception {
        chain.add(funding);
        chain.add(close);
        start();
        CompletableFuture<Void> gate = chain.hold();
        watchFunding();
        Block gone = chain.drop();
        chain.disconnect(gone);
        assertThat(next()).isEqualTo(new Command.BlocksUndone(gone.height()));
        gate.complete(null);
        told.expectNoMessage(Duration.ofMillis(200));
        watchFunding();
        expectCaughtUp();
    }

    @Test
    void aChannelThatIsForgottenIsToldNothing() throws Exception {
        chain.add(funding);
        start();
        watchFunding();
        expectCaughtUp();
        watcher.tell(new ChainWatcher.Forget(REF));
        chain.mine(close);
        told.expectNoMessage(Duration.ofMillis(200));
    }

    /** It could not record what it was told, say: it forgets and asks again, and is told again. */
    @Test
    void whatWasToldIsToldAgainAfterForget() throws Exception {
        chain.add(funding);
        start();
        watchFunding();
        expectCaughtUp();
        chain.mine(close);
        expectSpent(close, START + 2);
        watcher.tell(new ChainWatcher.Forget(REF));
        watcher.tell(new ChainWatcher.Blocks(REF));
        watchFunding();
        expectSpent(close, START + 2);
    }

    /** A look-up is under way when the block with the close is undone: nothing asks for its outputs any more. */
    @Test
    void aChannelWhoseCloseIsUndoneDuringALookUpIsToldOfBlocksAgain() throws Exception {
        chain.add(funding);
        start();
        watchFunding();
        expectCaughtUp();
        chain.mine(close);
        expectSpent(close, START + 2);
        CompletableFuture<Void> gate = chain.hold();
        watchOutputs(close.outPoint(0), START + 2, Map.of());
        chain.undo();
        assertThat(next()).isEqualTo(new Command.BlocksUndone(START + 2));
        gate.complete(null);
        told.expectNoMessage(Duration.ofMillis(200));
        watchFunding();
        expectCaughtUp();
        expectNothingBut();
    }

    /** The peer may have taken an HTLC in a block between the close and the one that is undone. */
    @Test
    void aChannelWhoseCloseStandsIsToldOfNoBlockWhenALaterOneIsUndoneDuringALookUp() throws Exception {
        chain.add(funding);
        start();
        watchFunding();
        expectCaughtUp();
        chain.mine(close);
        expectSpent(close, START + 2);
        chain.mine(claim);
        assertThat(next()).isInstanceOf(Command.FundingDeep.class);
        chain.mine();
        CompletableFuture<Void> gate = chain.hold();
        watchOutputs(close.outPoint(0), START + 2, Map.of());
        chain.undo();
        assertThat(next()).isEqualTo(new Command.BlocksUndone(START + 4));
        gate.complete(null);
        chain.mine();
        chain.mine();
        told.expectNoMessage(Duration.ofMillis(200));
        watchOutputs(close.outPoint(0), START + 2, Map.of());
        expectSpent(claim, START + 3);
        expectCaughtUp();
        expectNothingBut();
    }

    /** What the channel knows to be taken needs no search: a restart would read months of blocks. */
    @Test
    void noBlocksAreReadForAChannelOnChainThatMissedNothing() throws Exception {
        chain.add(funding);
        Block seen = chain.add(close);
        for (int i = 0; i < 50; i++) {
            chain.add();
        }
        start();
        watcher.tell(new ChainWatcher.WatchOutputs(REF, new Effect.WatchOutputs(funding.outPoint(0),
                Set.of(funding.outPoint(0), close.outPoint(0)), seen.height(), Map.of(seen.height(), seen.hash()),
                Set.of(funding.outPoint(0)))));
        expectCaughtUp();
        assertThat(chain.blocksFetched()).as("one, for its hash").isLessThan(3);
    }

    @Test
    void aSearchOverVeryManyBlocksNeedsNoDeepStack() throws Exception {
        ScriptedChain at = new ScriptedChain(0);
        at.add(close);
        for (int i = 0; i < 20_000; i++) {
            at.add();
        }
        SpendLookups lookups = new SpendLookups(at, () -> 20_001, 1);
        for (int i = 0; i < 2; i++) {
            assertThat(lookups.find(Set.of(funding.outPoint(0)), 0, Set.of()).toCompletableFuture()
                    .get(60, TimeUnit.SECONDS)).hasSize(1);
            at.slow();
        }
    }
}
