package lnhub.actors.payment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import lnhub.protocol.channel.Offer;
import org.junit.jupiter.api.Test;

/**
 * A client repeats a payment that hangs, while its entity moves or waits for the database: copies of the new order
 * queue up, with the failure of the HTLC between them. One call is refused, the other has failed: he pays otherwise.
 */
class CopyOfARefusedOrderTest extends PaymentHarness {
    @Test
    void beginsNothing() {
        expectNothingFrom(refusedBeforeTheFailure());
    }

    @Test
    void beginsNothingWhenThePaymentHasLeftMemory() {
        PaymentCommand.Pay copy = refusedBeforeTheFailure();
        crash();
        expectNothingFrom(copy);
    }

    private PaymentCommand.Pay refusedBeforeTheFailure() {
        Offer offer = payOver(route, other);
        clock.advance(60_000);
        PaymentCommand.Pay repeated = new PaymentCommand.Pay(order(2), clock.millis() + 60_000, answers.ref());
        clock.advance(6_000);
        entity.tell(repeated);
        answers.expectMessageClass(PaymentAnswer.AlreadyExists.class, Duration.ofSeconds(60));
        settle(route, 1, route.failure(offer, 1, BUSY));
        expectAck(route, 1);
        assertThat(last().failure()).contains(PaymentFailure.TIMEOUT);
        return repeated;
    }

    private void expectNothingFrom(PaymentCommand.Pay copy) {
        entity.tell(copy);

        answers.receiveMessage(Duration.ofSeconds(60));
        assertThat(channels.isQuiet()).as("nothing is offered").isTrue();
        assertThat(now().status()).isEqualTo(PaymentStatus.FAILED);
    }
}
