package lnhub.actors.payment;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.actors.payment.PaymentEvent.AttemptFailed;
import lnhub.actors.payment.RouteFinder.Avoided;
import lnhub.actors.payment.RouteFinder.AvoidedChannel;
import lnhub.actors.payment.RouteFinder.ShortDelta;
import lnhub.actors.payment.RouteFinder.Underpaid;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.FailureMessage;
import lnhub.routing.path.DirectedChannel;

/** What failures teach the sender (BOLT 4, "Receiving Failure Codes"). For one payment only: nothing is gossiped. */
final class FailureInterpretation {
    private static final int INCORRECT_OR_UNKNOWN_PAYMENT_DETAILS = FailureMessage.PERM | 15;
    private static final int TEMPORARY_CHANNEL_FAILURE = FailureMessage.UPDATE | 7;
    /** Times the failures that a payment may have: parts that came back for want of others are no failures. */
    private static final int MOST_IN_ALL = 10;
    private static final int FEE_INSUFFICIENT = FailureMessage.UPDATE | 12;
    private static final int INCORRECT_CLTV_EXPIRY = FailureMessage.UPDATE | 13;
    private static final int MPP_TIMEOUT = 23;
    private static final int INVALID_ONION_PAYLOAD = FailureMessage.PERM | 22;

    private final PublicKey self;
    private final Set<PublicKey> nodes = new HashSet<>();
    private final Set<AvoidedChannel> channels = new HashSet<>();
    private final Set<Underpaid> underpaid = new HashSet<>();
    private final Set<ShortDelta> shortDeltas = new HashSet<>();

    private FailureInterpretation(PublicKey self) {
        this.self = self;
    }

    /** Why the payment is given up after these attempts, if so: as soon as none of them is under way any more. */
    static Optional<PaymentFailure> end(PaymentState state, long nowMs, int maxAttempts) {
        int failures = 0;
        for (Attempt attempt : state.attempts()) {
            if (attempt.end().orElse(null) instanceof AttemptFailed failed) {
                Optional<PaymentFailure> verdict = verdict(attempt, failed);
                if (verdict.isPresent()) {
                    return verdict;
                }
                failures += isWithoutOthers(attempt.start().hops(), failed) ? 0 : 1;
            }
        }
        if (state.isOver(nowMs)) {
            return Optional.of(PaymentFailure.TIMEOUT);
        }
        return failures >= maxAttempts || state.attempts().size() >= MOST_IN_ALL * maxAttempts
                ? Optional.of(PaymentFailure.NO_ROUTE) : Optional.empty();
    }

    /** Why no other route can help, if so: the destination itself said so, for good. */
    private static Optional<PaymentFailure> verdict(Attempt attempt, AttemptFailed failed) {
        boolean fromDestination = failed.source() == attempt.start().hops().size();
        if (!fromDestination || (failed.code() & FailureMessage.PERM) == 0
                || (failed.code() & FailureMessage.BADONION) != 0) {
            return Optional.empty();
        }
        return Optional.of(failed.code() == INCORRECT_OR_UNKNOWN_PAYMENT_DETAILS
                ? PaymentFailure.INCORRECT_PAYMENT_DETAILS : PaymentFailure.ERROR);
    }

    /** Every failure excludes something of its route, so no route is tried twice. */
    static Avoided avoided(PublicKey self, List<Attempt> attempts, FailureUpdates updates) {
        FailureInterpretation lessons = new FailureInterpretation(self);
        for (Attempt attempt : attempts) {
            if (attempt.end().orElse(null) instanceof AttemptFailed failed) {
                lessons.learn(attempt.start().hops(), failed);
            }
        }
        return new Avoided(lessons.nodes, lessons.channels, lessons.underpaid, lessons.shortDeltas, updates);
    }

    /** The payee gives it back since other parts have not come. From anybody else that is a lie. */
    private static boolean isWithoutOthers(List<RouteHop> hops, AttemptFailed failed) {
        return failed.code() == MPP_TIMEOUT && failed.source() == hops.size();
    }

    private void learn(List<RouteHop> hops, AttemptFailed failed) {
        int source = failed.source();
        if (isWithoutOthers(hops, failed)) {
            return;
        }
        if (source == AttemptFailed.UNREADABLE) {
            // Somebody garbled it. Whoever it was, this leaves him out, unless the route has nobody else to blame.
            for (int i = Math.min(1, hops.size() - 1); i < hops.size(); i++) {
                avoidChannel(hops, i, failed.code());
            }
        } else if (source == 0 || source == hops.size()) {
            // From the destination: transient, or the node before it tampered with the HTLC. Try another last hop.
            avoidChannel(hops, Math.max(0, source - 1), failed.code());
        } else if ((failed.code() & FailureMessage.NODE) != 0 || failed.code() == INVALID_ONION_PAYLOAD) {
            nodes.add(hops.get(source - 1).nodeId());
        } else if (failed.code() == FEE_INSUFFICIENT) {
            RouteHop in = hops.get(source - 1);
            RouteHop out = hops.get(source);
            underpaid.add(new Underpaid(new DirectedChannel(out.shortChannelId(), in.nodeId()), out.amountMsat(),
                    in.amountMsat() - out.amountMsat()));
        } else if (failed.code() == INCORRECT_CLTV_EXPIRY) {
            RouteHop in = hops.get(source - 1);
            RouteHop out = hops.get(source);
            shortDeltas.add(new ShortDelta(new DirectedChannel(out.shortChannelId(), in.nodeId()),
                    in.cltvExpiry() - out.cltvExpiry()));
        } else {
            avoidChannel(hops, source, failed.code());
        }
    }

    /** @param index of the HTLC that the channel would have carried */
    private void avoidChannel(List<RouteHop> hops, int index, int code) {
        PublicKey from = index == 0 ? self : hops.get(index - 1).nodeId();
        // It had too little, most likely: half of that may do.
        long fromMsat = mayCarryLess(code) ? hops.get(index).amountMsat() / 3 * 2 : 0;
        channels.add(new AvoidedChannel(hops.get(index).shortChannelId(), from, fromMsat));
    }

    /** Whether a lack of balance may be the cause. A blinded path gives the same code for every cause (BOLT 4). */
    static boolean mayCarryLess(int code) {
        return code == TEMPORARY_CHANNEL_FAILURE || code == FailureMessage.INVALID_ONION_BLINDING;
    }
}
