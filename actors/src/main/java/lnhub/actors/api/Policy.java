package lnhub.actors.api;

import java.time.Instant;

/** What a channel_update says (BOLT 7). */
public record Policy(int cltvExpiryDelta, long htlcMinimumMsat, long htlcMaximumMsat, long feeBaseMsat,
        long feeProportionalMillionths, RoutingApi.InboundFee inbound, boolean disabled, Instant updated) {
}
