package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.onion.FailureMessage;
import org.junit.jupiter.api.Test;

/**
 * The outgoing channel has said that it carries an HTLC. Its process dies before the next peer has the signature, and
 * a standby takes over that lacks its record. The incoming channel runs on elsewhere, and has lost nothing.
 */
class TakenAndLostTest extends ForwardFixture {
    private static final long EXPIRY = TestNode.HEIGHT + 1_000;

    @Test
    void thePayerWaitsForOneBlock() {
        taken();
        out.alice.journal.forgetLast();
        out.alice.crash();
        out.reconnect();
        assertThat(out.alice.state()).isInstanceOf(Normal.class);
        assertThat(out.bob.commitments().received().htlcs()).isEmpty();

        int blocks = 0;
        while (out.bob.commitments().received().htlcs().isEmpty() && !in.bob.commitments().received().isEmpty()) {
            block();
            blocks++;
        }
        assertThat(blocks).as("blocks until the HTLC has gone on, or back").isOne();
    }

    @Test
    void whatWasNotLostIsCarriedOnce() {
        taken();
        out.exchange();
        block();
        block();
        assertThat(out.bob.commitments().received().htlcs()).hasSize(1);
        assertThat(in.bob.commitments().received().htlcs()).hasSize(1);
    }

    /** The news calls a failure that was not taken a refusal of this node's. On chain they come with a block. */
    @Test
    void whatFailsBeforeItIsOfferedAgainWasTaken() {
        taken();
        in.bob.tell(new Command.NewBlock(++in.bob.node.height));
        in.bob.tell(new Command.Settle(0, new Settlement.Rejected(
                new FailureMessage.PermanentChannelFailure().encode()), Optional.of(out.alice.ref)));
        assertThat(in.bob.tell(new Command.Sign()).link().acks().taken()).containsExactly(0L);
    }

    private void taken() {
        forwarded(EXPIRY);
        carry();
        out.alice.sign();
        assertThat(out.alice.last(Effect.TellTaken.class)).isPresent();
        carry();
    }

    private void block() {
        in.bob.tell(new Command.NewBlock(++in.bob.node.height));
        in.bob.tell(new Command.PayDebts());
        carry();
        out.exchange();
        carry();
        in.exchange();
    }
}
