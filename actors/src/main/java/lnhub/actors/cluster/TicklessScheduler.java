package lnhub.actors.cluster;

import akka.actor.AbstractScheduler;
import akka.actor.Cancellable;
import akka.actor.SchedulerException;
import akka.event.LoggingAdapter;
import com.typesafe.config.Config;
import java.io.Closeable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/**
 * Akka's scheduler, but with a thread that sleeps until the next timer is due. Akka's own wakes up at every tick, a
 * hundred times a second, which is a quarter of what an idle process costs. As there, a delay is rounded up to whole
 * ticks and counts from the next one: a channel relies on that to gather updates. Named in {@code cluster.conf}.
 */
public final class TicklessScheduler extends AbstractScheduler implements Closeable {
    /** Longer timers fire only at every Nth tick, at most a tenth late, so that they share their wake-ups. */
    private static final int LONG_TICKS = 50;
    private static final int LONG_EVERY = 5;

    private final long tickNanos;
    private final long origin = System.nanoTime();
    private final ScheduledThreadPoolExecutor thread;
    /** Timers that Akka wants to fire early when it shuts down, such as the timeouts of open questions. */
    private final Set<Timer> fireOnClose = ConcurrentHashMap.newKeySet();

    /** Akka calls this. */
    public TicklessScheduler(Config config, LoggingAdapter log, ThreadFactory threads) {
        this.tickNanos = config.getDuration("akka.scheduler.tick-duration").toNanos();
        this.thread = new ScheduledThreadPoolExecutor(1, threads);
        // Most timers are cancelled long before they are due.
        thread.setRemoveOnCancelPolicy(true);
    }

    private final class Timer implements Cancellable {
        private enum State { PENDING, FIRED, CANCELLED }

        private final AtomicReference<State> state = new AtomicReference<>(State.PENDING);
        private final Runnable task;
        private final ExecutionContext executor;
        private volatile Future<?> queued = CompletableFuture.completedFuture(null);

        Timer(Runnable task, ExecutionContext executor) {
            this.task = task;
            this.executor = executor;
        }

        private boolean end(State how) {
            if (task instanceof TaskRunOnClose) {
                fireOnClose.remove(this);
            }
            return state.compareAndSet(State.PENDING, how);
        }

        void fire() {
            try {
                if (end(State.FIRED)) {
                    executor.execute(task);
                }
            } catch (RuntimeException failed) {
                executor.reportFailure(failed);
            }
        }

        @Override
        public boolean cancel() {
            queued.cancel(false);
            return end(State.CANCELLED);
        }

        @Override
        public boolean isCancelled() {
            return state.get() == State.CANCELLED;
        }
    }

    /** Runs never overlap, and late ones are made up for. One that throws is the last. */
    private final class FixedRate implements Cancellable {
        private final long intervalNanos;
        private final Runnable task;
        private final ExecutionContext executor;
        private long dueNanos;
        private Optional<Cancellable> next = Optional.empty();
        private boolean cancelled;

        FixedRate(long firstNanos, long intervalNanos, Runnable task, ExecutionContext executor) {
            this.dueNanos = System.nanoTime() + firstNanos;
            this.intervalNanos = intervalNanos;
            this.task = task;
            this.executor = executor;
        }

        synchronized void queueNext() {
            if (!cancelled) {
                next = Optional.of(after(Math.max(1, dueNanos - System.nanoTime()), this::run, executor));
                dueNanos += intervalNanos;
            }
        }

        private void run() {
            try {
                task.run();
                queueNext();
            } catch (IllegalStateException failed) {
                if (!thread.isShutdown()) {
                    throw failed;
                }
            } catch (SchedulerException receiverHasStopped) {
                cancel();
            }
        }

        @Override
        public synchronized boolean cancel() {
            boolean first = !cancelled;
            cancelled = true;
            next.ifPresent(Cancellable::cancel);
            return first;
        }

        @Override
        public synchronized boolean isCancelled() {
            return cancelled;
        }
    }

    @Override
    public Cancellable scheduleOnce(FiniteDuration delay, Runnable task, ExecutionContext executor) {
        return after(delay.toNanos(), task, executor);
    }

    @Override
    @Deprecated
    public Cancellable schedule(FiniteDuration first, FiniteDuration interval, Runnable task,
            ExecutionContext executor) {
        FixedRate timer = new FixedRate(first.toNanos(), interval.toNanos(), task, executor);
        timer.queueNext();
        return timer;
    }

    /** @throws IllegalStateException after {@link #close}, with the cause by which Akka's callers know that */
    private Timer after(long delayNanos, Runnable task, ExecutionContext executor) {
        Timer timer = new Timer(task, executor);
        if (delayNanos <= 0 && !thread.isShutdown()) {
            timer.fire();
            return timer;
        }
        if (task instanceof TaskRunOnClose) {
            fireOnClose.add(timer);
        }
        long now = System.nanoTime() - origin;
        long ticks = Math.ceilDiv(delayNanos, tickNanos);
        int every = ticks >= LONG_TICKS ? LONG_EVERY : 1;
        long dueTick = Math.ceilDiv(Math.ceilDiv(now, tickNanos) + ticks, every) * every;
        try {
            timer.queued = thread.schedule(timer::fire, dueTick * tickNanos - now, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException closed) {
            timer.cancel();
            String why = "cannot enqueue after timer shutdown";
            throw new IllegalStateException(why, new SchedulerException(why));
        }
        return timer;
    }

    @Override
    public double maxFrequency() {
        return (double) TimeUnit.SECONDS.toNanos(1) / tickNanos;
    }

    @Override
    public void close() {
        thread.shutdownNow();
        // The dispatchers may have stopped already.
        List.copyOf(fireOnClose).stream().filter(timer -> timer.end(Timer.State.FIRED))
                .forEach(timer -> timer.task.run());
    }
}
