package lnhub.persistence.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.RevokedHtlcs;
import lnhub.persistence.tables.RevokedTraffic;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Somebody keeps one table locked, as VACUUM FULL or REINDEX do. The hub gives up waiting, and connects anew. */
@Tag("proof")
@Timeout(120)
class AbandonedConnectionsTest {
    private static final Duration NOTICED_WITHIN = Duration.ofSeconds(5);

    /** Else they use up all that the server allows, and nobody can ask it who goes on, or start. */
    @Test
    void thoseThatWereGivenUpDoNotWaitOnInTheServer(@TempDir Path folder) throws Exception {
        try (HikariDataSource tables = TestDatabase.fresh(Dialect.POSTGRESQL, folder).dataSource();
                Connection operator = tables.getConnection(); Statement statement = operator.createStatement()) {
            Schema.migrate(tables);
            operator.setAutoCommit(false);
            statement.execute("SET LOCAL idle_in_transaction_session_timeout = 0");
            statement.execute("LOCK TABLE revoked_htlcs IN SHARE MODE");
            RevokedHtlcs revoked = new RevokedHtlcs(tables);
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThatThrownBy(() -> revoked.store(Bytes32.ZEROES, 0, new RevokedTraffic(1).next(1)))
                        .isInstanceOf(SQLException.class);
            }
            long since = System.nanoTime();
            while (waiting(statement) > 0 && System.nanoTime() - since < NOTICED_WITHIN.toNanos()) {
                LockSupport.parkNanos(50_000_000);
            }
            assertThat(waiting(statement)).isZero();
        }
    }

    private static int waiting(Statement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery("SELECT count(*) FROM pg_locks WHERE NOT granted AND database = "
                + "(SELECT oid FROM pg_database WHERE datname = current_database())")) {
            row.next();
            return row.getInt(1);
        }
    }
}
