package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Test;

/** What a channel is told of its funding. */
class ChainWatcherTest extends ChainWatcherHarness {

    @Test
    void theFundingIsToldOnceWhenItIsDeep() throws Exception {
        start();
        watchFunding();
        expectCaughtUp();
        chain.mine(funding);
        chain.mine();
        expectNothingBut(new Command.FundingDeep(ShortChannelId.of(START + 1, 0, 0)));
        expectNothingBut();
    }

    @Test
    void anotherAmountThanAgreedIsNoFunding() throws Exception {
        start();
        watcher.tell(new ChainWatcher.WatchFunding(REF, new Effect.WatchFunding(funding.outPoint(0),
                ScriptedChain.script("funding"), 999_999, DEPTH, 0, Optional.empty(), false)));
        expectCaughtUp();
        chain.mine(funding);
        chain.mine();
        chain.mine();
        expectNothingBut();
    }

    /** Else a peer's second channel could hide the spending of its first one's funding. */
    @Test
    void aChannelThatNamesAnothersFundingHidesNothingOfIt() throws Exception {
        chain.add(funding);
        start();
        watcher.tell(new ChainWatcher.WatchFunding(STRANGER, new Effect.WatchFunding(funding.outPoint(0),
                ScriptedChain.script("another"), 1_000_000, DEPTH, 0, Optional.empty(), false)));
        watchFunding();
        expectCaughtUp();
        watcher.tell(new ChainWatcher.Forget(STRANGER));
        chain.mempool(close);
        assertThat(next()).isInstanceOf(Command.OutputSpentUnconfirmed.class);
        chain.mine(close);
        expectSpent(close, START + 2);
    }

    /** Nothing would be claimed in time, and nobody would know why. */
    @Test
    void aWatcherThatFailsDoesNotFailUnnoticed() throws Exception {
        start();
        watcher.tell(new ChainWatcher.WatchFunding(new ChannelRef(Bytes32.ZEROES), new Effect.WatchFunding(
                funding.outPoint(0), ScriptedChain.script("funding"), 1_000_000, DEPTH, 0, Optional.empty(), false)));
        assertThat(blind.receiveMessage(Duration.ofSeconds(60))).hasMessageContaining("cannot be told");
    }

    /** Whoever funds a channel names the output (BOLT 2, funding_created): any number, of any transaction. */
    @Test
    void anOutputThatATransactionDoesNotHaveIsNoFunding() throws Exception {
        start();
        watcher.tell(new ChainWatcher.WatchFunding(REF, new Effect.WatchFunding(funding.outPoint(65_535),
                ScriptedChain.script("funding"), 1_000_000, DEPTH, 0, Optional.empty(), false)));
        expectCaughtUp();
        chain.mine(funding);
        chain.mine();
        chain.mine();
        expectNothingBut();
    }

    @Test
    void aFundingThatIsDeepAlreadyIsTold() throws Exception {
        chain.add(funding);
        chain.add();
        chain.add();
        start();
        watchFunding();
        assertThat(next()).isInstanceOf(Command.FundingDeep.class);
        expectCaughtUp();
        watchFunding();
        expectNothingBut();
    }

    /** To fetch and read one takes some 30 ms: peers of thousands of channels would wait for it after each restart. */
    @Test
    void noBlockIsFetchedForAChannelThatKnowsWhereItsFundingIs() throws Exception {
        chain.add(funding);
        start();
        watcher.tell(new ChainWatcher.WatchFunding(REF, new Effect.WatchFunding(funding.outPoint(0),
                ScriptedChain.script("funding"), 1_000_000, DEPTH, START + 1,
                Optional.of(ShortChannelId.of(START + 1, 0, 0)), false)));
        expectCaughtUp();
        assertThat(chain.blocksFetched()).isZero();
        chain.undo();
        assertThat(told.receiveMessage(Duration.ofSeconds(60))).isEqualTo(new Command.FundingUnconfirmed());
    }

    @Test
    void aFundingBlockThatIsUndoneDoesNotCount() throws Exception {
        start();
        watchFunding();
        expectCaughtUp();
        chain.mine(funding);
        chain.undo();
        assertThat(next()).isEqualTo(new Command.BlocksUndone(START + 1));
        chain.mine();
        chain.mine();
        expectNothingBut();
        chain.mine(funding);
        chain.mine();
        expectNothingBut(new Command.FundingDeep(ShortChannelId.of(START + 4, 0, 0)));
    }

    /** Nobody says that a block is undone of which he has never told. Its funder has spent the coins elsewhere. */
    @Test
    void norDoesOneThatWasLookedUpAndIsGoneBeforeItWasTold() throws Exception {
        start();
        Block missed = chain.add();
        chain.add(funding);
        watchFunding();
        chain.connect(missed);
        chain.drop();
        chain.mine();
        expectCaughtUp();
        chain.mine();
        expectNothingBut();
    }

    /** It may be in another block now, or in none ever again. */
    @Test
    void aFundingThatWasDeepAndIsUndoneIsToldAgainWhenItIsDeep() throws Exception {
        chain.add();
        chain.add();
        start();
        watchFunding();
        assertThat(told.receiveMessage(Duration.ofSeconds(60))).isEqualTo(new Command.FundingUnconfirmed());
        expectCaughtUp();
        chain.mine(funding);
        chain.mine();
        expectNothingBut(new Command.FundingDeep(ShortChannelId.of(START + 3, 0, 0)));
        chain.undo();
        chain.undo();
        assertThat(next()).isEqualTo(new Command.BlocksUndone(START + 5));
        assertThat(next()).isEqualTo(new Command.BlocksUndone(START + 4));
        chain.undo();
        assertThat(told.receiveMessage(Duration.ofSeconds(60))).isEqualTo(new Command.FundingUnconfirmed());
        assertThat(next()).isEqualTo(new Command.BlocksUndone(START + 3));
        chain.mine(funding);
        chain.mine();
        expectNothingBut(new Command.FundingDeep(ShortChannelId.of(START + 3, 0, 0)));
    }
}
