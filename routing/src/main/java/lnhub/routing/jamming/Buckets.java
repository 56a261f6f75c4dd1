package lnhub.routing.jamming;

import java.util.List;
import lnhub.protocol.channel.limits.Usage;

/**
 * Divides what a channel has into a common part and a reserved one. Nothing is reserved in the channel of a peer
 * without a reputation: no fees are at stake there.
 *
 * @param peerMsat the reputation of the channel's own peer
 */
public record Buckets(long peerMsat) {
    private static final double RESERVED = 0.4;
    /** One peer may take four times what it leaves free: alone four fifths, two of them four ninths each. */
    private static final int TIMES_FREE = 4;
    /** The last HTLC seldom fits exactly. */
    private static final double FULL = 0.9;

    /**
     * The whole reserved part is open to a peer that has brought as much as the channel's peer does in one period,
     * which is what a jam could cost us. Less opens a share of it.
     *
     * @param otherMsat the reputation of the peer at the other end of the forward
     */
    public boolean admits(List<Usage> usages, long otherMsat) {
        return usages.stream().allMatch(usage -> usage.byPeer() <= TIMES_FREE * usage.free()
                && usage.used() <= open(usage, otherMsat));
    }

    /** Whether a peer without a reputation finds next to no room. */
    public boolean isCommonPartFull(List<Usage> usages) {
        return usages.stream().anyMatch(usage -> usage.used() > 0 && usage.used() >= FULL * open(usage, 0));
    }

    /** Rounded in the forward's favour, so that a single slot is common. */
    private long open(Usage usage, long otherMsat) {
        double share = peerMsat <= 0 ? 1 : Math.min(1, (double) Reputation.PERIODS * otherMsat / peerMsat);
        return usage.total() - (long) (RESERVED * (1 - share) * usage.total());
    }
}
