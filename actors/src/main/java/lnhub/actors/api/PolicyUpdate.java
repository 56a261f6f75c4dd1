package lnhub.actors.api;

import java.util.Optional;

/** What to change; empty: as it is. */
public record PolicyUpdate(long feeBaseMsat, long feeProportionalMillionths, int cltvExpiryDelta,
        Optional<Long> htlcMinimumMsat, Optional<Long> htlcMaximumMsat, Optional<RoutingApi.InboundFee> inbound) {
}
