package lnhub.actors.payment;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.entity.OperatorList;
import lnhub.protocol.channel.commitment.Settlement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Sharding forgets a payment that has asked for it, and a channel that has its acknowledgement tells no more. */
class PartThatEndsWhileItsPaymentLeavesTest extends PaymentHarness {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final ActorTestKit own = ActorTestKit.create("leaving", Fixtures.config());
    private final TestRoute most = TestRoute.of(3, 1, AMOUNT / 4 * 3);
    private final TestRoute rest = TestRoute.of(3, 2, AMOUNT / 4);
    private volatile boolean listHangs;

    @AfterEach
    void stopOwn() {
        own.shutdownTestKit();
    }

    @Test
    void somebodyStillSeesToItsRow() {
        payInTwo();
        settle(most, 1, new Settlement.Fulfilled(preimage));
        expectAck(most, 1);
        assertThat(passivations.get()).as("while a part is open").isZero();

        listHangs = true;
        settle(rest, 2, new Settlement.Fulfilled(preimage));
        entity.tell(new PaymentCommand.Stop());
        own.createTestProbe().expectTerminated(entity, PATIENCE);

        assertThat(passivations.get()).as("sharding remembers it until the list has its end").isZero();
    }

    private void payInTwo() {
        OperatorList<PaymentView> list = view ->
                listHangs ? new CompletableFuture<PaymentView>() : CompletableFuture.completedFuture(view);
        RouteFinder finder = search -> CompletableFuture.completedFuture(TestRoute.together(most, rest));
        answers = own.createTestProbe();
        entity = own.spawn(PaymentEntity.create(paymentHash, new PaymentPorts(Fixtures.NODE_KEY.publicKey(), finder,
                channels, Fixtures.secrets(), clock, list, PaymentPorts.Settings.DEFAULT, new PaymentNews(view -> { })),
                passivations::incrementAndGet, wakes::incrementAndGet));
        PaymentOrder order = order(1);
        pay(new PaymentOrder(order.requestId(), paymentHash, order.destination(), AMOUNT,
                order.minFinalCltvExpiryDelta(), order.paymentSecret(), order.paymentMetadata(), order.hints(),
                order.paymentRequest(),
                new PaymentOrder.Limits(MAX_FEE, 1008, 60_000, List.of(), 4, Optional.empty(), Long.MAX_VALUE)));
        nextOffer(most, 1);
        nextOffer(rest, 2);
    }
}
