package lnhub.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.grpc.Context;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;

/** A client that leaves hears nothing of when the node has noticed; the log does. No other test may run beside. */
final class GivenUp {
    private static final String LOG = "lnhub.actors.services.Errand";

    private GivenUp() {
    }

    /** Returns once the node has begun with this call: one that is ended before is dropped without a word. */
    static void begin(Runnable call) {
        awaitLine(Level.DEBUG, call);
    }

    /** Ends the calls of this context, and returns once the node has given up what one of them asked for. */
    static void by(Context.CancellableContext client) {
        awaitLine(Level.INFO, () -> client.cancel(null));
    }

    private static void awaitLine(Level level, Runnable cause) {
        CompletableFuture<Void> noticed = new CompletableFuture<>();
        AppenderBase<ILoggingEvent> lines = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent line) {
                noticed.complete(null);
            }
        };
        Logger logger = (Logger) LoggerFactory.getLogger(LOG);
        logger.setLevel(level);
        lines.start();
        logger.addAppender(lines);
        try {
            cause.run();
            Await.get(noticed);
        } finally {
            logger.detachAppender(lines);
        }
    }
}
