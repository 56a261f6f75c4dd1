package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;

/**
 * Requires that all processes of a node use one login. PostgreSQL lets an ordinary role see and end only its own
 * sessions, and a process has to end the transaction of a frozen one before it can take over its channels. Two
 * superusers can do that to each other, and may differ.
 */
public final class SameLogin {
    private SameLogin() {
    }

    /**
     * Of two processes that start at once at least one sees the other, since each is connected before it asks.
     *
     * @throws IllegalStateException when a process with another login is connected to this database
     */
    public static void require(DataSource dataSource) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            List<String> others = Dialect.of(connection).otherLogins(connection);
            if (!others.isEmpty()) {
                throw new IllegalStateException("another process of this node uses the database with another login ("
                        + String.join(", ", others) + "), so neither could take over if the other froze: give all "
                        + "processes the same hub.journal.user, and stop them all to change it");
            }
        }
    }
}
