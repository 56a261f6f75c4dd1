package lnhub.actors.api;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import lnhub.protocol.channel.enforcement.PendingClaim;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;

/**
 * What one process sees and counts by itself. Each channel and each forward is in the figures of one process only, so
 * those of all processes add up to the node's.
 */
public interface FiguresApi {

    /** Asks nobody: some milliseconds with 10,000 channels. Counts begin at 0 with the process and never fall. */
    Figures now();

    /** What the channels of this process have still to take on chain. */
    CompletionStage<List<PendingClaim>> claims();

    /**
     * @param states how many channels this process hosts in each
     * @param channels the largest of the node, each by itself; then all others together
     * @param failures of HTLCs that peers have brought
     * @param forwards how long they took, from the moment when the incoming HTLC could not be taken back any more
     */
    record Figures(Map<ChannelState, Integer> states, List<ChannelFigures> channels, Map<Failure, Long> failures,
            Durations forwards, JournalFigures journal, ChainFigures chain) {
    }

    /** What a channel is there for at the moment. */
    enum ChannelState { OPENING, ACTIVE, INACTIVE, CLOSING, ON_CHAIN }

    /**
     * @param name empty: all channels that have none here
     * @param held empty while another process hosts the channel
     * @param carried by forwards that this process has seen the end of
     */
    record ChannelFigures(Optional<Name> name, Optional<Held> held, Carried carried) {
    }

    record Name(ShortChannelId channel, PublicKey peer) {
    }

    /**
     * What is in open channels; the three amounts together are their capacity.
     *
     * @param active how many of them can carry payments now
     * @param htlcsIn those that peers have offered
     */
    record Held(int active, long localMsat, long remoteMsat, long inFlightMsat, int htlcsIn, int htlcsOut) {
        public static final Held NOTHING = new Held(0, 0, 0, 0, 0, 0);

        public Held plus(Held other) {
            return new Held(active + other.active, localMsat + other.localMsat, remoteMsat + other.remoteMsat,
                    inFlightMsat + other.inFlightMsat, htlcsIn + other.htlcsIn, htlcsOut + other.htlcsOut);
        }
    }

    /**
     * @param in forwards that came by this channel, and their amounts
     * @param feesMsat of those that went out by it: its policy asks for them
     * @param failures of HTLCs that were to go out by it
     */
    record Carried(Sum in, Sum out, long feesMsat, Map<Fault, Long> failures) {
    }

    record Sum(long forwards, long amountMsat) {
    }

    /** Who could have done something about a failure. */
    enum Fault {
        /** It asks for what cannot be, or pays too little. */
        PAYER,
        /** We had no room, mostly too little on our side of the channel. */
        HUB,
        /** The peer that it was to go on to was away. */
        PEER,
        /** Somebody further on has refused; who and why only the payer can read. */
        BEYOND
    }

    /** @param code by its name in BOLT 4, "Failure Messages"; "unread" where we cannot read it */
    record Failure(Fault fault, String code) {
    }

    /** @param ends of the classes, in seconds; the last one has none @param counts in each class alone */
    record Durations(List<Double> ends, List<Long> counts, double sumSeconds) {
    }

    /** @param lagMs how long the last write took, or the database has not answered so far */
    record JournalFigures(long transactions, long events, long bytes, Durations writes, long lagMs) {
    }

    /**
     * @param block when this process heard of the last one, or began
     * @param heard when the chain had nothing that this process did not know; the epoch before it ever said so
     * @param audience how many channels were awake at the last block
     */
    record ChainFigures(int height, Instant block, Instant heard, int audience) {
    }
}
