package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.Rogue;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Without anchors the hub, Alice, is the funder, and fees do not rise. Bob has her forward to him what she has left,
 * and crosses that with many small HTLCs. Her commitment lacks the forward and pays the full rate. His has both: it
 * pays all that she has, which no block takes, and has no balance of hers for a child. He need not revoke it.
 *
 * <p>To judge his when it is signed could close the channel of an honest peer. So she keeps what pays for all his slots
 * while much is in flight, and takes on little when she has less.
 */
@Tag("proof")
class UnpaidRivalTest {
    private static final long MOST_DUST_SAT = 500_000;
    private static final long HTLC_SAT = 4_000_000;
    private static final long FORWARD_SAT = 200_000;
    /** A little more than her reserve, which he has chosen. */
    private static final long LEFT_SAT = 20_000;
    private static final int BLOCKS_ASK = 2_500;
    private static final int OUTPUTS = 80;
    /** Their transactions add so much to the fee of his commitment that hers cannot replace it. */
    private static final int EXPIRED = 12;
    private static final int EXPIRY = TestNode.HEIGHT + 40;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.STATIC_REMOTE_KEY, ledger,
            TestWallet.AMPLE, Records.with(Records.with(TestNode.shortDelay(), "reservePerMillion", 1_000),
                    "maxDustExposureMsat", MOST_DUST_SAT * 1000));
    private final Pair pair = chained.pair;

    private void sheKeeps(long keptSat) {
        pair.alice.node.feeratePerKw = BLOCKS_ASK;
        pair.bob.node.feeratePerKw = 253;
        ledger.fullBelowPerKw = BLOCKS_ASK * 19L / 20;
        pair.alice.tell(new Command.PayDebts());
        pair.exchange();
        assertThat(pair.alice.commitments().feeratePerKw()).isEqualTo(BLOCKS_ASK);
        pair.pay(pair.alice, 0, (ChainedPair.CAPACITY_SAT / 2 - keptSat) * 1000);
        pair.exchange();
        pair.hold = true;
    }

    private void sheIsOfferedALargeHtlc(long keptSat) {
        sheKeeps(keptSat);
        pair.pay(pair.bob, 1, HTLC_SAT * 1000, EXPIRY);
        pair.exchange();
    }

    @Test
    void hisKeepsNoHtlcFromBeingClaimed() {
        sheIsOfferedALargeHtlc(LEFT_SAT + FORWARD_SAT);
        assertThat(pair.alice.effects(Effect.Deliver.class)).hasSize(1);
        crossAForward();
        assertThat(lostSat()).isLessThanOrEqualTo(MOST_DUST_SAT);
    }

    @Test
    void whenSheHasTooLittleAlreadySheDoesNotTakeItOn() {
        sheIsOfferedALargeHtlc(2 * LEFT_SAT);
        assertThat(pair.alice.effects(Effect.Deliver.class)).isEmpty();
    }

    /** He revokes for the large one when she has just claimed an earlier one, which pays for his next commitment. */
    @Test
    void whatSheHasClaimedSinceDoesNotPayForTheOneThatHeHas() {
        sheKeeps(LEFT_SAT + FORWARD_SAT);
        pair.pay(pair.bob, 1_000, FORWARD_SAT * 1000, EXPIRY + 100);
        pair.exchange();
        pair.pay(pair.bob, 1, HTLC_SAT * 1000, EXPIRY);
        crossAForward();
        pair.hold = false;
        pair.settle(pair.alice);
        deliverAll(pair.bob);
        // Nobody is paid for the small ones.
        pair.alice.effects.removeIf(effect -> effect instanceof Effect.Deliver small && small.htlcId() > 1);
        assertThat(lostSat()).isLessThanOrEqualTo(MOST_DUST_SAT);
    }

    private void crossAForward() {
        pair.alice.tell(new Command.OfferHtlc(new Offer(new Origin.Forwarded(pair.alice.node.ref(1), 0), 0,
                FORWARD_SAT * 1000, Onions.hash(2), EXPIRY + 100, Onions.build(2, List.of(
                        Onions.last(pair.bob.node, FORWARD_SAT * 1000, EXPIRY + 100, 2))).onion())));
        pair.alice.sign();
        for (int output = 0; output < OUTPUTS; output++) {
            pair.pay(pair.bob, 3 + output, 2_200_000, output < EXPIRED ? TestNode.HEIGHT + 1 : EXPIRY + 100);
        }
        pair.bob.sign();
        deliverAll(pair.alice);
        deliverAll(pair.bob);
        pair.alice.sign();
        deliverAll(pair.alice);
    }

    private void deliverAll(End from) {
        while (!from.wire.isEmpty()) {
            pair.deliver(from);
        }
    }

    /** On the first calmer day after his HTLC has expired, a block takes his commitment and its timeout together. */
    private long lostSat() {
        long paidSat = pair.alice.effects(Effect.Deliver.class).size() * HTLC_SAT;
        Rogue bob = new Rogue(pair.bob.node, pair.bob.ref);
        bob.keep(pair.bob.ref, pair.bob.state());
        Rogue.Kept his = bob.kept().getFirst();
        pair.disconnect();
        pair.hold = false;
        pair.settle(pair.alice);
        chained.bob.mute = true;
        chained.mine(1);
        assertThat(ledger.publish(List.of(his.transaction()))).isEmpty();
        timeOut(bob, his, EXPIRED);
        chained.alice.tell(new Command.OutputSpentUnconfirmed(pair.funding, his.transaction()));
        chained.mine(EXPIRY - ledger.height());
        if (chained.spender().isEmpty()) {
            timeOut(bob, his, 1);
        }
        ledger.fullBelowPerKw = 0;
        chained.mine(30);
        return LEFT_SAT + paidSat - chained.gainedSat(chained.alice);
    }

    /** So many of those that have expired since he last looked. */
    private void timeOut(Rogue bob, Rogue.Kept his, int htlcs) {
        bob.claims(his, TestNode.HEIGHT, ledger.height(), chained.book, htlc -> Optional.empty()).stream()
                .filter(child -> ChainTransaction.parse(child).lockTime() > 0)
                .limit(htlcs).forEach(child -> assertThat(ledger.publish(List.of(child))).isEmpty());
    }
}
