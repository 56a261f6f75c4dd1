package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.Test;

/** A stranger names as his fundings what the thousand largest transactions of the mempool spend. */
class MempoolSpendOfAnothersCoinTest extends ChainWatcherHarness {

    @Test
    void aCoinThatPaysAnotherScriptIsNotLookedUp() throws Exception {
        chain.add(funding);
        chain.untold(close);
        start();
        promise(REF, "agreed");

        expectCaughtUp();
        chain.quiet();
        expectNothingBut();
    }

    @Test
    void norIsOneThatNoBlockHas() throws Exception {
        chain.untold(funding);
        chain.untold(close);
        start();
        promise(REF, "agreed");

        expectCaughtUp();
        chain.quiet();
        expectNothingBut();
    }

    /** The database may have lost that it was confirmed, and all that came after. */
    @Test
    void whatPaysAsAgreedIsLookedUpBeforeTheChannelGoesOn() throws Exception {
        chain.add(funding);
        chain.untold(close);
        start();
        promise(REF, "funding");

        expectClose();
        expectCaughtUp();
    }

    @Test
    void whatIsMinedLaterIsLookedUpFromThenOnWhoeverElseNamesIt() throws Exception {
        start();
        promise(REF, "funding");
        expectCaughtUp();
        promise(STRANGER, "another");
        chain.mine(funding);
        expectNothingBut();

        chain.untold(close);
        chain.quiet();

        expectClose();
    }

    private void expectClose() {
        assertThat(next()).isEqualTo(new Command.OutputSpentUnconfirmed(funding.outPoint(0), close.raw()));
    }

    private void promise(ChannelRef ref, String script) {
        watcher.tell(new ChainWatcher.WatchFunding(ref, new Effect.WatchFunding(funding.outPoint(0),
                ScriptedChain.script(script), 1_000_000, DEPTH, 0, Optional.empty(), true)));
    }
}
