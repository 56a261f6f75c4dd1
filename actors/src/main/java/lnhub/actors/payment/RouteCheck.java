package lnhub.actors.payment;

import java.util.List;
import lnhub.actors.payment.PaymentEvent.AttemptStarted;

/** Whether routes do together what is wanted and no more. */
final class RouteCheck {
    /** As many payloads as surely fit into an onion's 1300 bytes (BOLT 4, "Packet Structure"). */
    private static final int MAX_HOPS = 20;

    private RouteCheck() {
    }

    /** @throws IllegalArgumentException says what is wrong with them */
    static void check(RouteFinder.Wanted wanted, List<AttemptStarted> attempts) {
        check(!attempts.isEmpty() && attempts.size() <= wanted.maxPaths(), "there are " + attempts.size()
                + ", allowed are 1 to " + wanted.maxPaths());
        attempts.forEach(attempt -> check(wanted.order(), attempt));
        long amountMsat = attempts.stream().mapToLong(AttemptStarted::amountMsat).reduce(0, Math::addExact);
        check(amountMsat == wanted.amountMsat(), "they bring " + amountMsat + " msat");
        long feeMsat = attempts.stream().mapToLong(AttemptStarted::feeMsat).reduce(0, Math::addExact);
        check(feeMsat <= wanted.maxFeeMsat(), "they cost " + feeMsat + " msat, the limit is " + wanted.maxFeeMsat());
    }

    private static void check(PaymentOrder order, AttemptStarted attempt) {
        List<RouteHop> hops = attempt.hops();
        check(!hops.isEmpty() && hops.size() <= MAX_HOPS, "one has " + hops.size() + " hops, allowed are 1 to 20");
        check(hops.getLast().nodeId().equals(order.destination()), "one leads to " + hops.getLast().nodeId());
        check(hops.getLast().amountMsat() > 0, "one brings nothing");
        check(hops.getLast().amountMsat() <= order.limits().maxPartMsat(), "one is larger than a part may be");
        for (int i = 1; i < hops.size(); i++) {
            check(hops.get(i).amountMsat() <= hops.get(i - 1).amountMsat(), "amounts grow on the way");
            check(hops.get(i).cltvExpiry() <= hops.get(i - 1).cltvExpiry(), "expiries grow on the way");
        }
    }

    private static void check(boolean right, String message) {
        if (!right) {
            throw new IllegalArgumentException(message);
        }
    }
}
