package lnhub.protocol.channel;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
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

    Acks with(StateTrust other) {
        return new Acks(taken, paid, stored, floors, revokedStored, other);
    }

    public Acks taking(long htlcId) {
        return new Acks(plus(taken, Set.of(htlcId)), paid, stored, floors, revokedStored, trust);
    }

    public Acks keepingTaken(LongPredicate isLive) {
        return new Acks(taken.stream().filter(isLive::test).collect(Collectors.toSet()), paid, stored, floors,
                revokedStored, trust);
    }

    public Acks paying(Origin origin) {
        return new Acks(taken, plus(paid, Set.of(origin)), stored, floors, revokedStored, trust);
    }

    public Acks storing(List<Long> htlcIds) {
        return new Acks(taken, paid, plus(stored, htlcIds), floors, revokedStored, trust);
    }

    public Acks storingRevoked(long upTo) {
        return new Acks(taken, paid, stored, floors, Math.max(upTo, revokedStored), trust);
    }

    /** After they went into the journal with some event. */
    public Acks recorded(List<Origin> recorded) {
        Set<Origin> left = new HashSet<>(paid);
        recorded.forEach(left::remove);
        return new Acks(taken, left, Set.of(), floors, revokedStored, trust);
    }

    public Acks raisingFloor(ChannelRef incoming, long floor) {
        if (floors.getOrDefault(incoming, -1L) >= floor) {
            return this;
        }
        Map<ChannelRef, Long> raised = new HashMap<>(floors);
        raised.put(incoming, floor);
        return new Acks(taken, paid, stored, raised, revokedStored, trust);
    }

    private static <T> Set<T> plus(Set<T> set, Collection<T> more) {
        Set<T> sum = new HashSet<>(set);
        sum.addAll(more);
        return sum;
    }
}
