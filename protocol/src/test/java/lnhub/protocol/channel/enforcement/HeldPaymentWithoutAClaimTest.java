package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;

/**
 * A payment waits for the operator of Alice, and the payer closes with a commitment in which no preimage of hers claims
 * it. An invoice hears of its HTLCs by deliveries alone: it would stay accepted, and take the preimage as if paid.
 */
class HeldPaymentWithoutAClaimTest {
    private static final int EXPIRY = TestNode.HEIGHT + 80;
    private static final Settlement REFUSED = new Settlement.Rejected(Bytes.wrap(new byte[] {0x40, 15}));

    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(TestNode.HEIGHT));
    private final End hub = chained.alice.end;

    @Test
    void theInvoiceHearsOfACommitmentThatWasLostWithTheLastRecords() {
        holdAndLoseTheLastRecords();
        payerCloses();
        assertThat(((OnChain) hub.state()).spend()).containsInstanceOf(FundingSpend.PeersFuture.class);

        assertThatItIsDeliveredAsGone();
    }

    /** The channel ends long before the HTLC's time is over, so the invoice would not even cancel itself. */
    @Test
    void theInvoiceHearsThatThePayersPenaltyHasTakenItsHtlc() {
        holdAndLoseTheLastRecords();
        chained.alice.tell(new Command.ForceClose("the payer stays away"));
        chained.mine(1);
        assertThat(((OnChain) chained.bob.end.state()).spend()).containsInstanceOf(FundingSpend.Revoked.class);
        assertThat(delivered()).as("it is still a race").singleElement().matches(delivery -> !delivery.isGone());
        chained.mine(2);
        assertThat(ChainClaims.of((OnChain) hub.state(), hub.node.signer(hub.ref)).orElseThrow().htlcs().keySet())
                .singleElement().matches(((OnChain) hub.state()).facts()::isTaken);

        assertThatItIsDeliveredAsGone();
        assertThat(chained.ledger.height()).isLessThan(EXPIRY - ChannelPolicy.LEAST_FINAL_BLOCKS);
    }

    private void holdAndLoseTheLastRecords() {
        hold(1, 1_000_000_000);
        long known = hub.journal.size();
        hold(2, 1_000_000);
        chained.pair.disconnect();
        while (hub.journal.size() > known) {
            hub.journal.forgetLast();
        }
        chained.alice.restart();
    }

    @Test
    void theInvoiceHearsThatItsHtlcWasTooSmallForAnOutput() {
        hold(1, 300_000);
        chained.pair.disconnect();
        payerCloses();

        assertThatItIsDeliveredAsGone();
    }

    private void hold(long payment, long amountMsat) {
        chained.pair.hold = true;
        chained.pair.pay(chained.pair.bob, payment, amountMsat, EXPIRY);
        chained.pair.exchange();
        assertThat(hub.effects).anyMatch(Effect.Deliver.class::isInstance);
    }

    private void payerCloses() {
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(1);
    }

    @Test
    void whatHasAnOutputIsNotGone() {
        hold(1, 1_000_000_000);
        chained.pair.disconnect();
        payerCloses();
        assertThat(delivered()).singleElement().matches(delivery -> !delivery.isGone());
    }

    @Test
    void afterAnOutageTheChannelEndsOnlyWhenTheInvoiceHasAnswered() {
        hold(1, 300_000);
        chained.pair.disconnect();
        payerCloses();
        OnChain state = (OnChain) hub.state();
        ChainClaims claims = ChainClaims.of(state, hub.node.signer(hub.ref)).orElseThrow();
        hub.node.followedSince = hub.node.height;
        assertThat(OnChainEnd.mayBeUnheard(state, claims, hub.node.context(hub.ref))).isTrue();
        hub.tell(new Command.Settle(0, REFUSED, Optional.empty()));
        assertThat(OnChainEnd.mayBeUnheard((OnChain) hub.state(), claims, hub.node.context(hub.ref))).isFalse();
    }

    /** The operator may have paid for the preimage. With that block the penalty goes, and the HTLC is there again. */
    @Test
    void aRevokedCommitmentThatIsUndoneDoesNotGiveThePaymentBack() {
        Bytes revoked = payerCheats();
        chained.alice.payee = delivery -> Optional.of(REFUSED).filter(any -> delivery.isGone());
        chained.alice.tell(new Command.PayDebts());
        chained.undo(1);
        chained.ledger.forget(ChainTransaction.parse(revoked).txid());
        assertThatThePreimageStillClaimsIt();
    }

    /** A channel that starts knows the tip and looks after its debts before it is told what became of its blocks. */
    @Test
    void norDoesOneThatIsUndoneDuringAnOutage() {
        Bytes revoked = payerCheats();
        int undone = chained.ledger.height();
        chained.alice.payee = delivery -> Optional.of(REFUSED).filter(any -> delivery.isGone());
        chained.alice.asleepUntil = Integer.MAX_VALUE;
        chained.ledger.undo(1);
        chained.book.undone(undone);
        chained.bob.undone(undone);
        chained.ledger.forget(ChainTransaction.parse(revoked).txid());
        chained.mine(hub.node.policy.buriedDepth() - 1);

        chained.alice.startAfterOutage();
        chained.alice.tell(new Command.BlocksUndone(undone));
        assertThatThePreimageStillClaimsIt();
    }

    @Test
    void theInvoiceHearsOfARevokedCommitmentThatWasBuriedDuringAnOutage() {
        payerCheats();
        chained.alice.asleepUntil = Integer.MAX_VALUE;
        chained.mine(hub.node.policy.buriedDepth() + 1);
        chained.alice.startAfterOutage();

        assertThatItIsDeliveredAsGone();
    }

    private void assertThatThePreimageStillClaimsIt() {
        chained.alice.tell(new Command.PayDebts());
        chained.mine(2);
        assertThat(((OnChain) hub.state()).spend()).containsInstanceOf(FundingSpend.Ours.class);

        chained.alice.payee = delivery -> Optional.of(new Settlement.Fulfilled(Onions.preimage(1)));
        chained.alice.tell(new Command.PayDebts());
        chained.mineUntilClosed(chained.alice, 200);
        assertThat(chained.gainedSat(chained.alice)).isGreaterThan(ChainedPair.CAPACITY_SAT / 2 + 900_000);
    }

    @Test
    void theInvoiceHearsOfARevokedCommitmentABlockBeforeItIsBuried() {
        payerCheats();
        chained.mine(hub.node.policy.buriedDepth() - 2);

        assertThatItIsDeliveredAsGone();
    }

    private Bytes payerCheats() {
        End payer = chained.bob.end;
        Bytes revoked = Signed.localCommitment(payer.commitments(), payer.node.signer(payer.ref));
        hold(1, 1_000_000_000);
        chained.pair.disconnect();
        chained.bob.mute = true;
        assertThat(chained.ledger.publish(List.of(revoked))).isEmpty();
        chained.mine(1);
        return revoked;
    }

    private List<Effect.Deliver> delivered() {
        return hub.tell(new Command.PayDebts()).effects().stream().filter(Effect.Deliver.class::isInstance)
                .map(Effect.Deliver.class::cast).toList();
    }

    private void assertThatItIsDeliveredAsGone() {
        assertThat(delivered()).singleElement().matches(Effect.Deliver::isGone);
        chained.mineUntilClosed(chained.alice, 200);
    }
}
