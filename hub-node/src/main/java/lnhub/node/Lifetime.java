package lnhub.node;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a process has opened, and its end: once, for the first reason, last opened first closed. */
final class Lifetime {
    private static final Logger LOG = LoggerFactory.getLogger(HubNode.class);

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final CompletableFuture<Void> terminated = new CompletableFuture<>();
    private final AtomicBoolean stopping = new AtomicBoolean();
    private final CompletableFuture<Optional<Exception>> ending = new CompletableFuture<>();
    private final Runnable fallSilent;
    private final Duration endWithin;
    private volatile boolean forced;
    private volatile Throwable notStarted = stoppedEarly();

    /**
     * @param fallSilent comes before all else when the process has to end
     * @param endWithin  after which it counts as ended, whatever is still being closed
     */
    Lifetime(Runnable fallSilent, Duration endWithin) {
        this.fallSilent = fallSilent;
        this.endWithin = endWithin;
        // Now: when the process has to end the machine may have no thread left.
        Thread.ofPlatform().daemon().name("stop").uncaughtExceptionHandler((_, failed) -> {
            LOG.warn("something did not stop in order", failed);
            terminated.completeExceptionally(failed);
        }).start(() -> end(ending.join()));
    }

    /** @throws IllegalStateException when the node is stopped while it starts: it is to start nothing more */
    synchronized <T extends AutoCloseable> T own(T resource) {
        resources.push(resource);
        if (stopping.get()) {
            throw stoppedEarly();
        }
        return resource;
    }

    private static IllegalStateException stoppedEarly() {
        return new IllegalStateException("the node was stopped while it started; the log says why");
    }

    /** What ends now does so for this reason, and needs no other. Blocks. */
    void startFailed(Throwable why) {
        if (!stopping.get()) {
            notStarted = why;
        }
        stop(Optional.empty());
        closeAll();
    }

    /** Not what a start runs into once it is being stopped. */
    Throwable whyNotStarted() {
        return notStarted;
    }

    /** Only the first reason counts: whatever stops, the actors stop too. */
    void stop(Optional<Exception> why) {
        if (!stopping.compareAndSet(false, true)) {
            return;
        }
        forced = why.isPresent();
        why.ifPresent(reason -> LOG.error("the process ends: {}", reason.getMessage()));
        // By itself: the log leaves out what follows from an outage of the database.
        why.map(Exception::getCause).ifPresent(cause -> LOG.error("its cause", cause));
        ending.complete(why);
        // On the thread of all timeouts, which is there since the start.
        terminated.exceptionally(_ -> null).orTimeout(endWithin.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(_ -> giveUp());
    }

    private Void giveUp() {
        String late = "The node has not stopped within " + endWithin.toSeconds() + " s";
        LOG.error("{}: it is left to recover from its journal", late);
        terminated.completeExceptionally(new IllegalStateException(late));
        return null;
    }

    private void end(Optional<Exception> why) {
        if (why.isPresent()) {
            fallSilent.run();
        }
        Exception failed = closeAll();
        why.or(() -> Optional.ofNullable(failed))
                .ifPresentOrElse(terminated::completeExceptionally, () -> terminated.complete(null));
    }

    /** Every one, whatever the others say. */
    private synchronized Exception closeAll() {
        Exception first = null;
        while (!resources.isEmpty()) {
            try {
                resources.pop().close();
            } catch (Exception failed) {
                LOG.warn("something did not stop in order", failed);
                first = first == null ? failed : first;
            }
        }
        return first;
    }

    boolean isStopping() {
        return stopping.get();
    }

    /** Others may have taken this one's place already: it waits for nobody to do so. */
    boolean isForcedToEnd() {
        return forced;
    }

    CompletionStage<Void> terminated() {
        return terminated;
    }
}
