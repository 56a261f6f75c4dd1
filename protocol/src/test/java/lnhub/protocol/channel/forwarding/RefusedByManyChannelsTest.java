package lnhub.protocol.channel.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import lnhub.protocol.channel.Capacity;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Assignment;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A peer has many of the smallest channels with the hub, Bob, and is below its reserve in each by a fee rate of its
 * own. They look as if they had room, and refuse every HTLC.
 */
@Tag("ci")
class RefusedByManyChannelsTest {
    private static final int CHANNELS = 140;
    private static final int HTLCS = 10;
    private static final long AMOUNT = 10_000;
    private static final long EXPIRY = TestNode.HEIGHT + 2_000;

    private final Pair incoming = Pair.open();
    private final End hub = incoming.bob;
    private final TestNode payee = new TestNode(2);
    private final Map<ChannelRef, End> outgoing = new LinkedHashMap<>();

    @BeforeEach
    void open() {
        incoming.checksTransactions = false;
        for (int n = 1; n <= CHANNELS; n++) {
            End end = drained(n);
            assertThat(Capacity.of((Normal) end.state()).sendableMsat()).isGreaterThan(AMOUNT);
            outgoing.put(end.ref, end);
        }
        hub.node.relay = TestNode.first(List.copyOf(outgoing.keySet()));
    }

    private End drained(int n) {
        Pair pair = new Pair(payee, hub.node, n);
        pair.checksTransactions = false;
        pair.opened(CommitmentFormat.ANCHORS, 20_000, 12_000_000);
        // Of his 8,000 sat the anchors and this rate leave 34.
        pair.alice.propose(new Update.Fee(6_500));
        pair.exchange();
        return pair.bob;
    }

    @Test
    void oneHtlcThatFailsCostsFewRecords() {
        offer(1);
        assertThat(carry()).isEqualTo(2 * Admission.MOST_CHANNELS_TRIED - 1);
    }

    /** The sender need not answer the failures: they stay until the HTLCs expire. */
    @Test
    void fewRefusalsStayInTheState() {
        offer(HTLCS);
        carry();
        hub.sign();
        hub.tell(new Command.Disconnected());
        assertThat(refusals(hub.state())).isEqualTo(HTLCS * (Admission.MOST_CHANNELS_TRIED - 1));
    }

    private static int refusals(ChannelState state) {
        return ((Live) state).funded().commitments().received().htlcs().stream().mapToInt(htlc ->
                htlc.assignment().orElse(null) instanceof Assignment.ToChannel to ? to.refused().size() : 0).sum();
    }

    private void offer(int htlcs) {
        for (long payment = 1; payment <= htlcs; payment++) {
            Bytes onion = Onions.build(payment, List.of(
                    Onions.between(hub.node, ShortChannelId.of(1, 2, 3), AMOUNT - 1_000, EXPIRY - 80),
                    Onions.last(payee, AMOUNT - 1_000, EXPIRY - 80, payment))).onion();
            incoming.offer(incoming.alice, payment, AMOUNT, EXPIRY, onion);
        }
        incoming.exchange();
    }

    /** @return how many records the hub's channels write until no offer is left */
    private int carry() {
        int records = 0;
        while (!hub.effects.isEmpty()) {
            if (hub.effects.removeLast() instanceof Effect.OfferTo to
                    && to.offer().origin() instanceof Origin.Forwarded from) {
                End next = outgoing.get(to.outgoing());
                next.effects.clear();
                records += records(next.tell(new Command.OfferHtlc(to.offer())));
                Bytes failure = next.last(Effect.TellRefused.class).orElseThrow().failure();
                records += records(hub.tell(new Command.OfferRefused(from.htlcId(), next.ref, failure)));
            }
        }
        return records;
    }

    private static int records(Decision decision) {
        return decision instanceof Decision.Recorded ? 1 : 0;
    }
}
