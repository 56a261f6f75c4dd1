package lnhub.routing.path;

import java.util.Optional;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.routing.graph.Direction;

/**
 * A channel that an invoice tells of (BOLT 11, field {@code r}): one entry and the node the next one starts at.
 * Neither end need be in the graph.
 *
 * @param from the entry's {@code pubkey}
 * @param to the next entry's {@code pubkey}, or the payee
 * @param htlcMinimumMsat and the maximum: an invoice's hint has none
 */
public record HintedChannel(
        PublicKey from,
        PublicKey to,
        ShortChannelId shortChannelId,
        long feeBaseMsat,
        long feeProportionalMillionths,
        int cltvExpiryDelta,
        long htlcMinimumMsat,
        long htlcMaximumMsat) {

    /** For HTLCs of any size. */
    public HintedChannel(PublicKey from, PublicKey to, ShortChannelId shortChannelId, long feeBaseMsat,
            long feeProportionalMillionths, int cltvExpiryDelta) {
        this(from, to, shortChannelId, feeBaseMsat, feeProportionalMillionths, cltvExpiryDelta, 0, Long.MAX_VALUE);
    }

    /** With the terms of a channel_update; empty if that disables the channel. */
    public static Optional<HintedChannel> of(PublicKey from, PublicKey to, ShortChannelId shortChannelId,
            ChannelUpdate update) {
        return Direction.isDisabled(update) ? Optional.empty() : Optional.of(new HintedChannel(from, to,
                shortChannelId, update.feeBaseMsat(), update.feeProportionalMillionths(), update.cltvExpiryDelta(),
                update.htlcMinimumMsat(), update.htlcMaximumMsat() < 0 ? Long.MAX_VALUE : update.htlcMaximumMsat()));
    }

    /** @throws IllegalArgumentException when a number does not fit its field */
    public HintedChannel {
        if ((feeBaseMsat >>> 32) != 0 || (feeProportionalMillionths >>> 32) != 0 || (cltvExpiryDelta >>> 16) != 0) {
            throw new IllegalArgumentException("hint for " + shortChannelId + " has a fee beyond 32 bits or a delta"
                    + " beyond 16: " + feeBaseMsat + ", " + feeProportionalMillionths + ", " + cltvExpiryDelta);
        }
    }
}
