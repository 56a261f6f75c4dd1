package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Test;

/** An open channel forwards unless it is told not to, and after a start it remembers no reorganisation. */
class FundingMovedWhileStoppedTest extends ChainWatcherHarness {
    private static final ShortChannelId FORMER = ShortChannelId.of(START - DEPTH, 0, 0);

    private Command firstAnswer() throws Exception {
        start();
        watcher.tell(new ChainWatcher.WatchFunding(REF, new Effect.WatchFunding(funding.outPoint(0),
                ScriptedChain.script("funding"), 1_000_000, DEPTH, FORMER.blockHeight(), Optional.of(FORMER))));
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
                ScriptedChain.script("funding"), 1_000_000, DEPTH, place.blockHeight(), Optional.of(place))));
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
}
