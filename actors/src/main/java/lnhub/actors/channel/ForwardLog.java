package lnhub.actors.channel;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import lnhub.persistence.tables.ForwardingHistory;
import lnhub.protocol.channel.ForwardRecord;
import lnhub.protocol.units.ChannelRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the forwarding history. A channel repeats what was not confirmed, so a failed write is only told to the log.
 * Nobody waits for it: what comes within a moment is written at once, since each transaction costs as much as an event
 * of a channel. Runs on a dispatcher that may block.
 */
public final class ForwardLog {
    private static final Logger LOG = LoggerFactory.getLogger(ForwardLog.class);
    private static final Duration GATHERED_FOR = Duration.ofMillis(100);

    private final ForwardingHistory history;
    private final BiConsumer<ChannelRef, List<Long>> stored;
    private final TimerScheduler<Message> timers;
    /** Each once: else the repetitions during a long write would make the next one longer still. */
    private final Map<ChannelRef, Set<ForwardRecord>> waiting = new LinkedHashMap<>();

    /** What this actor is told. */
    public sealed interface Message {
    }

    /** @param forwards of one channel */
    public record Store(ChannelRef channel, List<ForwardRecord> forwards) implements Message {
    }

    private record Write() implements Message {
    }

    private ForwardLog(ForwardingHistory history, BiConsumer<ChannelRef, List<Long>> stored,
            TimerScheduler<Message> timers) {
        this.history = history;
        this.stored = stored;
        this.timers = timers;
    }

    /** @param stored told, after the commit, which HTLC ids of which channel are stored */
    public static Behavior<Store> create(ForwardingHistory history, BiConsumer<ChannelRef, List<Long>> stored) {
        return Behaviors.<Message>withTimers(timers -> {
            ForwardLog log = new ForwardLog(history, stored, timers);
            return Behaviors.receiveMessage(message -> {
                switch (message) {
                    case Store store -> log.gather(store);
                    case Write write -> log.write();
                }
                return Behaviors.same();
            });
        }).narrow();
    }

    private void gather(Store store) {
        if (waiting.isEmpty()) {
            timers.startSingleTimer(new Write(), GATHERED_FOR);
        }
        waiting.computeIfAbsent(store.channel(), channel -> new LinkedHashSet<>()).addAll(store.forwards());
    }

    private void write() {
        try {
            history.insert(waiting.values().stream().flatMap(Set::stream).map(ForwardingHistory.Forward::of)
                    .toList());
            waiting.forEach((channel, forwards) -> stored.accept(channel,
                    forwards.stream().map(ForwardRecord::htlcId).toList()));
        } catch (SQLException | RuntimeException failed) {
            LOG.warn("the forwards of {} channels could not be stored; these will ask again", waiting.size(), failed);
        }
        waiting.clear();
    }
}
