package lnhub.actors.invoice;

import static lnhub.actors.payment.Fixtures.HEIGHT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.payment.TestJournal;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.onion.HopPayload;
import org.junit.jupiter.api.Test;

/**
 * While the chain is silent more blocks are reckoned with than there are, so a payment can be too late now and in time
 * a moment later. Its channel delivers it again when the first answer takes long, and heeds only the first one.
 */
class KeysendAfterAnOutageTest extends InvoiceHarness {
    private static final int RECKONED = 2;

    @Test
    void whatWasRefusedForBlocksThatDidNotComeIsNotTakenForPaid() {
        Effect.Deliver delivery = keysend(7);
        entity.tell(new InvoiceCommand.Receive(CHANNEL, delivery, HEIGHT + RECKONED, HEIGHT));
        entity.tell(new InvoiceCommand.Receive(CHANNEL, delivery, HEIGHT, HEIGHT));
        assertThat(channels.next().command().toString()).contains("Rejected");
        assertThat(channels.next().command().toString()).as("the second answer").contains("Rejected");
        assertThat(news).as("payments that the operator is told of").isEmpty();
    }

    /** The first delivery was overtaken by the second, or the channel has moved to a process that is a block behind. */
    @Test
    void norWhatWasRefusedForABlockThatTheNextDeliveryDoesNotKnow() {
        Effect.Deliver delivery = keysend(7);
        Settlement first = receive(CHANNEL, delivery, HEIGHT + 1);
        assertThat(first).isInstanceOf(Settlement.Rejected.class);
        crash();
        assertThat(receive(CHANNEL, delivery, HEIGHT)).as("the second answer").isEqualTo(first);
        assertThat(news).as("payments that the operator is told of").isEmpty();
    }

    /** They cost whoever sends them nothing, and an outage may last. */
    @Test
    void whoeverKeepsSendingMeanwhileCannotMakeTheJournalGrowForEver() {
        for (int id = 0; id < InvoiceState.MAX_REFUSED + 10; id++) {
            entity.tell(new InvoiceCommand.Receive(CHANNEL, keysend(id), HEIGHT + RECKONED, HEIGHT));
            assertThat(channels.next().command().toString()).contains("Rejected");
        }
        assertThat(TestJournal.events(persistenceId())).isEqualTo(InvoiceState.MAX_REFUSED);
    }

    /** Each would wait in memory for its row, for a satoshi. */
    @Test
    void noneIsTakenWhileTheListIsFarBehind() {
        CompletableFuture<Void> hanging = new CompletableFuture<>();
        rows = new InvoiceRows(_ -> hanging);
        crash();
        for (int row = 0; row < InvoiceRows.MANY; row++) {
            rows.write(null);
        }
        entity.tell(new InvoiceCommand.Receive(CHANNEL, keysend(1), HEIGHT));
        entity.tell(new InvoiceCommand.Lookup(answers.ref()));
        assertThat(answers.receiveMessage()).isInstanceOf(InvoiceAnswer.Unknown.class);
        assertThat(TestJournal.events(persistenceId())).isZero();
        hanging.complete(null);
        assertThat(receive(CHANNEL, keysend(1)).isFulfilled()).isTrue();
    }

    private Effect.Deliver keysend(long htlcId) {
        long expiry = HEIGHT + FinalNode.LEAST_BLOCKS;
        return new Effect.Deliver(htlcId, invoice.paymentHash(), AMOUNT, expiry, new HopPayload.Final(
                AMOUNT, expiry, Optional.empty(), AMOUNT, Optional.empty(),
                Map.of(HopPayload.Final.KEYSEND_PREIMAGE, preimage.toBytes())));
    }
}
