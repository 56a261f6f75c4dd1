package lnhub.persistence.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import lnhub.persistence.tables.Dialect;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where transactions keep the view with which they began, one that was frozen would not see its successor's fence. */
class IsolationLevelTest {
    @Test
    void anOperatorsDefaultDoesNotHideWhatOthersHaveCommitted(@TempDir Path folder) throws SQLException {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        try (HikariDataSource pool = database.dataSource(); Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("ALTER DATABASE " + connection.getCatalog()
                    + " SET default_transaction_isolation = 'repeatable read'");
        }
        try (HikariDataSource pool = database.dataSource(); Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            ResultSet level = statement.executeQuery("SHOW transaction_isolation");
            level.next();
            assertThat(level.getString(1)).isEqualTo("read committed");
        }
    }
}
