package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import lnhub.actors.api.Payment;
import lnhub.actors.api.PaymentFailure;
import lnhub.actors.api.PaymentStatus;
import lnhub.actors.api.Refused;
import lnhub.actors.api.RoutingApi.GivenRoute;
import lnhub.actors.api.RoutingApi.RoutedHtlc;
import lnhub.actors.api.Updates;
import lnhub.actors.services.Refusals;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A client has lost the answer to a payment over a route, and sends it again. Right after a start no peer is back yet.
 * Told that the channel cannot be used he takes the payment for failed, and pays in another way, or refunds.
 */
@Timeout(120)
class RouteSentAgainTest {
    private static final long AMOUNT = 5_000_000;
    private static final int LATER = FakeChain.HEIGHT + 40;

    @TempDir
    Path folder;
    private TestHub hub;

    @BeforeEach
    void start() throws Exception {
        hub = new TestHub(folder);
        hub.show(1, TestStates.normal(1), false);
    }

    @AfterEach
    void stop() {
        hub.close();
    }

    @Test
    void whatIsUnderWayIsSaidToBeWhileThePeerIsAway() {
        assertRefused(send(LATER, is(PaymentStatus.IN_FLIGHT)), Refused.Code.ALREADY_EXISTS, "is in transition");
    }

    @Test
    void whatWasPaidIsSaidToBeWhileThePeerIsAway() {
        assertRefused(send(LATER, is(PaymentStatus.SUCCEEDED)), Refused.Code.ALREADY_EXISTS, "is already paid");
    }

    @Test
    void whatWasPaidIsSaidToBeWhenItsRouteHasExpired() {
        hub.show(1, TestStates.normal(1));
        assertRefused(send(FakeChain.HEIGHT, is(PaymentStatus.SUCCEEDED)), Refused.Code.ALREADY_EXISTS,
                "is already paid");
    }

    @Test
    void whatHasFailedOrNeverBegunIsRefusedForItsRoute() {
        assertRefused(send(LATER, is(PaymentStatus.FAILED)), Refused.Code.FAILED_PRECONDITION, "cannot be used now");
        assertRefused(send(FakeChain.HEIGHT, asker -> asker.failed(Refusals.notFound("payment isn't initiated"))),
                Refused.Code.INVALID_ARGUMENT, "time lock");
    }

    private static Consumer<Updates<Payment>> is(PaymentStatus status) {
        return asker -> asker.next(new Payment(TestStates.HASH, Optional.empty(), Optional.empty(), AMOUNT, 0, status,
                PaymentFailure.NONE, TestHub.NOW, 0, List.of(), Optional.empty(), Map.of()));
    }

    /** @param first what the payment of this hash answers, if it is asked */
    private CompletionStage<Payment> send(int expiry, Consumer<Updates<Payment>> first) {
        GivenRoute route = new GivenRoute(TestStates.HASH, Optional.empty(),
                List.of(new RoutedHtlc(TestStates.PEER, TestStates.id(1), AMOUNT, expiry)), Map.of());
        CompletionStage<Payment> sent = CompletableFuture.completedFuture(route)
                .thenCompose(hub.routing::sendOver);
        Optional.ofNullable(hub.payments.updates).ifPresent(first);
        return sent;
    }

    private void assertRefused(CompletionStage<Payment> sent, Refused.Code code, String text) {
        assertThatThrownBy(() -> TestHub.get(sent)).cause().hasMessageContaining(text)
                .isInstanceOfSatisfying(Refused.class, refused -> assertThat(refused.code()).isEqualTo(code));
        assertThat(hub.payments.orders).isEmpty();
    }
}
