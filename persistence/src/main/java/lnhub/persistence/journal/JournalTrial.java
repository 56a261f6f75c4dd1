package lnhub.persistence.journal;

import akka.actor.ActorSystem;
import akka.persistence.jdbc.db.SlickExtension;
import akka.persistence.jdbc.db.SlickExtensionImpl;
import java.time.Duration;
import scala.concurrent.Future;
import slick.jdbc.JdbcBackend;

/** Whether the journal gets connections. A heartbeat does not tell: it has its own, which may have been the last. */
public final class JournalTrial {
    private final JdbcBackend.DatabaseDef database;
    private Future<Boolean> asked;
    private volatile long answeredNanos = System.nanoTime();
    private volatile boolean passed;

    public JournalTrial(ActorSystem system) {
        this.database = ((SlickExtensionImpl) SlickExtension.get(system))
                .database(system.settings().config().getConfig("jdbc-journal")).database();
    }

    public boolean isPassed() {
        return passed;
    }

    /** To be asked with each heartbeat. Does not block. */
    public synchronized Duration silent() {
        if (asked == null || asked.isCompleted()) {
            asked = JournalPool.ask(database, connection -> {
                answeredNanos = System.nanoTime();
                passed = true;
                return true;
            });
        }
        return Duration.ofNanos(System.nanoTime() - answeredNanos);
    }
}
