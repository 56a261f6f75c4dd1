package lnhub.protocol.channel.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.LongOutcomes;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Test;

/**
 * A sender stays connected and does not revoke, and his payee fails all with the longest reasons. The outgoing channel
 * repeats each outcome at every look until the incoming one has it durably. The hub is Bob; nothing is lost or late
 * between its channels.
 */
class OutcomesForASilentSenderTest {
    private static final int HTLCS = 240;
    private static final long AMOUNT = 10_000;
    private static final long EXPIRY = TestNode.HEIGHT + 200;
    private static final long LOOK_MS = 5_000;
    private static final long HOUR_MS = 3_600_000;
    /** So many connections end unanswered until the hub waits for an hour. */
    private static final int ENDED = 5;

    private final Pair outgoing = Pair.open();
    private final End hub = outgoing.bob;
    private final Pair incoming = new Pair(new TestNode(2), hub.node, 1);

    @Test
    void theyAreNotRepeatedForAsLongAsTheSenderIsWaitedFor() {
        send();
        fail(0, 1);
        incoming.bob.sign();
        for (int i = 0; i < ENDED; i++) {
            waitUntilHungUpOn();
        }
        fail(1, HTLCS);
        int repeated = 0;
        for (long ms = LOOK_MS; ms < HOUR_MS; ms += LOOK_MS) {
            repeated += look(LOOK_MS);
        }
        assertThat(incoming.bob.wantsDisconnect).isFalse();
        assertThat(repeated).as("outcomes of 4 KB that were told again").isLessThanOrEqualTo(2 * HTLCS);
    }

    @Test
    void theyAreWrittenOnceAndSignedWhenHeAnswers() {
        send();
        fail(0, 1);
        incoming.bob.sign();
        fail(1, HTLCS);
        assertThat(incoming.bob.tell(new Command.PayDebts()).events()).as("a usual wait").isEmpty();
        assertThat(incoming.bob.tell(new Command.PayDebts()).events().size()).isEqualTo(HTLCS - 1);
        assertThat(incoming.bob.tell(new Command.PayDebts()).events()).isEmpty();
        incoming.exchange();
        assertThat(incoming.outcomes.size()).isEqualTo(HTLCS);
        assertThat(incoming.bob.commitments().hasHtlcs()).isFalse();
    }

    private void send() {
        outgoing.checksTransactions = false;
        incoming.checksTransactions = false;
        hub.node.relay = TestNode.always(hub.ref);
        incoming.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 0);
        for (long payment = 1; payment <= HTLCS; payment++) {
            Bytes onion = Onions.build(payment, List.of(
                    Onions.between(hub.node, ShortChannelId.of(1, 2, 3), AMOUNT - 1_000, EXPIRY - 80),
                    Onions.last(outgoing.alice.node, AMOUNT - 1_000, EXPIRY - 80, payment))).onion();
            incoming.offer(incoming.alice, payment, AMOUNT, EXPIRY, onion);
        }
        incoming.exchange();
        outgoing.hold = true;
        incoming.bob.effects(Effect.OfferTo.class).forEach(to -> hub.tell(new Command.OfferHtlc(to.offer())));
        outgoing.exchange();
        for (long id = 0; id < HTLCS; id++) {
            incoming.bob.tell(new Command.OfferTaken(id, hub.ref));
        }
    }

    private void fail(long fromId, long toId) {
        Settlement failed = new Settlement.Failed(Bytes.wrap(new byte[LongOutcomes.USUAL_SIZE]));
        for (long id = fromId; id < toId; id++) {
            outgoing.alice.tell(new Command.Settle(id, failed, Optional.empty()));
        }
        outgoing.exchange();
        carry();
    }

    /** He comes back at once, says where he is, and nothing more. */
    private void waitUntilHungUpOn() {
        while (!incoming.bob.wantsDisconnect) {
            look(12 * LOOK_MS);
        }
        incoming.bob.wantsDisconnect = false;
        incoming.disconnect();
        incoming.connect();
        incoming.deliver(incoming.alice);
    }

    private int look(long afterMs) {
        hub.node.nowMs += afterMs;
        incoming.bob.tell(new Command.PayDebts());
        hub.tell(new Command.PayDebts());
        return carry();
    }

    /** @return how many outcomes were told */
    private int carry() {
        List<Effect.SettleUpstream> outcomes = hub.effects(Effect.SettleUpstream.class);
        hub.effects.clear();
        outcomes.forEach(outcome -> incoming.bob.tell(new Command.Settle(
                ((Origin.Forwarded) outcome.origin()).htlcId(), outcome.settlement(), Optional.of(hub.ref))));
        incoming.bob.effects(Effect.AckSettlement.class).forEach(ack ->
                hub.tell(new Command.SettleAcked(new Origin.Forwarded(incoming.bob.ref, ack.htlcId()))));
        incoming.bob.effects.clear();
        return outcomes.size();
    }
}
