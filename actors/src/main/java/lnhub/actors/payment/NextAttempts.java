package lnhub.actors.payment;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.actors.entity.SecretSource;
import lnhub.actors.payment.PaymentEvent.AttemptStarted;
import lnhub.actors.payment.PaymentEvent.PaymentFailed;
import lnhub.actors.payment.PaymentEvent.PaymentStarted;
import lnhub.protocol.channel.Offer;
import org.slf4j.Logger;

/** What follows from a route finder's answer: events to record, and then offers to make, unless the run is over. */
record NextAttempts(List<PaymentEvent> events, List<Ready> ready) {

    /** The offer is made only after its start is durable. */
    record Ready(AttemptStarted start, Offer offer) {
    }

    /**
     * @param run that the attempts belong to
     * @param lastNumber of the attempt before
     * @param log for routes that are wrong
     */
    static NextAttempts of(PaymentStarted run, long lastNumber, RouteFinder.Wanted wanted, RouteFinder.Answer answer,
            SecretSource secrets, long nowMs, Logger log) {
        if (nowMs >= run.untilMs()) {
            return end(PaymentFailure.TIMEOUT, nowMs);
        }
        return switch (answer) {
            case RouteFinder.Answer.None none -> end(none.reason(), nowMs);
            case RouteFinder.Answer.Found found -> {
                List<AttemptStarted> starts = new ArrayList<>();
                for (RouteFinder.Path path : found.paths()) {
                    starts.add(new AttemptStarted(lastNumber + 1 + starts.size(), path.channel(), path.hops(),
                            AttemptOnion.sessionKey(secrets), nowMs));
                }
                yield begin(run, wanted, starts, nowMs, log);
            }
        };
    }

    /** Money is about to leave: what the route finder found is checked against what the operator allowed. */
    private static NextAttempts begin(PaymentStarted run, RouteFinder.Wanted wanted, List<AttemptStarted> starts,
            long nowMs, Logger log) {
        try {
            RouteCheck.check(wanted, starts);
            List<Ready> ready = starts.stream()
                    .map(start -> new Ready(start, AttemptOnion.offer(run, start))).toList();
            return new NextAttempts(List.copyOf(starts), ready);
        } catch (IllegalArgumentException unusable) {
            log.error("the routes found for {} cannot be used: {}", run.order(), unusable.getMessage());
            return end(PaymentFailure.ERROR, nowMs);
        }
    }

    private static NextAttempts end(PaymentFailure reason, long atMs) {
        return new NextAttempts(List.of(new PaymentFailed(reason, atMs)), List.of());
    }

    NextAttempts after(Optional<PaymentStarted> first) {
        List<PaymentEvent> all = new ArrayList<>(first.stream().toList());
        all.addAll(events);
        return new NextAttempts(all, ready);
    }
}
