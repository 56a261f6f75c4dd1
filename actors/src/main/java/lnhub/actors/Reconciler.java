package lnhub.actors;

import akka.actor.typed.ActorSystem;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats a job that repairs what a crash or a lost message has left undone. A pause counts from the end of the last
 * run, so runs never overlap, and a run that fails is made up for by the next.
 */
public final class Reconciler {
    private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);

    private final ActorSystem<?> system;
    private final Duration pause;
    private final String what;
    private final Supplier<? extends CompletionStage<?>> job;
    private volatile boolean stopped;

    private Reconciler(ActorSystem<?> system, Duration pause, String what, Supplier<? extends CompletionStage<?>> job) {
        this.system = system;
        this.pause = pause;
        this.what = what;
        this.job = job;
    }

    /**
     * The first run is after one pause. It ends with the actor system, or by {@link #stop}.
     *
     * @param what completes "could not" in the log
     */
    public static Reconciler every(ActorSystem<?> system, Duration pause, String what,
            Supplier<? extends CompletionStage<?>> job) {
        Reconciler reconciler = new Reconciler(system, pause, what, job);
        reconciler.schedule();
        return reconciler;
    }

    public void stop() {
        stopped = true;
    }

    private void schedule() {
        system.scheduler().scheduleOnce(pause, this::run, system.executionContext());
    }

    private void run() {
        if (stopped) {
            return;
        }
        CompletableFuture.completedFuture(job).thenCompose(each -> each.get().thenRun(() -> { }))
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        LOG.debug("could not {} this time: {}", what, StageFailure.cause(failure).toString());
                    }
                    schedule();
                });
    }
}
