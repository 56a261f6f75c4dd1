package lnhub.actors.payment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.actors.payment.PaymentEvent.AttemptFailed;
import lnhub.actors.payment.PaymentEvent.PaymentSucceeded;
import lnhub.protocol.invoice.RoutingHint;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.path.NodePair;

/**
 * What the end of an attempt says of two nodes on its way, for all payments to come. What our own channels can carry is
 * known without. For the payment itself {@link FailureInterpretation} draws harder conclusions.
 *
 * @param success whether an HTLC got from the one to the other
 * @param amountMsat of it; 0 when a smaller one would have failed, too
 */
public record Lesson(NodePair pair, boolean success, long amountMsat, long atMs) {
    private static final int TEMPORARY_CHANNEL_FAILURE = FailureMessage.UPDATE | 7;
    private static final int FINAL_INCORRECT_CLTV_EXPIRY = 18;
    private static final int FINAL_INCORRECT_HTLC_AMOUNT = 19;

    /** Of the attempt that ended last, until the next one begins: a payment is shown again and again. */
    public static List<Lesson> of(PaymentView payment) {
        Optional<Attempt> last = payment.attempts().stream().filter(attempt -> !attempt.isOpen())
                .max(Comparator.comparingLong(Lesson::endedMs));
        return last.filter(ended -> payment.attempts().stream()
                .noneMatch(attempt -> attempt.start().atMs() > endedMs(ended)))
                .map(ended -> withoutSlander(ended, payment.order())).orElse(List.of());
    }

    /** A payee may invent a channel between any two nodes: that it fails says nothing of those that they have. */
    private static List<Lesson> withoutSlander(Attempt attempt, PaymentOrder order) {
        List<RouteHop> hops = attempt.start().hops();
        List<ShortChannelId> hinted = order.hints().stream().flatMap(hint -> hint.hops().stream())
                .map(RoutingHint.Hop::shortChannelId).toList();
        List<NodePair> ofOthers = IntStream.range(1, hops.size() - 1)
                .filter(i -> hinted.contains(hops.get(i).shortChannelId())).mapToObj(i -> pair(hops, i)).toList();
        return of(attempt).stream().filter(lesson -> lesson.success() || !ofOthers.contains(lesson.pair())).toList();
    }

    private static long endedMs(Attempt attempt) {
        return attempt.end().orElseThrow().atMs();
    }

    private static List<Lesson> of(Attempt attempt) {
        List<RouteHop> hops = attempt.start().hops();
        return switch (attempt.end().orElseThrow()) {
            case PaymentSucceeded paid -> through(hops, hops.size(), paid.atMs());
            case AttemptFailed failed -> failed(hops, failed);
        };
    }

    private static List<Lesson> failed(List<RouteHop> hops, AttemptFailed failed) {
        int source = failed.source();
        if (source == 0) {
            return List.of();
        }
        if (source == AttemptFailed.UNREADABLE) {
            // Somebody garbled it, and is among them all.
            return blamed(hops, 1, hops.size(), 0, failed.atMs());
        }
        boolean arrived = source == hops.size();
        if (arrived && failed.code() != FINAL_INCORRECT_CLTV_EXPIRY && failed.code() != FINAL_INCORRECT_HTLC_AMOUNT) {
            return through(hops, source, failed.atMs());
        }
        if (!arrived && (failed.code() & FailureMessage.UPDATE) != 0 && failed.code() != TEMPORARY_CHANNEL_FAILURE) {
            // We did not know its latest policy, which gossip brings: that says nothing of the way.
            return through(hops, source, failed.atMs());
        }
        // A node that fails is blamed with the way to it; what arrived wrong was changed by the one before.
        boolean reached = !arrived && (failed.code() & FailureMessage.NODE) == 0;
        int blamed = reached ? source : Math.max(1, source - 1);
        long amountMsat = FailureInterpretation.mayCarryLess(failed.code()) ? hops.get(source).amountMsat() : 0;
        List<Lesson> lessons = new ArrayList<>(through(hops, blamed, failed.atMs()));
        lessons.addAll(blamed(hops, blamed, Math.min(source + 1, hops.size()), amountMsat, failed.atMs()));
        return lessons;
    }

    /** @param end the first HTLC of which nothing is known, as an index */
    private static List<Lesson> through(List<RouteHop> hops, int end, long atMs) {
        List<Lesson> lessons = new ArrayList<>();
        for (int i = 1; i < end; i++) {
            lessons.add(new Lesson(pair(hops, i), true, hops.get(i).amountMsat(), atMs));
        }
        return lessons;
    }

    private static List<Lesson> blamed(List<RouteHop> hops, int from, int end, long amountMsat, long atMs) {
        List<Lesson> lessons = new ArrayList<>();
        for (int i = from; i < end; i++) {
            lessons.add(new Lesson(pair(hops, i), false, amountMsat, atMs));
        }
        return lessons;
    }

    private static NodePair pair(List<RouteHop> hops, int index) {
        return new NodePair(hops.get(index - 1).nodeId(), hops.get(index).nodeId());
    }
}
