package lnhub.actors.peer;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Unfunded;
import lnhub.protocol.units.ChannelRef;

/**
 * Looks after channels that were told to begin, until they have a record or have ended. That order is lost when the
 * journal takes too long to read or to remember the channel, or when its shard moves just then. Nobody would notice:
 * the channel has said nothing yet, so its connection has nothing to count.
 */
final class BegunChannels {
    private static final Duration ASK_AGAIN = Duration.ofSeconds(5);
    private static final String LOST = "the order to open a channel was lost inside this node";
    private static final String INTERRUPTED = "the peer's connection has ended: a process stops, or hands it over";

    private final Openings openings;
    private final Entities entities;
    private final ActorRef<PeerCommand> self;
    private final TimerScheduler<PeerCommand> timers;
    private final Map<ChannelRef, PeerCommand.LookAfter> begun = new HashMap<>();

    /** @param openings where they have a place meanwhile */
    BegunChannels(Openings openings, Entities entities, ActorRef<PeerCommand> self,
            TimerScheduler<PeerCommand> timers) {
        this.openings = openings;
        this.entities = entities;
        this.self = self;
        this.timers = timers;
    }

    void begun(PeerCommand.LookAfter channel) {
        begun.put(channel.ref(), channel);
        openings.begun(channel.ref());
        timers.startTimerWithFixedDelay(channel.ref(), channel, ASK_AGAIN);
    }

    void settled(ChannelRef ref) {
        begun.remove(ref);
        openings.settled(ref);
        timers.cancel(ref);
    }

    /** Also those that the peer has withdrawn, or begun over another connection: their order may still wait. */
    int size() {
        return begun.size();
    }

    boolean isEmpty() {
        return begun.isEmpty();
    }

    /** The peer's entity ends, and with its connection do these. */
    void end() {
        begun.keySet().forEach(openings::settled);
        begun.values().forEach(channel -> channel.replyTo().ifPresent(operator ->
                operator.tell(new Effect.Outcome.Uncertain(INTERRUPTED))));
        begun.clear();
    }

    /** The question goes the way that the order went, behind it. */
    void look(PeerCommand.LookAfter channel) {
        if (!begun.containsKey(channel.ref())) {
            // This has waited behind the channel's end.
            return;
        }
        entities.channel(channel.ref()).<ChannelCommand.Snapshot>ask(ChannelCommand.Query::new, ASK_AGAIN)
                .thenAccept(answer -> {
                    if (answer.state() instanceof Unfunded && !answer.connected()) {
                        lost(channel);
                    }
                });
    }

    /**
     * In any thread. Without its connection the opening is over for the peer too. Yet that is no certain no: with
     * nothing recorded, nothing fences a frozen process that has the channel and the connection, and may go on.
     */
    private void lost(PeerCommand.LookAfter channel) {
        channel.connection().tell(new ConnectionCommand.Close(LOST));
        channel.replyTo().ifPresent(operator -> operator.tell(new Effect.Outcome.Uncertain(LOST)));
        self.tell(new PeerCommand.Ended(channel.ref()));
    }
}
