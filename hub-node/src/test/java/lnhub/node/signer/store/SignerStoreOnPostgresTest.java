package lnhub.node.signer.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The signer's store on PostgreSQL, whose commits by default do not wait for the disk here. */
@Tag("ci")
class SignerStoreOnPostgresTest extends SignerStoreContract {
    private static EmbeddedPostgres postgres;

    @BeforeAll
    static void start() throws IOException {
        postgres = EmbeddedPostgres.builder().setServerConfig("synchronous_commit", "off").start();
    }

    @AfterAll
    static void stop() throws IOException {
        postgres.close();
    }

    @Override
    Database emptyDatabase() throws SQLException {
        Database empty =
                new Database("jdbc:postgresql://127.0.0.1:" + postgres.getPort() + "/postgres", "postgres", "");
        try (Session session = new Session(empty)) {
            session.update("DROP TABLE IF EXISTS signer_lease, signer_log, signer_revoked_htlcs");
            session.commit();
        }
        return empty;
    }

    @Test
    void commitsWaitForTheDisk() throws SQLException {
        try (Session session = new Session(database)) {
            assertThat(session.query(row -> row.getString(1), "SHOW synchronous_commit")).containsExactly("on");
        }
    }

    @Test
    void aHolderThatFrozeInATransactionBlocksNobodyAndNeverCommitsIt() throws SQLException {
        Lease frozen = new Lease(nanos::get);
        assertThat(open(frozen).tryAcquire()).isTrue();
        try (Session session = new Session(database)) {
            session.update("UPDATE signer_lease SET version = version + 1");
            session.update("INSERT INTO signer_log VALUES (2, 'no record')");
            session.update("INSERT INTO signer_revoked_htlcs VALUES ('', 0, 0, '')");

            SignerStore next = takeOver(open());

            assertThatThrownBy(() -> frozen.commit(session)).isInstanceOf(SQLException.class);
            assertThat(next.load()).isEmpty();
        }
    }

    @Test
    void theDatabaseIsNamedWithoutItsPassword() {
        assertThat(new Database("jdbc:postgresql://db/signer?password=secret", "me", "secret"))
                .hasToString("jdbc:postgresql://db/signer");
    }
}
