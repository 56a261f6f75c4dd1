package lnhub.persistence.journal;

import akka.actor.setup.Setup;
import java.sql.Connection;
import java.sql.SQLException;

/** Given to an actor system: its entities are read from no database but the one that the process has worked with. */
public final class LatestDatabase extends Setup {
    private final Check check;

    /** Asked for each entity that is read. */
    public interface Check {
        boolean isLatest(Connection connection) throws SQLException;
    }

    public LatestDatabase(Check check) {
        this.check = check;
    }

    void require(Connection connection) {
        try {
            if (!check.isLatest(connection)) {
                throw new IllegalStateException("nothing is read from a database that is an older one");
            }
        } catch (SQLException away) {
            throw new IllegalStateException("the database does not say whether it is the latest one", away);
        }
    }
}
