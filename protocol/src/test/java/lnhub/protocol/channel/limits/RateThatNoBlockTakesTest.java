package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.HeldForward;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Without anchors nothing can be added to what the hub's commitment and its HTLC transactions pay. Blocks ask for ten
 * satoshi per virtual byte, mempools for one, and the funder, Alice, chooses that.
 */
@Tag("proof")
class RateThatNoBlockTakesTest {
    /** What a node has unless its operator says otherwise. */
    private static final long MOST_DUST_SAT = 500_000;
    private static final long HTLC_SAT = 4_000_000;
    private static final int BLOCKS_ASK = 2_500;
    private static final int EXPIRY = TestNode.HEIGHT + 40;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.STATIC_REMOTE_KEY, ledger,
            TestWallet.AMPLE, Records.with(TestNode.shortDelay(), "maxDustExposureMsat", MOST_DUST_SAT * 1000));
    private final Pair pair = chained.pair;

    @BeforeEach
    void blocksAreFull() {
        pair.bob.node.feeratePerKw = BLOCKS_ASK;
        ledger.fullBelowPerKw = BLOCKS_ASK * 19L / 20;
        pair.hold = true;
        changeTo(BLOCKS_ASK);
    }

    private void changeTo(int feeratePerKw) {
        pair.alice.propose(new Update.Fee(feeratePerKw));
        pair.exchange();
    }

    private void alicePays(long amountSat) {
        pair.pay(pair.alice, 1, amountSat * 1000, EXPIRY);
        pair.exchange();
    }

    private long lostSat() {
        return lostSat(chained.bob, ChainedPair.CAPACITY_SAT / 2);
    }

    /**
     * The hub pays for what it has taken on. The peer stays away until that has expired, and then outbids its claims.
     */
    private long lostSat(ChainEnd hub, long ownSat) {
        ChainEnd peer = chained.peerOf(hub);
        long paidSat = hub.end.effects(Effect.Deliver.class).stream().mapToLong(Effect.Deliver::amountMsat).sum()
                / 1000;
        pair.disconnect();
        pair.hold = false;
        pair.settle(hub.end);
        hub.tell(new Command.ForceClose("the peer is away"));
        peer.mute = true;
        chained.mine(EXPIRY - ledger.height());
        peer.mute = false;
        peer.end.node.feeratePerKw = 2 * BLOCKS_ASK;
        mineTheFirstAlone();
        chained.mine(10);
        ledger.fullBelowPerKw = 0;
        chained.mine(40);
        return ownSat + paidSat - chained.gainedSat(hub);
    }

    /** The peer's output of our commitment has no delay: a child brings that into a block, and nothing else. */
    private void mineTheFirstAlone() {
        AtomicBoolean full = new AtomicBoolean();
        ledger.fullBelowPerKw = 0;
        List<Bytes> mined = ledger.mine(() -> full.getAndSet(true));
        ledger.fullBelowPerKw = BLOCKS_ASK * 19L / 20;
        chained.book.mined(ledger.height(), mined);
        chained.ends().forEach(end -> end.block(ledger.height(), ledger.hash(ledger.height()), mined));
    }

    @Test
    void whatCouldNotBeClaimedInTimeIsNotTakenOn() {
        changeTo(253);
        alicePays(HTLC_SAT);
        assertThat(lostSat()).isLessThanOrEqualTo(MOST_DUST_SAT);
    }

    /** It would be failed upstream, and she could still take it with the preimage. */
    @Test
    void whatCouldNotBeTakenBackInTimeIsNotOffered() {
        changeTo(253);
        forwardOver(pair.bob);
        assertThat(pair.bob.effects(Effect.TellRefused.class)).hasSize(1);
    }

    private void forwardOver(End hub) {
        hub.tell(new Command.OfferHtlc(new Offer(new Origin.Forwarded(hub.node.ref(1), 0), 0,
                HTLC_SAT * 1000, Onions.hash(1), EXPIRY, Onions.build(1, List.of(
                        Onions.last(pair.peerOf(hub).node, HTLC_SAT * 1000, EXPIRY, 1))).onion())));
    }

    @Test
    void asMuchAsMayBeDustIsStillTakenOn() {
        changeTo(253);
        alicePays(MOST_DUST_SAT);
        assertThat(pair.bob.effects(Effect.Deliver.class)).hasSize(1);
    }

    @Test
    void theRateDoesNotFallSoFarUnderWhatWasTakenOn() {
        alicePays(HTLC_SAT);
        changeTo(253);
        assertThat(pair.bob.effects(Effect.Deliver.class)).hasSize(1);
        assertThat(lostSat()).isLessThanOrEqualTo(MOST_DUST_SAT);
    }

    /** Here Alice is the hub, and has little more than her reserve. Bob adds more outputs than that pays for. */
    @Test
    void whatCountsIsTheRateThatTheFunderCanPay() {
        long leftSat = 110_000;
        pair.alice.node.feeratePerKw = BLOCKS_ASK;
        pair.hold = false;
        alicePays(ChainedPair.CAPACITY_SAT / 2 - leftSat);
        pair.hold = true;
        pair.pay(pair.bob, 2, HTLC_SAT * 1000, EXPIRY);
        for (int payment = 3; payment < 300; payment++) {
            pair.payUnchecked(pair.bob, payment, 2_200_000);
        }
        bobSignsWhateverItCosts();
        bobRevokesWithoutSigning();
        // Nobody is paid for the small ones.
        pair.alice.effects.removeIf(effect -> effect instanceof Effect.Deliver small && small.htlcId() > 0);
        assertThat(lostSat(chained.alice, leftSat)).isLessThanOrEqualTo(MOST_DUST_SAT);
    }

    private void bobSignsWhateverItCosts() {
        End bob = pair.bob;
        Link link = bob.entity.link;
        deliverAll(bob);
        pair.alice.receive(Signed.commitment(bob.commitments().proposing(link.proposed(), List.of()),
                bob.node.signer(bob.ref), View.REMOTE_NEXT));
        bob.entity.commit(Decision.recorded(link.signed(), new Event.CommitmentSent(link.proposed(), Map.of())));
    }

    private void bobRevokesWithoutSigning() {
        pair.alice.sign();
        deliverAll(pair.alice);
        deliverAll(pair.bob);
    }

    private void deliverAll(End from) {
        while (!from.wire.isEmpty()) {
            pair.deliver(from);
        }
    }

    /** Alice, the hub, has lowered the rate on a calm day. Bob answers only when blocks are full again. */
    private void aLowerRateIsOnItsWay() {
        pair.alice.node.feeratePerKw = 253;
        pair.alice.tell(new Command.PayDebts());
        pair.alice.sign();
        assertThat(pair.alice.commitments().fees()).hasSize(1);
        pair.alice.node.feeratePerKw = BLOCKS_ASK;
    }

    @Test
    void aRateOfOursThatThePeerHoldsBackCountsForWhatIsTakenOn() {
        aLowerRateIsOnItsWay();
        pair.pay(pair.bob, 1, HTLC_SAT * 1000, EXPIRY);
        pair.bob.sign();
        deliverAll(pair.bob);
        deliverAll(pair.alice);
        deliverAll(pair.bob);
        bobRevokesWithoutSigning();
        pair.bob.sign();
        deliverAll(pair.bob);
        assertThat(lostSat(chained.alice, ChainedPair.CAPACITY_SAT / 2)).isLessThanOrEqualTo(MOST_DUST_SAT);
    }

    @Test
    void aRateOfOursThatThePeerHoldsBackCountsForWhatIsOffered() {
        aLowerRateIsOnItsWay();
        bobRevokesWithoutSigning();
        forwardOver(pair.alice);
        assertThat(pair.alice.effects(Effect.TellRefused.class)).hasSize(1);
    }

    private void aliceSendsWhatBobHolds(long payment, long amountSat) {
        pair.bob.node.relay = new Relay() {
            @Override
            public Choice choose(Htlc.Received htlc, HopPayload.Forward payload, List<ChannelRef> refused, int height) {
                throw new AssertionError("nothing is let go");
            }

            @Override
            public boolean isHolding() {
                return true;
            }
        };
        pair.offer(pair.alice, payment, amountSat * 1000, EXPIRY, Onions.build(payment, List.of(
                Onions.between(pair.bob.node, pair.scid, amountSat * 1000, EXPIRY),
                Onions.last(new TestNode(5), amountSat * 1000, EXPIRY, payment))).onion());
        pair.exchange();
    }

    /** Whoever decides on them has bought their preimages, as a swap does. */
    private long lostOfHeldSat() {
        List<HeldForward> held = pair.bob.effects(Effect.Hold.class).stream().map(Effect.Hold::forward).toList();
        held.forEach(htlc -> chained.bob.tell(new Command.EndHeld(htlc.place().htlcId(),
                new Settlement.Fulfilled(pair.preimage(htlc.paymentHash()).orElseThrow()))));
        assertThat(held).isNotEmpty();
        return held.stream().mapToLong(HeldForward::amountInMsat).sum() / 1000 + lostSat();
    }

    @Test
    void theRateDoesNotFallSoFarUnderWhatIsHeld() {
        aliceSendsWhatBobHolds(1, HTLC_SAT);
        changeTo(253);
        assertThat(lostOfHeldSat()).isLessThanOrEqualTo(MOST_DUST_SAT);
    }

    @Test
    void noMoreIsHeldThanMayBeDust() {
        changeTo(253);
        for (int payment = 1; payment <= 8; payment++) {
            aliceSendsWhatBobHolds(payment, MOST_DUST_SAT);
        }
        assertThat(lostOfHeldSat()).isLessThanOrEqualTo(MOST_DUST_SAT);
    }
}
