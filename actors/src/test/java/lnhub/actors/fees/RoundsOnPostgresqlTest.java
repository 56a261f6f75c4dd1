package lnhub.actors.fees;

import lnhub.persistence.tables.Dialect;
import org.junit.jupiter.api.Tag;

/** The same cases on the database of a cluster. */
@Tag("ci")
class RoundsOnPostgresqlTest extends RoundsTest {
    @Override
    Dialect dialect() {
        return Dialect.POSTGRESQL;
    }
}
