package lnhub.actors.rpc;

import akka.actor.Cancellable;
import akka.actor.typed.ActorSystem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import lnhub.actors.StageFailure;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.backup.ChannelBackups.Backups;
import lnhub.actors.news.ChannelNews;
import lnhub.actors.news.Source;
import lnhub.protocol.transactions.OutPoint;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes new backups when a channel has come or gone, one at a time and for all who want them together. Nothing is done
 * while nobody does.
 */
final class BackupFeed {
    private static final Logger LOG = LoggerFactory.getLogger(BackupFeed.class);
    /** Several channels may come at once. */
    private static final Duration GATHER = Duration.ofSeconds(1);
    private static final Duration RETRY = Duration.ofSeconds(5);
    /** After a start channels may take minutes to wake up; after so many failures somebody should know. */
    private static final int PATIENCE = 60;
    /** News get lost with the process that has them, and peers move without any. */
    private static final Duration AT_LEAST_EVERY = Duration.ofMinutes(10);

    private final ActorSystem<?> system;
    private final Source<ChannelNews> news;
    private final Supplier<CompletionStage<Optional<Backups>>> source;
    private final List<Reader> readers = new CopyOnWriteArrayList<>();
    private Runnable unlisten = () -> { };
    /** Whether backups are about to be made. */
    private boolean due;
    private boolean making;
    /** Whether something has changed since the ones that are being made were begun. */
    private boolean again;
    /** How often none could be made since the last ones were. */
    private int failures;
    /** The channels of the last ones. */
    private volatile Set<OutPoint> saved = Set.of();

    /** @param source empty: there is nothing to tell yet */
    BackupFeed(ActorSystem<?> system, Source<ChannelNews> news, Supplier<CompletionStage<Optional<Backups>>> source) {
        this.system = system;
        this.news = news;
        this.source = source;
    }

    Subscription follow(Updates<Backups> updates) {
        Reader reader = new Reader(updates);
        synchronized (this) {
            if (readers.isEmpty()) {
                listen();
            }
            readers.add(reader);
        }
        makeAfter(Duration.ZERO);
        return () -> leave(reader);
    }

    private void listen() {
        Runnable end = news.listen(this::heard);
        Cancellable looking = system.scheduler().scheduleWithFixedDelay(AT_LEAST_EVERY, AT_LEAST_EVERY, this::changed,
                system.executionContext());
        unlisten = () -> {
            end.run();
            looking.cancel();
        };
    }

    private synchronized void leave(Reader reader) {
        if (readers.remove(reader) && readers.isEmpty()) {
            unlisten.run();
        }
    }

    /** Peers come and go all the time. But a channel may wake up with a record of which nobody was told. */
    private void heard(ChannelNews told) {
        if (told instanceof ChannelNews.Splicing) {
            changed(Duration.ZERO); // a quiescent channel waits for it
        } else if (!(told instanceof ChannelNews.Active(OutPoint funding, boolean active) && saved.contains(funding))) {
            changed();
        }
    }

    /** Those that are being made may fail: then the next try is not so soon. */
    void changed() {
        changed(GATHER);
    }

    private synchronized void changed(Duration gather) {
        if (making) {
            again = true;
        } else {
            makeAfter(gather);
        }
    }

    private synchronized void makeAfter(Duration pause) {
        if (!due && !readers.isEmpty()) {
            due = true;
            system.scheduler().scheduleOnce(pause, this::make, system.executionContext());
        }
    }

    private void make() {
        synchronized (this) {
            due = false;
            again = making;
            if (making) {
                return;
            }
            making = true;
        }
        CompletableFuture.completedFuture(source).thenCompose(all -> all.get()).whenComplete((backups, failure) -> {
            try {
                if (failure == null) {
                    backups.ifPresent(made -> saved = Set.copyOf(made.all().channels()));
                    backups.ifPresent(made -> readers.forEach(reader -> reader.tell(made)));
                } else {
                    tell(StageFailure.cause(failure));
                }
            } finally {
                made(failure == null);
            }
        });
    }

    private void tell(Throwable failure) {
        failures++;
        if (failures % PATIENCE == 0) {
            LOG.warn("the latest channels are in no backup: for {} minutes none could be made: {}",
                    RETRY.multipliedBy(failures).toMinutes(), failure.toString());
        } else {
            LOG.debug("no backup of the channels yet: {}", failure.toString());
        }
    }

    private void made(boolean done) {
        boolean next;
        synchronized (this) {
            failures = done ? 0 : failures;
            making = false;
            next = again;
            again = false;
        }
        if (next || !done) {
            makeAfter(done ? GATHER : RETRY);
        }
    }

    /** One of those who want them, at its own pace: what it has not read yet is replaced by what is newer. */
    private static final class Reader {
        private final Updates<Backups> updates;
        private Optional<Backups> next = Optional.empty();
        private Optional<Backups> last = Optional.empty();
        private boolean reading;

        Reader(Updates<Backups> updates) {
            this.updates = updates;
        }

        void tell(Backups backups) {
            synchronized (this) {
                next = Optional.of(backups);
            }
            goOn();
        }

        private void goOn() {
            synchronized (this) {
                if (reading || next.isEmpty() || next.equals(last)) {
                    return;
                }
                reading = true;
                last = next;
            }
            updates.next(last.get());
            updates.whenRead(this::read);
        }

        private void read() {
            synchronized (this) {
                reading = false;
            }
            goOn();
        }
    }
}
