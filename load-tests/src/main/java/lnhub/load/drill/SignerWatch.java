package lnhub.load.drill;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import lnhub.load.flood.HubUnderTest;
import lnhub.load.report.DrillReport;
import lnhub.node.sandbox.processes.SignerProcesses;
import lnhub.protocol.signer.SignerStatus;

/** What a drill sees of the signer. Each of its processes counts refusals for itself, and forgets them when it ends. */
final class SignerWatch {
    private static final int MOST_FAULTS = 10;

    private final SignerProcesses signer;
    private final Map<Long, Long> refusalsByPid = new HashMap<>();
    private final Set<String> faults = new LinkedHashSet<>();
    private final List<Double> gapsMs = new ArrayList<>();
    private boolean stopped;

    SignerWatch(SignerProcesses signer) {
        this.signer = signer;
    }

    boolean answers() {
        return signer.status().isPresent();
    }

    /** To be called again and again. @return how many processes had ended, and are started again */
    int supervise() throws IOException {
        signer.active().ifPresent(process -> signer.status().ifPresent(status -> note(process.pid(), status)));
        return signer.supervise();
    }

    private void note(long pid, SignerStatus status) {
        refusalsByPid.merge(pid, status.refusals().values().stream().mapToLong(Long::longValue).sum(), Math::max);
        stopped |= status.stopped().isPresent();
        if (faults.size() < MOST_FAULTS) {
            faults.addAll(HubUnderTest.faults(status));
        }
    }

    void addGap(Duration gap) {
        gapsMs.add((double) gap.toMillis());
    }

    /** The first few refusals, and why it has stopped. */
    List<String> faults() {
        return List.copyOf(faults);
    }

    DrillReport.Signer report() {
        return new DrillReport.Signer(List.copyOf(gapsMs),
                refusalsByPid.values().stream().mapToLong(Long::longValue).sum(), stopped);
    }
}
