package lnhub.load.flood;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import lnhub.load.flood.CpuSplit.Part;
import lnhub.load.peer.Crowd;
import lnhub.load.peer.SyntheticChannel;
import lnhub.load.report.FloodReport;
import lnhub.ops.hubrpc.StatsResponse;

/** What the hub and its peers have spent between two moments. */
final class Spent {
    private static final double NANOS_PER_MS = 1e6;

    private final HubUnderTest hub;
    private final SyntheticChannel.Heard heard;
    private final List<CpuSplit> splits = new ArrayList<>();
    private final Map<Part, Double> hubMsBy = new EnumMap<>(Part.class);
    private StatsResponse before;
    private StatsResponse after;
    private double peersMs;
    private long databaseMs;
    private long signerMs;
    private long commitments;
    private long htlcSignatures;
    private long peersHtlcSignatures;

    /** From now on. */
    Spent(HubUnderTest hub, Crowd crowd) throws IOException {
        this.hub = hub;
        this.heard = crowd.habits().heard();
        for (long pid : hub.pids()) {
            splits.add(CpuSplit.begin(pid));
        }
        before = hub.spent();
        count(-1);
    }

    private void count(int sign) {
        peersMs += sign * ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime()
                / NANOS_PER_MS;
        databaseMs += sign * hub.databaseCpuMs();
        signerMs += sign * hub.signerCpuMs();
        commitments += sign * heard.commitments().sum();
        htlcSignatures += sign * heard.htlcSignatures().sum();
        peersHtlcSignatures += sign * heard.toVerify().sum();
    }

    /** Until now. */
    void end() throws IOException, InterruptedException {
        count(1);
        after = hub.spent();
        for (CpuSplit split : splits) {
            split.end(hub.recording()).forEach((part, ms) -> hubMsBy.merge(part, ms, Double::sum));
        }
    }

    double hubMs() {
        return after.getCpuMs() - before.getCpuMs();
    }

    FloodReport.Journal journalFor(double payments) {
        return new FloodReport.Journal((after.getJournalTransactions() - before.getJournalTransactions()) / payments,
                (after.getJournalEvents() - before.getJournalEvents()) / payments,
                (after.getJournalBytes() - before.getJournalBytes()) / payments);
    }

    Map<Part, Double> hubMsBy() {
        return hubMsBy;
    }

    double databaseMs() {
        return databaseMs;
    }

    double signerMs() {
        return signerMs;
    }

    double peersMs() {
        return peersMs;
    }

    long commitments() {
        return commitments;
    }

    long peersHtlcSignatures() {
        return peersHtlcSignatures;
    }

    long htlcSignatures() {
        return htlcSignatures;
    }
}
