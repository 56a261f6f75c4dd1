package lnhub.node.sandbox.demo;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import lnhub.node.sandbox.processes.LocalCluster;

/** Starts processes of the hub again that have ended, whoever has ended them. */
final class Supervisor implements AutoCloseable {
    private static final Duration EVERY = Duration.ofMillis(500);

    private final LocalCluster cluster;
    private final Consumer<String> story;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread;

    /** @param story told of each end */
    Supervisor(LocalCluster cluster, Consumer<String> story) {
        this.cluster = cluster;
        this.story = story;
        this.thread = Thread.ofVirtual().name("supervisor").start(this::supervise);
    }

    private void supervise() {
        try {
            while (!closed.await(EVERY.toMillis(), TimeUnit.MILLISECONDS)) {
                int ended = cluster.supervise();
                if (ended > 0) {
                    story.accept((ended == 1 ? "a process" : ended + " processes")
                            + " of the hub ended, and is started again; the others go on");
                }
            }
        } catch (IOException e) {
            story.accept("a process of the hub ended, and cannot be started again: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** From now on processes may end. */
    @Override
    public void close() {
        closed.countDown();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
