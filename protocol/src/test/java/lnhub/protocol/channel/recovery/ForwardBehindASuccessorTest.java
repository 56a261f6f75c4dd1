package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Test;

/**
 * A process that was frozen, or is cut off, goes on for a moment with both channels of a forward and their connections
 * after another one has read them from the journal. The payer stays away from then on, so the successor of its channel
 * has no connection to record. Whatever the hub has paid on, it must claim before the payer can take it back.
 */
class ForwardBehindASuccessorTest {
    private static final long AMOUNT = 100_000_000;
    private static final long EXPIRY = TestNode.HEIGHT + 200;

    private Pair in = Pair.open();
    private final Pair out = new Pair(in.bob.node, new TestNode(2), 1)
            .opened(in.bob.commitments().params().format(), Pair.CAPACITY_SAT, 0);
    private final TestNode hub = in.bob.node;

    @Test
    void aForwardThatBeganAfterTheTakeoverIsClaimedIfItWasPaidOn() {
        End successor = successor();
        late(() -> {
            forwarded();
            fulfilled();
        });
        whatWasPaidOnIsClaimedBy(successor);
    }

    @Test
    void aPreimageThatWasRecordedAfterTheTakeoverIsUsed() {
        forwarded();
        End successor = successor();
        late(this::fulfilled);
        whatWasPaidOnIsClaimedBy(successor);
    }

    @Test
    void aPreimageThatWasRecordedBeforeTheTakeoverIsUsed() {
        forwarded();
        fulfilled();
        whatWasPaidOnIsClaimedBy(successor());
    }

    @Test
    void aForwardOverAChannelThatWasNotReadyAtTheTakeoverIsClaimedIfItWasPaidOn() {
        in = new Pair(in.alice.node, hub, 2);
        in.negotiate(out.alice.commitments().params().format(), Pair.CAPACITY_SAT, 0, UnaryOperator.identity());
        in.exchange();
        in.fund();
        in.exchange();
        in.bob.tell(new Command.FundingDeep(in.scid));
        End successor = successor();
        assertThat(successor.state()).isInstanceOf(AwaitingReady.class);
        late(() -> {
            in.alice.tell(new Command.FundingDeep(in.scid));
            in.exchange();
            forwarded();
            fulfilled();
        });
        whatWasPaidOnIsClaimedBy(successor);
    }

    private End successor() {
        End successor = new End(hub, in.bob.journal, in.alice.node);
        successor.tell(new Command.CaughtUp(hub.height));
        successor.tell(new Command.PayDebts());
        return successor;
    }

    /** As far as the journal lets it. */
    private static void late(Runnable steps) {
        try {
            steps.run();
        } catch (IllegalStateException fenced) {
            assertThat(fenced).hasMessage("fenced");
        }
    }

    private void forwarded() {
        out.hold = true;
        hub.relay = TestNode.always(out.alice.ref);
        Bytes onion = Onions.build(1, List.of(
                Onions.between(hub, ShortChannelId.of(1, 2, 3), AMOUNT - 1_000, EXPIRY - 40),
                Onions.last(out.bob.node, AMOUNT - 1_000, EXPIRY - 40, 1))).onion();
        in.offer(in.alice, 1, AMOUNT, EXPIRY, onion);
        in.exchange();
        carry();
        out.exchange();
    }

    /** The payer has hung up. With its next record the outgoing channel forgets what was acknowledged. */
    private void fulfilled() {
        in.disconnect();
        out.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        out.exchange();
        carry();
        out.pay(out.alice, 2, 1_000);
        out.alice.sign();
    }

    /** The late process has ended. The payee comes back, and blocks pass until the payer can take its HTLC back. */
    private void whatWasPaidOnIsClaimedBy(End successor) {
        in.bob = successor;
        out.alice.crash();
        out.reconnect();
        for (hub.height++; hub.height < EXPIRY; hub.height++) {
            tellIncoming(new Command.NewBlock(hub.height));
            tellIncoming(new Command.PayDebts());
            out.alice.tell(new Command.PayDebts());
            carry();
        }
        if (out.bob.commitments().localMsat() > 0) {
            assertThat(in.bob.state().name()).as("the payer's channel, with %d msat paid on",
                    out.bob.commitments().localMsat()).isEqualTo(OnChain.class.getSimpleName());
            assertThat(in.bob.commitments().received().get(0).orElseThrow().preimage()).contains(Onions.preimage(1));
        }
    }

    /** What the hub's two channels have to tell each other arrives. */
    private void carry() {
        while (!in.bob.effects.isEmpty() || !out.alice.effects.isEmpty()) {
            switch ((in.bob.effects.isEmpty() ? out.alice : in.bob).effects.removeFirst()) {
                case Effect.OfferTo to -> out.alice.tell(new Command.OfferHtlc(to.offer()));
                case Effect.AckSettlement ack -> out.alice.tell(
                        new Command.SettleAcked(new Origin.Forwarded(in.bob.ref, ack.htlcId())));
                case Effect.SettleUpstream settle ->
                        tellIncoming(new Command.Settle(0, settle.settlement(), Optional.of(out.alice.ref)));
                case Effect.TellRefused refused ->
                        tellIncoming(new Command.OfferRefused(0, out.alice.ref, refused.failure()));
                default -> { }
            }
        }
    }

    private void tellIncoming(Command command) {
        try {
            in.bob.tell(command);
        } catch (IllegalStateException fenced) {
            assertThat(fenced).hasMessage("fenced");
            in.bob.crash();
        }
    }
}
