package lnhub.actors.api;

import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;

/** One hop of a private path, as BOLT 11's field r has it. */
public record RouteHint(PublicKey nodeId, ShortChannelId shortChannelId, long feeBaseMsat,
        long feeProportionalMillionths, int cltvExpiryDelta) {
}
