package lnhub.actors.payment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import lnhub.protocol.channel.commitment.Settlement;
import org.junit.jupiter.api.Test;

/** Who follows all payments hears of a change whose append was done but not answered, in a process that lives on. */
class UnansweredPaymentRecordTest extends PaymentHarness {

    private void endUnanswered(Settlement outcome) {
        payOver(route);
        TestJournal.loseNextAnswerFor("payment|" + paymentHash.toHex());
        settle(route, 1, outcome);
        answers.expectTerminated(entity, Duration.ofSeconds(60));
        // As its shard does, and its channel.
        entity = spawn(3);
        settle(route, 1, outcome);
        expectAck(route, 1);
    }

    @Test
    void aSuccessIsToldOnce() {
        endUnanswered(new Settlement.Fulfilled(preimage));
        assertThat(now().status()).isEqualTo(PaymentStatus.SUCCEEDED);
        assertThat(news).extracting(PaymentView::status)
                .containsExactly(PaymentStatus.IN_FLIGHT, PaymentStatus.SUCCEEDED);
    }

    @Test
    void aFailureIsToldOnce() {
        payOver(route);
        clock.advance(600_000);
        TestJournal.loseNextAnswerFor("payment|" + paymentHash.toHex());
        refuse(1);
        answers.expectTerminated(entity, Duration.ofSeconds(60));
        entity = spawn(3);
        assertThat(now().status()).isEqualTo(PaymentStatus.FAILED);
        assertThat(news).extracting(PaymentView::status).containsExactly(PaymentStatus.IN_FLIGHT, PaymentStatus.FAILED);
    }

    @Test
    void whatWasToldIsNotToldAgainWhenThePaymentIsReadAnew() {
        payOver(route);
        crash();
        nextOffer(route, 1);
        settle(route, 1, new Settlement.Fulfilled(preimage));
        expectAck(route, 1);
        settle(route, 1, new Settlement.Fulfilled(preimage));
        expectAck(route, 1);
        entity.tell(new PaymentCommand.Stop());
        answers.expectTerminated(entity, Duration.ofSeconds(60));
        entity = spawn(3);
        now();
        assertThat(news).extracting(PaymentView::status)
                .containsExactly(PaymentStatus.IN_FLIGHT, PaymentStatus.SUCCEEDED);
    }
}
