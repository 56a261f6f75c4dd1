package lnhub.actors.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.Cancellable;
import akka.actor.Scheduler;
import akka.actor.SchedulerException;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import scala.concurrent.ExecutionContext;
import scala.runtime.BoxedUnit;

/** What Akka expects of a scheduler. */
@Timeout(120)
class TicklessSchedulerTest {
    private static final Duration TICK = Duration.ofMillis(10);
    private static final Duration NEVER = Duration.ofDays(1);

    private final ExecutionContext executor = ExecutionContext.fromExecutor(Runnable::run);
    private final TicklessScheduler scheduler = new TicklessScheduler(ConfigFactory.parseString(
            "akka.scheduler.tick-duration = 10 ms"), null, Thread.ofPlatform().daemon().factory());
    private final BlockingQueue<String> fired = new LinkedBlockingQueue<>();

    @AfterEach
    void close() {
        scheduler.close();
    }

    private Cancellable after(Duration delay, String name) {
        return scheduler.scheduleOnce(delay, () -> fired.add(name), executor);
    }

    @ParameterizedTest
    @CsvSource({"1, 10", "10, 10", "11, 20", "501, 510"})
    void aDelayIsRoundedUpToWholeTicks(long delayMs, long leastMs) throws InterruptedException {
        long began = System.nanoTime();
        after(Duration.ofMillis(delayMs), "timer");

        fired.take();

        assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(Duration.ofMillis(leastMs));
    }

    @Test
    void withoutADelayATimerFiresAtOnce() {
        Cancellable timer = after(Duration.ZERO, "now");

        assertThat(fired).containsExactly("now");
        assertThat(timer.cancel()).isFalse();
        assertThat(timer.isCancelled()).isFalse();
    }

    @Test
    void anEarlierTimerWakesTheThread() throws InterruptedException {
        Cancellable late = after(NEVER, "late");
        after(TICK, "early");

        assertThat(fired.take()).isEqualTo("early");
        assertThat(List.of(late.cancel(), late.cancel(), late.isCancelled())).containsExactly(true, false, true);
    }

    @Test
    void aTimerThatThrowsDoesNotStopTheOthers() throws InterruptedException {
        scheduler.scheduleOnce(TICK, () -> {
            throw new IllegalArgumentException("planted");
        }, ExecutionContext.fromExecutor(Runnable::run, failure -> {
            fired.add(failure.getMessage());
            return BoxedUnit.UNIT;
        }));
        after(TICK.multipliedBy(2), "next");

        assertThat(List.of(fired.take(), fired.take())).containsExactly("planted", "next");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRepeatedTimerFiresUntilItIsCancelled(boolean fixedRate) throws InterruptedException {
        CompletableFuture<Cancellable> timer = new CompletableFuture<>();
        AtomicInteger runs = new AtomicInteger();
        Runnable task = () -> {
            if (runs.incrementAndGet() == 3) {
                timer.join().cancel();
                after(TICK.multipliedBy(5), "later");
            }
        };
        timer.complete(fixedRate ? scheduler.scheduleAtFixedRate(TICK, TICK, task, executor)
                : scheduler.scheduleWithFixedDelay(TICK, TICK, task, executor));

        fired.take();

        assertThat(runs).hasValue(3);
        assertThat(timer.join().isCancelled()).isTrue();
    }

    @Test
    void closingFiresOnlyWhatAsksForItAndRefusesMore() {
        after(NEVER, "ordinary");
        scheduler.scheduleOnce(NEVER, (Scheduler.TaskRunOnClose) () -> fired.add("on close"), executor);
        scheduler.scheduleOnce(NEVER, (Scheduler.TaskRunOnClose) () -> fired.add("cancelled"), executor).cancel();

        scheduler.close();

        assertThat(fired).containsExactly("on close");
        assertThatThrownBy(() -> after(TICK, "too late")).isInstanceOf(IllegalStateException.class)
                .hasCauseInstanceOf(SchedulerException.class);
    }
}
