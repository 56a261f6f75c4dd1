package lnhub.protocol.channel.opening;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/** Bob's bitcoind has had no block for sixteen days when Alice opens a channel and pushes half of it. */
class OpenedWhileTheChainStoodTest {
    private static final int MISSED = 2_304;

    @Test
    void blocksFromBeforeTheOpeningDoNotCountAsWaited() {
        Pair pair = new Pair();
        End bob = pair.bob;
        bob.node.silentBlocks = MISSED;
        pair.negotiate(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT / 2 * 1000, message -> message);
        pair.exchange();
        // To refuse it would do as well.
        if (pair.alice.last(Effect.FundChannel.class).isPresent()) {
            pair.fund();
            pair.exchange();
        }
        bob.tell(new Command.CaughtUp(bob.node.height));
        while (bob.node.silentBlocks > 0) {
            bob.node.silentBlocks--;
            bob.tell(new Command.NewBlock(++bob.node.height));
        }
        bob.tell(new Command.NewBlock(++bob.node.height));
        assertThat(bob.state()).isNotInstanceOf(Closed.class);
    }

    @Test
    void aShortSilenceRefusesNobody() {
        Pair pair = new Pair();
        pair.bob.node.silentBlocks = 12;
        pair.negotiate(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT / 2 * 1000, message -> message);
        pair.exchange();
        assertThat(pair.alice.last(Effect.FundChannel.class)).isPresent();
    }
}
