package lnhub.persistence.tables;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The release before goes on with its own statements on the tables that a newer one has migrated. */
class MigrationsOnlyAddTest {
    private static final Pattern ADDS = Pattern.compile("CREATE (TABLE|INDEX|SEQUENCE) .*|INSERT INTO .*"
            + "|ALTER TABLE \\S+ ADD COLUMN (?!.*(, ?(ADD|ALTER|DROP)|UNIQUE|CHECK|REFERENCES|PRIMARY))"
            + "((?!.*NOT NULL).*|.* DEFAULT .*)");
    /** Each drops a column that no statement of the previous release names. */
    private static final List<String> DROPS_OF_UNUSED_COLUMNS =
            List.of("ALTER TABLE fee_peer DROP COLUMN IF EXISTS refused_msat");

    private static boolean onlyAdds(String sql) {
        String plain = sql.replaceAll("--.*", "").replaceAll("\\s+", " ").strip().toUpperCase(Locale.ROOT);
        return plain.isEmpty() || ADDS.matcher(plain).matches();
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void everyMigrationSinceThereIsAClusterVersion(Dialect dialect) {
        List<String> all = Release.OWN.migrations();
        assertThat(all.subList(all.indexOf("026-cluster-version.sql"), all.size()))
                .flatMap(name -> Schema.statements(dialect, name))
                .filteredOn(sql -> !DROPS_OF_UNUSED_COLUMNS.contains(sql.replaceAll("--.*", "").strip())).isNotEmpty()
                .allMatch(MigrationsOnlyAddTest::onlyAdds, "adds a table, an index, rows, or an optional column");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | CREATE TABLE IF NOT EXISTS a (id INTEGER PRIMARY KEY)
            true  | CREATE INDEX IF NOT EXISTS i ON a (b)
            true  | ALTER TABLE a ADD COLUMN IF NOT EXISTS b INTEGER
            true  | ALTER TABLE a ADD COLUMN b INTEGER DEFAULT 0 NOT NULL
            false | ALTER TABLE a ADD COLUMN b INTEGER NOT NULL
            false | ALTER TABLE a ADD COLUMN b INTEGER DEFAULT 0 UNIQUE
            false | ALTER TABLE a ADD COLUMN b INTEGER, DROP COLUMN c
            false | ALTER TABLE a RENAME COLUMN b TO c
            false | ALTER TABLE a ALTER COLUMN b SET DATA TYPE BIGINT
            false | CREATE UNIQUE INDEX i ON a (b)
            false | UPDATE a SET b = b * 1000
            false | DROP TABLE a
            """)
    void whatCountsAsAdding(boolean adds, String sql) {
        assertThat(onlyAdds(sql)).isEqualTo(adds);
    }
}
