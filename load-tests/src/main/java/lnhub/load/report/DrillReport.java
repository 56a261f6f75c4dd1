package lnhub.load.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * What a drill has shown. The names are those of its JSON.
 *
 * @param seed gives the same victims again
 * @param failed payments that were not paid, however often they were tried: their payers have the money back
 * @param stuckHtlcs that have not ended, for the hub or for its peer
 * @param doubleForwards HTLCs that the hub has passed on twice, or after it had ended them
 * @param wrong the first few things that must not be
 * @param signer null without one
 */
public record DrillReport(long seed, int nodes, long settled, long failed, List<Act> actions, long lostMsat,
        long stuckHtlcs, long forceCloses, long doubleForwards, long revokedPublished, List<String> wrong,
        @JsonInclude(JsonInclude.Include.NON_NULL) Signer signer) {

    /**
     * One thing that has happened.
     *
     * @param seconds until the next one
     * @param retried payments whose first attempt did not get through
     * @param failed payments that have failed beyond their retries
     * @param longestPaymentMs of those that have ended, with its retries
     * @param gapP50Ms of all channels' longest times in which no payment over them settled; the others the same
     * @param standstill the part of a gap in which a channel was down, or a payment waited for it: without the time in
     *     which nobody asked for it, or only payments whose other channel was worse off
     * @param gapElsewhere of the channels whose host and whose peer's connection were on processes that were not
     *     touched; none when it happens to the database
     */
    public record Act(String action, double seconds, long settled, long retried, long failed, double longestPaymentMs,
            double gapP50Ms, double gapP99Ms, double gapMaxMs, Spread standstill, Spread gapElsewhere,
            Spread standstillElsewhere, OtherHosts otherHosts, List<Step> timeline) {

        private String rows() {
            Spread gap = new Spread(standstill.channels, gapP50Ms, gapP99Ms, gapMaxMs);
            return row(action, standstill, gap) + String.format(Locale.ROOT, " %,9d %,8d %,7d %8.2f%n", settled,
                    retried, failed, longestPaymentMs / 1000) + (gapElsewhere.channels == 0 ? ""
                    : row("  elsewhere", standstillElsewhere, gapElsewhere) + System.lineSeparator());
        }

        private static String row(String name, Spread standstill, Spread gap) {
            return String.format(Locale.ROOT, "%-12s %8d   %s   %s", name, gap.channels, standstill.seconds(),
                    gap.seconds());
        }
    }

    /** Over so many channels, the longest time of each; 0 when there are none. */
    public record Spread(int channels, double p50Ms, double p99Ms, double maxMs) {
        private String seconds() {
            return String.format(Locale.ROOT, "%6.2f %6.2f %6.2f", p50Ms / 1000, p99Ms / 1000, maxMs / 1000);
        }
    }

    /**
     * The channels whose host was not touched.
     *
     * @param disconnected those of them that lost their peer's connection
     */
    public record OtherHosts(int channels, int disconnected) {
    }

    /**
     * The validating signer.
     *
     * @param gapsMs from each kill or freeze of the active one until a payment has settled that left after it
     * @param refusals of all its processes
     */
    public record Signer(List<Double> gapsMs, long refusals, boolean stopped) {
        private String text() {
            return String.format(Locale.ROOT, "signer: refusals %d, stopped %b%s%n", refusals, stopped,
                    gapsMs.isEmpty() ? "" : gapsMs.stream().map(ms -> String.format(Locale.ROOT, "%.1f s", ms / 1000))
                            .collect(Collectors.joining(", ", "; forwards again after ", "")));
        }
    }

    /** @param seconds since the action began */
    public record Step(double seconds, String what) {
    }

    public DrillReport with(Signer seen) {
        return new DrillReport(seed, nodes, settled, failed, actions, lostMsat, stuckHtlcs, forceCloses, doubleForwards,
                revokedPublished, wrong, seen);
    }

    /** Whether nothing was lost, and nothing else was wrong. */
    public boolean held() {
        return lostMsat == 0 && stuckHtlcs == 0 && forceCloses == 0 && doubleForwards == 0 && revokedPublished == 0
                && wrong.isEmpty();
    }

    public int exitStatus() {
        return held() ? 0 : 1;
    }

    /** For people. */
    public String text() {
        StringBuilder text = new StringBuilder();
        for (Act act : actions) {
            text.append(String.format(Locale.ROOT, "%n%s%n", act.action));
            act.timeline.forEach(step -> text.append(String.format(Locale.ROOT, "  %6.1f s  %s%n", step.seconds,
                    step.what)));
            if (act.otherHosts.channels > 0) {
                text.append(String.format(Locale.ROOT, "  of %d channels on other hosts, %d lost their connection%n",
                        act.otherHosts.channels, act.otherHosts.disconnected));
            }
        }
        text.append("""

                in seconds              stood still            no payment settled     payments
                             channels      p50    p99   most      p50    p99   most   settled  retried  failed  longest
                """);
        actions.forEach(act -> text.append(act.rows()));
        return text.append(String.format(Locale.ROOT, """

                settled %,d, failed %,d; seed %d
                lostMsat %d, stuckHtlcs %d, forceCloses %d, doubleForwards %d, revokedPublished %d
                %s%s
                """, settled, failed, seed, lostMsat, stuckHtlcs, forceCloses, doubleForwards, revokedPublished,
                signer == null ? "" : signer.text(),
                held() ? "Nothing was lost." : "Something went wrong: " + String.join("; ", wrong))).toString();
    }
}
