package lnhub.actors.payment;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import lnhub.protocol.channel.commitment.Settlement;
import org.junit.jupiter.api.Test;

/** An order that an outage has held back beyond its time has paid nothing, whatever another one with its hash has. */
class LateOrderForAPaidHashTest extends PaymentHarness {
    @Test
    void isNotToldTheSuccessOfAnother() throws Exception {
        payOver(route);
        settle(route, 1, new Settlement.Fulfilled(preimage));
        assertThat(last().status()).isEqualTo(PaymentStatus.SUCCEEDED);
        PaymentOrder another = TestRoute.order(Fixtures.bytes(2), paymentHash, 7 * AMOUNT, MAX_FEE);
        FirstWord client = new FirstWord(new CompletableFuture<>());
        ActorTestKit asked = ActorTestKit.create("asked", Fixtures.config());
        try {
            asked.spawn(PaymentWatch.create(
                    new PaymentWatch.Payment(paymentHash, this::aMinuteLater, new UnansweredOrders()),
                    Optional.of(another), client, Duration.ofSeconds(5), clock));

            assertThat(client.heard().get(60, TimeUnit.SECONDS)).isEqualTo(PaymentListener.Refusal.PAID.name());
        } finally {
            asked.shutdownTestKit();
        }
    }

    private void aMinuteLater(PaymentCommand command) {
        clock.advance(60_000);
        entity.tell(command);
    }

    private record FirstWord(CompletableFuture<String> heard) implements PaymentListener {
        @Override
        public void next(PaymentView view) {
            heard.complete(view.status().name());
        }

        @Override
        public void completed() {
        }

        @Override
        public void refused(Refusal reason) {
            heard.complete(reason.name());
        }
    }
}
