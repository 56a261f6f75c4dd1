package lnhub.actors.rpc;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import lnhub.actors.BriefFailure;
import lnhub.actors.services.ApiServices;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells whoever starts next whether to wait for a program that decides on HTLCs: without that, those go on or back that
 * it has paid for. So it is written until that succeeds or the node has stopped; what was said last is what stays.
 */
final class ProgramNote {
    private static final Logger LOG = LoggerFactory.getLogger(ProgramNote.class);
    private static final long AGAIN_AFTER_MS = 5_000;
    private static final Duration REPEAT_EVERY = Duration.ofSeconds(10);

    private final ApiServices services;
    private CompletionStage<Boolean> written = CompletableFuture.completedFuture(true);
    private long latest;
    private BooleanSupplier here = () -> false;

    ProgramNote(ApiServices services) {
        this.services = services;
        services.system().scheduler().scheduleWithFixedDelay(REPEAT_EVERY, REPEAT_EVERY, this::repeat,
                services.system().executionContext());
    }

    /** @param connected whether the program is still at this process */
    synchronized void repeatWhile(BooleanSupplier connected) {
        here = connected;
    }

    /** The process that the program has left before may get its word to the database at any time after ours. */
    private synchronized void repeat() {
        if (here.getAsBoolean() && written.toCompletableFuture().isDone()) {
            write(true);
        }
    }

    /** @param decides whether there is a program now that the next start is to wait for */
    synchronized void write(boolean decides) {
        long number = ++latest;
        written = written.thenCompose(before -> put(decides, number));
    }

    private CompletionStage<Boolean> put(boolean decides, long number) {
        if (!isTrue(decides, number) || services.system().whenTerminated().isCompleted()) {
            return CompletableFuture.completedFuture(false);
        }
        return services.tables().ask(() -> services.tables().program().set(decides))
                .exceptionallyComposeAsync(failed -> {
                    LOG.warn("the next start would not know whether to wait for a program that decides on HTLCs: {}",
                            new BriefFailure(failed));
                    return put(decides, number);
                }, CompletableFuture.delayedExecutor(AGAIN_AFTER_MS, TimeUnit.MILLISECONDS));
    }

    /** Meanwhile a program may have come, to another process too. */
    private synchronized boolean isTrue(boolean decides, long number) {
        return number == latest && (decides || !services.news().plugins().decided().getAsBoolean());
    }
}
