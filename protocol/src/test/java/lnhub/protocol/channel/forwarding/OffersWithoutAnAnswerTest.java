package lnhub.protocol.channel.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Test;

/** A peer that owes an answer can leave offers of other channels without one. Alice is the hub. */
class OffersWithoutAnAnswerTest {
    private static final long AMOUNT = 2_000_000;
    private static final long EXPIRY = TestNode.HEIGHT + 100;

    private final Pair pair = Pair.open();
    private final End hub = pair.alice;

    /**
     * The peer owes a revocation, so what was offered since is not signed. Then its commitment is in the mempool, where
     * it may wait for days, and it never says another word: whoever has sent such an HTLC would have to close his own
     * channel with us.
     */
    @Test
    void whatIsNotSignedWhenThePeerClosesIsRefused() {
        pair.pay(hub, 1, AMOUNT, TestNode.HEIGHT + 2_000);
        hub.sign();
        Origin origin = new Origin.Forwarded(hub.node.ref(7), 0);
        Bytes onion = Onions.build(2, List.of(Onions.last(pair.bob.node, AMOUNT, EXPIRY, 2))).onion();
        hub.tell(new Command.OfferHtlc(new Offer(origin, 0, AMOUNT, Onions.hash(2), EXPIRY, onion)));
        hub.tell(new Command.OutputSpentUnconfirmed(pair.funding,
                Signed.localCommitment(pair.bob.commitments(), pair.bob.node.signer(pair.bob.ref))));
        for (int minute = 0; minute < 10; minute++) {
            hub.node.nowMs += 60_000;
            hub.tell(new Command.PayDebts());
        }
        assertThat(hub.effects(Effect.TellRefused.class)).extracting(Effect.TellRefused::origin)
                .containsExactly(origin);
        assertThat(hub.wantsDisconnect).as("other channels use the connection").isFalse();
    }

    @Test
    void aClockThatIsSetBackDoesNotPutOffTheNewConnection() {
        pair.pay(hub, 1, AMOUNT);
        hub.sign();
        hub.tell(new Command.PayDebts());
        hub.node.nowMs -= 8 * 3_600_000;
        for (int minute = 0; minute < 10 && !hub.wantsDisconnect; minute++) {
            hub.node.nowMs += 60_000;
            hub.tell(new Command.PayDebts());
        }
        assertThat(hub.wantsDisconnect).isTrue();
    }

    /**
     * A peer may speak of one of its two channels alone, or have looked for a node id that ends like somebody else's:
     * the other channel must not remember all that comes while the offer to the first one waits.
     */
    @Test
    void whatWaitsForASleeperHoldsTheFloorForSomeThousandsOnly() {
        ChannelRef sleeping = ChannelRef.with(new byte[] {2, 0, 1}, Hashes.sha256(new byte[] {2}));
        ChannelRef busy = ChannelRef.with(new byte[] {3, 0, 1}, Hashes.sha256(new byte[] {3}));
        hub.node.relay = TestNode.always(sleeping);
        Bytes onion = Onions.build(1, List.of(
                Onions.between(hub.node, ShortChannelId.of(1, 1, 1), AMOUNT - 1_000, EXPIRY - 40),
                Onions.last(new TestNode(5), AMOUNT - 1_000, EXPIRY - 40, 1))).onion();
        pair.offer(pair.bob, 1, AMOUNT, EXPIRY, onion);
        pair.exchange();
        assertThat(hub.last(Effect.OfferTo.class).orElseThrow().outgoing()).isEqualTo(sleeping);
        assertThat(floor(100, busy)).isZero();
        assertThat(floor(1_000_000, busy)).isEqualTo(1_000_000);
    }

    /** As if so many HTLCs had come and gone meanwhile. */
    private long floor(long next, ChannelRef outgoing) {
        Commitments now = hub.commitments();
        Commitments then = new Commitments(now.params(), now.fundings(), now.localNumber(), now.remote(),
                now.localMsat(), now.remoteMsat(),
                now.feeratePerKw(), now.fees(), now.offered(), now.received(), now.nextOfferedId(), next,
                now.secrets(), now.unacked(), now.commitmentSentLast(), now.sentMsat(), now.receivedMsat());
        return Admission.floor(((Live) hub.state()).funded().with(then), hub.entity.link, next, outgoing);
    }
}
