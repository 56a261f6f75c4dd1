package lnhub.persistence.tables;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import lnhub.persistence.journal.TestDatabase;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MacaroonKeysTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void anIdThatIsUsedAgainHasAnotherKey(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables);
            MacaroonKeys keys = new MacaroonKeys(tables);
            assertThat(keys.inUse()).isEmpty();
            assertThat(keys.delete(7)).isFalse();
            keys.use(7);
            keys.use(7);
            keys.use(-1);
            assertThat(keys.inUse()).isEqualTo(Map.of(7L, 0, -1L, 0));
            assertThat(keys.delete(7)).isTrue();
            assertThat(keys.delete(7)).isFalse();
            assertThat(keys.inUse()).isEqualTo(Map.of(-1L, 0));
            keys.use(7);
            assertThat(keys.inUse()).isEqualTo(Map.of(7L, 1, -1L, 0));
            keys.raise(0, 5);
            keys.raise(0, 9);
            keys.raise(0, 6);
            assertThat(keys.inUse()).containsEntry(0L, 9);
        }
    }
}
