package lnhub.actors.invoice;

import static lnhub.actors.payment.Fixtures.HEIGHT;
import static lnhub.actors.payment.Fixtures.channel;
import static lnhub.actors.payment.Fixtures.delivery;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.payment.Fixtures;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.commitment.Settlement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An invoice whose preimage has left is ACCEPTED until its HTLCs are final, as in lnd 0.22. */
class InvoiceFinalityTest extends InvoiceHarness {

    private Effect.Deliver part(long amountMsat) {
        Effect.Deliver good = delivery(invoice, 7, amountMsat);
        return new Effect.Deliver(7, good.paymentHash(), amountMsat, good.cltvExpiry(),
                payload(good.payload(), good.payload().paymentSecret(), amountMsat, AMOUNT));
    }

    private void addHeld() {
        invoice = Fixtures.issuer().hold(invoice.paymentHash(), Fixtures.wanted(AMOUNT, preimage),
                Fixtures.NOW_MS / 1000);
        add();
    }

    private void deliverInTwoParts() {
        entity.tell(new InvoiceCommand.Receive(channel(1), part(30_000), HEIGHT));
        entity.tell(new InvoiceCommand.Receive(channel(2), part(70_000), HEIGHT));
    }

    private InvoiceAnswer settle() {
        entity.tell(new InvoiceCommand.Settle(preimage, HEIGHT, answers.ref()));
        return answers.receiveMessage();
    }

    private Settlement answer() {
        return ((Command.Settle) channels.next().command()).settlement();
    }

    @ParameterizedTest(name = "hold: {0}, collected: {1} and {2}")
    @CsvSource({"false, true, true, SETTLED, 100000", "false, true, false, CANCELED, 30000",
        "false, false, true, CANCELED, 70000", "false, false, false, CANCELED, 0", "true, true, true, SETTLED, 100000",
        "true, false, true, CANCELED, 70000"})
    void theLastReceiptDecides(boolean hold, boolean first, boolean second, InvoiceStatus end, long paidMsat) {
        if (hold) {
            addHeld();
            deliverInTwoParts();
            settle();
        } else {
            add();
            deliverInTwoParts();
        }
        assertThat(List.of(answer(), answer())).containsOnly(new Settlement.Fulfilled(preimage));
        InvoiceView released = view();
        resolve(channel(1), 7, first);
        crash();
        InvoiceView half = view();
        assertThat(List.of(released, half)).allMatch(view -> view.isPendingSettle() && view.settledAtMs().isEmpty());

        clock.advance(5_000);
        resolve(channel(2), 7, second);
        InvoiceView last = view();
        assertThat(last.status()).isEqualTo(end);
        assertThat(last.paidMsat()).isEqualTo(paidMsat);
        assertThat(last.settledAtMs().orElse(0L)).isEqualTo(end == InvoiceStatus.SETTLED ? clock.millis() : 0);
        assertThat(last.htlcs()).map(htlc -> htlc.status() == InvoiceStatus.SETTLED).containsExactly(first, second);
        assertThat(half.revision()).isStrictlyBetween(released.revision(), last.revision());
        assertThat(news.getLast()).isEqualTo(last);

        resolve(channel(2), 7, !second);
        assertThat(view()).as("an outcome is final").isEqualTo(last);
    }

    @Test
    void whileItIsPendingItCanBeNeitherCancelledNorPaidAgainNorExpire() {
        addHeld();
        entity.tell(new InvoiceCommand.Receive(CHANNEL, part(AMOUNT), HEIGHT));
        settle();
        answer();
        InvoiceView pending = view();

        entity.tell(new InvoiceCommand.Cancel(answers.ref()));
        assertThat(answers.receiveMessage()).isEqualTo(new InvoiceAnswer.Refused(pending));
        entity.tell(new InvoiceCommand.Expire(answers.ref()));
        assertThat(answers.receiveMessage()).isEqualTo(new InvoiceAnswer.Found(pending));
        assertThat(settle()).isEqualTo(new InvoiceAnswer.Found(pending));
        assertThat(receive(channel(2), part(AMOUNT)).isFulfilled()).isFalse();
        assertThat(receive(CHANNEL, part(AMOUNT), HEIGHT + 1_000).isFulfilled()).as("however late").isTrue();
    }

    @Test
    void aHeldPaymentWhoseChannelHasEndedGetsNoPreimage() {
        addHeld();
        entity.tell(new InvoiceCommand.Receive(CHANNEL, part(AMOUNT), HEIGHT));
        entity.tell(new InvoiceCommand.Resolve(new HtlcKey(CHANNEL, 7), false));
        assertThat(settle()).isInstanceOf(InvoiceAnswer.Refused.class);
        assertThat(view().status()).isEqualTo(InvoiceStatus.CANCELED);
    }

    @Test
    void aDeliveryThatItsReceiptHasOvertakenPaysNothing() {
        add();
        resolve(CHANNEL, 7, false);
        assertThat(receive(CHANNEL, part(AMOUNT)).isFulfilled()).isFalse();
        assertThat(view().status()).isEqualTo(InvoiceStatus.OPEN);
    }

    @Test
    void theReceiptIsAcknowledgedOnlyWhenTheListHasTheOutcome() {
        CompletableFuture<Object> listed = new CompletableFuture<>();
        rows = new InvoiceRows(view -> view.status() == InvoiceStatus.SETTLED ? listed
                : CompletableFuture.completedFuture(view));
        kit.stop(entity, Duration.ofSeconds(10));
        entity = spawn();
        add();
        receive(CHANNEL, part(AMOUNT));
        entity.tell(new InvoiceCommand.Resolve(new HtlcKey(CHANNEL, 7), true));
        assertThat(view().status()).isEqualTo(InvoiceStatus.SETTLED);
        assertThat(channels.isQuiet()).isTrue();
        listed.complete(null);
        assertThat(channels.next().command()).isEqualTo(new Command.ForwardsStored(List.of(7L)));
    }

    @Test
    void whileSomeChannelsSendNoReceiptsItIsSettledAtOnce() {
        awaitsReceipts = false;
        add();
        receive(CHANNEL, part(AMOUNT));
        InvoiceView settled = view();
        assertThat(settled.status()).isEqualTo(InvoiceStatus.SETTLED);
        resolve(CHANNEL, 7, false);
        assertThat(view()).isEqualTo(settled);
    }
}
