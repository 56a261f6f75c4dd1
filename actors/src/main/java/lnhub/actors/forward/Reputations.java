package lnhub.actors.forward;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import lnhub.persistence.tables.ReputationTable.Score;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.limits.Occupancy;
import lnhub.protocol.channel.limits.Usage;
import lnhub.protocol.crypto.PublicKey;
import lnhub.routing.jamming.Buckets;
import lnhub.routing.jamming.Reputation;

/**
 * The reputations of the node's peers as this process knows them: what it has read from the database, and what it has
 * counted since. For all threads; a forward only adds to a map.
 */
public final class Reputations {
    private volatile Map<PublicKey, Score> stored = Map.of();
    /** Bounded by the peers that have channels. */
    private final Map<PublicKey, Score> unstored = new ConcurrentHashMap<>();

    /** Never negative. */
    public long msat(PublicKey peer) {
        return Math.max(0, score(peer).msat());
    }

    /** How many forwards from or to this peer were refused for want of room that is open to it. */
    public long refused(PublicKey peer) {
        return score(peer).refused();
    }

    private Score score(PublicKey peer) {
        return stored.getOrDefault(peer, Score.NONE).plus(unstored.getOrDefault(peer, Score.NONE));
    }

    /** @param other the peer at the other end of the forward; empty if its channel is not known here */
    boolean admits(PublicKey peer, Optional<PublicKey> other, List<Usage> usages) {
        boolean admitted = new Buckets(msat(peer)).admits(usages, other.map(this::msat).orElse(0L));
        if (!admitted) {
            other.ifPresent(refused -> add(refused, new Score(0, 1)));
        }
        return admitted;
    }

    /** In either direction of this channel. */
    public boolean isCommonPartFull(Commitments commitments) {
        return isCommonPartFull(commitments, Occupancy.outgoing(commitments, List.of()))
                || isCommonPartFull(commitments, Occupancy.incoming(commitments));
    }

    public boolean isCommonPartFull(Commitments commitments, Occupancy direction) {
        return !direction.htlcs().isEmpty()
                && new Buckets(msat(commitments.params().remoteNodeId())).isCommonPartFull(direction.usages());
    }

    /** A forward between these peers has settled. */
    public void settled(PublicKey from, PublicKey to, long feeMsat, Duration took) {
        addToBoth(from, to, Reputation.earnedMsat(feeMsat, took));
    }

    /** A forward between these peers was held for another {@link Reputation#RESOLUTION} in a full channel. */
    public void held(PublicKey one, PublicKey other, long feeMsat) {
        addToBoth(one, other, -Reputation.holdingCostMsat(feeMsat, msat(one), msat(other)));
    }

    /** Once for a peer that is at both ends, or its own circular payments would count double. */
    private void addToBoth(PublicKey one, PublicKey other, long msat) {
        if (msat != 0) {
            Stream.of(one, other).distinct().forEach(peer -> add(peer, new Score(msat, 0)));
        }
    }

    private void add(PublicKey peer, Score change) {
        unstored.merge(peer, change, (one, other) -> {
            Score sum = one.plus(other);
            return sum.equals(Score.NONE) ? null : sum;
        });
    }

    public Map<PublicKey, Score> unstored() {
        return Map.copyOf(unstored);
    }

    /** @param sums what the database has now @param written the part of {@link #unstored} that is in them */
    public void read(Map<PublicKey, Score> sums, Map<PublicKey, Score> written) {
        stored = sums;
        written.forEach((peer, change) -> add(peer, change.negated()));
    }
}
