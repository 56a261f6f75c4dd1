package lnhub.actors.invoice;

import static lnhub.actors.payment.Fixtures.HEIGHT;
import static lnhub.actors.payment.Fixtures.channel;
import static lnhub.actors.payment.Fixtures.delivery;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.actors.payment.Fixtures;
import lnhub.actors.payment.TestJournal;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Of a hold invoice only the operator has the preimage: what pays it waits, over crashes too, until it is decided. */
class HoldInvoiceTest extends InvoiceHarness {
    /** The last block in which the HTLCs of this test can still be claimed for sure. */
    private static final int LAST = HEIGHT + FinalNode.LEAST_ASKED - FinalNode.LEAST_BLOCKS;

    @BeforeEach
    void hold() {
        invoice = Fixtures.issuer().hold(invoice.paymentHash(), Fixtures.wanted(AMOUNT, preimage),
                Fixtures.NOW_MS / 1000);
    }

    private InvoiceCommand.Receive part(int channel, long amountMsat, int blockHeight, int tip) {
        Effect.Deliver good = delivery(invoice, 7, amountMsat);
        return new InvoiceCommand.Receive(channel(channel), new Effect.Deliver(7, good.paymentHash(), amountMsat,
                good.cltvExpiry(), payload(good.payload(), good.payload().paymentSecret(), amountMsat, AMOUNT)),
                blockHeight, tip);
    }

    private void deliver(int channel, long amountMsat) {
        entity.tell(part(channel, amountMsat, HEIGHT, HEIGHT));
    }

    private InvoiceStatus status() {
        entity.tell(new InvoiceCommand.Lookup(answers.ref()));
        return ((InvoiceAnswer.Found) answers.receiveMessage()).view().status();
    }

    private InvoiceAnswer settle(int blockHeight) {
        entity.tell(new InvoiceCommand.Settle(preimage, blockHeight, answers.ref()));
        return answers.receiveMessage();
    }

    private InvoiceAnswer cancel() {
        entity.tell(new InvoiceCommand.Cancel(answers.ref()));
        return answers.receiveMessage();
    }

    private void assertRefused(InvoiceAnswer answer, InvoiceStatus because) {
        assertThat(answer).isInstanceOfSatisfying(InvoiceAnswer.Refused.class, refused ->
                assertThat(refused.view().status()).isEqualTo(because));
    }

    /** In any order: each is answered once its place in the list is sure. */
    private void assertAnswered(boolean fulfilled, int... from) {
        List<Integer> open = new ArrayList<>(Arrays.stream(from).boxed().toList());
        while (!open.isEmpty()) {
            Fixtures.Channels.Sent sent = channels.next();
            assertThat(open.removeIf(number -> channel(number).equals(sent.channel()))).isTrue();
            Settlement settlement = ((Command.Settle) sent.command()).settlement();
            assertThat(settlement.isFulfilled()).isEqualTo(fulfilled);
        }
    }

    /** The payer has closed with a commitment in which no preimage claims it. */
    private void gone(int channel, long amountMsat) {
        entity.tell(new InvoiceCommand.Receive(channel(channel),
                part(channel, amountMsat, HEIGHT, HEIGHT).delivery().gone(), HEIGHT, HEIGHT));
    }

    @Test
    void partsThatWaitForMoreAreGivenBackWhenOneIsGone() {
        add();
        deliver(1, AMOUNT / 3);
        deliver(2, AMOUNT / 3);
        gone(1, AMOUNT / 3);
        assertAnswered(false, 1, 2);
        assertRefused(settle(HEIGHT), InvoiceStatus.OPEN);
    }

    /** A channel that has moved overtakes what it has sent before. Once it is answered it says nothing more. */
    @Test
    void whatWasRefusedAsGoneDoesNotPayWhenAnEarlierDeliveryComesLate() {
        add();
        gone(1, AMOUNT);
        assertAnswered(false, 1);
        deliver(1, AMOUNT);
        assertThat(status()).isEqualTo(InvoiceStatus.OPEN);
        assertAnswered(false, 1);
    }

    /** The operator may have acted on the payment, in a swap say: its payer must not be able to take it back. */
    @Test
    void aHeldPartThatIsGoneGoesAloneAndDoesNotCountAsPaid() {
        add();
        deliver(1, AMOUNT - 1_000);
        deliver(2, 1_000);
        gone(2, 1_000);
        assertAnswered(false, 2);
        settle(HEIGHT);
        assertAnswered(true, 1);
        resolve(channel(1), 7, true);
        InvoiceView settled = view();
        assertThat(settled.status()).isEqualTo(InvoiceStatus.SETTLED);
        assertThat(settled.paidMsat()).isEqualTo(AMOUNT - 1_000);
    }

    @Test
    void withItsLastPartTheInvoiceIsCancelled() {
        add();
        deliver(1, AMOUNT / 2);
        deliver(2, AMOUNT / 2);
        gone(2, AMOUNT / 2);
        assertAnswered(false, 2);
        assertThat(status()).isEqualTo(InvoiceStatus.ACCEPTED);
        gone(1, AMOUNT / 2);
        assertAnswered(false, 1);
        assertRefused(settle(HEIGHT), InvoiceStatus.CANCELED);
    }

    @Test
    void aPaymentInPartsWaitsForThePreimageOverACrash() {
        add();
        deliver(1, AMOUNT / 2);
        assertThat(status()).isEqualTo(InvoiceStatus.OPEN);
        assertRefused(settle(HEIGHT), InvoiceStatus.OPEN);
        deliver(2, AMOUNT / 2);
        assertThat(status()).isEqualTo(InvoiceStatus.ACCEPTED);
        deliver(3, AMOUNT);
        assertAnswered(false, 3);
        crash();
        clock.advance(1_000_000_000);
        deliver(1, AMOUNT / 2);
        for (int look = 0; look < 12; look++) {
            entity.tell(new InvoiceCommand.Look());
        }
        assertThat(status()).isEqualTo(InvoiceStatus.ACCEPTED);
        assertThat(channels.isQuiet()).isTrue();
        assertThat(settle(HEIGHT)).isInstanceOf(InvoiceAnswer.Found.class);
        assertAnswered(true, 1, 2);
        resolve(channel(1), 7, true);
        resolve(channel(2), 7, true);
        assertThat(paid()).contains(AMOUNT);
        assertThat(news).extracting(InvoiceView::status).containsExactly(InvoiceStatus.OPEN, InvoiceStatus.ACCEPTED,
                InvoiceStatus.ACCEPTED, InvoiceStatus.ACCEPTED, InvoiceStatus.SETTLED);
        assertThat(news).extracting(InvoiceView::revision).containsExactly(1L, 2L, 2L, 3L, 5L);
    }

    private List<PayingHtlc> htlcs() {
        entity.tell(new InvoiceCommand.Lookup(answers.ref()));
        return ((InvoiceAnswer.Found) answers.receiveMessage()).view().htlcs();
    }

    @Test
    void anInvoiceTellsWhatPaysIt() {
        add();
        deliver(1, AMOUNT / 2);
        deliver(2, AMOUNT / 2);
        Arrival arrival = new Arrival(new ShortChannelId(0), HEIGHT, part(1, 1, 0, 0).delivery().cltvExpiry(), AMOUNT,
                Fixtures.NOW_MS);
        PayingHtlc waiting = new PayingHtlc(7, AMOUNT / 2, Optional.of(arrival), InvoiceStatus.ACCEPTED,
                Optional.empty(), Map.of());
        assertThat(htlcs()).containsExactly(waiting, waiting);
        clock.advance(5);
        cancel();
        assertThat(htlcs()).hasSize(2).allSatisfy(htlc -> {
            assertThat(htlc.status()).isEqualTo(InvoiceStatus.CANCELED);
            assertThat(htlc.endedMs()).contains(Fixtures.NOW_MS + 5);
        });
        invoice = issue(AMOUNT);
        entity = spawn();
        add();
        deliver(1, AMOUNT);
        assertThat(htlcs()).singleElement().satisfies(htlc -> {
            assertThat(htlc.status()).as("until its receipt").isEqualTo(InvoiceStatus.ACCEPTED);
            assertThat(htlc.arrival().orElseThrow().blockHeight()).isEqualTo(HEIGHT);
        });
    }

    @Test
    void whatIsSettledIsNotCanceledAndStaysSettled() {
        add();
        deliver(1, AMOUNT);
        channels.deaf(true);
        assertThat(settle(HEIGHT)).isInstanceOf(InvoiceAnswer.Found.class);
        entity.tell(new InvoiceCommand.Resolve(new HtlcKey(channel(1), 7), true));
        assertThat(status()).isEqualTo(InvoiceStatus.SETTLED);
        crash();
        assertRefused(cancel(), InvoiceStatus.SETTLED);
        assertThat(settle(HEIGHT + 1_000)).as("again").isInstanceOf(InvoiceAnswer.Found.class);
        channels.deaf(false);
        entity.tell(part(1, AMOUNT, HEIGHT + 1_000, HEIGHT + 1_000));
        assertAnswered(true, 1);
    }

    @Test
    void whatIsCanceledIsGivenBackAndNeverSettled() {
        add();
        deliver(1, AMOUNT);
        channels.deaf(true);
        assertThat(cancel()).isInstanceOf(InvoiceAnswer.Found.class);
        assertThat(cancel()).as("again").isInstanceOf(InvoiceAnswer.Found.class);
        crash();
        assertRefused(settle(HEIGHT), InvoiceStatus.CANCELED);
        channels.deaf(false);
        deliver(1, AMOUNT);
        deliver(2, AMOUNT);
        assertAnswered(false, 1, 2);
        assertThat(paid()).isEmpty();
    }

    /** Which invoice it is does not matter. */
    @Test
    void partsThatWaitForOthersAreGivenBackWhenTheInvoiceIsCanceled() {
        invoice = issue(AMOUNT);
        entity = spawn();
        add();
        deliver(1, AMOUNT / 2);
        assertThat(cancel()).isInstanceOf(InvoiceAnswer.Found.class);
        assertAnswered(false, 1);
        deliver(2, AMOUNT / 2);
        assertAnswered(false, 2);
    }

    /** Otherwise the peer would close the channel when the HTLC expires. */
    @Test
    void thePaymentIsGivenBackBeforeItsChannelsWouldBeClosedForIt() {
        add();
        deliver(1, AMOUNT / 2);
        deliver(2, AMOUNT / 2);
        entity.tell(part(1, AMOUNT / 2, LAST + 100, LAST));
        assertThat(status()).as("the chain is out of sight").isEqualTo(InvoiceStatus.ACCEPTED);
        assertRefused(settle(LAST + 1), InvoiceStatus.ACCEPTED);
        assertThat(channels.isQuiet()).isTrue();
        entity.tell(part(2, AMOUNT / 2, LAST + 1, LAST + 1));
        assertAnswered(false, 1, 2);
        assertRefused(settle(LAST), InvoiceStatus.CANCELED);
    }

    @Test
    void thePreimageStaysHereIfItsEventCannotBeWritten() {
        add();
        deliver(1, AMOUNT);
        assertThat(status()).isEqualTo(InvoiceStatus.ACCEPTED);
        TestJournal.breakFor(persistenceId());
        entity.tell(new InvoiceCommand.Settle(preimage, HEIGHT, answers.ref()));
        answers.expectTerminated(entity);
        assertThat(channels.isQuiet()).isTrue();
        TestJournal.repairFor(persistenceId());
        entity = spawn();
        assertThat(status()).isEqualTo(InvoiceStatus.ACCEPTED);
        assertThat(cancel()).isInstanceOf(InvoiceAnswer.Found.class);
        assertAnswered(false, 1);
    }

    @Test
    void thereIsNothingToDecideAboutAnUnknownHash() {
        assertThat(settle(HEIGHT)).isInstanceOf(InvoiceAnswer.Unknown.class);
        assertThat(cancel()).isInstanceOf(InvoiceAnswer.Unknown.class);
        answers.awaitAssert(() -> assertThat(passivations).hasValue(2));
        assertThat(TestJournal.events(persistenceId())).isZero();
    }

    @Test
    void textsDoNotTellThePreimage() {
        assertThat(new InvoiceCommand.Settle(preimage, HEIGHT, answers.ref()) + " "
                + new InvoiceEvent.PreimageGiven(preimage)).doesNotContain(preimage.toHex());
    }
}
