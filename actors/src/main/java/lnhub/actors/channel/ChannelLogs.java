package lnhub.actors.channel;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import javax.sql.DataSource;
import lnhub.actors.DistinctMailbox;
import lnhub.persistence.tables.ForwardingHistory;
import lnhub.persistence.tables.RevokedHtlcs;
import lnhub.protocol.channel.Command;
import lnhub.protocol.claims.RevokedHtlc;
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
        return system.systemActorOf(RevokedLog.create(new RevokedHtlcs(database), new RevokedLog.Answers() {
            @Override
            public void stored(ChannelRef channel, long nextIndex) {
                channels.accept(channel, new Command.RevokedStored(nextIndex));
            }

            @Override
            public void loaded(ChannelRef channel, long commitmentNumber, List<RevokedHtlc> records) {
                channels.accept(channel, new Command.RevokedHtlcsFound(commitmentNumber, records));
            }

            @Override
            public void pruned(ChannelRef channel, long belowNumber) {
                channels.accept(channel, new Command.RevokedPruned(belowNumber));
            }

            @Override
            public void forgotten(ChannelRef channel) {
                channels.accept(channel, new Command.RevokedForgotten());
            }
        }, RETRY), "revoked-log", DISTINCT);
    }
}
