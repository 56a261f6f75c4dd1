package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;

/**
 * The cluster version that the database is committed to, and those of the processes that run on it. No process is
 * listed whose release is older than the committed version: a start and a commit take turns.
 */
public final class ClusterVersions {
    /** Stands for the databases of releases that had no cluster version. */
    static final int NONE = 0;
    private static final int FIRST_SCHEMA = Release.OWN.migrations().indexOf("026-cluster-version.sql") + 1;

    private final DataSource dataSource;

    /** @param processes in the order in which they started */
    public record Status(int committed, List<Running> processes) {
    }

    /** @param address as in {@link Processes.Row} */
    public record Running(String address, int clusterVersion, String build) {
    }

    public ClusterVersions(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    public Status status() throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            return status(connection);
        }
    }

    private static Status status(Connection connection) throws SQLException {
        return new Status(committed(connection), Sql.query(connection,
                "SELECT address, cluster_version, build FROM hub_process ORDER BY started_at, id",
                row -> new Running(row.getString(1), row.getInt(2), row.getString(3))));
    }

    /**
     * Commits the version that all processes have. Safe to repeat.
     *
     * @return the committed version before
     * @throws IllegalStateException when processes of two releases run
     */
    public int commit() throws SQLException {
        return Sql.transaction(dataSource, connection -> {
            Processes.holdStarts(connection);
            Status now = status(connection);
            int newest = now.processes.stream().mapToInt(Running::clusterVersion).max().orElse(now.committed);
            List<String> older = now.processes.stream().filter(process -> process.clusterVersion < newest)
                    .map(Running::address).toList();
            if (!older.isEmpty()) {
                throw new IllegalStateException("cluster version " + newest + " cannot be committed while an older"
                        + " release runs at " + String.join(", ", older) + ": upgrade or stop every such process");
            }
            raise(connection, newest);
            return now.committed;
        });
    }

    static void raise(Connection connection, int version) throws SQLException {
        Sql.update(connection, "UPDATE hub_cluster SET version = ? WHERE version < ?", version, version);
    }

    /**
     * @param schema the version of the tables
     * @return the committed version, or {@link #NONE}
     * @throws IllegalStateException when the release is older than that
     */
    static int admit(Connection connection, int schema, Release release) throws SQLException {
        int committed = schema < FIRST_SCHEMA ? NONE : committed(connection);
        if (committed > release.clusterVersion()) {
            throw new IllegalStateException("the database is committed to cluster version " + committed
                    + ", and this release has only " + release.clusterVersion() + ": run the newer release");
        }
        return committed;
    }

    private static int committed(Connection connection) throws SQLException {
        return Sql.query(connection, "SELECT version FROM hub_cluster", row -> row.getInt(1)).getFirst();
    }
}
