package lnhub.actors.invoice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.actors.payment.Fixtures;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.onion.HopPayload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The invoice of an offer comes with its HTLC, and is stored only if that pays it. */
class UnstoredInvoiceTest extends InvoiceHarness {
    private Settlement deliver(long amountMsat, long totalMsat, int height) {
        send(0, amountMsat, totalMsat, height);
        return settlement();
    }

    private void send(long htlcId, long amountMsat, long totalMsat, int height) {
        long expiry = Fixtures.HEIGHT + 80;
        entity.tell(new InvoiceCommand.ReceiveUnstored(invoice, new InvoiceCommand.Receive(CHANNEL,
                new Effect.Deliver(htlcId, invoice.paymentHash(), amountMsat, expiry, new HopPayload.Final(amountMsat,
                        expiry, Optional.of(invoice.paymentSecret()), totalMsat, Optional.empty(), Map.of())),
                height)));
    }

    private Settlement settlement() {
        return ((Command.Settle) channels.next().command()).settlement();
    }

    private InvoiceAnswer lookup() {
        entity.tell(new InvoiceCommand.Lookup(answers.ref()));
        return answers.receiveMessage();
    }

    @Test
    void itIsPaidAndStaysSo() {
        assertThat(deliver(AMOUNT, AMOUNT, Fixtures.HEIGHT)).isEqualTo(new Settlement.Fulfilled(preimage));
        crash();

        assertThat(deliver(AMOUNT, AMOUNT, Fixtures.HEIGHT + 79)).isEqualTo(new Settlement.Fulfilled(preimage));
        assertThat(lookup()).isInstanceOf(InvoiceAnswer.Found.class);
    }

    @ParameterizedTest
    @CsvSource({"50000, 99999", "99999, 99999", "200001, 200001"})
    void aWrongAmountStoresNoInvoice(long amountMsat, long totalMsat) {
        assertThat(deliver(amountMsat, totalMsat, Fixtures.HEIGHT)).isInstanceOf(Settlement.Rejected.class);
        assertThat(lookup()).isInstanceOf(InvoiceAnswer.Unknown.class);
    }

    @Test
    void whatWasRefusedAsLateIsNotTakenWhenFewerBlocksAreReckonedWith() {
        assertThat(deliver(AMOUNT, AMOUNT, Fixtures.HEIGHT + 79)).isInstanceOf(Settlement.Rejected.class);
        crash();

        assertThat(deliver(AMOUNT, AMOUNT, Fixtures.HEIGHT)).isInstanceOf(Settlement.Rejected.class);
    }

    @Test
    void whatHadItsPreimageKeepsItWhenTheOfferIsDisabled() {
        deliver(AMOUNT, AMOUNT, Fixtures.HEIGHT);
        invoice = invoice.expired();
        assertThat(deliver(AMOUNT, AMOUNT, Fixtures.HEIGHT)).isEqualTo(new Settlement.Fulfilled(preimage));
    }

    /** An earlier delivery, which found the offer enabled, can arrive later. */
    @ParameterizedTest
    @ValueSource(longs = {AMOUNT, AMOUNT / 2})
    void whatWasRefusedForADisabledOfferStaysRefused(long amountMsat) {
        StoredInvoice enabled = invoice;
        invoice = enabled.expired();
        assertThat(deliver(amountMsat, AMOUNT, Fixtures.HEIGHT)).isInstanceOf(Settlement.Rejected.class);
        invoice = enabled;
        assertThat(deliver(amountMsat, AMOUNT, Fixtures.HEIGHT)).isInstanceOf(Settlement.Rejected.class);
    }

    @ParameterizedTest
    @CsvSource({"100000, true", "100001, false"})
    void itIsStoredWithItsLastPartIfAllAgree(long secondTotalMsat, boolean paid) {
        send(0, AMOUNT / 2, AMOUNT, Fixtures.HEIGHT);
        assertThat(lookup()).isInstanceOf(InvoiceAnswer.Unknown.class);
        assertThat(channels.isQuiet()).isTrue();
        assertThat(passivations).as("the part is kept in memory").hasValue(0);

        send(1, AMOUNT / 2, secondTotalMsat, Fixtures.HEIGHT);

        assertThat(List.of(settlement(), settlement())).allMatch(each -> each.isFulfilled() == paid);
        crash();
        assertThat(lookup() instanceof InvoiceAnswer.Found).isEqualTo(paid);
        assertThat(deliver(AMOUNT / 2, AMOUNT, Fixtures.HEIGHT).isFulfilled()).isEqualTo(paid);
    }
}
