package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A standby takes over under a running process, and lacks one record: the incoming channel's of where an HTLC goes.
 * That channel has it in memory until it next writes. The outgoing one has signed nothing yet, and loses no record.
 */
class OfferOnlyInMemoryTest extends ForwardFixture {
    private static final long EXPIRY = TestNode.HEIGHT + 200;

    private final long before = owned();

    /** The outgoing channel was about to sign when the database went, and starts again. */
    @Test
    @Tag("found")
    void whatIsOfferedAgainAfterTheFailoverIsCollected() {
        offeredBeforeTheFailover();
        out.alice.crash();
        out.reconnect();
        inIncoming(() -> in.bob.tell(new Command.PayDebts()));
        carry();
        assertCollected();
    }

    /** Its write has waited for a connection, and gets one to the standby. */
    @Test
    @Tag("found")
    void soIsWhatIsSignedByAWriteThatHasWaitedOutTheFailover() {
        offeredBeforeTheFailover();
        assertCollected();
    }

    private void offeredBeforeTheFailover() {
        forwarded(EXPIRY);
        carry();
        in.bob.journal.forgetLast();
        // The next channel has room for one such HTLC.
        long room = out.alice.commitments().localMsat();
        in.bob.node.relay = (incoming, payload, refused, height) -> out.alice.commitments().localMsat() < room
                ? new Relay.Choice.Decline(Forwarding.BUSY) : new Relay.Choice.Via(out.alice.ref);
    }

    private void assertCollected() {
        out.exchange();
        out.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        out.exchange();
        carry();
        inIncoming(in::exchange);
        out.alice.tell(new Command.PayDebts());
        carry();
        in.exchange();

        assertThat(out.bob.commitments().localMsat()).as("what the hub has paid").isEqualTo(AMOUNT - 1_000);
        assertThat(in.bob.commitments().received().isEmpty()).isTrue();
        assertThat(owned() - before).as("what it has earned").isEqualTo(1_000);
    }

    private long owned() {
        return in.bob.commitments().localMsat() + out.alice.commitments().localMsat();
    }

    /** Where the journal refuses a record the channel starts again, and the payer is back at once. */
    private void inIncoming(Runnable step) {
        try {
            step.run();
        } catch (IllegalStateException fenced) {
            assertThat(fenced).hasMessage("fenced");
            in.bob.crash();
            in.reconnect();
        }
    }
}
