package lnhub.actors.directory;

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

    static MemberLoad now(int connections, ProcessorUse use) {
        MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        return new MemberLoad(connections, use.processors(), heap.getUsed(), heap.getMax(), CountedJournal.lagMs());
    }
}
