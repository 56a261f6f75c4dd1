package lnhub.persistence.journal;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.SpawnProtocol;
import akka.persistence.jdbc.db.SlickExtension;
import akka.persistence.jdbc.db.SlickExtensionImpl;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import lnhub.persistence.tables.Dialect;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Akka makes the journal's pool, which has to set up its connections as the pool of the other tables does. */
@Tag("ci")
class SynchronousCommitTest {
    @Test
    void theJournalWaitsForTheFlushWhateverTheDefault(@TempDir Path folder) throws SQLException {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        try (HikariDataSource tables = database.dataSource(); Connection admin = tables.getConnection();
                Statement statement = admin.createStatement()) {
            statement.execute("ALTER DATABASE " + admin.getCatalog() + " SET synchronous_commit = off");
        }
        ActorSystem<SpawnProtocol.Command> process = Tally.system(database.config());
        try (Connection journal = ((SlickExtensionImpl) SlickExtension.get(process)).database(
                process.settings().config().getConfig("jdbc-journal")).database().source().createConnection();
                Statement statement = journal.createStatement();
                ResultSet row = statement.executeQuery("SHOW synchronous_commit")) {
            row.next();
            assertThat(row.getString(1)).isEqualTo("on");
        } finally {
            Tally.stop(process);
        }
    }
}
