package lnhub.actors.rpc;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.actors.forward.ForwardCounts.Carried;
import lnhub.actors.forward.ForwardCounts.Failure;
import lnhub.persistence.journal.CountedJournal.Written;
import lnhub.persistence.journal.Durations.Histogram;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;

/**
 * What one process counts by itself. Each channel and each forward is in the figures of one process only, so those of
 * all processes add up to the node's.
 *
 * @param states how many channels this process hosts in each
 * @param channels the largest of the node, each by itself; then all others together
 * @param failures of HTLCs that peers have brought
 * @param forwards how long they took, from the moment when the incoming HTLC could not be taken back any more
 * @param peers those of the largest channels; unlike the rest, these figures are the whole node's
 */
public record Figures(Map<ChannelState, Integer> states, List<ChannelFigures> channels, Map<Failure, Long> failures,
        Histogram forwards, JournalFigures journal, ChainFigures chain, List<PeerFigures> peers) {
    /** The names are labels of metrics. */
    public enum ChannelState { OPENING, ACTIVE, INACTIVE, CLOSING, ON_CHAIN }

    /**
     * @param name empty: all channels that have none here
     * @param held empty while another process hosts the channel
     * @param carried by forwards that this process has seen the end of
     */
    public record ChannelFigures(Optional<Name> name, Optional<Held> held, Carried carried) {
    }

    public record Name(ShortChannelId channel, PublicKey peer) {
    }

    public record PeerFigures(PublicKey peer, long reputationMsat, long refusedForwards) {
    }

    /**
     * What is in open channels; the three amounts together are their capacity.
     *
     * @param active how many of them can carry payments now
     * @param htlcsIn those that peers have offered
     * @param full in how many of them the common part is full
     */
    public record Held(int active, long localMsat, long remoteMsat, long inFlightMsat, int htlcsIn, int htlcsOut,
            int full) {
        public static final Held NOTHING = new Held(0, 0, 0, 0, 0, 0, 0);

        public Held plus(Held other) {
            return new Held(active + other.active, localMsat + other.localMsat, remoteMsat + other.remoteMsat,
                    inFlightMsat + other.inFlightMsat, htlcsIn + other.htlcsIn, htlcsOut + other.htlcsOut,
                    full + other.full);
        }
    }

    /** @param lagMs how long the last write took, or the database has not answered so far */
    public record JournalFigures(Written written, Histogram writes, long lagMs) {
    }

    /**
     * @param block when this process heard of the last one, or began
     * @param heard when the chain had nothing that this process did not know; the epoch before it ever said so
     * @param audience how many channels were awake at the last block
     */
    public record ChainFigures(int height, Instant block, Instant heard, int audience) {
    }
}
