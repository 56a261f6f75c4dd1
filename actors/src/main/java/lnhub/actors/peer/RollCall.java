package lnhub.actors.peer;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.Entities;
import lnhub.protocol.units.ChannelRef;

/**
 * That a channel has ended may be lost between processes. It says so again whenever it is woken, as by the next
 * connection; but a peer that stays away would be dialled for ever. So then its channels are woken now and then.
 */
final class RollCall {
    private static final Duration EVERY = Duration.ofMinutes(10);

    private final Entities entities;
    private final InstantSource clock;
    private Instant last;

    RollCall(Entities entities, InstantSource clock) {
        this.entities = entities;
        this.clock = clock;
        this.last = clock.instant();
    }

    void whenDue(Set<ChannelRef> channels) {
        Instant now = clock.instant();
        // A time to come is of a clock that was ahead.
        if (Duration.between(last, now).abs().compareTo(EVERY) >= 0) {
            last = now;
            channels.forEach(ref -> entities.channel(ref).tell(new ChannelCommand.Tick()));
        }
    }
}
