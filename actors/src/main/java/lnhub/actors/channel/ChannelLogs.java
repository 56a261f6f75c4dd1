package lnhub.actors.channel;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import java.time.Duration;
import java.util.function.BiConsumer;
import javax.sql.DataSource;
import lnhub.actors.DistinctMailbox;
import lnhub.persistence.tables.ForwardingHistory;
import lnhub.persistence.tables.RevokedHtlcs;
import lnhub.protocol.channel.Command;
import lnhub.protocol.units.ChannelRef;

/** What channels write into tables of their own; each is told when that is done. */
public final class ChannelLogs {
    private static final Duration RETRY = Duration.ofSeconds(10);
    private static final String BLOCKING = "hub-blocking-dispatcher";
    public static final Props DISTINCT = DistinctMailbox.PROPS.withDispatcherFromConfig(BLOCKING);

    private ChannelLogs() {
    }

    public static ActorRef<ForwardLog.Store> forwards(ActorSystem<?> system, DataSource database,
            BiConsumer<ChannelRef, Command> channels) {
        return system.systemActorOf(ForwardLog.create(new ForwardingHistory(database), (channel, ids) ->
                channels.accept(channel, new Command.ForwardsStored(ids))), "forward-log",
                DispatcherSelector.fromConfig("hub-history-dispatcher"));
    }

    public static ActorRef<RevokedLog.Message> revoked(ActorSystem<?> system, DataSource database,
            BiConsumer<ChannelRef, Command> channels) {
        return system.systemActorOf(RevokedLog.create(new RevokedHtlcs(database), channels, RETRY), "revoked-log",
                DISTINCT);
    }
}
