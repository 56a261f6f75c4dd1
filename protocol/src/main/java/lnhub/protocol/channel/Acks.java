package lnhub.protocol.channel;

import java.util.Map;
import java.util.Set;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.units.ChannelRef;

/**
 * Acknowledgements, which outlive a connection but not the process.
 *
 * @param taken incoming HTLCs whose outgoing channel has said that it carries them
 * @param paid outcomes that their origin has durably since the last event
 * @param stored forwards in the history since the last event
 * @param floors the highest floor seen of each incoming channel, see {@link AnsweredOffers}
 * @param revokedStored how many HTLCs of revoked commitments have been stored
 */
public record Acks(Set<Long> taken, Set<Origin> paid, Set<Long> stored, Map<ChannelRef, Long> floors,
        long revokedStored, StateTrust trust) {
    static final Acks NONE = new Acks(Set.of(), Set.of(), Set.of(), Map.of(), 0, StateTrust.RECOVERED);

    Acks assured(StateTrust by) {
        return with(trust.atLeast(by));
    }

    Acks contradicted() {
        return with(trust.contradicted());
    }

    Acks overANewConnection() {
        return with(trust.overANewConnection());
    }

    private Acks with(StateTrust other) {
        return new Acks(taken, paid, stored, floors, revokedStored, other);
    }
}
