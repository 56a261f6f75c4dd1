package lnhub.actors.rpc;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import lnhub.actors.BriefFailure;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Updates;
import lnhub.actors.forward.HoldingRelay;
import lnhub.actors.services.ApiServices;
import lnhub.protocol.channel.HeldForward;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the HTLC interceptor, and stores whether there is one. That tells the next process to start whether to wait
 * for it: otherwise HTLCs that it has paid for would be forwarded or failed. So a write is retried until it succeeds or
 * the node stops, and the last one wins.
 */
public final class InterceptorCalls {
    private static final Logger LOG = LoggerFactory.getLogger(InterceptorCalls.class);
    private static final long RETRY_AFTER_MS = 5_000;
    private static final Duration REPEAT_EVERY = Duration.ofSeconds(10);

    private final ApiServices services;
    private CompletionStage<Boolean> written = CompletableFuture.completedFuture(true);
    private long latestWrite;
    /** Whether an interceptor is connected to this process. */
    private volatile BooleanSupplier connectedHere = () -> false;

    public InterceptorCalls(ApiServices services) {
        this.services = services;
        services.system().scheduler().scheduleWithFixedDelay(REPEAT_EVERY, REPEAT_EVERY, this::repeat,
                services.system().executionContext());
        services.after(HoldingRelay.BACK_WITHIN, this::forgetAbsent);
    }

    /**
     * An interceptor that has not reconnected by now may have been removed: the next start need not wait for it. One
     * that was there a moment ago is still waited for, and must be by whichever process starts next.
     */
    void forgetAbsent() {
        if (!services.news().expectsInterceptor()) {
            store(false);
        } else if (!services.news().held().isWanted()) {
            services.after(HoldingRelay.BACK_WITHIN, this::forgetAbsent);
        }
    }

    /**
     * Until it is cancelled, each HTLC that any process would forward is held for it, and fails by itself at
     * {@link HeldForward#failedAt}. There is only one: a second would resume what the first has paid for.
     */
    public Interceptor connect(Updates<HeldForward> forwards) {
        if (services.news().held().isWanted()) {
            throw new Refused(Refused.Code.ALREADY_EXISTS, "interceptor already exists");
        }
        store(true);
        Interceptor interceptor = Interceptor.start(services, forwards, () -> store(false));
        connectedHere = interceptor::isConnected;
        return interceptor;
    }

    /** The write of the process that the interceptor has left may reach the database at any time after ours. */
    private synchronized void repeat() {
        if (connectedHere.getAsBoolean() && written.toCompletableFuture().isDone()) {
            store(true);
        }
    }

    private synchronized void store(boolean connected) {
        long number = ++latestWrite;
        written = written.thenCompose(_ -> write(connected, number));
    }

    private CompletionStage<Boolean> write(boolean connected, long number) {
        if (!isCurrent(connected, number) || services.system().whenTerminated().isCompleted()) {
            return CompletableFuture.completedFuture(false);
        }
        return services.tables().ask(() -> services.tables().program().set(connected))
                .exceptionallyComposeAsync(failed -> {
                    LOG.warn("the next start would not know whether to wait for a program that decides on HTLCs: {}",
                            new BriefFailure(failed));
                    return write(connected, number);
                }, CompletableFuture.delayedExecutor(RETRY_AFTER_MS, TimeUnit.MILLISECONDS));
    }

    /** Meanwhile an interceptor may have connected, to another process too. */
    private synchronized boolean isCurrent(boolean connected, long number) {
        return number == latestWrite && (connected || !services.news().held().isWanted());
    }
}
