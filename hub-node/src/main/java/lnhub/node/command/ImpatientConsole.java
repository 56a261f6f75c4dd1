package lnhub.node.command;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A pipe that nobody reads must not keep a channel from its penalty, nor the process from ending. Who logs waits for
 * his line, but not while one is overdue. Logback's AsyncAppender never waits, and so loses the last lines of a process
 * that is killed. Named in logback.xml.
 */
public final class ImpatientConsole extends ConsoleAppender<ILoggingEvent> {
    private static final long PATIENCE_MS = 1_000;
    private static final long PATIENCE_AT_THE_END_MS = 10_000;
    private static final int MOST_LINES = 1_000;
    private static volatile CountDownLatch last = new CountDownLatch(0);

    private final Executor writer = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MOST_LINES), Thread.ofPlatform().daemon().name("log").factory());
    private final AtomicLong lost = new AtomicLong();
    private volatile CountDownLatch overdue = new CountDownLatch(0);

    /** For a process that ends: that line says why. */
    static void awaitLastLine() {
        await(last, PATIENCE_AT_THE_END_MS);
    }

    @Override
    protected void subAppend(ILoggingEvent line) {
        line.prepareForDeferredProcessing();
        CountDownLatch written = new CountDownLatch(1);
        try {
            writer.execute(() -> write(line, written));
            last = written;
            if (overdue.getCount() == 0 && !await(written, PATIENCE_MS)) {
                overdue = written;
            }
        } catch (RejectedExecutionException full) {
            lost.incrementAndGet();
        }
    }

    private static boolean await(CountDownLatch written, long ms) {
        try {
            return written.await(ms, TimeUnit.MILLISECONDS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void write(ILoggingEvent line, CountDownLatch written) {
        try {
            super.subAppend(line);
            long lines = lost.getAndSet(0);
            if (lines > 0) {
                super.subAppend(new LoggingEvent("", ((LoggerContext) context).getLogger(getClass()), Level.WARN,
                        lines + " lines are lost, since standard error took nothing for a while", null, null));
            }
        } finally {
            written.countDown();
        }
    }
}
