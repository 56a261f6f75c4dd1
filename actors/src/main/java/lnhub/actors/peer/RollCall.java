package lnhub.actors.peer;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.channel.Unfunded;
import lnhub.protocol.units.ChannelRef;

/**
 * That a channel has ended may be lost between processes. It says so again whenever it is woken, as by the next
 * connection; but a peer that stays away would be dialled for ever. So then its channels are woken now and then.
 */
final class RollCall {
    private static final Duration EVERY = Duration.ofMinutes(10);
    private static final Duration ANSWER_WITHIN = Duration.ofMinutes(1);

    private final Entities entities;
    private final ActorRef<PeerCommand> self;
    private final InstantSource clock;
    private Instant last;

    RollCall(Entities entities, ActorRef<PeerCommand> self, InstantSource clock) {
        this.entities = entities;
        this.self = self;
        this.clock = clock;
        this.last = clock.instant();
    }

    void whenDue(Set<ChannelRef> channels) {
        Instant now = clock.instant();
        // A time to come is of a clock that was ahead.
        if (Duration.between(last, now).abs().compareTo(EVERY) >= 0) {
            last = now;
            channels.forEach(this::call);
        }
    }

    /** One whose records a failover has lost does not know whom to tell. Who does not answer is asked next time. */
    private void call(ChannelRef ref) {
        entities.channel(ref).<ChannelCommand.Snapshot>ask(ChannelCommand.Query::new, ANSWER_WITHIN)
                .thenAccept(answer -> {
                    if (answer.state() instanceof Unfunded) {
                        self.tell(new PeerCommand.Ended(ref));
                    }
                });
    }
}
