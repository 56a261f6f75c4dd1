package lnhub.actors.payment;

import static lnhub.actors.payment.Fixtures.HEIGHT;
import static lnhub.actors.payment.Fixtures.channel;
import static lnhub.actors.payment.Fixtures.delivery;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A standby takes over under a running process, and lacks one write: an invoice's of the HTLCs that pay it. The invoice
 * has them in memory, and stays there as long as a channel delivers one, every five seconds.
 */
class InvoiceOnlyInMemoryTest extends InvoiceHarness {
    private static final long TURN_MS = 5_000;

    /** The operator pays for the preimage, as in a swap, and has it only when the invoice takes nothing new. */
    @Test
    void aPaymentThatWasShownAsHeldGetsThePreimage() {
        addHoldInvoice();
        TestJournal.loseNextRecordFor(persistenceId());
        deliverUntilExpired();

        settle();
        deliver();
        settle();

        assertThat(status()).isEqualTo(InvoiceStatus.SETTLED);
        assertThat(((Command.Settle) channels.next().command()).settlement().isFulfilled()).isTrue();
    }

    @Test
    void oneThatIsHeldForLongDoesNotFillTheJournal() {
        addHoldInvoice();
        deliverUntilExpired();
        assertThat(TestJournal.events(persistenceId())).isLessThanOrEqualTo(3);
        assertThat(news).extracting(InvoiceView::status).containsExactly(InvoiceStatus.OPEN, InvoiceStatus.ACCEPTED);
    }

    /** The channel was about to write when the database went, starts again, and is answered from memory. */
    @Test
    @Tag("found")
    void whatWasPaidIsNotPaidAgain() {
        add();
        TestJournal.loseNextRecordFor(persistenceId());
        receive(CHANNEL, delivery(invoice, 7, AMOUNT));
        assertThat(receive(CHANNEL, delivery(invoice, 7, AMOUNT)).isFulfilled()).isTrue();

        crash();

        assertThat(receive(channel(2), delivery(invoice, 3, AMOUNT)).isFulfilled()).as("paid again").isFalse();
    }

    /** The second channel could not write, and is back only after the invoice has left memory. */
    @Test
    @Tag("found")
    void aPreimageThatOnePartHasGotCollectsTheOther() {
        add();
        entity.tell(new InvoiceCommand.Receive(CHANNEL, part(1_000), HEIGHT));
        TestJournal.loseNextRecordFor(persistenceId());
        entity.tell(new InvoiceCommand.Receive(channel(2), part(AMOUNT - 1_000), HEIGHT));
        for (int part = 0; part < 2; part++) {
            assertThat(((Command.Settle) channels.next().command()).settlement().isFulfilled()).isTrue();
        }

        crash();
        entity.tell(new InvoiceCommand.Receive(channel(2), part(AMOUNT - 1_000), HEIGHT));
        for (int look = 0; look < 12; look++) {
            entity.tell(new InvoiceCommand.Look());
        }

        assertThat(((Command.Settle) channels.next().command()).settlement().isFulfilled()).as("collected").isTrue();
    }

    private Effect.Deliver part(long amountMsat) {
        Effect.Deliver good = delivery(invoice, 7, amountMsat);
        return new Effect.Deliver(7, good.paymentHash(), amountMsat, good.cltvExpiry(),
                payload(good.payload(), good.payload().paymentSecret(), amountMsat, AMOUNT));
    }

    private void addHoldInvoice() {
        invoice = Fixtures.issuer().hold(invoice.paymentHash(), Fixtures.wanted(AMOUNT, preimage),
                Fixtures.NOW_MS / 1000);
        add();
    }

    private void deliverUntilExpired() {
        for (; !invoice.isExpired(clock.millis()); clock.advance(TURN_MS)) {
            deliver();
        }
        assertThat(status()).isEqualTo(InvoiceStatus.ACCEPTED);
    }

    private void deliver() {
        entity.tell(new InvoiceCommand.Receive(CHANNEL, delivery(invoice, 7, AMOUNT), HEIGHT));
        ask(InvoiceCommand.Lookup::new);
    }

    private void settle() {
        ask(operator -> new InvoiceCommand.Settle(preimage, HEIGHT, operator));
    }

    private InvoiceStatus status() {
        return ask(InvoiceCommand.Lookup::new).orElseThrow().view().status();
    }

    /** With the shard, which starts an entity anew that has ended without an answer. */
    private Optional<InvoiceAnswer.Found> ask(Function<ActorRef<InvoiceAnswer>, InvoiceCommand> question) {
        ActorRef<InvoiceCommand> host = entity;
        ActorRef<InvoiceAnswer> operator = answers.ref();
        kit.spawn(Behaviors.<InvoiceAnswer>setup(context -> {
            context.watchWith(host, new InvoiceAnswer.Unknown());
            host.tell(question.apply(context.getSelf()));
            return Behaviors.receiveMessage(answer -> {
                operator.tell(answer);
                return Behaviors.stopped();
            });
        }));
        InvoiceAnswer answer = answers.receiveMessage(Duration.ofSeconds(20));
        if (answer instanceof InvoiceAnswer.Unknown) {
            entity = spawn();
        }
        return answer instanceof InvoiceAnswer.Found found ? Optional.of(found) : Optional.empty();
    }
}
