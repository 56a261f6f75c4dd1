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
 * @param heardMs when the oldest of {@code paid} and {@code revokedStored} came that no event has; 0 if none did
 */
public record Acks(Set<Long> taken, Set<Origin> paid, Set<Long> stored, Map<ChannelRef, Long> floors,
        long revokedStored, long heardMs, Assurance assurance) {
    static final Acks NONE = new Acks(Set.of(), Set.of(), Set.of(), Map.of(), 0, 0, Assurance.NONE);

    long sinceMs(long nowMs) {
        return heardMs == 0 ? nowMs : heardMs;
    }

    /** Whether the peer's numbers have fitted the state that we recovered. */
    boolean latest() {
        return assurance != Assurance.NONE;
    }

    /** Whether they have fitted over the latest connection. Its last words may be heard after its end. */
    boolean vouchForPeersWord() {
        return assurance.compareTo(Assurance.NUMBERS) >= 0;
    }

    Acks assured(Assurance by) {
        return with(assurance.atLeast(by));
    }

    Acks contradicted() {
        return with(assurance.contradicted());
    }

    Acks overANewConnection() {
        return with(assurance.overANewConnection());
    }

    private Acks with(Assurance other) {
        return new Acks(taken, paid, stored, floors, revokedStored, heardMs, other);
    }
}
