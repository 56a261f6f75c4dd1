package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.fsm.Channel;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the invoice of an HTLC is told, and when. Bob pays the hub. */
class ReceiptsTest {

    private static final int EXPIRY = TestNode.HEIGHT + 40;
    private static final long LARGE_MSAT = 1_000_000_000;

    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(TestNode.HEIGHT));
    private final Pair pair = chained.pair;
    private final End hub = chained.alice.end;

    private static Receipt receipt(boolean collected) {
        return new Receipt(0, Onions.hash(1), collected);
    }

    private void hold(long amountMsat) {
        pair.hold = true;
        pair.pay(pair.bob, 1, amountMsat, EXPIRY);
        pair.exchange();
    }

    private void release() {
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
    }

    private List<Receipt> repeated() {
        return hub.tell(new Command.PayDebts()).effects().stream().filter(Effect.SendReceipt.class::isInstance)
                .map(effect -> ((Effect.SendReceipt) effect).receipt()).toList();
    }

    @Test
    void itIsSentOnceTheRemovalIsIrrevocableAndRepeatedUntilItIsStored() {
        hold(LARGE_MSAT);
        release();
        hub.sign();
        assertThat(repeated()).as("the peer still has a commitment with the HTLC").isEmpty();

        pair.exchange();
        assertThat(pair.receipts).containsExactly(receipt(true));
        assertThat(repeated()).isEmpty();

        hub.crash();
        assertThat(repeated()).as("the answer was not recorded yet").containsExactly(receipt(true));
    }

    @Test
    void anHtlcThatIsFailedBackHasNone() {
        pair.failures.put(1L, new FailureMessage.MppTimeout());
        pair.pay(pair.bob, 1, LARGE_MSAT, EXPIRY);
        pair.exchange();
        assertThat(pair.outcomes).containsKey(1L);
        assertThat(pair.receipts).isEmpty();
    }

    @Test
    void beforeInvoicesTakeThemNoneIsRecorded() {
        hub.node.capabilities = new Context.Capabilities(false, false, false);
        hold(LARGE_MSAT);
        release();
        pair.exchange();
        assertThat(hub.commitments().hasHtlcs()).isFalse();
        assertThat(hub.journal.has(Event.ReceiptsOwed.class)).isFalse();
    }

    @ParameterizedTest(name = "{0} msat, closed by the payer: {1}")
    @CsvSource({"1000000000, true, true", "1000000000, false, true", "300000, true, false", "300000, false, false"})
    void atAForceCloseItIsSentWhenTheOutcomeIsBuried(long amountMsat, boolean byPayer, boolean collected) {
        hold(amountMsat);
        pair.disconnect();
        release();
        (byPayer ? chained.bob : chained.alice).tell(new Command.ForceClose("test"));
        chained.mine(hub.node.policy.buriedDepth() - 1);
        assertThat(chained.alice.receipts).isEmpty();

        chained.mine(collected ? 3 : 1);
        assertThat(chained.alice.receipts).containsExactly(receipt(collected));

        chained.mineUntilClosed(chained.alice, 200);
        assertThat(chained.alice.receipts).containsExactly(receipt(collected));
        assertThat(((Closed) hub.state()).debts().receipts()).isEmpty();
    }

    @Test
    void whatThePayerTakesBackOnChainIsLost() {
        hold(LARGE_MSAT);
        pair.disconnect();
        release();
        chained.alice.mute = true;
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(EXPIRY - TestNode.HEIGHT + 2 * hub.node.policy.buriedDepth());
        assertThat(chained.alice.receipts).containsExactly(receipt(false));
    }

    /** The invoice may have released the preimage in a message that was lost. */
    @Test
    void anHtlcWithoutAnAnswerIsLostAtTheChannelsEnd() {
        hold(300_000);
        pair.disconnect();
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mineUntilClosed(chained.alice, 200);
        assertThat(chained.alice.receipts).containsExactly(receipt(false));
    }

    @Test
    void aPenaltyCollectsIt() {
        Bytes revoked = Signed.localCommitment(pair.bob.commitments(), pair.bob.node.signer(pair.bob.ref));
        hold(LARGE_MSAT);
        pair.disconnect();
        release();
        chained.bob.mute = true;
        assertThat(chained.ledger.publish(List.of(revoked))).isEmpty();
        chained.mineUntilClosed(chained.alice, 200);
        assertThat(chained.alice.receipts).containsExactly(receipt(true));
    }

    @Test
    void aChannelThatIsGivenUpOwesItUntilItIsStored() {
        hold(LARGE_MSAT);
        Context context = hub.node.context(hub.ref);
        ChannelState closed = Receipts.beforeAbandoning(hub.state(),
                Decision.recorded(Link.DOWN, new Event.FundingAbandoned("test")), context).appliedTo(hub.state());

        assertThat(List.<Effect>copyOf(Channel.decide(closed, new Command.PayDebts(), Link.DOWN, context).effects()))
                .contains(new Effect.SendReceipt(receipt(false)));
        assertThat(((Closed) Channel.decide(closed, new Command.ForwardsStored(List.of(0L)), Link.DOWN, context)
                .appliedTo(closed)).debts().receipts()).isEmpty();
    }
}
