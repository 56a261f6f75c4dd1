package lnhub.actors.payment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The database is away, so that no payment can begin. Whoever asked for one that has a minute has paid otherwise when
 * it is back. What had left already is not begun either, see PaymentEntityTest.whatWasAskedTooLongAgoIsNotBegun.
 */
@Tag("ci")
class OrderThatCameTooLateTest {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final PaymentListener NOBODY = new PaymentListener() {
        @Override
        public void next(PaymentView view) {
        }

        @Override
        public void completed() {
        }

        @Override
        public void refused(Refusal reason) {
        }
    };

    @Test
    void isNotGivenAgainAfterItsTimeout() {
        ActorTestKit kit = ActorTestKit.create("late", Fixtures.config());
        try {
            List<PaymentCommand> told = new CopyOnWriteArrayList<>();
            // Of this order the timeout is a minute.
            PaymentOrder order = TestRoute.order(Fixtures.bytes(1), Fixtures.bytes(2), 100_000, 5_000);
            kit.spawn(PaymentWatch.create(
                    new PaymentWatch.Payment(order.paymentHash(), told::add, new UnansweredOrders()),
                    Optional.of(order), NOBODY, INTERVAL, new Fixtures.Clock()));
            var probe = kit.createTestProbe();
            probe.awaitAssert(() -> assertThat(told).hasSize(1));
            for (int tick = 1; tick <= 24; tick++) {
                int asked = tick;
                ManualTime.get(kit.system()).timePasses(INTERVAL);
                probe.awaitAssert(() -> assertThat(told).hasSizeGreaterThan(asked));
            }
            assertThat(told.getFirst()).isInstanceOf(PaymentCommand.Pay.class);
            assertThat(told.getLast()).as("two minutes later").isInstanceOf(PaymentCommand.Track.class);
        } finally {
            kit.shutdownTestKit();
        }
    }
}
