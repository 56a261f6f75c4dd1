package lnhub.routing.path;

import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.forward.InboundFee;

/**
 * One of the sender's own channels: the only ones whose balance is known. They alone are used for the first hop.
 *
 * @param htlcMinimumMsat the least HTLC the peer accepts
 * @param sendableMsat the largest HTLC the channel could add now
 * @param inbound the peer's inbound fee on this channel
 */
public record FirstHop(ShortChannelId shortChannelId, PublicKey peer, long htlcMinimumMsat, long sendableMsat,
        InboundFee inbound) {

    /** Without an inbound fee. */
    public FirstHop(ShortChannelId shortChannelId, PublicKey peer, long htlcMinimumMsat, long sendableMsat) {
        this(shortChannelId, peer, htlcMinimumMsat, sendableMsat, InboundFee.NONE);
    }
}
