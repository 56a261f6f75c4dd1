package lnhub.protocol.channel;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Accountable;

/**
 * An HTLC that one of our channels is asked to carry.
 *
 * @param floor the lowest HTLC id that the origin's channel may still offer anywhere (see {@link AnsweredOffers});
 *     a payment of our own has none, and says here when it has sent this: in ms since the epoch, 0 if it does not
 * @param onion for the next node, 1366 bytes
 * @param untilMs since the epoch: whoever pays does not expect the HTLC to begin later, and may have paid otherwise
 * @param upstreamExpiry of the incoming HTLC of a forward; 0 for a payment of our own
 * @param pathKey for the next node, if that is inside a blinded path
 */
public record Offer(Origin origin, long floor, long amountMsat, Bytes32 paymentHash, long cltvExpiry, Bytes onion,
        long untilMs, long upstreamExpiry, Optional<PublicKey> pathKey, Accountable accountable) {
    /** So many may come between its choice and its arrival, or be known sooner where it arrives. */
    private static final int BLOCKS_ON_ITS_WAY = 2;

    /** Outside blinded paths. */
    public Offer(Origin origin, long floor, long amountMsat, Bytes32 paymentHash, long cltvExpiry, Bytes onion,
            long untilMs, long upstreamExpiry) {
        this(origin, floor, amountMsat, paymentHash, cltvExpiry, onion, untilMs, upstreamExpiry, Optional.empty(),
                Accountable.NO);
    }

    /** Without a time limit or an upstream expiry. */
    public Offer(Origin origin, long floor, long amountMsat, Bytes32 paymentHash, long cltvExpiry, Bytes onion) {
        this(origin, floor, amountMsat, paymentHash, cltvExpiry, onion, Long.MAX_VALUE, 0);
    }

    /** The same when its time is over: a channel tells what it knows of it, and begins no HTLC. */
    public Offer over() {
        return new Offer(origin, floor, amountMsat, paymentHash, cltvExpiry, onion, 0, upstreamExpiry, pathKey,
                accountable);
    }

    /** Of a payment of our own. */
    public Offer sentAt(long nowMs) {
        return new Offer(origin, nowMs, amountMsat, paymentHash, cltvExpiry, onion, untilMs, upstreamExpiry, pathKey,
                accountable);
    }

    /** A lost forward is repeated when its payer is back, who so chooses how few blocks the next peer would have. */
    public boolean isLate(Context context) {
        return context.nowMs() >= untilMs || origin instanceof Origin.Forwarded
                && cltvExpiry - context.heightForDeadlines() + BLOCKS_ON_ITS_WAY < context.relay().minimumBlocksLeft();
    }

    /** Whether a payment of our own says that it has sent this before then. */
    public boolean wasSentBefore(long ms) {
        return origin instanceof Origin.Local && floor > 0 && floor < ms;
    }
}
