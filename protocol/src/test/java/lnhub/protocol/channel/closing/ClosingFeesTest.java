package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalInt;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.ClosingFees;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.Publication;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.ClosingTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.AnnouncementSignatures;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.ClosingSigned;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** BOLT 2, "Legacy Closing Negotiation": what a mutual close pays, and what becomes of it. */
class ClosingFeesTest {
    private final Pair pair = Pair.open();

    /** Bob, the fundee, is asked to sign what Alice proposes. */
    private ClosingSigned proposal() {
        pair.alice.tell(new Command.Close());
        while (pair.alice.sent(ClosingSigned.class).isEmpty()) {
            pair.step();
        }
        return (ClosingSigned) End.decode(pair.alice.wire.remove());
    }

    private ClosingSigned signedBy(End end, long feeSat, TlvStream tlvs) {
        ClosingSigned any = Records.with(proposal(), "feeSat", feeSat);
        Commitments commitments = end.commitments();
        ChannelParams params = commitments.params();
        Signature signature = Signed.closing(end,
                ClosingTransaction.build(commitments.funding().outPoint(), commitments.funding().capacitySat(),
                        commitments.funding().localKey(), commitments.funding().remoteKey(),
                        params.funder(), end.node.closeScript(end.ref),
                        pair.peerOf(end).node.closeScript(pair.peerOf(end).ref), commitments.localMsat() / 1000,
                        commitments.remoteMsat() / 1000, feeSat, params.local().dustLimitSat()));
        return Records.with(Records.with(any, "signature", signature), "tlvs", tlvs);
    }

    @Test
    void aWrongSignatureIsRefused() {
        ClosingSigned proposal = proposal();
        Expect.warns(pair.bob, Records.with(proposal, "signature", Signature.wrap(new byte[64])),
                "invalid signature of the closing transaction");
    }

    @ParameterizedTest
    @ValueSource(longs = {500_001, Long.MAX_VALUE, -1})
    void theFunderMustHaveTheFee(long feeSat) {
        Expect.warns(pair.bob, Records.with(proposal(), "feeSat", feeSat), "more than the funder has");
    }

    /** A fee that leaves nothing to anybody is no reason to stop thinking. */
    @Test
    void aFeeThatLeavesNoOutputIsRefused() {
        Pair poor = Pair.open(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 0);
        poor.alice.tell(new Command.Close());
        while (poor.alice.sent(ClosingSigned.class).isEmpty()) {
            poor.step();
        }
        ClosingSigned all = Records.with(poor.alice.sent(ClosingSigned.class).getFirst(), "feeSat",
                Pair.CAPACITY_SAT);
        Expect.warns(poor.bob, all, "below the dust limit");
    }

    @Test
    void theFundeeTakesAnyFeeThatRelays() {
        pair.bob.tell(new Command.FromPeer(signedBy(pair.alice, 5_000, TlvStream.EMPTY)));
        assertThat(pair.bob.state()).isInstanceOf(Closing.class);
        pair.exchange();
        assertThat(pair.alice.state()).isInstanceOf(NegotiatingClose.class);
    }

    /** Without ranges both sides meet. */
    @Test
    void aFeeTooLowIsAnsweredWithAHigherOne() {
        pair.bob.node.feeratePerKw = 1_500;
        pair.bob.tell(new Command.FromPeer(signedBy(pair.alice, 10, TlvStream.EMPTY)));
        assertThat(pair.bob.state()).isInstanceOf(NegotiatingClose.class);
        assertThat(pair.bob.sent(ClosingSigned.class).getLast().feeSat()).isGreaterThan(100);
        pair.exchange();
        Expect.closed(pair);
    }

    /** Other channels use the connection, and the next one would bring the same range. */
    @Test
    void aRangeThatCannotRelayIsRefusedOverTheSameConnection() {
        pair.bob.tell(new Command.FromPeer(signedBy(pair.alice, 10,
                ChannelTlvs.ofFeeRange(new ChannelTlvs.FeeRange(1, 20)))));
        assertThat(Expect.text(pair.bob.sent.getLast())).startsWith("no closing fee of at least");
        assertThat(pair.bob.wantsDisconnect).isFalse();
        assertThat(pair.bob.journal.has(Event.ClosingSignedSent.class)).isFalse();
    }

    /** Mempools differ, and a close that the fundee could not publish would be the end of its channel. */
    @Test
    void theFunderPaysWhatTheFundeesMempoolAsksFor() {
        SimLedger ledger = new SimLedger(1_000);
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger);
        ledger.spike(5_000);
        chained.pair.bob.node.mempoolMinimum = 5_000;
        chained.pair.alice.node.feeratePerKw = 253;
        chained.pair.alice.tell(new Command.Close(OptionalInt.empty(), OptionalInt.of(10_000)));
        chained.pair.exchange();
        chained.mineUntilClosed(chained.bob, 10);
        assertThat(chained.gainedSat(chained.bob)).isEqualTo(ChainedPair.CAPACITY_SAT / 2);
    }

    /** The fundee's pick within the funder's range is final. */
    @Test
    void theFunderTakesAPickWithinItsRange() {
        ClosingSigned first = proposal();
        long pick = ChannelTlvs.feeRange(first.tlvs()).orElseThrow().maxFeeSat();
        pair.alice.tell(new Command.FromPeer(signedByBob(pick)));
        assertThat(pair.alice.state()).isInstanceOf(Closing.class);
        assertThat(pair.alice.sent(ClosingSigned.class).getLast().feeSat()).isEqualTo(pick);
    }

    private ClosingSigned signedByBob(long feeSat) {
        ClosingSigned any = pair.alice.sent(ClosingSigned.class).getLast();
        Commitments commitments = pair.bob.commitments();
        ChannelParams params = commitments.params();
        Signature signature = Signed.closing(pair.bob,
                ClosingTransaction.build(commitments.funding().outPoint(), commitments.funding().capacitySat(),
                        commitments.funding().localKey(), commitments.funding().remoteKey(), false,
                        pair.bob.node.closeScript(pair.bob.ref), pair.alice.node.closeScript(pair.alice.ref),
                        commitments.localMsat() / 1000, commitments.remoteMsat() / 1000, feeSat,
                        params.local().dustLimitSat()));
        return Records.with(Records.with(Records.with(any, "signature", signature), "feeSat", feeSat), "tlvs",
                TlvStream.EMPTY);
    }

    /** An output that is dust to one side only: the other knows how that side builds the transaction. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void dustLimitsMayDiffer(boolean fundersIsHigher) {
        TestNode alice = new TestNode(0);
        TestNode bob = new TestNode(1);
        (fundersIsHigher ? alice : bob).policy = Records.with(ChannelPolicy.DEFAULT, "dustLimitSat", 546L);
        Pair poor = new Pair(alice, bob, 0).opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 400_000);
        poor.alice.tell(new Command.Close());
        poor.exchange();
        Expect.closed(poor);
    }

    /** Core Lightning and Eclair have a dust limit of 546 satoshi, and know one transaction only: the one without. */
    @ParameterizedTest
    @ValueSource(longs = {354, 545, 546})
    void whatIsDustToThePeerIsLeftOut(long fundeeSat) {
        TestNode bob = new TestNode(1);
        bob.policy = Records.with(ChannelPolicy.DEFAULT, "dustLimitSat", 546L);
        Pair poor = new Pair(new TestNode(0), bob, 0).opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT,
                fundeeSat * 1000);
        poor.alice.tell(new Command.Close());
        while (poor.alice.sent(ClosingSigned.class).isEmpty()) {
            poor.step();
        }
        ClosingSigned proposal = poor.alice.sent(ClosingSigned.class).getFirst();
        ChannelParams params = poor.bob.commitments().params();
        ClosingTransaction expected = ClosingTransaction.build(poor.bob.commitments().funding().outPoint(),
                poor.bob.commitments().funding().capacitySat(),
                poor.bob.commitments().funding().localKey(), poor.bob.commitments().funding().remoteKey(), false,
                bob.closeScript(poor.bob.ref), poor.alice.node.closeScript(poor.alice.ref), fundeeSat,
                Pair.CAPACITY_SAT - fundeeSat, proposal.feeSat(), params.local().dustLimitSat());
        assertThat(Secp256k1.verify(expected.sighash(), proposal.signature(),
                poor.bob.commitments().funding().remoteKey())).isTrue();
    }

    // --- what a peer says late, or not at all ---

    /** LDK has forgotten the channel then, and asks us to close alone: that would race with what was agreed. */
    @Test
    void aCloseThatThePeerHasPublishedIsAgreedOn() {
        pair.bob.tell(new Command.FromPeer(proposal()));
        Bytes close = ((Closing) pair.bob.state()).transaction();
        pair.alice.tell(new Command.OutputSpentUnconfirmed(pair.alice.commitments().funding().outPoint(), close));
        assertThat(pair.alice.state()).isEqualTo(new Closing(((Live) pair.alice.state()).funded(), close));
        pair.exchange();
        assertThat(pair.alice.effects(Effect.Answer.class)).filteredOn(answer ->
                answer.outcome() instanceof Effect.Outcome.ClosePublished).hasSize(1);
        pair.alice.tell(new Command.PeerError("Got a message for a channel from the wrong node!"));
        assertThat(pair.alice.journal.has(Event.ForceCloseStarted.class)).isFalse();
    }

    @Test
    void aCommitmentThatThePeerHasPublishedIsNotAgreedOn() {
        proposal();
        Decision alone = pair.bob.tell(new Command.ForceClose("impatience"));
        Bytes commitment = ((Event.ForceCloseStarted) alone.events().getFirst()).transaction();
        pair.alice.tell(new Command.OutputSpentUnconfirmed(pair.alice.commitments().funding().outPoint(), commitment));
        assertThat(pair.alice.state()).isInstanceOf(NegotiatingClose.class);
    }

    /** Alice's update_fee crosses Bob's shutdown. He stays in the negotiation, and his signature is lost. */
    @Test
    void aFeerateIsSettledWithoutLeavingTheNegotiation() {
        pair.alice.tell(new Command.Close());
        pair.alice.propose(new Update.Fee(2_000));
        pair.alice.sign();
        while (!pair.alice.wire.isEmpty()) {
            pair.deliver(pair.alice);
        }
        pair.bob.crash();
        assertThat(pair.bob.state()).isInstanceOf(NegotiatingClose.class);
        pair.reconnect();
        assertThat(pair.bob.sent(CommitmentSigned.class)).hasSize(2);
        Expect.closed(pair);
    }

    /** The sixth block may come while the fee is negotiated. */
    @Test
    void aHalfOfTheAnnouncementThatComesTooLateIsIgnored() {
        proposal();
        Signature any = Signature.wrap(new byte[Signature.SIZE]);
        Expect.ignores(pair.alice, new Command.FromPeer(new AnnouncementSignatures(
                pair.alice.commitments().params().channelId(), pair.scid, any, any, TlvStream.EMPTY)));
    }

    /** Hours may pass until it is confirmed, and other channels use the connection. */
    @Test
    void whatIsWrongWithAnAgreedCloseEndsNoConnection() {
        pair.alice.tell(new Command.Close());
        pair.exchange();
        pair.reconnect();
        ClosingSigned wrong = Records.with(pair.bob.sent(ClosingSigned.class).getLast(), "signature",
                Signature.wrap(new byte[Signature.SIZE]));
        pair.alice.entity.link = pair.alice.entity.link.with(ClosingFees.NONE);
        pair.alice.tell(new Command.FromPeer(wrong));
        assertThat(pair.alice.wantsDisconnect).isFalse();
        assertThat(pair.alice.state()).isInstanceOf(Closing.class);
    }

    // --- until it is in a block ---

    /** Fees may rise between the agreement and the next block, and stay there for weeks. */
    @Test
    void aCloseThatDoesNotConfirmIsPaidForByAChild() {
        pair.alice.tell(new Command.Close());
        pair.exchange();
        pair.alice.tell(new Command.PayDebts());
        Bytes close = ((Closing) pair.alice.state()).transaction();
        blocks(12);
        assertThat(pair.alice.effects(Effect.PublishClaimAgain.class)).as("it pays what blocks ask for").isEmpty();
        pair.alice.node.feeratePerKw = 10_000;
        blocks(6);
        Publication paid = pair.alice.last(Effect.PublishClaimAgain.class).orElseThrow().publication();
        assertThat(paid.parent()).contains(close);
        assertThat(paid.coins()).as("the wallet signs").isTrue();
        ChainTransaction child = ChainTransaction.parse(paid.transaction());
        TransactionOutput ours = ChainTransaction.parse(close).outputs()
                .get(child.inputs().getFirst().outPoint().index());
        assertThat(child.outputs().getFirst().scriptPubkey()).isEqualTo(ours.scriptPubkey());
        assertThat(ours.amountSat() - child.outputs().getFirst().amountSat()).as("for both").isBetween(9_000L, 12_000L);
    }

    @Test
    void anOperatorHasACloseConfirmSoonerForWhatHeAllows() {
        pair.alice.tell(new Command.Close());
        pair.exchange();
        pair.alice.tell(new Command.Hasten(10_000, 50_000));
        assertThat(childsFeeSat()).as("for both, at that rate").isBetween(9_000L, 12_000L);
        pair.alice.tell(new Command.Hasten(100_000, 20_000));
        assertThat(childsFeeSat()).as("the budget").isBetween(19_900L, 20_000L);
    }

    /** The operator has named a low rate and a large budget, and then a day costs more than our output has. */
    @Test
    void aRateThatWasNotAskedForTakesAtMostHalfOfOurOutput() {
        pair.alice.tell(new Command.Close());
        pair.exchange();
        pair.alice.node.feeratePerKw = 1_000_000;
        pair.alice.node.dayPerKw = 1_000_000;
        pair.alice.tell(new Command.Hasten(10_000, Pair.CAPACITY_SAT));
        assertThat(childsFeeSat()).isBetween(249_000L, 250_000L);
    }

    private long childsFeeSat() {
        ChainTransaction child = ChainTransaction.parse(
                pair.alice.last(Effect.PublishClaimAgain.class).orElseThrow().publication().transaction());
        return ChainTransaction.parse(((Closing) pair.alice.state()).transaction()).outputs()
                .get(child.inputs().getFirst().outPoint().index()).amountSat() - child.outputs().getFirst().amountSat();
    }

    /** Nobody else can take it, and fees will fall: no third of it is paid to have it sooner. */
    @Test
    void aCloseWaitsUntilASpikeIsOver() {
        pair.alice.tell(new Command.Close());
        pair.exchange();
        pair.alice.tell(new Command.PayDebts());
        pair.alice.node.feeratePerKw = 125_000;
        blocks(36);
        assertThat(pair.alice.effects(Effect.PublishClaimAgain.class)).isEmpty();
        pair.alice.node.feeratePerKw = 10_000;
        blocks(6);
        assertThat(pair.alice.effects(Effect.PublishClaimAgain.class)).isNotEmpty();
    }

    /** Bob is honest: he signs what he is offered, and mempools take it in the place of the first. */
    @Test
    void norIsItAgreedAnewAtTheRateOfASpike() {
        pair.alice.tell(new Command.Close());
        pair.exchange();
        long agreedSat = pair.alice.sent(ClosingSigned.class).getLast().feeSat();
        pair.alice.node.feeratePerKw = 125_000;
        pair.reconnect();
        assertThat(pair.bob.sent(ClosingSigned.class).getLast().feeSat()).isEqualTo(agreedSat);
        assertThat(pair.bob.effects(Effect.PublishTx.class).stream().distinct()).hasSize(1);
    }

    /** Fees rise after the agreement, and the funder is gone. A commitment is paid for with the wallet's coins. */
    @Test
    void aCloseThatNoMempoolTakesAnyMoreIsClosedByForce() {
        SimLedger ledger = new SimLedger(1_000);
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger);
        chained.alice.tell(new Command.Close());
        chained.pair.exchange();
        chained.alice.mute = true;
        ledger.spike(5_000);
        chained.pair.bob.node.mempoolMinimum = 5_000;
        chained.pair.bob.node.feeratePerKw = 6_000;
        chained.mine(3);
        assertThat(chained.pair.bob.state()).isInstanceOf(Closing.class);
        assertThat(chained.book.refused()).anyMatch(refusal -> refusal.startsWith("B: mempool min fee not met"));
        chained.bob.tell(new Command.ForceClose("the operator does not wait"));
        chained.mineUntilClosed(chained.bob, 40);
        assertThat(chained.pair.bob.journal.has(Event.ForceCloseStarted.class)).isTrue();
        assertThat(chained.gainedSat(chained.bob)).isEqualTo(ChainedPair.CAPACITY_SAT / 2);
        assertThat(chained.book.feesSat(chained.pair.bob.node)).as("for the commitment and his output")
                .isBetween(5_000L, 20_000L);
    }

    private void blocks(int count) {
        for (int i = 0; i < count; i++) {
            pair.alice.node.height++;
            pair.alice.tell(new Command.NewBlock(pair.alice.node.height));
        }
    }
}
