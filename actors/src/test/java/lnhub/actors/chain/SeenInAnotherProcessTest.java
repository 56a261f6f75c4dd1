package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Command;
import org.junit.jupiter.api.Test;

/** A channel moves here, and has seen its close in a block that bitcoind has and this process has not followed yet. */
class SeenInAnotherProcessTest extends ChainWatcherHarness {

    @Test
    void itHearsWhenThatBlockIsOrphanedBeforeItIsFollowed() throws Exception {
        Block seen = arrive();
        chain.drop();
        chain.mine();

        watchSpent(seen, close.outPoint(0));

        assertThat(next()).isEqualTo(new Command.BlocksUndone(seen.height()));
    }

    @Test
    void itCatchesUpWhenThatBlockIsFollowed() throws Exception {
        Block seen = arrive();
        chain.connect(seen);

        watchSpent(seen, close.outPoint(0));

        expectCaughtUp();
    }

    @Test
    void itHearsOfWhatWasSpentWhileItHadToWait() throws Exception {
        Block seen = arrive();
        chain.connect(seen);
        chain.mine(claim);

        watchSpent(seen, close.outPoint(0));

        expectSpent(claim, seen.height() + 1);
        expectCaughtUp();
    }

    /** Returns when the channel's first question has been looked up. */
    private Block arrive() throws Exception {
        chain.add(funding);
        start();
        Block before = chain.add();
        Block seen = chain.add(close);
        watchSpent(seen, close.outPoint(0));
        chain.connect(before);
        return seen;
    }
}
