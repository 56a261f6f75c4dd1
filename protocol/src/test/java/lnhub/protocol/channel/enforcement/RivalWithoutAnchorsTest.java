package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.Rogue;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.claims.PeerCommitmentClaims;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Without anchors the hub, Bob, has a commitment that blocks would take. Alice has one in the mempools that none takes,
 * with so many outputs that it pays more in all: his cannot replace it. When her HTLC has expired she brings his into a
 * block with a child, and outbids his HTLC transaction.
 */
class RivalWithoutAnchorsTest {
    private static final long HTLC_SAT = 4_000_000;
    /** More than a child of her commitment and the claims cost at the day's rate. */
    private static final long FEES_SAT = 100_000;
    private static final int BLOCKS_ASK = 2_500;
    private static final int CHEAP = 2_000;
    private static final int OUTPUTS = 12;
    private static final int EXPIRY = TestNode.HEIGHT + 40;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private ChainedPair chained;
    private Pair pair;

    private void open(long hubSat) {
        chained = ChainedPair.open(CommitmentFormat.STATIC_REMOTE_KEY, ledger, TestWallet.AMPLE,
                Records.with(TestNode.shortDelay(), "maxDustExposureMsat", 500_000_000L), hubSat);
        pair = chained.pair;
        pair.bob.node.feeratePerKw = BLOCKS_ASK;
        ledger.fullBelowPerKw = BLOCKS_ASK * 19L / 20;
        pair.hold = true;
        changeTo(CHEAP);
    }

    private void changeTo(int feeratePerKw) {
        pair.alice.propose(new Update.Fee(feeratePerKw));
        pair.exchange();
    }

    /** Payments that the payee fails. */
    private void addOutputs(End from, int outputs, int expiry) {
        for (long payment = 2; payment < 2 + outputs; payment++) {
            pair.failures.put(payment, new FailureMessage.TemporaryNodeFailure());
            pair.pay(from, payment, 5_000_000, expiry);
        }
        pair.exchange();
    }

    private Bytes commitmentOf(End end) {
        return Signed.localCommitment(end.commitments(), end.node.signer(end.ref));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, ChainedPair.CAPACITY_SAT / 2})
    void aRevokedOneKeepsNoHtlcFromBeingClaimed(long hubSat) {
        open(hubSat);
        addOutputs(pair.alice, OUTPUTS, EXPIRY);
        Bytes revoked = commitmentOf(pair.alice);
        pair.hold = false;
        pair.exchange();
        changeTo(BLOCKS_ASK);
        pair.hold = true;
        pair.pay(pair.alice, 1, HTLC_SAT * 1000, EXPIRY);
        pair.exchange();
        assertThat(paidSat()).isEqualTo(HTLC_SAT);
        assertThat(lostSat(revoked, List.of(), hubSat)).isLessThanOrEqualTo(FEES_SAT);
    }

    /** She risks nothing. Fees rise after he has taken the HTLC on, but his own commitment pays enough for that. */
    @Test
    void norDoesOneThatIsInForce() {
        open(ChainedPair.CAPACITY_SAT / 2);
        addOutputs(pair.bob, OUTPUTS, EXPIRY);
        pair.bob.node.feeratePerKw = CHEAP;
        payAndRaiseInHisAlone();
        pair.bob.node.feeratePerKw = BLOCKS_ASK;
        assertThat(paidSat()).isEqualTo(HTLC_SAT);
        assertThat(lostSat(commitmentOf(pair.alice), List.of(), ChainedPair.CAPACITY_SAT / 2))
                .isLessThanOrEqualTo(FEES_SAT);
    }

    /** Nothing of it is his to spend. She adds to its fee with the transaction of a small HTLC that has expired. */
    @Test
    void nothingIsTakenOnWhileSuchAOneIsInForce() {
        open(0);
        addOutputs(pair.alice, 1, TestNode.HEIGHT + 1);
        payAndRaiseInHisAlone();
        Rogue alice = new Rogue(pair.alice.node, pair.alice.ref);
        alice.keep(pair.alice.ref, pair.alice.state());
        Rogue.Kept kept = alice.kept().getFirst();
        List<Bytes> children = alice.claims(kept, TestNode.HEIGHT, TestNode.HEIGHT + 1, chained.book,
                htlc -> Optional.empty());
        assertThat(lostSat(kept.transaction(), children, 0)).isLessThanOrEqualTo(FEES_SAT);
    }

    /** Just before she revokes she raises the rate, and fails what he has offered. */
    private void payAndRaiseInHisAlone() {
        pair.pay(pair.alice, 1, HTLC_SAT * 1000, EXPIRY);
        pair.alice.sign();
        deliverAll(pair.alice);
        pair.deliver(pair.bob);
        pair.bob.sign();
        pair.hold = false;
        pair.settle(pair.alice);
        pair.hold = true;
        pair.alice.propose(new Update.Fee(BLOCKS_ASK));
        pair.alice.sign();
        pair.deliver(pair.bob);
        deliverAll(pair.alice);
    }

    private void deliverAll(End from) {
        while (!from.wire.isEmpty()) {
            pair.deliver(from);
        }
    }

    private long paidSat() {
        return pair.bob.effects(Effect.Deliver.class).stream()
                .filter(deliver -> deliver.paymentHash().equals(Onions.hash(1))).count() * HTLC_SAT;
    }

    /** The hub pays for what it has taken on, and learns the preimage when she is gone. */
    private long lostSat(Bytes rival, List<Bytes> children, long hubSat) {
        long paidSat = paidSat();
        Bytes hubs = commitmentOf(pair.bob);
        pair.disconnect();
        pair.hold = false;
        pair.settle(pair.bob);
        chained.alice.mute = true;
        chained.mine(1);
        assertThat(ledger.publish(List.of(rival))).isEmpty();
        children.forEach(child -> assertThat(ledger.publish(List.of(child))).isEmpty());
        chained.bob.tell(new Command.OutputSpentUnconfirmed(pair.funding, rival));
        chained.mine(EXPIRY - ledger.height());
        chained.alice.mute = false;
        pair.alice.node.feeratePerKw = 2 * BLOCKS_ASK;
        if (chained.spender().isEmpty()) {
            assertThat(ledger.publish(List.of(hubs, childOf(hubs)))).isEmpty();
        }
        chained.mine(60);
        return hubSat + paidSat - chained.gainedSat(chained.bob) + chained.book.feesSat(pair.bob.node);
    }

    /** Her output of his commitment has no delay. */
    private Bytes childOf(Bytes hubs) {
        End alice = pair.alice;
        ClaimTransaction child = (ClaimTransaction) ClaimTransaction.build(new ClaimRequest(
                PeerCommitmentClaims.toRemote(ChainClaims.channel(alice.commitments()),
                        ChainTransaction.parse(hubs), ledger.height()),
                List.of(), ChainedPair.closeScript(chained.alice), 4 * BLOCKS_ASK, Long.MAX_VALUE, 0,
                ClaimRequest.Unconfirmed.NONE));
        return child.signed(alice.node.signer(alice.ref));
    }
}
