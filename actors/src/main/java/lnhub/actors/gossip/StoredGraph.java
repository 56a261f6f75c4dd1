package lnhub.actors.gossip;

import akka.Done;
import akka.actor.Cancellable;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import lnhub.routing.graph.Graph;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads the graph from its store at start, page by page, and writes it back now and then and at a stop. */
final class StoredGraph {
    private static final Logger LOG = LoggerFactory.getLogger(StoredGraph.class);
    private static final int FLUSHES_BETWEEN_WRITES = 5;
    /** A database that does not answer must not hold up a stop. */
    private static final long LAST_WRITE_SECONDS = 3;

    private final ActorRef<GossipCommand> self;
    private final GraphStore store;
    private final GraphView view;
    private final MemberSyncs.Merger merger;
    private final Runnable whenLoaded;
    /** A thread of its own: the first write of a whole network takes seconds. It ends when idle. */
    private final Executor thread = new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("graph-store").factory());
    private final Cancellable lastWrite;
    private boolean loaded;
    /** Whether the store has rows that were not loaded. */
    private volatile boolean partial;
    private CompletableFuture<Done> writing = CompletableFuture.completedFuture(Done.getInstance());
    /** The {@link GraphView#changes} that the store has. */
    private volatile long written = -1;

    /** Begins to load. Whatever becomes of that, {@code whenLoaded} is run at its end. */
    StoredGraph(ActorContext<GossipCommand> context, TimerScheduler<GossipCommand> timers, GossipServices services,
            GraphStore store, MemberSyncs.Merger merger, Runnable whenLoaded) {
        this.self = context.getSelf();
        this.store = store;
        this.view = services.graph();
        this.merger = merger;
        this.whenLoaded = whenLoaded;
        Duration pause = services.limits().flush().multipliedBy(FLUSHES_BETWEEN_WRITES);
        timers.startTimerWithFixedDelay("store", new GossipInternal.StoreDue(),
                Collections.max(List.of(pause, services.limits().retry())));
        this.lastWrite = CoordinatedShutdown.get(context.getSystem())
                .addCancellableTask(CoordinatedShutdown.PhaseClusterShutdown(), "graph", this::stopping);
        read(GraphStore.Position.START);
    }

    /** The actor has ended, and would not answer. */
    void close() {
        lastWrite.cancel();
    }

    private CompletableFuture<Done> stopping() {
        CompletableFuture<Done> done = new CompletableFuture<>();
        self.tell(new GossipInternal.Stopping(done));
        return done.completeOnTimeout(Done.getInstance(), LAST_WRITE_SECONDS, TimeUnit.SECONDS);
    }

    private void read(GraphStore.Position at) {
        thread.execute(() -> {
            GraphStore.Page page = GraphStore.Page.NONE;
            try {
                page = store.read(at);
            } catch (SQLException | RuntimeException failed) {
                partial = true;
                LOG.warn("the stored graph is not loaded whole, the rest is fetched from peers: {}", failed.toString());
            } finally {
                self.tell(new GossipInternal.Stored(page));
            }
        });
    }

    void received(GraphStore.Page page) {
        merger.merge(page.gossip(), () -> page.next().ifPresentOrElse(this::read, () -> {
            loaded = true;
            whenLoaded.run();
        }));
    }

    /** Unless the last write is still under way. */
    void writeIfIdle() {
        if (writing.isDone()) {
            write();
        }
    }

    /**
     * Behind a write that is under way. Nothing is written before all is loaded, or fetched from peers in its place:
     * that would delete the rest.
     */
    CompletableFuture<Done> write() {
        long changes = view.changes();
        Graph graph = view.graph();
        if (loaded && (!partial || view.isSynced()) && changes != written) {
            writing = CompletableFuture.supplyAsync(() -> {
                try {
                    store.write(graph, view.fundings());
                    written = changes;
                } catch (SQLException | RuntimeException failed) {
                    LOG.warn("the graph is not stored, which is tried again: {}", failed.toString());
                }
                return Done.getInstance();
            }, thread);
        }
        return writing;
    }
}
