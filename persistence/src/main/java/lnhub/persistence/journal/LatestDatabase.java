package lnhub.persistence.journal;

import akka.actor.setup.Setup;
import java.sql.Connection;
import java.sql.SQLException;
import scala.concurrent.Future;
import slick.jdbc.JdbcBackend;

/**
 * Given to an actor system: its entities are read from no database but the one that the process has worked with, and
 * only while that lists the process. One that was struck off would else read what its successor has written, and could
 * write on behind it.
 */
public final class LatestDatabase extends Setup {
    /** How each refusal begins. */
    public static final String REFUSED = "nothing is read";

    private final Check isLatest;
    private final Check listsProcess;

    /** Asked for each entity that is read, once it is known up to which event, and for each snapshot. */
    public interface Check {
        boolean holds(Connection connection) throws SQLException;
    }

    public LatestDatabase(Check isLatest, Check listsProcess) {
        this.isLatest = isLatest;
        this.listsProcess = listsProcess;
    }

    Future<Object> ifLatest(JdbcBackend.DatabaseDef database, Object answer) {
        return JournalPool.ask(database, connection -> {
            require(connection);
            return answer;
        });
    }

    private void require(Connection connection) {
        try {
            if (!isLatest.holds(connection)) {
                throw new IllegalStateException(REFUSED + " from a database that is an older one");
            }
            if (!listsProcess.holds(connection)) {
                throw new IllegalStateException(REFUSED + " by a process that the others go on without");
            }
        } catch (SQLException away) {
            throw new IllegalStateException("the database does not say whether it is the latest one", away);
        }
    }
}
