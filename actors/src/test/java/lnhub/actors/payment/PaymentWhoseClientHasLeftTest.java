package lnhub.actors.payment;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * After a start the first search waits for peers, up to a minute. Who stops waiting looks at the payments, and where
 * he finds none under way he sends another keysend, or asks for another invoice.
 */
class PaymentWhoseClientHasLeftTest extends PaymentHarness {
    @Test
    void isShownWhileItWaitsForARouteAndGoesOnAsBefore() {
        leaveWhileItSearches(order(1));

        assertThat(news).extracting(PaymentView::status).containsExactly(PaymentStatus.IN_FLIGHT);

        searching.complete(route.found());
        nextOffer(route, 1);
        assertThat(now().attempts()).hasSize(1);
        assertThat(wanted).hasSize(1);
    }

    @Test
    void isNotShownAsFailedWhileItIsTriedAgain() {
        pay(order(1));
        assertThat(last().status()).isEqualTo(PaymentStatus.FAILED);

        leaveWhileItSearches(order(2));

        assertThat(news.getLast().status()).isEqualTo(PaymentStatus.IN_FLIGHT);
    }

    private void leaveWhileItSearches(PaymentOrder order) {
        searchesHang = true;
        pay(order);
        entity.tell(new PaymentCommand.WatcherGone(answers.ref()));
        // All that was told before has been handled when this is refused.
        pay(order(9));
        answers.fishForMessage(Duration.ofSeconds(60), answer -> answer instanceof PaymentAnswer.AlreadyExists
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore());
    }
}
