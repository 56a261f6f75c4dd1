package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An invoice counts whatever is delivered, and a standby that lacks the last seconds takes over. */
@Tag("found")
class DeliveriesAfterAFailoverTest {
    private static final int EXPIRY = TestNode.HEIGHT + 80;
    private static final long AMOUNT = 1_000_000_000;
    private static final Settlement MPP_TIMEOUT = new Settlement.Rejected(Bytes.wrap(new byte[] {0, 23}));

    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(TestNode.HEIGHT));
    private final End hub = chained.alice.end;

    /**
     * The invoice has lost its refusal in the same seconds. It takes the part for a new one, and is paid in full when
     * the payer sends the rest over another channel.
     */
    @Test
    void aPartThatWasGivenBackIsNotDeliveredBeforeThePayerHasSpoken() {
        hold();
        long known = hub.journal.size();
        hub.tell(new Command.Settle(0, MPP_TIMEOUT, Optional.empty()));
        chained.pair.exchange();
        assertThat(chained.bob.end.commitments().offered().htlcs()).as("the payer has it back").isEmpty();

        restartWith(known);

        assertThat(delivered()).as("as a payment, though it was failed back").isEmpty();
    }

    /** The invoice records in the new database what the channel repeats from memory, and holds it from then on. */
    @Test
    void whatIsRepeatedWithoutAWriteIsNotForgottenInSilence() {
        long known = hub.journal.size();
        hold();
        long written = hub.journal.size();
        assertThat(delivered()).as("after the failover").hasSize(1);
        boolean unnoticed = hub.journal.size() == written;

        restartWith(known);
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(1);
        assertThat(((OnChain) hub.state()).spend()).containsInstanceOf(FundingSpend.PeersFuture.class);

        assertThat(unnoticed && delivered().isEmpty()).as("the invoice stays accepted for nothing").isFalse();
    }

    private void hold() {
        chained.pair.hold = true;
        chained.pair.pay(chained.pair.bob, 1, AMOUNT, EXPIRY);
        chained.pair.exchange();
        assertThat(hub.effects).anyMatch(Effect.Deliver.class::isInstance);
    }

    private void restartWith(long records) {
        chained.pair.disconnect();
        while (hub.journal.size() > records) {
            hub.journal.forgetLast();
        }
        chained.alice.restart();
    }

    private List<Effect.Deliver> delivered() {
        return hub.tell(new Command.PayDebts()).effects().stream().filter(Effect.Deliver.class::isInstance)
                .map(Effect.Deliver.class::cast).toList();
    }
}
