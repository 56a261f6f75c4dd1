package lnhub.node.membership;

import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import javax.sql.DataSource;
import lnhub.actors.api.Refused;
import lnhub.actors.directory.NodeMember;
import lnhub.ops.api.Upgrades;
import lnhub.persistence.kryo.Capability;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.persistence.tables.ClusterVersions;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Release;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What this process knows of the cluster version, and of the releases that the others run. */
public final class VersionWatch implements Upgrades {
    private static final Logger LOG = LoggerFactory.getLogger(VersionWatch.class);

    private final ClusterVersions tables;
    private final ClusterVersion version;
    private volatile ClusterVersions.Status last;

    public VersionWatch(DataSource dataSource) throws SQLException {
        this.tables = new ClusterVersions(dataSource);
        this.last = tables.status();
        this.version = new ClusterVersion(last.committed());
        if (last.committed() < Release.OWN.clusterVersion()) {
            LOG.info("this release has cluster version {}, and writes the formats of {} until its own is committed",
                    Release.OWN.clusterVersion(), last.committed());
        }
    }

    /** For the serializer. */
    public ClusterVersion version() {
        return version;
    }

    /** With each heartbeat, and on its connection, which waits for no other query. */
    void look(Processes processes) throws SQLException {
        note(processes.versions());
    }

    private synchronized void note(ClusterVersions.Status now) {
        // A heartbeat's answer may be from before a commit whose own answer came first.
        if (now.committed() < last.committed()) {
            return;
        }
        if (now.committed() > last.committed()) {
            LOG.info("cluster version {} is committed: older releases cannot start any more", now.committed());
        }
        last = now;
        version.committed(now.committed());
    }

    @Override
    public int committed() {
        return last.committed();
    }

    @Override
    public boolean allowsMacaroonRotation() {
        return version.allows(Capability.MACAROON_ROTATION);
    }

    /** Of two rows with one address the earlier is a dead process's. One that is alone is listed without address. */
    @Override
    public Optional<Running> running(NodeMember member) {
        return last.processes().reversed().stream()
                .filter(row -> row.address().isEmpty() || row.address().endsWith("@" + member.address()))
                .findFirst().map(row -> new Running(row.build(), row.clusterVersion()));
    }

    /** Blocks. */
    public Commit commitNow() throws SQLException {
        int previous = tables.commit();
        note(tables.status());
        return new Commit(previous, committed());
    }

    @Override
    public CompletionStage<Commit> commit() {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return commitNow();
            } catch (IllegalStateException mixed) {
                throw new Refused(Refused.Code.FAILED_PRECONDITION, mixed.getMessage());
            } catch (SQLException away) {
                LOG.warn("the cluster version may not be committed: {}", away.toString());
                throw new Refused(Refused.Code.DEADLINE_EXCEEDED, "the database does not answer; repeat the command");
            }
        }, Thread::startVirtualThread);
    }
}
