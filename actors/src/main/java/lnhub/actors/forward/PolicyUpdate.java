package lnhub.actors.forward;

import java.util.Optional;
import lnhub.routing.forward.InboundFee;

/** What to change; empty: as it is. */
public record PolicyUpdate(long feeBaseMsat, long feeProportionalMillionths, int cltvExpiryDelta,
        Optional<Long> htlcMinimumMsat, Optional<Long> htlcMaximumMsat, Optional<InboundFee> inbound) {
}
