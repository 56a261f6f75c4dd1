package lnhub.protocol.channel.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.AnsweredOffers;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.fsm.Channel;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * One offer stays without an answer: the hub was restarted when the HTLC was proposed to a peer and not signed, and
 * that peer stays away. What else comes over the same channel must not pile up in the channels that it goes to.
 */
@Tag("proof")
class FloorBehindASleeperTest {
    private static final long AMOUNT = 1_000_000;
    private static final long EXPIRY = TestNode.HEIGHT + 2_000;
    private static final ShortChannelId SLEEPING = ShortChannelId.of(1, 1, 1);
    private static final ShortChannelId BUSY = ShortChannelId.of(2, 2, 2);
    private static final int PAYMENTS = 100;

    /** Bob is the hub, Alice sends HTLCs that fail, which cost her nothing. */
    private final Pair pair = Pair.open();
    private final ChannelRef sleeping = channelWith(1);
    private final ChannelRef busy = channelWith(2);
    /** The hub's end of the busy channel, whose peer is away: it refuses for good. */
    private final Pair next = Pair.open();

    private static ChannelRef channelWith(int peer) {
        return ChannelRef.with(new byte[] {2, 0, (byte) peer}, Hashes.sha256(new byte[] {(byte) peer}));
    }

    private Effect.OfferTo pay(long payment, ShortChannelId to) {
        Bytes onion = Onions.build(payment, List.of(
                Onions.between(pair.bob.node, to, AMOUNT - 1_000, EXPIRY - 40),
                Onions.last(new TestNode(5), AMOUNT - 1_000, EXPIRY - 40, payment))).onion();
        pair.offer(pair.alice, payment, AMOUNT, EXPIRY, onion);
        pair.exchange();
        return pair.bob.last(Effect.OfferTo.class).orElseThrow();
    }

    @Test
    void theListOfAnsweredOffersStaysShort() {
        pair.bob.node.relay = new Relay() {
            @Override
            public Choice choose(Htlc.Received incoming, HopPayload.Forward payload, List<ChannelRef> refused,
                    int blockHeight) {
                return refused.isEmpty() ? new Choice.Via(payload.shortChannelId().equals(SLEEPING) ? sleeping : busy)
                        : new Choice.Decline(Relay.BUSY);
            }
        };
        next.disconnect();
        assertThat(pay(1, SLEEPING).outgoing()).isEqualTo(sleeping);
        for (int i = 0; i < PAYMENTS; i++) {
            Effect.OfferTo offer = pay(2 + i, BUSY);
            assertThat(offer.outgoing()).isEqualTo(busy);
            next.bob.tell(new Command.OfferHtlc(offer.offer()));
            pair.bob.tell(new Command.OfferRefused(1 + i, busy, Relay.BUSY.encode()));
            pair.exchange();
        }
        assertThat(next.bob.debts().answered().get(pair.bob.ref).ids()).hasSizeLessThan(10);
    }

    /**
     * The sender holds an offer open himself: he owes a revocation in a channel of his whose name ends as the busy
     * one's does. Then he sends no more, so no offer raises the floor.
     */
    @Test
    void whatWasAnsweredIsForgottenWhenNoOfferIsUnderWay() {
        ChannelRef own = ChannelRef.with(new byte[] {3, 0, 2}, Hashes.sha256(new byte[] {3}));
        Pair slow = Pair.open();
        slow.pay(slow.bob, 0, AMOUNT);
        slow.bob.sign();
        pair.bob.node.relay = TestNode.always(own);
        slow.bob.tell(new Command.OfferHtlc(pay(1, SLEEPING).offer()));
        slow.bob.tell(new Command.Sign());
        assertThat(slow.bob.effects).noneMatch(effect ->
                effect instanceof Effect.TellTaken taken && taken.origin() instanceof Origin.Forwarded);

        pair.bob.node.relay = TestNode.always(busy);
        for (int i = 0; i < PAYMENTS; i++) {
            next.bob.tell(new Command.OfferHtlc(pay(2 + i, BUSY).offer()));
            failBack(next, busy);
        }
        failBack(slow, own);
        pair.bob.tell(new Command.PayDebts());
        look();
        assertThat(pair.bob.commitments().isQuiet()).isTrue();
        assertThat(next.bob.commitments().isQuiet()).isTrue();
        assertThat(next.bob.debts().answered().get(pair.bob.ref).ids().size()).isLessThan(10);
    }

    @Test
    void anOfferThatIsUnderWayStaysAboveTheFloorThatIsAskedFor() {
        Offer late = refusedBehindAnOpenOffer();
        look();
        assertThat(window().floor()).isZero();
        next.bob.tell(new Command.OfferHtlc(late));
        assertThat(next.bob.entity.link.proposed()).hasSize(1);
    }

    @Test
    void whatHasEndedOffersNothingAnyMoreAndWhatComesLateIsRefused() {
        Offer late = refusedBehindAnOpenOffer();
        Closed ended = Closed.of((Live) pair.bob.state(), "test");
        Effect.TellFloor told = (Effect.TellFloor) Channel.decide(ended, new Command.FloorAsked(busy), Link.DOWN, null)
                .effects().getFirst();
        next.bob.tell(new Command.FloorTold(pair.bob.ref, told.floor()));
        assertThat(window()).isEqualTo(new AnsweredOffers(Floors.MANY + 1, List.of()));
        assertThat(next.bob.tell(new Command.OfferHtlc(late)).effects()).singleElement()
                .isInstanceOf(Effect.TellRefused.class);
        assertThat(next.bob.tell(new Command.PayDebts()).effects()).noneMatch(Effect.AskFloor.class::isInstance);
    }

    /** The peer may have the first, by a record that is lost. */
    @Test
    void noFloorRisesBeforeThePeerHasSaidWhereTheChannelIs() {
        refusedBehindAnOpenOffer();
        End recovered = new End(next.bob.node, next.bob.journal.copy(next.bob.node), next.alice.node);
        assertThat(recovered.tell(new Command.FloorTold(pair.bob.ref, Long.MAX_VALUE)).events()).isEmpty();
    }

    @Test
    void norAheadOfTheRecordThatSignsAnOfferBelowIt() {
        next.bob.tell(new Command.OfferHtlc(refusedBehindAnOpenOffer()));
        assertThat(next.bob.tell(new Command.FloorTold(pair.bob.ref, Long.MAX_VALUE)).events()).isEmpty();
    }

    @Test
    void aSenderWhoLetsTheFloorCreepGetsNoRecordForEachStep() {
        refusedBehindAnOpenOffer();
        assertThat(next.bob.tell(new Command.FloorTold(pair.bob.ref, Floors.MANY)).events()).isEmpty();
    }

    @Test
    void anHtlcThatIsNotCommittedYetHoldsTheFloorToo() {
        pair.pay(pair.alice, 1, AMOUNT);
        pair.alice.sign();
        pair.deliver(pair.alice);
        pair.deliver(pair.alice);
        assertThat(pair.bob.commitments().nextReceivedId()).isOne();
        assertThat(pair.bob.tell(new Command.FloorAsked(busy)).effects())
                .isEqualTo(List.of(new Effect.TellFloor(busy, 0)));
    }

    /** @return the open one, which the busy channel has not heard of */
    private Offer refusedBehindAnOpenOffer() {
        pair.bob.node.relay = TestNode.always(busy);
        Offer late = pay(1, BUSY).offer();
        for (int i = 0; i < Floors.MANY; i++) {
            next.bob.tell(new Command.OfferHtlc(pay(2 + i, BUSY).offer().over()));
        }
        assertThat(window().ids()).hasSize(Floors.MANY);
        return late;
    }

    private AnsweredOffers window() {
        return next.bob.debts().answered().get(pair.bob.ref);
    }

    /** The busy channel looks after its debts, and what it asks the incoming one is answered. */
    private void look() {
        assertThat(next.bob.tell(new Command.PayDebts()).effects())
                .anyMatch(new Effect.AskFloor(pair.bob.ref)::equals);
        pair.bob.tell(new Command.FloorAsked(busy));
        next.bob.tell(new Command.FloorTold(pair.bob.ref, pair.bob.last(Effect.TellFloor.class).orElseThrow().floor()));
    }

    /** The peer of that channel cannot read the onion. */
    private void failBack(Pair outgoing, ChannelRef ref) {
        outgoing.exchange();
        Effect.SettleUpstream failed = outgoing.bob.last(Effect.SettleUpstream.class).orElseThrow();
        long htlcId = ((Origin.Forwarded) failed.origin()).htlcId();
        pair.bob.tell(new Command.OfferTaken(htlcId, ref));
        pair.bob.tell(new Command.Settle(htlcId, failed.settlement(), Optional.of(ref)));
        pair.exchange();
        outgoing.bob.tell(new Command.SettleAcked(failed.origin()));
    }
}
