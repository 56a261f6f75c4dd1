package lnhub.protocol.channel.fsm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.onion.FailureMessage;
import org.junit.jupiter.api.Test;

/**
 * A peer that takes seconds for each of its messages, since it is far away or wants to do harm: no event of the channel
 * follows on another one in time to take along what others have acknowledged.
 */
class SluggishPeerTest {
    private static final long AMOUNT = 1_000_000;
    private static final int AT_ONCE = 40;
    private static final int PAYMENTS = 360;

    private final Pair pair = Pair.open();

    /** Our signature waits in the channel's own mailbox: it comes before any answer of somebody else's. */
    private boolean step() {
        if (pair.alice.signRequested) {
            pair.alice.sign();
        } else if (pair.settle(pair.alice) || pair.settle(pair.bob) || stored()) {
            return true;
        } else if (!pair.alice.wire.isEmpty()) {
            pair.deliver(pair.alice);
        } else if (pair.bob.signRequested) {
            pair.bob.sign();
        } else if (!pair.bob.wire.isEmpty()) {
            pair.alice.node.nowMs += 4_000;
            pair.deliver(pair.bob);
        } else {
            return false;
        }
        return true;
    }

    private boolean stored() {
        List<Effect.StoreRevoked> chunks = pair.alice.effects(Effect.StoreRevoked.class);
        pair.alice.effects.removeAll(chunks);
        chunks.forEach(chunk ->
                pair.alice.tell(new Command.RevokedStored(chunk.firstIndex() + chunk.htlcs().size())));
        return !chunks.isEmpty();
    }

    /** All of that is in the channel's memory and in its snapshots, and with each event it is asked for again. */
    @Test
    void whatItsHtlcsHaveComeToIsForgottenOnceOthersHaveIt() {
        pair.checksTransactions = false;
        int mostOwed = 0;
        int mostRevoked = 0;
        for (long payment = 1; payment <= PAYMENTS; payment++) {
            pair.failures.put(payment, new FailureMessage.TemporaryNodeFailure());
            pair.pay(pair.alice, payment, AMOUNT);
            while (payment % AT_ONCE == 0 && step()) {
                mostOwed = Math.max(mostOwed, pair.alice.debts().upstream().size());
                mostRevoked = Math.max(mostRevoked, pair.alice.debts().revoked().pending().size());
            }
            pair.alice.node.nowMs += 4_000;
        }
        assertThat(pair.outcomes).hasSize(PAYMENTS);
        assertThat(mostOwed).as("outcomes that are owed").isLessThan(PAYMENTS - AT_ONCE);
        assertThat(mostRevoked).as("revoked HTLCs to be stored").isLessThan(PAYMENTS - AT_ONCE);
    }
}
