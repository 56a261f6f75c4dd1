package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A payment waits for the operator of Alice, and the payer closes with a commitment in which no preimage of hers claims
 * it. An invoice hears of its HTLCs by deliveries alone: it stays accepted, and takes the preimage as if it were paid.
 */
@Tag("found")
class HeldPaymentWithoutAClaimTest {
    private static final int EXPIRY = TestNode.HEIGHT + 80;

    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(TestNode.HEIGHT));
    private final End hub = chained.alice.end;

    @Test
    void theInvoiceHearsOfACommitmentThatWasLostWithTheLastRecords() {
        hold(1, 1_000_000_000);
        long known = hub.journal.size();
        hold(2, 1_000_000);
        chained.pair.disconnect();
        while (hub.journal.size() > known) {
            hub.journal.forgetLast();
        }
        chained.alice.restart();
        payerCloses();
        assertThat(((OnChain) hub.state()).spend()).containsInstanceOf(FundingSpend.PeersFuture.class);

        assertThatTheChannelEndsOnlyWithItsInvoice();
    }

    @Test
    void theInvoiceHearsThatItsHtlcWasTooSmallForAnOutput() {
        hold(1, 300_000);
        chained.pair.disconnect();
        payerCloses();

        assertThatTheChannelEndsOnlyWithItsInvoice();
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

    /** Nothing tells an invoice that an HTLC is gone: so the channel has to be there when its time is over. */
    private void assertThatTheChannelEndsOnlyWithItsInvoice() {
        chained.mineUntilClosed(chained.alice, 200);
        assertThat(EXPIRY - chained.ledger.height()).as("blocks left for the HTLC when its channel has ended")
                .isLessThan(ChannelPolicy.LEAST_FINAL_BLOCKS);
    }
}
