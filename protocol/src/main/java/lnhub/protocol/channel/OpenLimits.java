package lnhub.protocol.channel;

import static lnhub.protocol.channel.FundeeTerms.either;
import static lnhub.protocol.channel.FundeeTerms.outside;

import java.util.Optional;
import lnhub.protocol.channel.commitment.SideParams;
import lnhub.protocol.channel.limits.ChannelPolicy;

/**
 * Limits that the operator sets for one channel that we open. They can only tighten the {@link ChannelPolicy}, which
 * applies where a value is 0.
 *
 * @param reserveSat what the peer must keep
 * @param maxInFlightMsat the sum of the HTLCs that the peer may have pending
 * @param maxHtlcs their number; the channel's format may allow fewer
 * @param minHtlcMsat the smallest HTLC that we accept
 * @param maxToSelfDelay the longest delay that we accept for our own outputs
 */
public record OpenLimits(long reserveSat, long maxInFlightMsat, int maxHtlcs, long minHtlcMsat, int maxToSelfDelay) {
    public static final OpenLimits NONE = new OpenLimits(0, 0, 0, 0, 0);

    /**
     * The first limit that is weaker than the policy, or that we would refuse of a peer, with its allowed range.
     *
     * @param fundingSat within the policy's range
     */
    public Optional<String> objection(long fundingSat, ChannelPolicy policy) {
        long inFlightMsat = policy.inFlightLimitMsat(fundingSat);
        return outside("the peer's reserve in satoshi", reserveSat, policy.reserveSat(fundingSat, 0), fundingSat / 5)
                .or(() -> outside("the number of HTLCs", maxHtlcs, 1, policy.maxAcceptedHtlcs()))
                .or(() -> outside("the smallest HTLC in millisatoshi", minHtlcMsat, policy.htlcMinimumMsat(),
                        Math.min(fundingSat * 10, inFlightMsat)))
                .or(() -> outside("the value in flight in millisatoshi", maxInFlightMsat,
                        either(minHtlcMsat, policy.htlcMinimumMsat()), inFlightMsat))
                .or(() -> outside("the longest delay of our outputs in blocks", maxToSelfDelay, 1,
                        policy.maxToSelfDelay()));
    }

    /** @param usual what we would announce without these limits */
    public SideParams applyTo(SideParams usual) {
        return new SideParams(usual.basepoints(), usual.dustLimitSat(),
                either(maxInFlightMsat, usual.maxHtlcValueInFlightMsat()),
                either(reserveSat, usual.channelReserveSat()), either(minHtlcMsat, usual.htlcMinimumMsat()),
                usual.toSelfDelay(),
                (int) Math.min(either(maxHtlcs, usual.maxAcceptedHtlcs()), usual.maxAcceptedHtlcs()),
                usual.upfrontShutdownScript());
    }

    public int maxToSelfDelay(ChannelPolicy policy) {
        return (int) either(maxToSelfDelay, policy.maxToSelfDelay());
    }
}
