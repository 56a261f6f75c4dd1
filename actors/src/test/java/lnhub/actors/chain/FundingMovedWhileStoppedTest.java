package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Live;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Test;

/** An open channel forwards unless it is told not to, and after a start it remembers no reorganisation. */
class FundingMovedWhileStoppedTest extends ChainWatcherHarness {
    private static final ShortChannelId FORMER = ShortChannelId.of(START - DEPTH, 0, 0);

    private Command firstAnswer() throws Exception {
        start();
        watcher.tell(new ChainWatcher.WatchFunding(REF, new Effect.WatchFunding(funding.outPoint(0),
                ScriptedChain.script("funding"), 1_000_000, DEPTH, FORMER.blockHeight(), Optional.of(FORMER), false)));
        return told.receiveMessage(Duration.ofSeconds(60));
    }

    @Test
    void aFundingThatIsNotDeepAnyMoreIsUnconfirmedUntilItIs() throws Exception {
        int height = chain.add(funding).height();
        assertThat(firstAnswer()).isEqualTo(new Command.FundingUnconfirmed());
        expectCaughtUp();
        expectNothingBut();
        expectNothingBut(new Command.FundingDeep(ShortChannelId.of(height, 0, 0)));
    }

    @Test
    void oneThatIsDeepAgainIsNot() throws Exception {
        int height = chain.add(funding).height();
        chain.add();
        chain.add();
        assertThat(firstAnswer()).isEqualTo(new Command.FundingDeep(ShortChannelId.of(height, 0, 0)));
        assertThat(told.receiveMessage(Duration.ofSeconds(60))).isEqualTo(new Command.CaughtUp(height + 2));
    }

    private void watchAt(ShortChannelId place) {
        watcher.tell(new ChainWatcher.WatchFunding(REF, new Effect.WatchFunding(funding.outPoint(0),
                ScriptedChain.script("funding"), 1_000_000, DEPTH, place.blockHeight(), Optional.of(place), false)));
    }

    @Test
    void oneThatHasStayedJustDeepEnoughIsNotWheneverItsChannelStarts() throws Exception {
        ShortChannelId place = ShortChannelId.of(chain.add(funding).height(), 0, 0);
        chain.add();
        chain.add();
        start();
        for (int starts = 0; starts < 3; starts++) {
            watcher.tell(new ChainWatcher.Forget(REF));
            watchAt(place);
            assertThat(told.receiveMessage(Duration.ofSeconds(60))).isEqualTo(new Command.FundingDeep(place));
            assertThat(told.receiveMessage(Duration.ofSeconds(60))).isInstanceOf(Command.CaughtUp.class);
        }
    }

    @Test
    void aProcessThatIsABlockBehindTakesItsWordBackWithThatBlock() throws Exception {
        ShortChannelId place = ShortChannelId.of(chain.add(funding).height(), 0, 0);
        chain.add();
        start();
        watchAt(place);
        assertThat(told.receiveMessage(Duration.ofSeconds(60))).isEqualTo(new Command.FundingUnconfirmed());
        expectCaughtUp();
        expectNothingBut(new Command.FundingDeep(place));
    }

    /** The close may be a revoked commitment. No later block tells of it, and no later start would find it. */
    @Test
    void oneThatWasSpentBelowItsFormerBlockIsToldToBeSpent() throws Exception {
        isFoundSpentBelow(TestStates.normal(1), TestStates.id(1).blockHeight());
    }

    @Test
    void soIsOneThatWasSpentBelowTheBlockOfItsOpening() throws Exception {
        Live waiting = (Live) TestStates.awaitingReady(1);
        isFoundSpentBelow(waiting, waiting.funded().openedAtHeight());
    }

    private void isFoundSpentBelow(ChannelState state, int remembered) throws Exception {
        Funded funded = ((Live) state).funded();
        ChainTransaction commitment = ScriptedChain.transaction("commitment", funded.funding().outPoint());
        for (int height = START + 1; height < remembered - 1; height++) {
            chain.add();
        }
        int spentAt = chain.add(commitment).height();
        for (int i = 0; i <= DEPTH; i++) {
            chain.add();
        }
        start();
        watcher.tell(new ChainWatcher.WatchFunding(REF, Live.watch(funded)));
        expectSpent(commitment, spentAt);
    }
}
