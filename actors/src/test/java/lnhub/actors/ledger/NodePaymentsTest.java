package lnhub.actors.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.actors.payment.PaymentListener.Refusal;
import org.junit.jupiter.api.Test;

/** RoboSats and LndHub look for these words: any other answer is a failure to them, and is paid again. */
class NodePaymentsTest {

    @Test
    void whatIsAskedTwiceIsAnsweredInLndsWords() {
        assertThat(NodePayments.refusal(Refusal.IN_FLIGHT)).hasMessage("payment is in transition");
        assertThat(NodePayments.refusal(Refusal.PAID)).hasMessage("invoice is already paid");
        assertThat(NodePayments.refusal(Refusal.NOT_FOUND)).hasMessage("payment isn't initiated");
    }
}
