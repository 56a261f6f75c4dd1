package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import lnhub.protocol.channel.Command;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A channel that sleeps hears of no block, and of all that could cost it money. */
class SleepingChannelsTest extends ChainWatcherHarness {
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final Command END = new Command.PayDebts();
    private int height;

    @BeforeEach
    void fallAsleep() throws Exception {
        chain.add(funding);
        for (int i = 0; i < DEPTH; i++) {
            height = chain.add().height();
        }
        start();
        watchFunding();
        assertThat(next()).isInstanceOf(Command.FundingDeep.class);
        expectCaughtUp();
        watcher.tell(new ChainWatcher.Sleeps(REF));
    }

    /** All that it was told since. */
    private List<Command> heard() {
        watcher.tell(new ChainWatcher.InTurn(() -> told.ref().tell(END)));
        List<Command> heard = new ArrayList<>();
        for (Command next = told.receiveMessage(SOON); next != END; next = told.receiveMessage(SOON)) {
            heard.add(next);
        }
        return heard;
    }

    private void wakeUp() {
        watcher.tell(new ChainWatcher.Blocks(REF));
    }

    @Test
    void itHearsOfTheLastBlockWhenItWakesUpAndThenOfEach() {
        chain.mine();
        chain.mine();
        assertThat(heard()).isEmpty();
        wakeUp();
        chain.mine();
        assertThat(heard()).containsExactly(new Command.NewBlock(height + 2), new Command.NewBlock(height + 3));
    }

    @Test
    void itHearsOfNoBlockTwice() {
        wakeUp();
        assertThat(heard()).isEmpty();
    }

    @Test
    void itHearsOfItsCloseAndOfNoHeightBeforeItHasAskedWhatBecameOfThat() {
        chain.mempool(close);
        chain.mine(close);
        chain.mine(claim);
        wakeUp();
        assertThat(heard()).hasExactlyElementsOfTypes(Command.OutputSpentUnconfirmed.class, Command.OutputSpent.class);
    }

    @Test
    void itHearsOfABlockThatIsUndoneAndLaterOfTheOneInItsPlace() {
        chain.undo();
        chain.mine();
        assertThat(heard()).containsExactly(new Command.BlocksUndone(height));
        wakeUp();
        assertThat(heard()).containsExactly(new Command.NewBlock(height));
    }

    @Test
    void itHearsThatItsFundingIsUndoneAndDeepAgain() {
        for (int i = 0; i <= DEPTH; i++) {
            chain.undo();
        }
        assertThat(heard()).contains(new Command.FundingUnconfirmed());
        chain.mine(funding);
        for (int i = 1; i < DEPTH; i++) {
            chain.mine();
        }
        assertThat(heard()).hasExactlyElementsOfTypes(Command.FundingDeep.class);
    }

    @Test
    void onlyWhoIsAwakeCountsAsToldOfABlock() {
        chain.mine();
        assertThat(heard()).isEmpty();
        assertThat(view.audience()).isZero();
        wakeUp();
        chain.mine();
        assertThat(heard()).isNotEmpty();
        assertThat(view.audience()).isOne();
    }
}
