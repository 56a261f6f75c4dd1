package lnhub.protocol.channel.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * An outcome is owed until the incoming channel has signed it, and that signs nothing while its peer owes a revocation.
 * So a sender with many channels leaves an outgoing one more debts than it has slots. The hub is Bob.
 */
@Tag("proof")
class OutcomesThatNobodySignsTest {
    private static final int CHANNELS = 3;
    private static final int HTLCS = 386;
    private static final long AMOUNT = 10_000;
    private static final long EXPIRY = TestNode.HEIGHT + 200;

    private final Pair outgoing = Pair.open();
    private final End hub = outgoing.bob;
    private final TestNode sender = new TestNode(2);
    private long payments;

    @Test
    void theyAreNotShown() {
        outgoing.checksTransactions = false;
        hub.node.relay = TestNode.always(hub.ref);
        for (int n = 1; n <= CHANNELS; n++) {
            Pair incoming = new Pair(sender, hub.node, n);
            incoming.checksTransactions = false;
            send(incoming.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 0));
            tellOutcomes(incoming.bob);
        }
        assertThat(hub.debts().upstream()).hasSize(CHANNELS * (HTLCS - 1));
        assertThat(((Live) hub.state().shown()).funded().debts().upstream().size()).isZero();
    }

    /** The next peer fails them all. */
    private void send(Pair incoming) {
        for (int i = 0; i < HTLCS; i++) {
            Bytes onion = Onions.build(++payments, List.of(
                    Onions.between(hub.node, ShortChannelId.of(1, 2, 3), AMOUNT - 1_000, EXPIRY - 80),
                    Onions.last(outgoing.alice.node, AMOUNT - 1_000, EXPIRY - 80, payments))).onion();
            incoming.offer(incoming.alice, payments, AMOUNT, EXPIRY, onion);
        }
        incoming.exchange();
        outgoing.hold = true;
        incoming.bob.effects(Effect.OfferTo.class).forEach(to -> hub.tell(new Command.OfferHtlc(to.offer())));
        outgoing.exchange();
        Settlement failed = new Settlement.Rejected(new FailureMessage.TemporaryNodeFailure().encode());
        outgoing.alice.effects(Effect.Deliver.class).forEach(delivery ->
                outgoing.alice.tell(new Command.Settle(delivery.htlcId(), failed, Optional.empty())));
        outgoing.alice.effects.clear();
        outgoing.exchange();
    }

    /** The first one is signed, and the sender never revokes. */
    private void tellOutcomes(End incoming) {
        for (Effect.SettleUpstream outcome : hub.effects(Effect.SettleUpstream.class)) {
            incoming.tell(new Command.Settle(((Origin.Forwarded) outcome.origin()).htlcId(), outcome.settlement(),
                    Optional.of(hub.ref)));
            incoming.sign();
        }
        hub.effects.clear();
        incoming.effects(Effect.AckSettlement.class).forEach(ack ->
                hub.tell(new Command.SettleAcked(new Origin.Forwarded(incoming.ref, ack.htlcId()))));
        outgoing.reconnect();
        hub.effects.clear();
    }
}
