package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Test;

/**
 * A standby takes over that lacks one record: where an incoming HTLC was to go. The channel that had been chosen knows
 * nothing of that, and tells how its HTLC has ended when another one has been chosen since.
 */
class OutcomeOfALostForwardTest {
    private static final long AMOUNT = 100_000_000;
    private static final long EXPIRY = TestNode.HEIGHT + 200;

    private final Pair in = Pair.open();
    private final TestNode next = new TestNode(2);
    private final Pair first = outgoing(1);
    private final Pair second = outgoing(2);

    private Pair outgoing(int number) {
        Pair pair = new Pair(in.bob.node, next, number)
                .opened(in.bob.commitments().params().format(), Pair.CAPACITY_SAT, 0);
        pair.hold = true;
        return pair;
    }

    @Test
    void itsFailureDoesNotEndWhatAnotherChannelCarries() {
        forwardOverTheFirst();
        in.bob.journal.forgetLast();
        carry();
        end(first, new Settlement.Rejected(new FailureMessage.TemporaryNodeFailure().encode()));

        // The incoming channel cannot sign for that, and starts again. Other payments have changed the balances.
        in.bob.crash();
        in.bob.node.relay = TestNode.always(second.alice.ref);
        // Not every node refuses an onion that it has seen.
        next.forgetOnions();
        in.reconnect();
        carry();
        first.alice.tell(new Command.PayDebts());
        carry();
        in.exchange();

        end(second, new Settlement.Fulfilled(Onions.preimage(1)));
        in.exchange();
        assertThat(second.bob.commitments().localMsat()).as("what the hub has paid").isEqualTo(AMOUNT - 1_000);
        assertThat(in.bob.commitments().localMsat()).isEqualTo(Pair.CAPACITY_SAT / 2 * 1000 + AMOUNT);
        first.alice.tell(new Command.PayDebts());
        carry();
        assertThat(first.alice.tell(new Command.PayDebts()).effects())
                .noneMatch(Effect.SettleUpstream.class::isInstance);
    }

    private void forwardOverTheFirst() {
        in.bob.node.relay = TestNode.always(first.alice.ref);
        Bytes onion = Onions.build(1, List.of(
                Onions.between(in.bob.node, ShortChannelId.of(1, 2, 3), AMOUNT - 1_000, EXPIRY - 40),
                Onions.last(next, AMOUNT - 1_000, EXPIRY - 40, 1))).onion();
        in.offer(in.alice, 1, AMOUNT, EXPIRY, onion);
        in.exchange();
    }

    private void end(Pair out, Settlement outcome) {
        out.bob.tell(new Command.Settle(0, outcome, Optional.empty()));
        out.exchange();
        carry();
    }

    /** What the hub's channels have to tell each other arrives, and the outgoing ones sign. */
    private void carry() {
        for (Pair out : List.of(first, second)) {
            while (!out.alice.effects.isEmpty()) {
                if (out.alice.effects.removeFirst() instanceof Effect.SettleUpstream settle) {
                    in.bob.tell(new Command.Settle(0, settle.settlement(), Optional.of(out.alice.ref)));
                }
            }
        }
        while (!in.bob.effects.isEmpty()) {
            switch (in.bob.effects.removeFirst()) {
                case Effect.OfferTo to -> (to.outgoing().equals(first.alice.ref) ? first : second).alice
                        .tell(new Command.OfferHtlc(to.offer()));
                case Effect.AckSettlement ack -> (ack.outgoing().equals(first.alice.ref) ? first : second).alice
                        .tell(new Command.SettleAcked(new Origin.Forwarded(in.bob.ref, ack.htlcId())));
                default -> { }
            }
        }
        first.exchange();
        second.exchange();
    }
}
