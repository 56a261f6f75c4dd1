package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.Set;
import javax.sql.DataSource;

/**
 * Whether the database keeps its contract: a confirmed commit is never lost (ops/guide/postgresql.md). A node that
 * forgets a revocation it has sent can lose a channel's money. {@link DurabilityMonitor} asks while the node runs.
 */
public final class Durability {
    /** A way in which a confirmed commit can be lost. The names are label values of a metric, and stay. */
    public enum Risk {
        FSYNC("PostgreSQL runs with fsync = off, so a power failure can lose commits.", "Set it to on."),
        FULL_PAGE_WRITES("PostgreSQL runs with full_page_writes = off, so a power failure can corrupt it.",
                "Set it to on."),
        SYNCHRONOUS_COMMIT("PostgreSQL confirms commits before they are flushed, although the hub sets "
                + "synchronous_commit on its connections.", "Use no pooler, or one in session mode."),
        STANDBY("PostgreSQL has an asynchronous standby, so a failover can lose commits.",
                "Make commits wait for it (synchronous_standby_names), or never promote it."),
        EMBEDDED("H2, the embedded database, survives a crash of this process but is NOT safe against a loss of "
                + "power, which can cost a channel's whole balance.", "Use PostgreSQL for real money.");

        private final String problem;
        private final String remedy;

        Risk(String problem, String remedy) {
            this.problem = problem;
            this.remedy = remedy;
        }

        /** One sentence for the operator. */
        public String problem() {
            return problem;
        }

        public String remedy() {
            return remedy;
        }
    }

    private Durability() {
    }

    /** Empty when commits are durable. A standby that is not connected at the moment cannot be seen. */
    public static Set<Risk> risks(DataSource dataSource) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            Set<Risk> found = EnumSet.noneOf(Risk.class);
            for (Risk risk : Risk.values()) {
                if (Dialect.of(connection).has(risk, connection)) {
                    found.add(risk);
                }
            }
            return found;
        }
    }
}
