package lnhub.actors.api;

import akka.actor.typed.ActorSystem;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import lnhub.actors.StageFailure;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.messages.Entities;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wakes channels that have not ended, and that no process has. A shard that was let go for a move may count as being
 * where it was: when it is given back before it has quite ended there, or the move is given up. Sharding starts it
 * again only for a message, and a peer that cheats sends none.
 */
public final class MissingChannels {
    private static final Logger LOG = LoggerFactory.getLogger(MissingChannels.class);

    private final ActorSystem<?> system;
    private final Tables tables;
    private final NodeChannels channels;
    private final Consumer<ChannelRef> wake;
    private final Duration pause;

    private MissingChannels(ActorSystem<?> system, Tables tables, NodeChannels channels, Consumer<ChannelRef> wake,
            Duration pause) {
        this.system = system;
        this.tables = tables;
        this.channels = channels;
        this.wake = wake;
        this.pause = pause;
    }

    /**
     * Looks again and again, as long as the system lives.
     *
     * @param wake  does no harm to a channel that is awake, or waits for its turn
     * @param pause between two looks
     */
    public static void wake(ActorSystem<?> system, Tables tables, NodeChannels channels, Consumer<ChannelRef> wake,
            Duration pause) {
        new MissingChannels(system, tables, channels, wake, pause).lookLater();
    }

    private void lookLater() {
        system.scheduler().scheduleOnce(pause, () -> tables.ask(this::look)
                .exceptionally(failure -> {
                    LOG.debug("whether channels are missing is not known now: {}",
                            StageFailure.cause(failure).getMessage());
                    return null;
                }).thenRun(this::lookLater), system.executionContext());
    }

    /** One whose records a failover has lost never shows itself: whoever needs all channels would wait for ever. */
    private Void look() throws SQLException {
        List<ChannelRef> missing = missing();
        missing.forEach(wake);
        int lost = missing.isEmpty() ? 0 : tables.directory().removeUnrecorded(Entities.CHANNEL.name() + "|");
        if (lost > 0) {
            LOG.warn("the database has lost all records of {} new channels: restore channel.backup", lost);
        }
        return null;
    }

    private List<ChannelRef> missing() throws SQLException {
        return DirectoryLog.open(tables.directory()).stream()
                .map(row -> new ChannelRef(Bytes32.fromHex(row.entityId())))
                .filter(ref -> !channels.isHosted(ref)).toList();
    }
}
