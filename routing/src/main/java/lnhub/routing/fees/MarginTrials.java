package lnhub.routing.fees;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.protocol.crypto.PublicKey;

/**
 * Finds margins by trial. In each period, half of the busy peers get a margin one large step away; the others are left
 * alone. A step stays only if the peer's earnings have grown more than those of peers that earned about as much before.
 */
final class MarginTrials {
    /** A week, so that every period has the same weekdays. */
    private static final long PERIOD_MS = 7 * Flow.DAY_MS;
    private static final double STEP = 1.5;
    /** A peer with fewer forwards in a period is not tried. */
    private static final int LEAST_FORWARDS = 20;
    /** How many peers that were left alone a trial is compared with. */
    private static final int COMPARED = 4;
    /** Earnings vary by chance, so a small lead proves nothing. */
    private static final double LEAD = 1.1;

    private MarginTrials() {
    }

    static long period(long nowMs) {
        return nowMs / PERIOD_MS;
    }

    /**
     * Judges the running trials and begins the next.
     *
     * @param mayTry the peers whose fee the engine can change
     */
    static Map<PublicKey, Margin> nextPeriod(Map<PublicKey, Margin> margins, List<PublicKey> mayTry,
            FeeSettings settings) {
        List<Margin> leftAlone = margins.values().stream()
                .filter(margin -> margin.triedFromPpm().isEmpty() && margin.earnedBeforeMsat() > 0)
                .sorted(Comparator.comparingLong(Margin::earnedBeforeMsat).thenComparingLong(Margin::earnedMsat))
                .toList();
        Map<PublicKey, Margin> next = new HashMap<>();
        margins.forEach((peer, margin) -> next.put(peer, margin.triedFromPpm().isPresent() ? judged(margin, leftAlone)
                : margin.nextPeriod(margin.ppm(), Optional.empty(), margin.upwards(), Optional.empty())));
        List<PublicKey> busy = new ArrayList<>(mayTry);
        busy.removeIf(peer -> margins.get(peer).forwards() < LEAST_FORWARDS || !margins.get(peer).isInForce());
        busy.sort(Comparator.<PublicKey>comparingLong(peer -> -margins.get(peer).earnedMsat())
                .thenComparing(Comparator.naturalOrder()));
        // Of two neighbours by earnings one is tried. One that has just been tried rests, which gives a new baseline.
        for (int i = 0; i + 1 < busy.size(); i += 2) {
            busy.subList(i, i + 2).stream().filter(peer -> margins.get(peer).triedFromPpm().isEmpty()).findFirst()
                    .ifPresent(peer -> next.put(peer, tried(margins.get(peer), settings)));
        }
        return next;
    }

    private static Margin tried(Margin margin, FeeSettings settings) {
        long from = settings.bounded(margin.ppm());
        long ppm = settings.bounded((long) (margin.upwards() ? Math.ceil(from * STEP) : from / STEP));
        return ppm == from ? margin.nextPeriod(from, Optional.empty(), !margin.upwards(), Optional.empty())
                : margin.nextPeriod(ppm, Optional.of(from), margin.upwards(), Optional.of(Rule.TRIAL));
    }

    private static Margin judged(Margin margin, List<Margin> leftAlone) {
        int below = (int) leftAlone.stream().filter(other -> other.earnedBeforeMsat() < margin.earnedBeforeMsat())
                .count();
        int from = Math.clamp(below - COMPARED / 2, 0, Math.max(0, leftAlone.size() - COMPARED));
        List<Margin> comparable = leftAlone.subList(from, Math.min(from + COMPARED, leftAlone.size()));
        double before = comparable.stream().mapToDouble(Margin::earnedBeforeMsat).sum();
        double now = comparable.stream().mapToDouble(Margin::earnedMsat).sum();
        return margin.earnedMsat() * before > LEAD * now * margin.earnedBeforeMsat()
                ? margin.nextPeriod(margin.ppm(), Optional.empty(), margin.upwards(), Optional.of(Rule.TRIAL_KEPT))
                : margin.nextPeriod(margin.triedFromPpm().orElseThrow(), Optional.empty(), !margin.upwards(),
                        Optional.of(Rule.TRIAL_REVERTED));
    }
}
