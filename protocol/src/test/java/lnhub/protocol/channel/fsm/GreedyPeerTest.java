package lnhub.protocol.channel.fsm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.RevokeAndAck;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A peer that wants our commitment, or its own, to be worth less than it seems: HTLCs that we have paid on are lost
 * with it. Such a peer checks nothing of what it sends.
 */
class GreedyPeerTest {
    private static final int FEERATE = 10_000;
    private static final int MEMPOOL_MINIMUM = 4_000;
    private static final long MOST_DUST_MSAT = ChannelPolicy.DEFAULT.maxDustExposureMsat();

    private static Pair open(CommitmentFormat format, long capacitySat, long pushMsat, int feeratePerKw) {
        Pair pair = new Pair();
        pair.hold = true;
        pair.checksTransactions = false;
        for (End end : List.of(pair.alice, pair.bob)) {
            end.node.feeratePerKw = feeratePerKw;
        }
        return pair.opened(format, capacitySat, pushMsat);
    }

    /** With a dust limit of its own as high as we accept, HTLCs are dust in its commitment that are none in ours. */
    @Test
    void whatIsDustInItsCommitmentIsNotPaidOn() {
        TestNode greedy = new TestNode(1);
        greedy.policy = Records.with(ChannelPolicy.DEFAULT, "dustLimitSat", ChannelPolicy.MAX_DUST_LIMIT_SAT);
        Pair pair = new Pair(new TestNode(0), greedy, 0).opened(CommitmentFormat.ANCHORS, 10_000_000, 5_000_000_000L);
        pair.hold = true;
        for (int payment = 1; payment <= 200; payment++) {
            pair.pay(pair.bob, payment, 1_900_000);
        }
        pair.exchange();
        assertThat(pair.alice.effects(Effect.Deliver.class).stream().mapToLong(Effect.Deliver::amountMsat).sum())
                .isLessThanOrEqualTo(MOST_DUST_MSAT);
    }

    @Test
    void noFeerateMakesDustOfThemInItsCommitmentAlone() {
        TestNode greedy = new TestNode(0);
        greedy.policy = Records.with(ChannelPolicy.DEFAULT, "dustLimitSat", ChannelPolicy.MAX_DUST_LIMIT_SAT);
        Pair pair = new Pair(greedy, new TestNode(1), 0)
                .opened(CommitmentFormat.STATIC_REMOTE_KEY, 10_000_000, 1_000_000_000L);
        pair.hold = true;
        for (int payment = 1; payment <= 50; payment++) {
            pair.pay(pair.alice, payment, 19_500_000);
        }
        pair.exchange();
        assertThat(pair.bob.effects(Effect.Deliver.class)).hasSize(50);
        pair.alice.propose(new Update.Fee(27_000));
        pair.exchange();
        assertThat(pair.bob.commitments().feeratePerKw()).isEqualTo(1_000);
        assertThat(pair.bob.state()).isInstanceOf(Normal.class);
    }

    /** It has us offer HTLCs, and raises the rate before it revokes for them: they are in no commitment of ours yet. */
    @ParameterizedTest
    @CsvSource({"30000000, 60000", "90000000, 150000"})
    void aFeerateThatCrossesThemDoesNotMakeDustOfAllThatWeOffer(long amountMsat, int feeratePerKw) {
        Pair pair = Pair.open(CommitmentFormat.STATIC_REMOTE_KEY, 10_000_000, 5_000_000_000L);
        pair.hold = true;
        for (int payment = 1; payment <= 40; payment++) {
            pair.pay(pair.bob, payment, amountMsat);
        }
        pair.bob.sign();
        pair.alice.propose(new Update.Fee(feeratePerKw));
        pair.alice.sign();
        pair.exchange();
        assertThat(Tally.of(pair.bob.commitments(), View.REMOTE_SIGNED, List.of()).dustMsat())
                .isLessThanOrEqualTo(10 * MOST_DUST_MSAT);
    }

    /** What claims cost is fixed by the rate of the commitment where there are no anchors, dust or not. */
    @Test
    void aFeerateLeavesSomethingOfWhatWeClaim() {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.STATIC_REMOTE_KEY, new SimLedger(TestNode.HEIGHT));
        chained.pair.hold = true;
        for (int payment = 1; payment <= 30; payment++) {
            chained.pair.pay(chained.pair.bob, payment, 90_000_000, TestNode.HEIGHT + 60);
        }
        chained.pair.exchange();
        chained.pair.alice.propose(new Update.Fee(125_000));
        chained.pair.exchange();
        chained.bob.tell(new Command.ForceClose("the peer is silent"));
        chained.mine(120);
        assertThat(chained.book.feesSat(chained.pair.bob.node)).as("of 2,700,000 sat")
                .isLessThanOrEqualTo(10 * MOST_DUST_MSAT / 1000);
    }

    /** Any payer can have so much of it on its way: the others go on paying. */
    @Test
    void dustKeepsNoOtherPaymentAway() {
        Pair pair = Pair.open(CommitmentFormat.ANCHORS, 10_000_000, 5_000_000_000L);
        pair.hold = true;
        pair.alice.node.policy = Records.with(ChannelPolicy.DEFAULT, "maxDustExposureMsat", 2 * MOST_DUST_MSAT);
        for (int payment = 1; payment <= 200; payment++) {
            pair.payUnchecked(pair.alice, payment, 350_000);
        }
        pair.payUnchecked(pair.alice, 201, 1_000_000_000);
        pair.alice.sign();
        while (!pair.alice.wire.isEmpty()) {
            pair.deliver(pair.alice);
        }
        pair.pay(pair.bob, 202, 1_000_000_000);
        pair.exchange();
        for (End payee : List.of(pair.alice, pair.bob)) {
            assertThat(payee.effects(Effect.Deliver.class)).singleElement()
                    .satisfies(delivery -> assertThat(delivery.amountMsat()).isEqualTo(1_000_000_000));
        }
    }

    /** HTLCs that are dust at any rate are failed, and no reason to refuse one. */
    @Test
    void dustThatWasThereBeforeAllowsAnyFeerate() {
        TestNode peer = new TestNode(0);
        peer.policy = Records.with(ChannelPolicy.DEFAULT, "dustLimitSat", ChannelPolicy.MAX_DUST_LIMIT_SAT);
        Pair pair = new Pair(peer, new TestNode(1), 0).opened(CommitmentFormat.ANCHORS, 10_000_000, 1_000_000_000L);
        for (int payment = 1; payment <= 100; payment++) {
            pair.pay(pair.alice, payment, 1_900_000);
        }
        pair.alice.sign();
        while (!pair.alice.wire.isEmpty()) {
            pair.deliver(pair.alice);
        }
        pair.deliver(pair.bob);
        pair.alice.propose(new Update.Fee(2_000));
        pair.alice.sign();
        pair.exchange();
        assertThat(pair.bob.commitments().feeratePerKw()).isEqualTo(2_000);
        assertThat(pair.bob.state()).isInstanceOf(Normal.class);
    }

    /** What of the fee the funder cannot pay is not paid: our commitment would stay out of every mempool. */
    private static void requireWorthPublishing(End end) {
        Commitments commitments = end.commitments();
        Commitment commitment = CommitmentTransactions.local(commitments, end.node.signer(end.ref),
                commitments.localNumber(), View.LOCAL);
        int weight = commitments.params().format().commitmentWeight(commitment.htlcTransactions().size());
        assertThat(commitment.feeSat() * 1000 / weight).isGreaterThanOrEqualTo(end.node.mempoolMinimum);
    }

    /** It pays for the HTLCs that we offer, has us offer many, and then spends what would pay for them. */
    @Test
    void aFunderKeepsWhatOurHtlcsCost() {
        Pair pair = open(CommitmentFormat.STATIC_REMOTE_KEY, Pair.CAPACITY_SAT, 600_000_000, FEERATE);
        pair.bob.node.mempoolMinimum = MEMPOOL_MINIMUM;
        // A hub would not take on so many with so little to pay for them.
        pair.alice.node.policy = Records.with(ChannelPolicy.DEFAULT, "maxDustExposureMsat", Pair.CAPACITY_SAT * 1000);
        pair.bob.node.policy = Records.with(ChannelPolicy.DEFAULT, "maxDustExposureMsat", 2 * MOST_DUST_MSAT);
        for (int payment = 1; payment <= 50; payment++) {
            pair.pay(pair.bob, payment, 10_000_000);
        }
        pair.exchange();
        assertThat(pair.bob.commitments().offered().size()).isGreaterThan(30);
        pair.payUnchecked(pair.alice, 100, 380_000_000);
        pair.exchange();
        requireWorthPublishing(pair.bob);
    }

    /** At a lower rate more HTLCs have outputs, and all of them together cost more. */
    @Test
    void aFunderPaysForTheOutputsThatALowerRateAdds() {
        Pair pair = open(CommitmentFormat.STATIC_REMOTE_KEY, Pair.CAPACITY_SAT, 330_000_000, FEERATE);
        pair.bob.node.mempoolMinimum = MEMPOOL_MINIMUM;
        for (int payment = 1; payment <= 105; payment++) {
            pair.payUnchecked(pair.alice, payment, 6_000_000);
        }
        pair.alice.propose(new Update.Fee(5_000));
        pair.exchange();
        requireWorthPublishing(pair.bob);
    }

    /** As funder we pay for the HTLCs of the peer, who may add as many as it likes when we have little left. */
    @Test
    void aFundeeAddsNoMoreThanWeCanPayFor() {
        Pair pair = open(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 982_000_000, 2_500);
        for (int payment = 1; payment <= 480; payment++) {
            pair.payUnchecked(pair.bob, payment, 400_000);
        }
        pair.exchange();
        requireWorthPublishing(pair.alice);
    }

    /** Signing as often as it likes, the funder adds a fee rate each time to what waits for its revocation. */
    @Test
    void whoNeverRevokesDoesNotFillMemoryWithFeerates() {
        Pair pair = Pair.open();
        Commitments funder = pair.alice.commitments();
        for (int i = 1; i <= 100; i++) {
            Update.Fee fee = new Update.Fee(1_000 + i);
            CommitmentSigned signed = Signed.commitment(funder.proposing(List.of(fee), List.of()),
                    pair.alice.node.signer(pair.alice.ref), View.REMOTE_NEXT);
            pair.bob.receive(fee.toMessage(funder.params().channelId()));
            pair.bob.receive(signed);
            RevokeAndAck revoked = pair.bob.sent(RevokeAndAck.class).getLast();
            funder = funder.commitmentSent(List.of(fee))
                    .revocationReceived(revoked.perCommitmentSecret(), revoked.nextPerCommitmentPoint());
            pair.bob.sign();
        }
        assertThat(pair.bob.state()).isInstanceOf(Normal.class);
        assertThat(pair.bob.commitments().localNumber()).isEqualTo(100);
        assertThat(Tally.of(pair.bob.commitments(), View.LOCAL, List.of()).feeratePerKw()).isEqualTo(1_100);
        assertThat(pair.bob.commitments().fees()).hasSizeLessThan(4);
    }
}
