package lnhub.protocol.channel.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.ForwardRecord;
import lnhub.protocol.channel.RevokedQueue;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The forwarding history confirms nothing, while the journal and all other tables work. What it has not confirmed is
 * part of the channel's state, which has to fit into a snapshot, and into a frame between processes. The hub is Bob.
 */
@Tag("proof")
class HistoryThatStallsTest {
    private static final long AMOUNT = 10_000;
    private static final long EXPIRY = TestNode.HEIGHT + 200;
    private static final int AT_ONCE = 25;
    private static final int FORWARDS = 5_000;

    private final Pair pair = Pair.open();
    private final TestNode payee = new TestNode(2);
    private final ChannelRef outgoing = pair.bob.node.ref(1);
    private long payments;
    private boolean stalls = true;

    @Test
    void aChannelTakesNoMoreThanItCanKeepAndGoesOnAfterwards() {
        pair.checksTransactions = false;
        pair.bob.node.relay = TestNode.always(outgoing);
        while (payments < FORWARDS) {
            forward();
        }
        assertThat(pair.bob.debts().history().size()).isBetween(FORWARDS / 2, FORWARDS - AT_ONCE);

        stalls = false;
        pair.bob.tell(new Command.PayDebts());
        exchange();
        long beforeMsat = pair.bob.commitments().localMsat();
        forward();
        assertThat(pair.bob.commitments().localMsat() - beforeMsat).isEqualTo(AT_ONCE * AMOUNT);
    }

    private void forward() {
        for (int i = 0; i < AT_ONCE; i++) {
            Bytes onion = Onions.build(++payments, List.of(
                    Onions.between(pair.bob.node, ShortChannelId.of(1, 2, 3), AMOUNT - 1_000, EXPIRY - 40),
                    Onions.last(payee, AMOUNT - 1_000, EXPIRY - 40, payments))).onion();
            pair.offer(pair.alice, payments, AMOUNT, EXPIRY, onion);
        }
        exchange();
    }

    /** The pair's own steps would confirm the history, so the hub's effects are taken away before each. */
    private void exchange() {
        do {
            while (!pair.bob.effects.isEmpty()) {
                answer(pair.bob.effects.removeFirst());
            }
        } while (pair.step());
    }

    private void answer(Effect effect) {
        switch (effect) {
            case Effect.OfferTo to when to.offer().origin() instanceof Origin.Forwarded from ->
                    pair.bob.tell(new Command.Settle(from.htlcId(), new Settlement.Fulfilled(
                            pair.preimage(to.offer().paymentHash()).orElseThrow()), Optional.of(outgoing)));
            case Effect.StoreRevoked store ->
                    pair.bob.tell(new Command.RevokedStored(store.firstIndex() + RevokedQueue.CHUNK));
            case Effect.StoreForwards store when !stalls -> pair.bob.tell(new Command.ForwardsStored(
                    store.forwards().stream().map(ForwardRecord::htlcId).toList()));
            default -> { }
        }
    }
}
