package lnhub.persistence.journal;

import akka.actor.ActorSystem;
import akka.persistence.jdbc.db.SlickExtension;
import akka.persistence.jdbc.db.SlickExtensionImpl;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.Future;
import slick.jdbc.JdbcBackend;

/** Whether the journal gets connections. A heartbeat does not tell: it has its own, which may have been the last. */
public final class JournalTrial implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JournalTrial.class);

    private final JdbcBackend.DatabaseDef database;
    private Future<Boolean> asked;
    private volatile long answeredNanos = System.nanoTime();
    private volatile boolean passed;
    private boolean ended;
    private boolean said;

    public JournalTrial(ActorSystem system) {
        this.database = ((SlickExtensionImpl) SlickExtension.get(system))
                .database(system.settings().config().getConfig("jdbc-journal")).database();
        silent();
    }

    /** The lag is the JVM's, where other nodes may go on. */
    @Override
    public synchronized void close() {
        ended = true;
        CountedJournal.answered(this);
    }

    public boolean isPassed() {
        return passed;
    }

    /** To be asked with each heartbeat. Does not block. */
    public synchronized Duration silent() {
        if (!ended && (asked == null || asked.isCompleted())) {
            if (asked != null && !passed && !said) {
                said = true;
                LOG.warn("this process can read no channel until its journal gets a connection: {}",
                        asked.value().get().failed().get().getMessage());
            }
            // Channels that cannot be read write nothing that could lag.
            CountedJournal.asked(this);
            asked = JournalPool.ask(database, connection -> {
                CountedJournal.answered(this);
                answeredNanos = System.nanoTime();
                passed = true;
                return true;
            });
        }
        return Duration.ofNanos(System.nanoTime() - answeredNanos);
    }
}
