package lnhub.actors.directory;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import lnhub.persistence.journal.CountedJournal;

/**
 * How much a process has to do.
 *
 * @param processors that it keeps busy, 0.5 being half of one
 * @param journalLagMs how long its last write to the journal took, or the database has not answered so far
 */
public record MemberLoad(int connections, double processors, long heapUsedBytes, long heapMaxBytes, long journalLagMs)
        implements QueryResult {

    static MemberLoad now(int connections) {
        MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        double share = ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                ? Math.max(0, system.getProcessCpuLoad()) : 0;
        return new MemberLoad(connections, share * Runtime.getRuntime().availableProcessors(), heap.getUsed(),
                heap.getMax(), CountedJournal.lagMs());
    }
}
