package lnhub.actors.chain;

import java.util.Optional;
import lnhub.protocol.channel.Effect;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A stranger names as his fundings what the thousand largest transactions of the mempool spend. */
class MempoolSpendOfAnothersCoinTest extends ChainWatcherHarness {

    /** What is looked up here is fetched again each minute. */
    @Test
    @Tag("found")
    void itIsNotLookedUpOnceTheCoinIsKnownToPayAnotherScript() throws Exception {
        chain.add(funding);
        chain.untold(close);
        start();

        watcher.tell(new ChainWatcher.WatchFunding(REF, new Effect.WatchFunding(funding.outPoint(0),
                ScriptedChain.script("agreed"), 1_000_000, DEPTH, 0, Optional.empty())));

        expectCaughtUp();
    }
}
