package lnhub.actors.invoice;

import static lnhub.actors.payment.Fixtures.HEIGHT;
import static lnhub.actors.payment.Fixtures.delivery;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import java.time.Duration;
import java.util.function.Function;
import lnhub.actors.payment.Fixtures;
import lnhub.actors.payment.TestJournal;
import lnhub.protocol.channel.Command;
import org.junit.jupiter.api.Test;

/**
 * Two processes host one invoice for a moment. The former one can still write, but is not listened to. Its successor
 * stays in memory as long as a channel delivers an HTLC that waits, or a shop asks whether it was paid.
 */
class InvoiceBehindASuccessorTest extends InvoiceHarness {
    private static final Duration SOON = Duration.ofSeconds(20);
    private static final long MINUTE_MS = 60_000;
    private static final String PENDING_SETTLE = "PENDING_SETTLE";

    @Test
    void aPreimageThatTheFormerHostHasTakenIsGivenToThePayment() {
        ActorRef<InvoiceCommand> former = holding();
        entity = spawn();
        deliverAgain();

        settleAt(former);

        assertThat(deliverAgain()).isEqualTo(PENDING_SETTLE);
        assertThat(((Command.Settle) channels.next().command()).settlement().isFulfilled()).isTrue();
    }

    @Test
    void soIsOneThatItHasTakenBeforeItsSuccessorRead() {
        settleAt(holding());
        entity = spawn();

        assertThat(deliverAgain()).isEqualTo(PENDING_SETTLE);
    }

    @Test
    void aShopThatKeepsAskingLearnsOfAPaymentThatTheFormerHostHasTaken() {
        add();
        ActorRef<InvoiceCommand> former = entity;
        entity = spawn();
        assertThat(poll()).isEqualTo("OPEN");

        former.tell(new InvoiceCommand.Receive(CHANNEL, delivery(invoice, 7, AMOUNT), HEIGHT));
        assertThat(((Command.Settle) channels.next().command()).settlement().isFulfilled()).isTrue();

        for (int minute = 0; minute < 3; minute++) {
            clock.advance(MINUTE_MS);
            poll();
        }
        assertThat(poll()).isEqualTo(PENDING_SETTLE);
    }

    /** The channel would forget its receipt, and the invoice would never be settled. */
    @Test
    void aReceiptForWhatTheFormerHostHasTakenIsNotAcknowledgedUnread() {
        add();
        ActorRef<InvoiceCommand> former = entity;
        entity = spawn();
        assertThat(status()).isEqualTo("OPEN");
        former.tell(new InvoiceCommand.Receive(CHANNEL, delivery(invoice, 7, AMOUNT), HEIGHT));
        channels.next();

        entity.tell(new InvoiceCommand.Resolve(new HtlcKey(CHANNEL, 7), true));
        answers.expectTerminated(entity, SOON);
        assertThat(channels.isQuiet()).isTrue();

        entity = spawn();
        resolve(CHANNEL, 7, true);
        assertThat(status()).isEqualTo("SETTLED");
    }

    /** The channel has its answer and delivers no more, so the successor has no reason to write. */
    @Test
    void alsoOfAHeldOneThatTheFormerHostHasSettled() {
        ActorRef<InvoiceCommand> former = holding();
        entity = spawn();
        assertThat(poll()).isEqualTo("ACCEPTED");

        settleAt(former);
        assertThat(((Command.Settle) channels.next().command()).settlement().isFulfilled()).isTrue();

        for (int minute = 0; minute < 3; minute++) {
            clock.advance(MINUTE_MS);
            poll();
        }
        assertThat(poll()).isEqualTo(PENDING_SETTLE);
    }

    /** The shop has heard of the payment from the former host, and would take "still open" for final. */
    @Test
    void aPaymentThatTheFormerHostHasHeldIsNotDenied() {
        addHoldInvoice();
        ActorRef<InvoiceCommand> former = entity;
        ActorRef<InvoiceCommand> successor = spawn();
        entity = successor;
        assertThat(status()).isEqualTo("OPEN");
        entity = former;
        assertThat(deliverAgain()).isEqualTo("ACCEPTED");

        assertThat(answerToSettle(successor)).isNotInstanceOf(InvoiceAnswer.Refused.class);

        assertThat(answerToSettle(spawn())).isInstanceOf(InvoiceAnswer.Found.class);
        assertThat(((Command.Settle) channels.next().command()).settlement().isFulfilled()).isTrue();
    }

    /** What is open and too old is shown as cancelled, which is final: the shop would ask no more. */
    @Test
    void oneThatWasPaidInItsLastSecondAtTheFormerHostIsNotShownAsExpired() {
        add();
        ActorRef<InvoiceCommand> former = entity;
        clock.advance(invoice.expirySeconds() * 1000 - 1000);
        entity = spawn();
        assertThat(status()).isEqualTo("OPEN");
        former.tell(new InvoiceCommand.Receive(CHANNEL, delivery(invoice, 7, AMOUNT), HEIGHT));
        assertThat(((Command.Settle) channels.next().command()).settlement().isFulfilled()).isTrue();
        clock.advance(2000);

        if (answerOf(entity, InvoiceCommand.Expire::new) instanceof InvoiceAnswer.Found found) {
            assertThat(state(found.view())).isEqualTo(PENDING_SETTLE);
        }

        entity = spawn();
        assertThat(status()).isEqualTo(PENDING_SETTLE);
    }

    @Test
    void aShopThatKeepsAskingForOneThatHasExpiredDoesNotFillTheJournal() {
        add();
        clock.advance(invoice.expirySeconds() * 1000);
        for (int minute = 0; minute < 5; minute++) {
            assertThat(poll()).isEqualTo(minute == 0 ? "OPEN" : "CANCELED");
            crash();
            assertThat(answerOf(entity, InvoiceCommand.Expire::new)).isInstanceOf(InvoiceAnswer.Found.class);
            clock.advance(MINUTE_MS);
        }
        assertThat(TestJournal.events(persistenceId())).isLessThanOrEqualTo(2);
    }

    @Test
    void whatWasCalledTooOldIsNotPaidAtAHostWhoseClockIsBehind() {
        add();
        assertThat(answerOf(entity, InvoiceCommand.Expire::new)).isInstanceOf(InvoiceAnswer.Found.class);
        crash();
        assertThat(refusal(delivery(invoice, 7, AMOUNT))).isEqualTo(unknown(AMOUNT));
    }

    @Test
    void aShopThatKeepsSettlingWhatIsOpenDoesNotFillTheJournal() {
        addHoldInvoice();
        for (int i = 0; i < 5; i++) {
            assertThat(answerToSettle(entity)).isInstanceOf(InvoiceAnswer.Refused.class);
        }
        assertThat(TestJournal.events(persistenceId())).isLessThanOrEqualTo(2);
    }

    private void addHoldInvoice() {
        invoice = Fixtures.issuer().hold(invoice.paymentHash(), Fixtures.wanted(AMOUNT, preimage),
                Fixtures.NOW_MS / 1000);
        add();
    }

    private ActorRef<InvoiceCommand> holding() {
        addHoldInvoice();
        assertThat(deliverAgain()).isEqualTo("ACCEPTED");
        return entity;
    }

    private String deliverAgain() {
        entity.tell(new InvoiceCommand.Receive(CHANNEL, delivery(invoice, 7, AMOUNT), HEIGHT));
        return status();
    }

    /** Until the operator is told that it is settled: who gets no answer asks again. */
    private void settleAt(ActorRef<InvoiceCommand> host) {
        if (answerToSettle(host) instanceof InvoiceAnswer.Unknown && !host.equals(entity)) {
            settleAt(entity);
        }
    }

    private InvoiceAnswer answerToSettle(ActorRef<InvoiceCommand> host) {
        return answerOf(host, asker -> new InvoiceCommand.Settle(preimage, HEIGHT, asker));
    }

    /** {@code Unknown} when the host ends without one. */
    private InvoiceAnswer answerOf(ActorRef<InvoiceCommand> host,
            Function<ActorRef<InvoiceAnswer>, InvoiceCommand> question) {
        ActorRef<InvoiceAnswer> operator = answers.ref();
        kit.spawn(Behaviors.<InvoiceAnswer>setup(context -> {
            context.watchWith(host, new InvoiceAnswer.Unknown());
            host.tell(question.apply(context.getSelf()));
            return Behaviors.receiveMessage(answer -> {
                operator.tell(answer);
                return Behaviors.stopped();
            });
        }));
        return answers.receiveMessage(SOON);
    }

    /** With the shard, which ends an entity that asks for it. The second answer comes after that. */
    private String poll() {
        status();
        String status = status();
        if (passivations.get() > 0) {
            crash();
            passivations.set(0);
        }
        return status;
    }

    private String status() {
        entity.tell(new InvoiceCommand.Lookup(answers.ref()));
        return state(((InvoiceAnswer.Found) answers.receiveMessage(SOON)).view());
    }

    private static String state(InvoiceView view) {
        return view.isPendingSettle() ? PENDING_SETTLE : view.status().name();
    }
}
