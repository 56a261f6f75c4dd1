package lnhub.actors.channel;

import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import lnhub.actors.messages.ChannelCommand;

/**
 * The timer of a channel's ticks, at which it repeats what is unacknowledged: every few seconds. An idle channel
 * sleeps: it gets no blocks, and ticks about once a minute. Most channels of a large node are idle.
 */
final class Pulse {
    private static final int SLOWER = 12;
    /** Each channel's interval is shorter by up to 1/N. */
    private static final int SPREAD = 20;

    private final TimerScheduler<ChannelCommand> timers;
    private final Duration tick;
    private final Consumer<Boolean> sleeps;
    private boolean slow;

    /** @param sleeps gets true when it falls asleep, and false when it wakes up */
    Pulse(TimerScheduler<ChannelCommand> timers, Duration tick, Consumer<Boolean> sleeps) {
        this.sleeps = sleeps;
        this.timers = timers;
        // Channels that woke up together would stay in step.
        this.tick = tick.minusNanos(ThreadLocalRandom.current().nextLong(1 + tick.toNanos() / SPREAD));
    }

    void begin() {
        every(tick);
        slow = false;
    }

    private void every(Duration interval) {
        timers.startTimerWithFixedDelay("tick", new ChannelCommand.Tick(), interval);
    }

    /** A channel falls asleep only at a tick: more activity may follow what has just happened. */
    void onTick(boolean idle) {
        if (idle && !slow) {
            slow = true;
            sleeps.accept(true);
        }
        // Restarted: this tick may have waited for a write, and the peer gets a whole interval to answer what was sent.
        every(slow ? tick.multipliedBy(SLOWER) : tick);
    }

    /** Wakes a channel that is idle no more. @param idle asked only while it sleeps */
    void onActivity(BooleanSupplier idle) {
        if (slow && !idle.getAsBoolean()) {
            begin();
            sleeps.accept(false);
        }
    }
}
