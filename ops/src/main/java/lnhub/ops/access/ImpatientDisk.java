package lnhub.ops.access;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** For a file that is read or written by whoever has more urgent work. A disk may hang instead of failing. */
public final class ImpatientDisk {
    private static final String HANGS = "the disk does not answer";

    private final Duration patience;
    private Future<?> last = CompletableFuture.completedFuture(null);

    /** What may hang. */
    public interface Write {
        void run() throws IOException;
    }

    public ImpatientDisk() {
        this(Duration.ofSeconds(20));
    }

    public ImpatientDisk(Duration patience) {
        this.patience = patience;
    }

    /** @throws IOException also when it takes too long, and may still be done; until then no other is begun */
    public void write(Write write) throws IOException {
        ask(() -> {
            write.run();
            return null;
        });
    }

    /** @throws IOException as of {@link #write} */
    public synchronized <T> T ask(Callable<T> question) throws IOException {
        if (!last.isDone()) {
            throw new IOException(HANGS);
        }
        FutureTask<T> task = new FutureTask<>(question);
        Thread worker = Thread.ofPlatform().daemon().name("disk").start(task);
        last = task;
        try {
            return task.get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException late) {
            throw new IOException(HANGS, late);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof IOException told ? told : new IOException(failed.getCause());
        } catch (InterruptedException stopping) {
            worker.interrupt();
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the process stops");
        }
    }
}
