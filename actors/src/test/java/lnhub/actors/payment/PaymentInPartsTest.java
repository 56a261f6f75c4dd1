package lnhub.actors.payment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.HopPayload;
import org.junit.jupiter.api.Test;

/** Several HTLCs for one payment (BOLT 4, "Basic Multi-Part Payments"): together they never bring more than is owed. */
class PaymentInPartsTest extends PaymentHarness {
    private final TestRoute most = TestRoute.of(3, 1, AMOUNT / 4 * 3);
    private final TestRoute rest = TestRoute.of(3, 2, AMOUNT / 4);

    @Override
    PaymentOrder order(int requestId) {
        PaymentOrder order = super.order(requestId);
        return new PaymentOrder(order.requestId(), order.paymentHash(), order.destination(), order.amountMsat(),
                order.minFinalCltvExpiryDelta(), order.paymentSecret(), order.paymentMetadata(), order.hints(),
                order.paymentRequest(), new PaymentOrder.Limits(MAX_FEE, 1008, 60_000, List.of(), 4, Optional.empty(),
                        Long.MAX_VALUE));
    }

    private List<Offer> payInTwo() {
        routes.add(TestRoute.together(most, rest));
        pay(order(1));
        List<Offer> offers = List.of(nextOffer(most, 1), nextOffer(rest, 2));
        assertThat(current().attempts()).hasSize(2);
        return offers;
    }

    @Test
    void bothPartsNameTheWholeAmount() {
        List<Offer> offers = payInTwo();
        HopPayload.Final first = (HopPayload.Final) most.payload(offers.getFirst(), 2);
        HopPayload.Final second = (HopPayload.Final) rest.payload(offers.getLast(), 2);
        assertThat(first.totalMsat()).isEqualTo(AMOUNT).isEqualTo(second.totalMsat());
        assertThat(first.amountMsat() + second.amountMsat()).isEqualTo(AMOUNT);
        settle(most, 1, new Settlement.Fulfilled(preimage));
        expectAck(most, 1);
        assertThat(now().status()).as("with a part in flight").isEqualTo(PaymentStatus.IN_FLIGHT);
        settle(rest, 2, new Settlement.Fulfilled(preimage));
        expectAck(rest, 2);
        PaymentView last = last();
        assertThat(last.feeMsat()).isEqualTo(4 * TestRoute.FEE);
        assertThat(last.attempts()).allMatch(Attempt::isPaid);
    }

    /** A crash may have kept the offer from its channel, which then would never tell an outcome. */
    @Test
    void aPartThatIsOpenWhenAnotherIsPaidIsOfferedAgainOnlyAfterTheTimeout() {
        payInTwo();
        settle(most, 1, new Settlement.Fulfilled(preimage));
        expectAck(most, 1);
        crash();
        assertThat(now().status()).isEqualTo(PaymentStatus.IN_FLIGHT);
        assertThat(channels.isQuiet()).isTrue();

        crash(() -> clock.advance(60_000));
        assertThat(nextOffer(rest, 2).untilMs()).isLessThanOrEqualTo(clock.millis());
        refuse(2);
        assertThat(now().status()).isEqualTo(PaymentStatus.SUCCEEDED);
    }

    @Test
    void onlyThePartThatFailedIsSentAnew() {
        payInTwo();
        TestRoute anew = TestRoute.of(3, 3, AMOUNT / 4);
        routes.add(anew.found());
        refuse(2);
        nextOffer(anew, 3);
        wanted.remove();
        RouteFinder.Wanted again = wanted.remove();
        assertThat(again.amountMsat()).isEqualTo(AMOUNT / 4);
        assertThat(again.maxFeeMsat()).isEqualTo(MAX_FEE - 2 * TestRoute.FEE);
        assertThat(again.maxPaths()).isEqualTo(3);
    }

    /** What is still under way could be paid: whoever is told that a payment has failed pays again. */
    @Test
    void aPaymentHasNotFailedBeforeItsLastPart() {
        List<Offer> offers = payInTwo();
        settle(most, 1, most.failure(offers.getFirst(), 2, new FailureMessage.IncorrectOrUnknownPaymentDetails(1, 2)));
        expectAck(most, 1);
        assertThat(now().status()).isEqualTo(PaymentStatus.IN_FLIGHT);
        pay(order(2));
        answers.fishForMessage(Duration.ofSeconds(60), answer -> answer instanceof PaymentAnswer.AlreadyExists
                ? akka.actor.testkit.typed.javadsl.FishingOutcomes.complete()
                : akka.actor.testkit.typed.javadsl.FishingOutcomes.continueAndIgnore());
        settle(rest, 2, rest.failure(offers.getLast(), 2, new FailureMessage.IncorrectOrUnknownPaymentDetails(1, 2)));
        expectAck(rest, 2);
        assertThat(last().failure()).contains(PaymentFailure.INCORRECT_PAYMENT_DETAILS);
        assertThat(channels.isQuiet()).isTrue();
    }

    @Test
    void afterACrashEachPartIsOfferedAgainAndNothingElse() {
        List<Offer> offers = payInTwo();
        crash();
        assertThat(nextOffer(most, 1)).isEqualTo(offers.getFirst());
        assertThat(nextOffer(rest, 2)).isEqualTo(offers.getLast());
        now();
        assertThat(channels.isQuiet()).isTrue();
        assertThat(wanted).hasSize(1);
    }

    /** The payee gives it back after a minute; then there is more to try with. */
    @Test
    void withoutAWayForTheRestThePartUnderWayIsWaitedFor() {
        List<Offer> offers = payInTwo();
        refuse(2);
        assertThat(now().status()).isEqualTo(PaymentStatus.IN_FLIGHT);
        routes.add(route.found());
        settle(most, 1, most.failure(offers.getFirst(), 2, new FailureMessage.MppTimeout()));
        expectAck(most, 1);
        nextOffer(route, 3);
    }

    @Test
    void routesThatBringTooMuchOrTooLittleAreNotTaken() {
        routes.add(TestRoute.together(most, most));
        pay(order(1));
        assertThat(current().failure()).contains(PaymentFailure.ERROR);
        routes.add(most.found());
        pay(order(2));
        assertThat(last().failure()).contains(PaymentFailure.ERROR);
        assertThat(channels.isQuiet()).isTrue();
    }

    /** Only the payee can say that parts are missing; from a node between it would be asked again and again. */
    @Test
    void aNodeBetweenThatSpeaksOfMissingPartsIsAvoided() {
        routes.add(route.found());
        pay(order(1));
        Offer offer = nextOffer(route, 1);
        routes.add(other.found());
        settle(route, 1, route.failure(offer, 0, new FailureMessage.MppTimeout()));
        expectAck(route, 1);
        nextOffer(other, 2);
        avoided.remove();
        RouteFinder.Avoided learned = avoided.remove();
        assertThat(learned).as("what the failure excludes").isNotEqualTo(RouteFinder.Avoided.NOTHING);
    }
}
