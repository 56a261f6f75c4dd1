package lnhub.persistence.tables;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.journal.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class SameLoginTest {
    @Test
    void anotherLoginIsRefusedUnlessBothAreSuperusers(@TempDir Path folder) throws SQLException {
        String url = TestDatabase.fresh(Dialect.POSTGRESQL, folder).config()
                .getString("akka-persistence-jdbc.shared-databases.slick.db.url").split("[?]")[0];
        try (Connection operator = DriverManager.getConnection(url, "postgres", "");
                Statement statement = operator.createStatement()) {
            statement.execute("CREATE ROLE hubs; CREATE ROLE hub_a LOGIN IN ROLE hubs; "
                    + "CREATE ROLE hub_b LOGIN IN ROLE hubs");
            try (HikariDataSource _ = login(url, "hub_a"); HikariDataSource second = login(url, "hub_a")) {
                assertThatCode(() -> SameLogin.require(second)).as("beside its like and an operator's session")
                        .doesNotThrowAnyException();
                try (HikariDataSource other = login(url, "hub_b")) {
                    assertThatThrownBy(() -> SameLogin.require(other)).hasMessageContaining("another login (hub_a)");
                    statement.execute("ALTER ROLE hub_b SUPERUSER");
                    assertThatThrownBy(() -> SameLogin.require(other)).hasMessageContaining("another login (hub_a)");
                    statement.execute("ALTER ROLE hub_a SUPERUSER");
                    assertThatCode(() -> SameLogin.require(other)).doesNotThrowAnyException();
                }
            }
        }
    }

    private static HikariDataSource login(String url, String user) {
        return JournalConfig.dataSource(JournalConfig.postgres(url, user, ""), 1);
    }
}
