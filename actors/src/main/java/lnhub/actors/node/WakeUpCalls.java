package lnhub.actors.node;

import akka.actor.typed.ActorSystem;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import lnhub.actors.StageFailure;
import lnhub.actors.api.Tables;
import lnhub.actors.channel.Greetings;
import lnhub.actors.channel.HeadStart;
import lnhub.actors.channel.LocalChannelEntities;
import lnhub.actors.channel.Sleepers;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.peer.PeerConnection;
import lnhub.actors.peer.Transport;
import lnhub.actors.peer.Ungreeted;
import lnhub.persistence.tables.WakeTable;
import lnhub.protocol.units.ChannelRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What decides again and again in which order channels and peers wake up: at a start, and when a process has died. */
final class WakeUpCalls {
    private static final Logger LOG = LoggerFactory.getLogger(WakeUpCalls.class);
    private static final Duration READ_EVERY = Duration.ofMinutes(1);
    /** A channel that forwards falls asleep between its payments: it costs one row in this time, at most. */
    private static final Duration WRITE_EVERY = Duration.ofSeconds(10);
    private static final Duration WATCH_EVERY = Duration.ofSeconds(1);

    private final ActorSystem<?> system;
    private final Tables tables;
    private final LocalChannelEntities here;
    private final Sleepers sleepers;
    private final Greetings greetings;

    /** Before the first channel is started. Blocks. @param open see {@link HeadStart} */
    WakeUpCalls(ActorSystem<?> system, NodeActors.Outside outside, Tables tables, LocalChannelEntities here,
            NodeChannels channels, Set<ChannelRef> open) throws SQLException {
        this.system = system;
        this.tables = tables;
        this.here = here;
        this.sleepers = new Sleepers(new WakeTable(outside.database()), here, outside.chain(), tables.blocking(),
                outside.view().height());
        this.greetings = new Greetings(here.waking(), System::nanoTime);
        read();
        HeadStart headStart = new HeadStart(here.waking(), channels, open);
        system.scheduler().scheduleWithFixedDelay(HeadStart.LOOK_EVERY, HeadStart.LOOK_EVERY, () -> {
            headStart.look();
            greetings.look();
        }, system.executionContext());
        every(READ_EVERY, "read who is busy, and who sleeps", () -> tables.blocking().ask(this::read));
        every(WRITE_EVERY, "write who sleeps", sleepers::write);
        every(WATCH_EVERY, "look at a block for those that are not read", () ->
                sleepers.watch(outside.view().height()));
    }

    private Void read() throws SQLException {
        here.waking().busy(tables.latelyBusy());
        try {
            sleepers.readWhoIsAwake();
        } catch (SQLException slow) {
            // It looks at the journal of each channel. A cold disk must not keep a process from starting.
            LOG.debug("who sleeps is not known anew: {}", slow.toString());
        }
        return null;
    }

    /** The next time counts from the end of the last. Without any of it channels only wake up in another order. */
    private void every(Duration pause, String what, Supplier<CompletionStage<Void>> work) {
        system.scheduler().scheduleOnce(pause, () -> work.get().whenComplete((done, failure) -> {
            if (failure != null) {
                LOG.debug("could not {} this time: {}", what, StageFailure.cause(failure).toString());
            }
            every(pause, what, work);
        }), system.executionContext());
    }

    /** @param others how many connections have begun. @param greet begins this one, now or in its turn */
    Transport.Inbound accept(PeerConnection connection, int others, Supplier<Transport.Inbound> greet) {
        return connection.incoming() && greetings.mustWait(connection.nodeId(), others)
                ? new Ungreeted(connection, greet, begin -> greetings.await(connection.nodeId(), begin)) : greet.get();
    }
}
