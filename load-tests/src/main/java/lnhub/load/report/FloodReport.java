package lnhub.load.report;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * What a flood has shown. The names are those of its JSON.
 *
 * @param refused by the hub, which had too much to do, or no way to a payee that was away
 * @param unsent for which the payer had no room
 * @param settledPercent of the honest payments that were not made to fail
 * @param jammingHtlcs held by an attack at the end
 * @param hubCpuMsPerForward of all that the hub's processes did while these payments were under way, by settled payment
 * @param hubCpuMsPerForwardBy the same by what it was spent on; empty where the system does not tell
 * @param databaseCpuMsPerForward of a PostgreSQL that was started for the flood; else 0
 * @param signerCpuMsPerForward of its validating signer, whose database counts above; 0 without one
 * @param cryptoFloorMs CPU of what no hub can do without for a forward, the mean of a sample in each second
 * @param htlcsPerCommitment signatures of HTLCs in each commitment_signed of the hub's
 * @param commitmentsPerForward commitment_signed of the hub's for each settled payment
 * @param verifiedPerForward signatures of HTLCs that the hub was sent for each settled payment
 * @param journal what the hub wrote to it for each settled payment
 * @param getInfoMaxMs the longest that the API took for GetInfo, asked each second
 * @param conserved whether every millisatoshi is where it should be
 * @param wrong the first few things that must not be
 * @param settings all of them, by their names
 */
public record FloodReport(long settled, long failed, long failedAsExpected, long refused, long unsent,
        double settledPercent, int jammingHtlcs,
        double elapsedSeconds, double forwardsPerSecond, double p50Ms, double p90Ms, double p99Ms, double maxMs,
        double hubCpuMsPerForward, Map<String, Double> hubCpuMsPerForwardBy, double databaseCpuMsPerForward,
        double signerCpuMsPerForward,
        double peersCpuMsPerForward, double cryptoFloorMs, double htlcsPerCommitment, double commitmentsPerForward,
        double verifiedPerForward, Journal journal, Memory memory, double getInfoMaxMs, boolean conserved,
        List<String> wrong, List<Second> seconds, List<Minute> minutes, List<Latency> latencies,
        Map<String, Object> settings) {
    /** Enough for chance not to matter. */
    private static final int MANY = 100_000;
    private static final int PERCENT = 100;

    /** Of all the hub's processes, at the end. @param gcMs in which garbage was collected since they began */
    public record Memory(long heapBytes, long rssBytes, long diskBytes, long gcMs) {
    }

    /** @param bytes of the events alone, without what the database adds */
    public record Journal(double transactions, double events, double bytes) {
    }

    /** One second of it. */
    public record Second(long settled, long failed) {
    }

    /**
     * One full minute of it.
     *
     * @param hubCpuMs of the hub's processes, for all that settled
     * @param cryptoFloorMs for one forward, measured meanwhile
     */
    public record Minute(long settled, double hubCpuMs, double cryptoFloorMs, long heapBytes, long diskBytes) {
        /** The hub's CPU for each payment, as a multiple of what no hub can do without. */
        double floors() {
            return hubCpuMs / cryptoFloorMs / Math.max(1, settled);
        }
    }

    /** So many percent of the settled payments took no longer. */
    public record Latency(double percent, double ms) {
    }

    /** Whether every payment ended as it should, and nothing is missing. */
    public boolean held() {
        return conserved && wrong.isEmpty();
    }

    /**
     * By what part the last {@value #MANY} payments cost more than the first ones, each as a multiple of the floor
     * beside them; empty where the flood was too short to tell.
     */
    public OptionalDouble dearer() {
        return minutes.stream().mapToLong(Minute::settled).sum() < 2 * MANY ? OptionalDouble.empty()
                : OptionalDouble.of(floorsOfFirst(minutes.reversed()) / floorsOfFirst(minutes) - 1);
    }

    private static double floorsOfFirst(List<Minute> minutes) {
        long payments = 0;
        double floors = 0;
        for (Minute minute : minutes) {
            payments += minute.settled;
            floors += minute.hubCpuMs / minute.cryptoFloorMs;
            if (payments >= MANY) {
                break;
            }
        }
        return floors / payments;
    }

    /** In one sentence. */
    public String verdict() {
        return held() ? "Every payment ended as it should, and every millisatoshi is where it belongs."
                : "Something went wrong: " + String.join("; ", wrong);
    }

    /** For people. */
    public String text() {
        return String.format(Locale.ROOT, """
                settled       %,d in %.1f s: %.0f a second
                failed        %,d, of them %,d as expected, %,d refused; %,d not sent
                latency       p50 %.0f ms, p90 %.0f ms, p99 %.0f ms, most %.0f ms
                hub's CPU     %.2f ms each; its cryptography cannot take less than %.2f ms; the peers' %.2f ms
                """, settled, elapsedSeconds, forwardsPerSecond, failed, failedAsExpected, refused, unsent, p50Ms,
                p90Ms, p99Ms, maxMs, hubCpuMsPerForward, cryptoFloorMs, peersCpuMsPerForward)
                + split()
                + (jammingHtlcs == 0 ? "" : String.format(Locale.ROOT,
                        "jamming       %,d HTLCs were held; %.1f %% of the honest payments settled%n", jammingHtlcs,
                        settledPercent))
                + (signerCpuMsPerForward == 0 ? ""
                        : String.format(Locale.ROOT, "signer        %.2f ms of CPU each%n", signerCpuMsPerForward))
                + (databaseCpuMsPerForward == 0 ? ""
                        : String.format(Locale.ROOT, "PostgreSQL    %.2f ms of CPU each%n", databaseCpuMsPerForward))
                + String.format(Locale.ROOT, """
                signing       %.1f HTLCs in each commitment_signed, %.2f of them for each payment
                verifying     %.1f signatures of HTLCs for each payment
                journal       %.2f events with %.0f bytes in %.2f transactions for each payment
                API           GetInfo took %.0f ms at most
                memory        %d MB of heap, %d MB in all, %d ms in pauses for garbage; %d MB on disk
                """, htlcsPerCommitment, commitmentsPerForward, verifiedPerForward, journal.events,
                journal.bytes, journal.transactions, getInfoMaxMs, memory.heapBytes >> 20, memory.rssBytes >> 20,
                memory.gcMs, memory.diskBytes >> 20)
                + (dearer().isEmpty() ? "" : String.format(Locale.ROOT,
                        "over time     the last %,d payments cost %.1f %% more than the first%n", MANY,
                        dearer().getAsDouble() * PERCENT))
                + verdict() + "\n";
    }

    private String split() {
        StringBuilder text = new StringBuilder();
        hubCpuMsPerForwardBy.forEach((what, ms) ->
                text.append(String.format(Locale.ROOT, "              %.2f %s%n", ms, what)));
        return text.toString();
    }
}
