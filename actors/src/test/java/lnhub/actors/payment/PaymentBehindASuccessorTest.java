package lnhub.actors.payment;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import lnhub.protocol.channel.commitment.Settlement;
import org.junit.jupiter.api.Test;

/**
 * Two processes host one payment for a moment. A channel forgets an attempt whose end is acknowledged, and would carry
 * it anew: so only one of the two may go on with it.
 */
class PaymentBehindASuccessorTest extends PaymentHarness {

    @Test
    void theFormerHostCannotEndAnAttemptThatItsSuccessorHasOffered() {
        payOver(route);
        ActorRef<PaymentCommand> former = entity;
        ActorRef<PaymentCommand> successor = spawn(3);
        nextOffer(route, 1);

        settle(route, 1, new Settlement.Fulfilled(preimage));

        answers.expectTerminated(former, Duration.ofSeconds(20));
        assertThat(channels.isQuiet()).as("the channel was not told to forget it").isTrue();
        entity = successor;
        settle(route, 1, new Settlement.Fulfilled(preimage));
        expectAck(route, 1);
        assertThat(now().status()).isEqualTo(PaymentStatus.SUCCEEDED);
    }

    @Test
    void aSuccessorThatCannotWriteOffersNothing() {
        payOver(route);

        crash(() -> TestJournal.breakFor("payment|" + paymentHash.toHex()));

        answers.expectTerminated(entity, Duration.ofSeconds(20));
        assertThat(channels.isQuiet()).isTrue();
    }
}
