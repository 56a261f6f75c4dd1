package lnhub.node.lnd.records;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.routing.forward.ForwardLimits;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.forward.RelayPolicy;

/**
 * A channel's policy in lnd, brought within what the hub's {@code updatechanpolicy} accepts.
 *
 * @param changes for the operator, one for each value that differs from lnd's
 */
public record BoundedPolicy(RelayPolicy policy, List<String> changes) {

    public BoundedPolicy {
        changes = List.copyOf(changes);
    }

    /** Empty if lnd has no policy for the channel. */
    public static Optional<BoundedPolicy> of(LndChannel channel) {
        return channel.policy().map(policy -> of(policy, channel.capacitySat(), channel.local()));
    }

    static BoundedPolicy of(RelayPolicy lnd, long capacitySat, LndChannel.Config local) {
        long largestMsat = local.maxPendingMsat() < 0 ? capacitySat * 1000
                : Math.min(capacitySat * 1000, local.maxPendingMsat());
        RelayPolicy hub = new RelayPolicy(lnd.feeBaseMsat(), lnd.feeProportionalMillionths(),
                Math.clamp(lnd.cltvExpiryDelta(), ForwardLimits.MIN_CLTV_EXPIRY_DELTA,
                        ForwardLimits.MAX_CLTV_EXPIRY_DELTA),
                Math.max(lnd.htlcMinimumMsat(), local.minHtlcMsat()), Math.min(lnd.htlcMaximumMsat(), largestMsat),
                new InboundFee(Math.min(lnd.inbound().baseMsat(), 0),
                        Math.min(lnd.inbound().proportionalMillionths(), 0)));
        return new BoundedPolicy(hub, Stream.of(
                change("the CLTV delta", lnd.cltvExpiryDelta(), hub.cltvExpiryDelta(), "blocks"),
                change("the smallest HTLC", lnd.htlcMinimumMsat(), hub.htlcMinimumMsat(), "msat"),
                change("the largest HTLC", lnd.htlcMaximumMsat(), hub.htlcMaximumMsat(), "msat"),
                change("the inbound base fee", lnd.inbound().baseMsat(), hub.inbound().baseMsat(), "msat"),
                change("the inbound fee rate", lnd.inbound().proportionalMillionths(),
                        hub.inbound().proportionalMillionths(), "ppm")).flatMap(Optional::stream).toList());
    }

    private static Optional<String> change(String what, long from, long to, String unit) {
        return from == to ? Optional.empty() : Optional.of(what + " changes from " + from + " to " + to + " " + unit);
    }
}
