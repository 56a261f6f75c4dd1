package lnhub.actors.tower;

import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * A thread that repeats a job that blocks. It is never interrupted: that would close the embedded database's file.
 */
final class Worker {
    private static final Logger LOG = LoggerFactory.getLogger(Worker.class);
    private static final Duration RETRY = Duration.ofSeconds(2);

    private final Semaphore wakeUps = new Semaphore(0);
    private final CountDownLatch stopped = new CountDownLatch(1);

    /**
     * When a job runs again.
     *
     * @param least not before, even if it is woken
     * @param most then in any case
     */
    record Pause(Duration least, Duration most) {
        static final Pause NONE = new Pause(Duration.ZERO, Duration.ZERO);
    }

    interface Job {
        Pause run() throws SQLException, InterruptedException;
    }

    void start(String name, Job job) {
        Thread.ofPlatform().daemon().name(name).start(() -> {
            try {
                repeat(name, job);
            } catch (InterruptedException end) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void repeat(String name, Job job) throws InterruptedException {
        boolean failing = false;
        while (stopped.getCount() > 0) {
            wakeUps.drainPermits();
            Pause pause = new Pause(RETRY, RETRY);
            try {
                pause = job.run();
                failing = false;
            } catch (SQLException | RuntimeException failed) {
                LOG.atLevel(failing || stopped.getCount() == 0 ? Level.DEBUG : Level.WARN)
                        .log("{} has failed, and is tried again: {}", name, failed.toString());
                failing = true;
            }
            if (!stopped.await(pause.least().toNanos(), TimeUnit.NANOSECONDS)) {
                wakeUps.tryAcquire(pause.most().minus(pause.least()).toNanos(), TimeUnit.NANOSECONDS);
            }
        }
    }

    void wake() {
        wakeUps.release();
    }

    /** A job that runs is not waited for. */
    void stop() {
        stopped.countDown();
        wake();
    }
}
