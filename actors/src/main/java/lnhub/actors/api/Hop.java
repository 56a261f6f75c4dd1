package lnhub.actors.api;

import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;

/** @param amountToForwardMsat what this hop passes on, at the last hop receives. @param expiry block height */
public record Hop(ShortChannelId shortChannelId, PublicKey nodeId, long capacitySat, long amountToForwardMsat,
        long feeMsat, int expiry) {
}
