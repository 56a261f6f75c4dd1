package lnhub.actors.forward;

import java.util.Optional;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.forward.RelayPolicy;

/** What the operator changes of a channel's policy; an empty value stays as it is. */
public record PolicyUpdate(Optional<Long> feeBaseMsat, Optional<Long> feeProportionalMillionths,
        Optional<Integer> cltvExpiryDelta, Optional<Long> htlcMinimumMsat, Optional<Long> htlcMaximumMsat,
        Optional<InboundFee> inbound) {

    public PolicyUpdate(long feeBaseMsat, long feeProportionalMillionths, int cltvExpiryDelta,
            Optional<Long> htlcMinimumMsat, Optional<Long> htlcMaximumMsat, Optional<InboundFee> inbound) {
        this(Optional.of(feeBaseMsat), Optional.of(feeProportionalMillionths), Optional.of(cltvExpiryDelta),
                htlcMinimumMsat, htlcMaximumMsat, inbound);
    }

    /** Only such an update takes a channel from the fee engine. */
    public boolean namesFee() {
        return feeBaseMsat.isPresent() || feeProportionalMillionths.isPresent() || inbound.isPresent();
    }

    public boolean isPartial() {
        return feeBaseMsat.isEmpty() || feeProportionalMillionths.isEmpty() || cltvExpiryDelta.isEmpty();
    }

    public RelayPolicy applyTo(RelayPolicy policy) {
        return new RelayPolicy(feeBaseMsat.orElse(policy.feeBaseMsat()),
                feeProportionalMillionths.orElse(policy.feeProportionalMillionths()),
                cltvExpiryDelta.orElse(policy.cltvExpiryDelta()), htlcMinimumMsat.orElse(policy.htlcMinimumMsat()),
                htlcMaximumMsat.orElse(policy.htlcMaximumMsat()), inbound.orElse(policy.inbound()));
    }
}
