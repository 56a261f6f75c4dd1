package lnhub.actors.payment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * An order is repeated until it is answered. A copy may still be on its way when its client has heard that it has
 * failed, has tried in vain at another process, and has paid otherwise.
 */
class LateCopyOfAnOrderTest extends PaymentHarness {
    @Test
    void doesNotBeginAgainWhatHasFailed() {
        pay(order(1));
        assertThat(last().status()).isEqualTo(PaymentStatus.FAILED);
        pay(order(2));
        assertThat(last().status()).isEqualTo(PaymentStatus.FAILED);
        routes.add(route.found());

        pay(order(1));

        answers.receiveMessage(Duration.ofSeconds(60));
        assertThat(channels.isQuiet()).as("nothing is offered").isTrue();
        assertThat(now().status()).isEqualTo(PaymentStatus.FAILED);
    }
}
