package lnhub.actors.payment;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.actors.payment.PaymentEvent.AttemptEnd;
import lnhub.actors.payment.PaymentEvent.AttemptFailed;
import lnhub.actors.payment.PaymentEvent.AttemptStarted;
import lnhub.actors.payment.PaymentEvent.OrderRefused;
import lnhub.actors.payment.PaymentEvent.PaymentFailed;
import lnhub.actors.payment.PaymentEvent.PaymentStarted;
import lnhub.actors.payment.PaymentEvent.PaymentSucceeded;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;

/**
 * A payment so far.
 *
 * @param start of the latest run; empty: nothing was ever paid to this payment hash
 * @param earlier the runs before it whose time was not over then: a copy of their orders may still be on its way
 * @param refused orders of which the same is true
 * @param attempts of the latest run
 * @param lastNumber of the latest attempt of any run: a number names one offer for ever
 */
record PaymentState(Optional<PaymentStarted> start, List<PaymentStarted> earlier, List<OrderRefused> refused,
        List<Attempt> attempts, long lastNumber, Optional<Bytes32> preimage, Optional<PaymentFailure> failure) {
    static final PaymentState NONE =
            new PaymentState(Optional.empty(), List.of(), List.of(), List.of(), 0, Optional.empty(), Optional.empty());

    PaymentState apply(PaymentEvent event) {
        return switch (event) {
            case PaymentStarted started -> new PaymentState(Optional.of(started),
                    runs().filter(run -> run.untilMs() > started.atMs()).toList(),
                    refused, List.of(), lastNumber, preimage, Optional.empty());
            case AttemptStarted begun -> with(begun);
            case AttemptFailed failed -> ended(failed, preimage);
            case PaymentSucceeded paid -> ended(paid, Optional.of(paid.preimage()));
            case PaymentFailed failed -> new PaymentState(start, earlier, refused, attempts, lastNumber, preimage,
                    Optional.of(failed.reason()));
            case OrderRefused order -> new PaymentState(start, earlier, Stream.concat(Stream.of(order),
                    refused.stream().filter(other -> other.untilMs() > order.atMs())).toList(),
                    attempts, lastNumber, preimage, failure);
            case PaymentEvent.Resumed fence -> this;
            case PaymentEvent.NumberUsed used ->
                    new PaymentState(start, earlier, refused, attempts, used.number(), preimage, failure);
        };
    }

    Stream<PaymentStarted> runs() {
        return Stream.concat(earlier.stream(), start.stream());
    }

    private PaymentState with(AttemptStarted begun) {
        List<Attempt> all = new ArrayList<>(attempts);
        all.add(new Attempt(begun, Optional.empty()));
        return new PaymentState(start, earlier, refused, List.copyOf(all), begun.number(), preimage, failure);
    }

    private PaymentState ended(AttemptEnd end, Optional<Bytes32> known) {
        List<Attempt> all = attempts.stream()
                .map(attempt -> attempt.start().number() == end.number() ? attempt.ended(end) : attempt).toList();
        return new PaymentState(start, earlier, refused, all, lastNumber, known, failure);
    }

    /** Whoever has the preimage has paid, whatever was thought before. */
    Optional<PaymentStatus> status() {
        if (start.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(preimage.isPresent() ? PaymentStatus.SUCCEEDED
                : failure.isPresent() ? PaymentStatus.FAILED : PaymentStatus.IN_FLIGHT);
    }

    /** Whether this order can begin nothing, now or later. */
    boolean refuses(PaymentOrder order) {
        return preimage.isPresent() || refused.stream().anyMatch(each -> each.requestId().equals(order.requestId()));
    }

    /** The end of an attempt, and with it that of the payment where nothing else is under way or to be tried. */
    List<PaymentEvent> failing(AttemptFailed failed, int maxAttempts) {
        PaymentState then = apply(failed);
        Optional<PaymentFailure> end = then.isInFlight() && then.open().isEmpty()
                ? FailureInterpretation.end(then, failed.atMs(), maxAttempts) : Optional.empty();
        return end.isEmpty() ? List.of(failed) : List.of(failed, new PaymentFailed(end.get(), failed.atMs()));
    }

    /** For whoever wants to pay the same hash once more. */
    PaymentAnswer refusal() {
        return preimage.isPresent() ? new PaymentAnswer.AlreadyPaid() : new PaymentAnswer.AlreadyExists();
    }

    boolean isInFlight() {
        return status().filter(status -> status == PaymentStatus.IN_FLIGHT).isPresent();
    }

    /** In flight, or paid with parts that have not ended yet. */
    boolean isUnderWay() {
        return isInFlight() || preimage.isPresent() && !open().isEmpty();
    }

    Optional<Attempt> attempt(long number) {
        return attempts.stream().filter(attempt -> attempt.start().number() == number).findFirst();
    }

    /** The attempts whose HTLCs exist or may exist: together they never bring more than the order's amount. */
    List<Attempt> open() {
        return attempts.stream().filter(Attempt::isOpen).toList();
    }

    /** What no attempt brings yet. */
    RouteFinder.Wanted missing(PublicKey self, FailureUpdates updates) {
        PaymentOrder order = start.orElseThrow().order();
        long amountMsat = order.amountMsat();
        long feeMsat = order.limits().maxFeeMsat();
        for (Attempt attempt : open()) {
            amountMsat -= attempt.start().amountMsat();
            feeMsat -= attempt.start().feeMsat();
        }
        return new RouteFinder.Wanted(order, amountMsat, feeMsat, order.limits().maxParts() - open().size(),
                FailureInterpretation.avoided(self, attempts, updates), start.get().untilMs());
    }

    boolean isOver(long nowMs) {
        return start.filter(started -> nowMs >= started.untilMs()).isPresent();
    }

    /** The same to the byte each time. */
    Offer offer(Attempt attempt) {
        return AttemptOnion.offer(start.orElseThrow(), attempt.start());
    }

    /** Clients take SUCCEEDED for the last word, so it is shown only when all parts have ended, as lnd does. */
    Optional<PaymentView> view(long revision) {
        return start.map(started -> new PaymentView(revision, started.order(), started.atMs(),
                isUnderWay() ? PaymentStatus.IN_FLIGHT : status().orElseThrow(),
                preimage, preimage.isPresent() ? Optional.empty() : failure, attempts));
    }
}
