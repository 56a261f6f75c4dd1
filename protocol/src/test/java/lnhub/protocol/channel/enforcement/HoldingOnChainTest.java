package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.simulation.HeldForwards;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A peer closes while a program pays for its HTLC; the program, or the node, starts anew before it has answered. */
class HoldingOnChainTest {
    private static final int HEIGHT = 1_000;
    private static final long AMOUNT = 100_000_000;
    private static final long EXPIRY = HEIGHT + 200;

    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(HEIGHT));
    private final Pair pair = chained.pair;

    @BeforeEach
    void anHtlcWaitsForHim() {
        pair.bob.node.relay = HeldForwards.relay(() -> true);
        HeldForwards.sendToBob(pair, AMOUNT, EXPIRY, EXPIRY - 40);
    }

    private int askedInAMinute() {
        int asked = 0;
        for (int i = 0; i < 12; i++) {
            pair.bob.node.nowMs += 5_000;
            pair.bob.tell(new Command.PayDebts());
            asked += pair.bob.effects(Effect.Hold.class).size();
            chained.bob.react();
        }
        return asked;
    }

    @Test
    void whoeverDecidesIsAskedForWhatIsOnChain() {
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(2);
        assertThat(askedInAMinute()).isEqualTo(1);
        chained.bob.tell(new Command.EndHeld(0, new Settlement.Fulfilled(Onions.preimage(1))));
        chained.mine(150);
        assertThat(chained.gainedSat(chained.bob)).isEqualTo(ChainedPair.CAPACITY_SAT / 2 + AMOUNT / 1_000);
    }

    /** Without a preimage nothing on it is due, and while fees are high nobody pays for it. */
    @Test
    void whoeverDecidesIsAskedBeforeABlockHasTheCommitment() {
        chained.bob.tell(new Command.ForceClose("the peer sent an error"));
        assertThat(askedInAMinute()).isEqualTo(1);
    }
}
