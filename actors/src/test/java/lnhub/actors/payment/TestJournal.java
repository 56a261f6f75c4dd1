package lnhub.actors.payment;

import akka.dispatch.Futures;
import akka.persistence.AtomicWrite;
import akka.persistence.journal.inmem.InmemJournal;
import com.typesafe.config.Config;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import scala.collection.immutable.Seq;
import scala.concurrent.Future;
import scala.runtime.BoxedUnit;
import scala.util.Try;

/** The journal in memory. It counts what it writes, and takes only the next number, or none when it is told to. */
public final class TestJournal extends InmemJournal {
    private static final Map<String, Integer> EVENTS = new ConcurrentHashMap<>();
    private static final Set<String> BROKEN = ConcurrentHashMap.newKeySet();
    private static final Set<String> UNANSWERED = ConcurrentHashMap.newKeySet();

    public TestJournal(Config config) {
        super(config);
    }

    public static int events(String persistenceId) {
        return EVENTS.getOrDefault(persistenceId, 0);
    }

    /** From now on no event of this id is written: as if another writer had been first. */
    public static void breakFor(String persistenceId) {
        BROKEN.add(persistenceId);
    }

    public static void repairFor(String persistenceId) {
        BROKEN.remove(persistenceId);
    }

    /** The next write of this id is done, and its answer gets lost. */
    static void loseNextAnswerFor(String persistenceId) {
        UNANSWERED.add(persistenceId);
    }

    @Override
    public Future<Seq<Try<BoxedUnit>>> asyncWriteMessages(Seq<AtomicWrite> writes) {
        for (int i = 0; i < writes.size(); i++) {
            AtomicWrite write = writes.apply(i);
            if (BROKEN.contains(write.persistenceId())) {
                return Futures.failed(new IllegalStateException("told to fail for " + write.persistenceId()));
            }
            if (write.lowestSequenceNr() != highestSequenceNr(write.persistenceId()) + 1) {
                return Futures.failed(new IllegalStateException("another has written " + write.persistenceId()));
            }
            EVENTS.merge(write.persistenceId(), write.payload().size(), Integer::sum);
        }
        Future<Seq<Try<BoxedUnit>>> done = super.asyncWriteMessages(writes);
        boolean lost = writes.nonEmpty() && UNANSWERED.remove(writes.head().persistenceId());
        return lost ? Futures.failed(new IllegalStateException("no answer")) : done;
    }
}
