package lnhub.persistence.kryo;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * The committed cluster version, as far as this process knows it. It decides in which format records and messages are
 * written, and it only rises.
 */
public final class ClusterVersion {
    private final AtomicInteger committed;

    public ClusterVersion(int committed) {
        this.committed = new AtomicInteger(committed);
    }

    /** For whoever writes nothing that another release reads. */
    public static ClusterVersion latest() {
        return new ClusterVersion(Integer.MAX_VALUE);
    }

    /** Whether every process that can run on the database has that capability. */
    public boolean allows(Capability capability) {
        return allows(capability.clusterVersion());
    }

    /** Whether what came with that cluster version may be stored and sent. */
    boolean allows(int version) {
        return committed.get() >= version;
    }

    /** The database says so, or something was read that only a process writes which knows of the commit. */
    public void committed(int version) {
        if (!allows(version)) {
            committed.accumulateAndGet(version, Math::max);
        }
    }
}
