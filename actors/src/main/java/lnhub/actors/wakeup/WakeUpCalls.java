package lnhub.actors.wakeup;

import akka.actor.typed.ActorSystem;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import javax.sql.DataSource;
import lnhub.actors.Reconciler;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainView;
import lnhub.actors.directory.Tables;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.peer.PeerConnection;
import lnhub.actors.peer.Transport;
import lnhub.persistence.tables.WakeTable;
import lnhub.protocol.units.ChannelRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What decides again and again in which order channels and peers wake up: at a start, and when a process has died. */
public final class WakeUpCalls {
    private static final Logger LOG = LoggerFactory.getLogger(WakeUpCalls.class);
    private static final Duration READ_EVERY = Duration.ofMinutes(1);
    /** A channel that forwards falls asleep between its payments: it costs one row in this time, at most. */
    private static final Duration WRITE_EVERY = Duration.ofSeconds(10);
    private static final Duration WATCH_EVERY = Duration.ofSeconds(1);

    private final Tables tables;
    private final WakingOrder order;
    private final Sleepers sleepers;
    private final Greetings greetings;

    /** Before the first channel is started. Blocks. @param open see {@link HeadStart} */
    public WakeUpCalls(ActorSystem<?> system, DataSource database, Chain chain, ChainView view, Tables tables,
            WakingOrder order, Map<ChannelRef, WakeTable.Sleeper> fallenAsleep, NodeChannels channels,
            Set<ChannelRef> open) throws SQLException {
        this.tables = tables;
        this.order = order;
        this.sleepers = new Sleepers(new WakeTable(database), order, fallenAsleep, chain, tables.blocking(),
                view.height());
        this.greetings = new Greetings(order, System::nanoTime);
        read();
        HeadStart headStart = new HeadStart(order, channels, open);
        system.scheduler().scheduleWithFixedDelay(HeadStart.LOOK_EVERY, HeadStart.LOOK_EVERY, () -> {
            headStart.look();
            greetings.look();
        }, system.executionContext());
        Reconciler.every(system, READ_EVERY, "read who is busy, and who sleeps",
                () -> tables.blocking().ask(this::read));
        Reconciler.every(system, WRITE_EVERY, "write who sleeps", sleepers::write);
        Reconciler.every(system, WATCH_EVERY, "look at a block for those that are not read",
                () -> sleepers.watch(view.height()));
    }

    private Void read() throws SQLException {
        order.busy(tables.latelyBusy());
        try {
            sleepers.readWhoIsAwake();
        } catch (SQLException slow) {
            // It looks at the journal of each channel. A cold disk must not keep a process from starting.
            LOG.debug("who sleeps is not known anew: {}", slow.toString());
        }
        return null;
    }

    /** @param others how many connections have begun. @param greet begins this one, now or in its turn */
    public Transport.Inbound accept(PeerConnection connection, int others, Supplier<Transport.Inbound> greet) {
        return connection.incoming() && greetings.mustWait(connection.nodeId(), others)
                ? new Ungreeted(connection, greet, begin -> greetings.await(connection.nodeId(), begin)) : greet.get();
    }
}
