package lnhub.actors.invoice;

import static lnhub.actors.payment.Fixtures.HEIGHT;
import static lnhub.actors.payment.Fixtures.channel;
import static lnhub.actors.payment.Fixtures.delivery;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import lnhub.actors.payment.Fixtures;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;

/** Payments in parts (BOLT 4, "Basic Multi-Part Payments"), and those that nobody has asked for. */
class InvoiceInPartsTest extends InvoiceHarness {

    /** Keysend: nobody has asked for it, and the payer sends the preimage along, perhaps with a message. */
    @Test
    void aPaymentThatBringsItsPreimageIsTaken() {
        Map<Long, Bytes> records = Map.of(HopPayload.Final.KEYSEND_PREIMAGE, preimage.toBytes(),
                34_349_334L, Bytes.fromHex("6869"));
        assertThat(refusal(spontaneous(7, 999, records))).as("not worth a record").isEqualTo(unknown(999));
        assertThat(refusal(spontaneous(7, AMOUNT, Map.of(HopPayload.Final.KEYSEND_PREIMAGE,
                invoice.paymentHash().toBytes())))).as("another preimage").isEqualTo(unknown(AMOUNT));
        assertThat(receive(CHANNEL, spontaneous(7, AMOUNT, records)))
                .isEqualTo(new Settlement.Fulfilled(preimage));
        assertThat(paid()).contains(AMOUNT);
        crash();
        assertThat(receive(CHANNEL, spontaneous(7, AMOUNT, records)).isFulfilled()).as("delivered again").isTrue();
        assertThat(refusal(spontaneous(8, AMOUNT, records))).as("once").isEqualTo(unknown(AMOUNT));
    }

    /**
     * Until a process has heard of the chain after its start every deadline is too near for it. What is answered late
     * was delivered again by then: the payer gets his money back, and the payment must not count as received.
     */
    @Test
    void aPaymentThatBringsItsPreimageStaysRefusedWhenTheChainIsHeardOf() {
        Map<Long, Bytes> records = Map.of(HopPayload.Final.KEYSEND_PREIMAGE, preimage.toBytes());
        Effect.Deliver payment = spontaneous(7, AMOUNT, records);
        entity.tell(new InvoiceCommand.Receive(CHANNEL, payment, 500_000_000, HEIGHT));
        assertThat(((Command.Settle) channels.next().command()).settlement().isFulfilled()).isFalse();
        assertThat(receive(CHANNEL, payment).isFulfilled()).as("delivered again").isFalse();
        assertThat(receive(CHANNEL, spontaneous(8, AMOUNT, records)).isFulfilled()).as("paid again").isTrue();
    }

    private Effect.Deliver spontaneous(long id, long amountMsat, Map<Long, Bytes> records) {
        long expiry = HEIGHT + 40;
        return new Effect.Deliver(id, invoice.paymentHash(), amountMsat, expiry, new HopPayload.Final(amountMsat,
                expiry, Optional.empty(), amountMsat, Optional.empty(), records));
    }

    private InvoiceCommand.Receive part(int channel, long amountMsat, long totalMsat, int height) {
        Effect.Deliver good = delivery(invoice, 7, amountMsat);
        return new InvoiceCommand.Receive(channel(channel), new Effect.Deliver(7, good.paymentHash(), amountMsat,
                good.cltvExpiry(), payload(good.payload(), good.payload().paymentSecret(), amountMsat, totalMsat)),
                height);
    }

    private Settlement next(int channel) {
        Fixtures.Channels.Sent sent = channels.next();
        assertThat(sent.channel()).isEqualTo(channel(channel));
        return ((Command.Settle) sent.command()).settlement();
    }

    @Test
    void partsGetThePreimageWhenTheLastOneIsThere() {
        add();
        entity.tell(part(1, AMOUNT / 2, AMOUNT, HEIGHT));
        entity.tell(part(1, AMOUNT / 2, AMOUNT, HEIGHT));
        assertThat(paid()).as("the same part twice").isEmpty();
        entity.tell(part(2, AMOUNT / 4, AMOUNT, HEIGHT));
        assertThat(paid()).isEmpty();
        assertThat(channels.isQuiet()).isTrue();
        entity.tell(part(3, AMOUNT / 4, AMOUNT, HEIGHT));
        for (int channel = 1; channel <= 3; channel++) {
            assertThat(next(channel)).isEqualTo(new Settlement.Fulfilled(preimage));
        }
        assertThat(paid()).contains(AMOUNT);
        crash();
        entity.tell(part(2, AMOUNT / 4, AMOUNT, HEIGHT));
        assertThat(next(2).isFulfilled()).as("delivered again").isTrue();
        entity.tell(part(4, AMOUNT, AMOUNT, HEIGHT));
        assertThat(next(4).isFulfilled()).as("one too many").isFalse();
    }

    @Test
    void partsWhoseRestDoesNotComeAreRefusedForGood() {
        add();
        entity.tell(part(1, AMOUNT / 2, AMOUNT, HEIGHT));
        for (int look = 0; look < 12; look++) {
            entity.tell(new InvoiceCommand.Look());
        }
        assertThat(failure(next(1))).isEqualTo(new FailureMessage.MppTimeout());
        entity.tell(part(1, AMOUNT / 2, AMOUNT, HEIGHT));
        assertThat(failure(next(1))).as("its channel may have failed it").isEqualTo(new FailureMessage.MppTimeout());
        entity.tell(part(2, AMOUNT / 2, AMOUNT, HEIGHT));
        assertThat(paid()).isEmpty();
        entity.tell(part(3, AMOUNT / 2, AMOUNT, HEIGHT));
        assertThat(next(2).isFulfilled() && next(3).isFulfilled()).isTrue();
        assertThat(paid()).contains(AMOUNT);
    }

    @Test
    void partsOfDifferentTotalsAreRefusedTogether() {
        add();
        entity.tell(part(1, AMOUNT / 2, AMOUNT, HEIGHT));
        entity.tell(part(2, AMOUNT, AMOUNT + 1, HEIGHT));
        assertThat(failure(next(1))).isEqualTo(unknown(AMOUNT / 2));
        assertThat(failure(next(2))).isEqualTo(unknown(AMOUNT));
        assertThat(paid()).isEmpty();
    }

    /** It could not be claimed on chain any more. */
    @Test
    void aPartThatHasWaitedForTooLongPaysNothing() {
        add();
        entity.tell(part(1, AMOUNT / 2, AMOUNT, HEIGHT));
        InvoiceCommand.Receive last = part(2, AMOUNT / 2, AMOUNT, HEIGHT + 5);
        Effect.Deliver longer = new Effect.Deliver(7, last.delivery().paymentHash(), AMOUNT / 2,
                last.delivery().cltvExpiry() + 5, last.delivery().payload());
        entity.tell(new InvoiceCommand.Receive(last.channel(), longer, HEIGHT + 5));
        assertThat(next(1).isFulfilled() || next(2).isFulfilled()).isFalse();
        assertThat(paid()).isEmpty();
    }

    /**
     * A part waits for free. Its peer goes away, and only then the payer sends the rest: the channel has to be closed
     * for the part two blocks later, though the invoice has asked for 80.
     */
    @Test
    void aPartLeavesTheBlocksThatTheInvoiceAsksFor() {
        invoice = Fixtures.issuer().issue(new NewInvoice(OptionalLong.of(AMOUNT), "a test", Optional.empty(),
                Optional.of(preimage), 3600, 80, List.of(), List.of()), Fixtures.NOW_MS / 1000);
        add();
        entity.tell(soon(1, 1));
        entity.tell(soon(2, AMOUNT - 1));
        assertThat(next(1).isFulfilled()).as("paid with 20 blocks left of 80").isFalse();
    }

    private InvoiceCommand.Receive soon(int channel, long amountMsat) {
        long expiry = HEIGHT + FinalNode.LEAST_BLOCKS;
        return new InvoiceCommand.Receive(channel(channel), new Effect.Deliver(7, invoice.paymentHash(), amountMsat,
                expiry, new HopPayload.Final(amountMsat, expiry, Optional.of(invoice.paymentSecret()), AMOUNT,
                Optional.empty(), Map.of())), HEIGHT);
    }
}
