package lnhub.actors.tower;

import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.persistence.tables.TowerBacklog;
import lnhub.protocol.tower.RevokedState;
import lnhub.protocol.units.ChannelRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the commitments of the states in the queue, and adds what a tower needs of them to the backlog. */
final class BacklogWriter {
    private static final Logger LOG = LoggerFactory.getLogger(BacklogWriter.class);
    /** Under load one transaction takes the states of this time. */
    private static final Worker.Pause PAUSE = new Worker.Pause(Duration.ofMillis(100), Duration.ofMinutes(1));
    /** Of a channel that the backlog has never seen, only those that a kill may just have lost. */
    private static final int FIRST_REPLAYED = 4;

    private final RevokedStateQueue queue;
    private final TowerBacklog backlog;
    private final InstantSource clock;
    private final Runnable added;
    /** Kept until the database has it. */
    private Optional<RevokedStateQueue.Batch> unwritten = Optional.empty();

    BacklogWriter(RevokedStateQueue queue, TowerBacklog backlog, InstantSource clock, Runnable added) {
        this.queue = queue;
        this.backlog = backlog;
        this.clock = clock;
        this.added = added;
    }

    Worker.Pause write() throws SQLException {
        boolean isRetry = unwritten.isPresent();
        RevokedStateQueue.Batch batch = unwritten.orElseGet(queue::takeAll);
        unwritten = Optional.of(batch);
        write(unseen(batch.entries()), batch.dropped());
        unwritten = Optional.empty();
        return isRetry ? Worker.Pause.NONE : PAUSE;
    }

    private List<RevokedState> unseen(List<RevokedStateQueue.Entry> entries) throws SQLException {
        Map<ChannelRef, Long> seen = new HashMap<>();
        entries.stream().filter(RevokedStateQueue.Entry::replayed).map(RevokedStateQueue.Entry::state)
                .forEach(state -> seen.merge(state.params().ref(), state.number() - FIRST_REPLAYED, Math::max));
        for (Map.Entry<ChannelRef, Long> channel : seen.entrySet()) {
            backlog.reached(channel.getKey()).ifPresent(channel::setValue);
        }
        return entries.stream()
                .filter(entry -> !entry.replayed() || entry.state().number() > seen.get(entry.state().params().ref()))
                .map(RevokedStateQueue.Entry::state).toList();
    }

    private void write(List<RevokedState> states, long droppedBefore) throws SQLException {
        long nowMs = clock.millis();
        long dropped = droppedBefore;
        List<TowerBacklog.State> rows = new ArrayList<>();
        Map<ChannelRef, Long> reached = new HashMap<>();
        for (RevokedState state : states) {
            ChannelRef channel = state.params().ref();
            reached.merge(channel, state.number(), Math::max);
            try {
                state.breach().ifPresent(breach ->
                        rows.add(new TowerBacklog.State(channel, state.peerSat(), nowMs, breach.encode())));
            } catch (IllegalArgumentException unbuildable) {
                LOG.error("commitment {} of channel {} is sent to no watchtower", state.number(), channel, unbuildable);
                dropped++;
            }
        }
        if (!reached.isEmpty() || dropped > 0) {
            backlog.add(rows, reached, dropped, nowMs);
            added.run();
        }
    }
}
