package lnhub.actors.channel;

import java.util.List;
import lnhub.actors.tower.RevokedStates;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.tower.RevokedState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands the states that a channel's peer revokes to the watchtower client, as their events are applied. That includes
 * the replay of the journal, which makes up for those that a kill has taken from the client's queue.
 */
final class Revocations {
    private static final Logger LOG = LoggerFactory.getLogger(Revocations.class);

    private final RevokedStates towers;
    private boolean replaying = true;

    Revocations(RevokedStates towers) {
        this.towers = towers;
    }

    void recovered() {
        replaying = false;
    }

    /** The peer has revealed the secret, so it does no harm if the record is never committed. */
    void applying(ChannelState before, Event.Recorded record) {
        List<Event> events = record.events();
        try {
            for (int at = 0; at < events.size(); at++) {
                if (events.get(at) instanceof Event.RevocationReceived revocation && towers.areWanted()
                        && before.apply(new Event.Recorded(events.subList(0, at))) instanceof Live live) {
                    RevokedState.of(live.funded().commitments(), revocation.secret())
                            .forEach(state -> towers.add(state, replaying));
                }
            }
        } catch (RuntimeException failed) {
            LOG.error("a revoked state is sent to no watchtower; its channel goes on", failed);
        }
    }
}
