package lnhub.protocol.channel.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * While an incoming channel was in no process, the outgoing one has come to owe very many outcomes. The
 * sender stays away, so each preimage that is told costs a write. If the first acknowledgement is old when the last
 * one comes, all are asked for again, and that takes as long. The hub is Bob.
 */
class PreimagesThatPileUpTest {
    private static final int HTLCS = 240;
    /** With those of another channel, one more than may be acknowledged without a record. */
    private static final int OWED = 257;
    private static final int TOO_MANY = 5 * HTLCS;
    private static final long AMOUNT = 10_000;
    private static final long EXPIRY = TestNode.HEIGHT + 200;
    private static final long LOOK_MS = 5_000;
    private static final long MINUTE_MS = 60_000;

    private final Pair outgoing = Pair.open();
    private final End hub = outgoing.bob;
    private final Pair incoming = new Pair(new TestNode(2), hub.node, 1);
    private final Deque<Command> backlog = new ArrayDeque<>();

    @ParameterizedTest
    @ValueSource(longs = {5, 20})
    void theIncomingChannelComesToRest(long writeMs) {
        send();
        incoming.disconnect();
        fulfill(0, HTLCS);
        for (long payment = HTLCS + 1; payment <= OWED; payment++) {
            outgoing.forward(hub, payment, AMOUNT, EXPIRY);
        }
        outgoing.exchange();
        fulfill(HTLCS, OWED);
        assertThat(hub.debts().upstream().size()).isEqualTo(OWED);
        hub.effects.clear();
        incoming.bob.effects.clear();

        int writes = 0;
        for (long ms = 0; ms < MINUTE_MS && writes < TOO_MANY; ms += writeMs) {
            if (ms % LOOK_MS == 0) {
                hub.tell(new Command.PayDebts());
            }
            carry();
            hub.node.nowMs += writeMs;
            writes += workUntilAWrite() ? 1 : 0;
        }

        assertThat(writes).as("writes for %d preimages, and %d wait", HTLCS, backlog.size()).isLessThan(TOO_MANY);
        assertThat(backlog.size()).isZero();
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
    }

    private void fulfill(long fromId, long toId) {
        for (long id = fromId; id < toId; id++) {
            Settlement paid = new Settlement.Fulfilled(Onions.preimage(id + 1));
            outgoing.alice.tell(new Command.Settle(id, paid, Optional.empty()));
        }
        outgoing.exchange();
    }

    private boolean workUntilAWrite() {
        while (!backlog.isEmpty()) {
            if (incoming.bob.tell(backlog.remove()) instanceof Decision.Recorded) {
                return true;
            }
        }
        return false;
    }

    /** The other channel answers at once. */
    private void carry() {
        incoming.bob.effects(Effect.AckSettlement.class).forEach(ack ->
                hub.tell(new Command.SettleAcked(new Origin.Forwarded(incoming.bob.ref, ack.htlcId()))));
        incoming.bob.effects.clear();
        List<Effect.SettleUpstream> outcomes = hub.effects(Effect.SettleUpstream.class);
        hub.effects.clear();
        for (Effect.SettleUpstream outcome : outcomes) {
            if (outcome.origin() instanceof Origin.Forwarded from && from.incoming().equals(incoming.bob.ref)) {
                backlog.add(new Command.Settle(from.htlcId(), outcome.settlement(), Optional.of(hub.ref)));
            } else {
                hub.tell(new Command.SettleAcked(outcome.origin()));
            }
        }
    }
}
