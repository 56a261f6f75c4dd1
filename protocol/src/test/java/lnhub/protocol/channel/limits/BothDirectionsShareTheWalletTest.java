package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.simulation.HeldForwards;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A peer has large HTLCs paid on to a node of its own, and has others sent to itself through the hub, which it holds.
 * It fills its slots with its last words, and tells the preimages of its HTLCs when those of the hub have expired. Fees
 * stay as they are. The hub is Bob, with the settings and the least reserve of reference.conf.
 */
@Tag("proof")
class BothDirectionsShareTheWalletTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 140;
    private static final int SLOTS = 240;
    private static final long WALLET_SAT = 300_000;
    private static final long MOST_SAT = 500_000;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(1, WALLET_SAT, true), Records.with(Records.with(Records.with(ChannelPolicy.DEFAULT,
                    "maxDustExposureMsat", MOST_SAT * 1000), "claimReserveSat", 50_000L), "maxAcceptedHtlcs", SLOTS),
            1_500_000);
    private final Pair pair = chained.pair;
    private final ChainEnd hub = chained.bob;

    /** They are never claimed, but each has an output. One upstream peer may have four fifths of the slots. */
    @Test
    void tinyOffersMakeTheCommitmentHeavier() {
        estimates(5_000);
        pay(13, 600_000);
        pair.exchange();
        offer(SLOTS * 4 / 5, 600, 0);
        pair.exchange();

        List<Effect.Deliver> paidOn = paidOn();
        fallSilent();
        settle(paidOn);
        assertLittleIsLost(paidOn.size() * 600_000L);
    }

    /** The peer keeps its revocation back: until then its HTLCs are not looked at, and ours are not signed. */
    @Test
    void offersThatAreNotSignedYetCount() {
        estimates(3_750);
        pay(30, 250_000);
        pair.alice.sign();
        deliver(pair.alice);
        pair.bob.sign();
        offer(30, 30_000, 1);
        pair.exchange();

        List<Effect.Deliver> paidOn = paidOn();
        fallSilent();
        settle(paidOn);
        assertLittleIsLost(paidOn.size() * 250_000L);
    }

    /** A program that decides pays for them, and gives their preimages. */
    @Test
    void htlcsThatAreHeldCount() {
        estimates(3_750);
        hub.end.node.relay = HeldForwards.relay(() -> true);
        for (int payment = 1; payment <= 30; payment++) {
            pair.offer(pair.alice, payment, 250_000_000, EXPIRY, Onions.build(payment, List.of(
                    Onions.between(pair.bob.node, ShortChannelId.of(1, 2, 3), 249_000_000, EXPIRY - 80),
                    Onions.last(new TestNode(5), 249_000_000, EXPIRY - 80, payment))).onion());
        }
        pair.exchange();
        offer(30, 30_000, 1);
        pair.exchange();

        List<Long> held = pair.bob.commitments().received().htlcs().stream().map(Htlc::id).toList();
        fallSilent();
        for (long id : held) {
            hub.tell(new Command.EndHeld(id, fulfilled(id)));
            chained.mine(1);
        }
        assertLittleIsLost(held.size() * 250_000L);
    }

    /** The peer is the payee, or on the way to it, and holds the parts. */
    @Test
    void paymentsOfTheHubCount() {
        estimates(5_000);
        pay(13, 600_000);
        pair.exchange();
        payInParts(16, 30_000);

        List<Effect.Deliver> paidOn = paidOn();
        fallSilent();
        settle(paidOn);
        assertLittleIsLost(paidOn.size() * 600_000L);
    }

    /** Whoever takes them has shown the preimage, and nobody else has paid for them. */
    @Test
    void whereNothingElseIsAtStakeTheHubPaysWhateverItsWalletHas() {
        estimates(5_000);
        payInParts(40, 30_000);
        assertThat(pair.bob.commitments().offered().size()).isEqualTo(40);
    }

    private void payInParts(int parts, long amountSat) {
        for (int part = 0; part < parts; part++) {
            pair.pay(pair.bob, 1_000 + part, amountSat * 1000, HEIGHT + 40 + part);
        }
        pair.exchange();
    }

    private void estimates(int perKw) {
        pair.hold = true;
        // That chain takes transactions for heavier than they are.
        ledger.fullBelowPerKw = perKw * 3 / 5;
        hub.end.node.feeratePerKw = perKw;
        hub.end.node.claimSat = WALLET_SAT;
        pair.alice.node.claimSat = 100 * WALLET_SAT;
    }

    private void pay(int htlcs, long amountSat) {
        for (int id = 0; id < htlcs; id++) {
            pair.pay(pair.alice, id + 1, amountSat * 1000, EXPIRY);
        }
    }

    /** @param apart by so many blocks they expire */
    private void offer(int htlcs, long amountSat, int apart) {
        ChannelRef upstream = ChannelRef.with(new byte[] {2, 0, 1}, Hashes.sha256(new byte[] {1}));
        for (int id = 0; id < htlcs; id++) {
            int payment = 1_000 + id;
            int expiry = HEIGHT + 40 + id * apart;
            pair.bob.tell(new Command.OfferHtlc(new Offer(new Origin.Forwarded(upstream, id), 0, amountSat * 1000,
                    Onions.hash(payment), expiry, Onions.build(payment,
                            List.of(Onions.last(pair.alice.node, amountSat * 1000, expiry, payment))).onion())));
        }
    }

    private void deliver(End from) {
        while (!from.wire.isEmpty()) {
            pair.deliver(from);
        }
    }

    private List<Effect.Deliver> paidOn() {
        return hub.end.effects(Effect.Deliver.class).stream().distinct().toList();
    }

    private void fallSilent() {
        for (int slot = pair.bob.commitments().received().size(); slot < SLOTS; slot++) {
            pair.payUnchecked(pair.alice, 2_000 + slot, 600_000);
        }
        pair.alice.sign();
        deliver(pair.alice);
        chained.alice.mute = true;
        hub.tell(new Command.PeerError("no more"));
        pair.disconnect();
        chained.mine(EXPIRY - 60 - HEIGHT);
    }

    private void settle(List<Effect.Deliver> paidOn) {
        for (Effect.Deliver htlc : paidOn) {
            hub.tell(new Command.Settle(htlc.htlcId(), fulfilled(htlc.htlcId()), Optional.empty()));
            chained.mine(1);
        }
    }

    private static Settlement fulfilled(long htlcId) {
        return new Settlement.Fulfilled(Onions.preimage(htlcId + 1));
    }

    private void assertLittleIsLost(long paidOnSat) {
        chained.mine(EXPIRY - ledger.height());
        long claimedSat = ((OnChain) hub.end.state()).facts().taken().values().stream()
                .filter(ChainFacts.Taken::preimage).flatMap(taken -> taken.created().stream())
                .mapToLong(ChainFacts.Created::amountSat).sum();
        assertThat(paidOnSat).isPositive();
        assertThat(paidOnSat - claimedSat).as("of %d sat that were paid on, what the payer can take back", paidOnSat)
                .isLessThanOrEqualTo(MOST_SAT);
    }
}
