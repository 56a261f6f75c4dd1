package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * No penalty gets back what a revoked commitment has paid to its miner, who may be the cheater. Alice has funded the
 * channel, Bob is the hub.
 */
class RevokedFeeTest {
    private static final long CAPACITY_SAT = 10_000_000;
    private static final int HTLCS = 90;
    private static final ChannelPolicy TAKES_EVERY_RATE = new ChannelPolicy(354, 10_000, 1_000_000, 1, 144, 2016, 483,
            3, 20_000, 1_000_000_000L, 1_000_000_000_000L, 18, 2, 5, 6, 253, 10_000_000, 6, 0, true);

    /** When the hub's HTLCs do, seen from the change of the rate. */
    enum Come { BEFORE, CROSSING, AFTERWARDS }

    private final Pair pair = Pair.open(CommitmentFormat.ANCHORS, CAPACITY_SAT, 0);

    private static void changeFeerate(Pair of, int feeratePerKw) {
        of.bob.node.policy = Records.with(of.bob.node.policy, "maxDustExposureMsat", 500_000_000L);
        of.alice.entity.link = of.alice.entity.link.proposing(new Update.Fee(feeratePerKw));
        of.bob.receive(PeerFeeratesTest.fee(of, feeratePerKw));
        of.alice.sign();
        of.exchange();
    }

    /** She pays nearly all that she has as a fee, takes that back, and has the money carried to a node of her own. */
    @Test
    void aRevokedCommitmentLeavesWhatIsOursToThePenalty() {
        pair.checksTransactions = false;
        changeFeerate(pair, 8_800_000);
        Bytes dear = Signed.localCommitment(
                pair.alice.commitments(), pair.alice.node.signer(pair.alice.ref));
        changeFeerate(pair, 1_000);
        pair.pay(pair.alice, 1, 9_000_000_000L);
        pair.exchange();
        assertThat(outputsSat(dear)).as("what a penalty could take of it")
                .isGreaterThanOrEqualTo(pair.bob.commitments().localMsat() / 1000);
    }

    /** The fee grows with each HTLC, and hers are not the only ones: she has had many sent to herself. */
    @Test
    void whatOurHtlcsAddToItsFeeCountsToo() {
        Pair full = Pair.open(CommitmentFormat.ANCHORS, CAPACITY_SAT, 4_000_000_000L);
        full.checksTransactions = false;
        full.hold = true;
        full.alice.node.policy = Records.with(ChannelPolicy.DEFAULT, "maxFeeratePerKw", Integer.MAX_VALUE);
        for (int payment = 1; payment <= 60; payment++) {
            full.pay(full.bob, payment, 10_000_000);
        }
        full.exchange();
        assertThat(full.bob.commitments().offered().size()).isEqualTo(60);
        changeFeerate(full, 440_000);
        long leftSat = outputsSat(Signed.localCommitment(
                full.alice.commitments(), full.alice.node.signer(full.alice.ref)));
        assertThat(CAPACITY_SAT - leftSat).as("what its miner gets").isLessThanOrEqualTo(500_000);
    }

    /**
     * Without anchors the dearest rate that an empty commitment may have leaves no output to HTLCs of 450,000 satoshi.
     * The hub fails them, but has signed them away to the miner before.
     */
    @Test
    void soDoHerHtlcsThatSuchARateLeavesNoOutput() {
        Pair old = new Pair();
        old.bob.node.policy = Records.with(Records.with(ChannelPolicy.DEFAULT, "maxDustExposureMsat", 500_000_000L),
                "trustsWithoutAnchors", false);
        old.opened(CommitmentFormat.STATIC_REMOTE_KEY, CAPACITY_SAT, 0);
        old.checksTransactions = false;
        old.alice.node.policy = TAKES_EVERY_RATE;
        changeFeerate(old, 690_000);
        for (int payment = 1; payment <= 20; payment++) {
            old.payUnchecked(old.alice, payment, 450_000_000);
        }
        long leftSat = leftInHerDearestSat(old);
        changeFeerate(old, 2_500);
        for (int payment = 21; payment <= 40; payment++) {
            old.pay(old.alice, payment, 450_000_000);
            old.exchange();
        }
        assertThat(leftSat).as("what a penalty could take of her dearest commitment")
                .isGreaterThanOrEqualTo(old.bob.commitments().localMsat() / 1000);
    }

    /** She signs what she has proposed, and all is delivered: the least that a commitment of hers had in outputs. */
    private static long leftInHerDearestSat(Pair both) {
        both.alice.sign();
        long leftSat = CAPACITY_SAT;
        while (both.step()) {
            leftSat = Math.min(leftSat, outputsSat(Signed.localCommitment(
                    both.alice.commitments(), both.alice.node.signer(both.alice.ref))));
        }
        return leftSat;
    }

    /** Where the hub's dust limit is higher than hers, HTLCs in between cost a fee in her commitment alone. */
    @Test
    void soDoHerHtlcsThatHaveAnOutputInHersAlone() {
        Pair uneven = new Pair();
        uneven.bob.node.policy = Records.with(ChannelPolicy.DEFAULT, "dustLimitSat", 546L);
        uneven.opened(CommitmentFormat.ANCHORS, CAPACITY_SAT, 0);
        uneven.checksTransactions = false;
        uneven.alice.node.policy = TAKES_EVERY_RATE;
        changeFeerate(uneven, 440_000);
        for (int payment = 1; payment <= 120; payment++) {
            uneven.payUnchecked(uneven.alice, payment, 400_000);
        }
        long leftSat = leftInHerDearestSat(uneven);
        assertThat(CAPACITY_SAT - leftSat).as("what its miner gets").isLessThanOrEqualTo(500_000);
    }

    /** With anchors no rate makes dust. These are the hub's own, and no more than it holds for tolerable. */
    @Test
    void dustClosesNoChannelWithAnchors() {
        Pair dear = Pair.open(CommitmentFormat.ANCHORS, CAPACITY_SAT, 4_000_000_000L);
        dear.checksTransactions = false;
        dear.hold = true;
        dear.alice.node.policy = TAKES_EVERY_RATE;
        changeFeerate(dear, 440_000);
        for (int payment = 1; payment <= 15; payment++) {
            dear.pay(dear.bob, payment, 350_000);
        }
        dear.exchange();
        assertThat(dear.bob.commitments().offered().size()).isEqualTo(15);
        assertThat(dear.bob.entity.state).isInstanceOf(Normal.class);
    }

    private static long outputsSat(Bytes transaction) {
        return ChainTransaction.parse(transaction).outputs().stream()
                .mapToLong(TransactionOutput::amountSat).sum();
    }

    /**
     * The same with payments that she has the hub carry to her: each of its HTLCs makes her commitment dearer, whether
     * it is there before the rate rises, comes afterwards, or is signed when she has said nothing to it yet.
     */
    @ParameterizedTest
    @EnumSource
    void theHubsOwnHtlcsDoNotTakeItOutOfReach(Come come) {
        pair.checksTransactions = false;
        pair.alice.node.policy = TAKES_EVERY_RATE;
        pair.pay(pair.alice, 1, 1_000_000_000L);
        pair.exchange();
        pair.hold = true;
        if (come != Come.AFTERWARDS) {
            payMany();
        }
        if (come == Come.CROSSING) {
            pair.bob.sign();
        } else {
            pair.exchange();
        }
        changeFeerate(pair, 440_000);
        if (come == Come.AFTERWARDS) {
            payMany();
            pair.exchange();
        }
        Bytes dear = Signed.localCommitment(
                pair.alice.commitments(), pair.alice.node.signer(pair.alice.ref));
        assertThat(CAPACITY_SAT - outputsSat(dear)).as("what no penalty gets back").isLessThanOrEqualTo(500_000);
    }

    private void payMany() {
        for (int payment = 2; payment < 2 + HTLCS; payment++) {
            pair.pay(pair.bob, payment, 2_000_000L);
        }
    }
}
