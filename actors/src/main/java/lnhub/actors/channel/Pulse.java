package lnhub.actors.channel;

import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import lnhub.actors.messages.ChannelCommand;

/**
 * How often a channel looks after what it owes, and is owed: every few seconds. While there is nothing it sleeps: it
 * hears of no blocks, and looks about once a minute. Of a large node's channels most are idle.
 */
final class Pulse {
    private static final int SLOWER = 12;
    /** Each is quicker by up to one part in so many. */
    private static final int SPREAD = 20;

    private final TimerScheduler<ChannelCommand> timers;
    private final Duration tick;
    private final Consumer<Boolean> sleeps;
    private boolean slow;

    /** @param sleeps told true when it falls asleep, and false when it wakes up */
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

    /** It has looked. Only then it becomes slower: what has just happened may go on. */
    void looked(boolean idle) {
        if (idle && !slow) {
            slow = true;
            sleeps.accept(true);
        }
        // Anew: this look may have waited for a write, and the peer has until the next to answer what was sent then.
        every(slow ? tick.multipliedBy(SLOWER) : tick);
    }

    /** Something has happened. @param idle asked only when it matters */
    void happened(BooleanSupplier idle) {
        if (slow && !idle.getAsBoolean()) {
            begin();
            sleeps.accept(false);
        }
    }
}
