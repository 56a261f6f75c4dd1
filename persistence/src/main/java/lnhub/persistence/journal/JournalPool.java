package lnhub.persistence.journal;

import java.sql.Connection;
import java.sql.SQLException;
import scala.concurrent.Future;
import scala.util.Failure;
import slick.dbio.DBIOAction;
import slick.jdbc.JdbcBackend;
import slick.jdbc.SimpleJdbcAction;

/** Plain JDBC on the journal's own connections and threads. */
final class JournalPool {
    interface Question<T> {
        T ask(Connection connection) throws SQLException;
    }

    private JournalPool() {
    }

    /** Java does not know Scala's variance. */
    @SuppressWarnings({"unchecked", "rawtypes"})
    static <T> Future<T> ask(JdbcBackend.DatabaseDef database, Question<T> question) {
        return database.run((DBIOAction) new SimpleJdbcAction<T>(session -> {
            try {
                return question.ask(session.connection());
            } catch (SQLException failed) {
                // Throws it as it is, as the library's own statements do.
                return new Failure<T>(failed).get();
            }
        }));
    }
}
