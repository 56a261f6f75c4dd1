package lnhub.protocol.channel;

import java.util.Optional;
import lnhub.protocol.channel.commitment.SideParams;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.transactions.CommitmentFormat;

/**
 * What the operator asks of the peer in one channel that it opens, in place of what {@link ChannelPolicy} asks in all
 * of them. Where something is 0 that holds.
 *
 * @param toSelfDelay blocks that the peer waits for its own outputs
 * @param reserveSat what the peer must keep
 * @param minimumDepth confirmations we wait for before channel_ready
 * @param zeroConf whether the peer is trusted with a channel that is used at once
 */
public record FundeeTerms(int toSelfDelay, long reserveSat, long maxHtlcValueInFlightMsat, int maxAcceptedHtlcs,
        long htlcMinimumMsat, int minimumDepth, boolean zeroConf) {
    public static final FundeeTerms AS_ALWAYS = new FundeeTerms(0, 0, 0, 0, 0, 0);
    public static final FundeeTerms TRUSTED = new FundeeTerms(0, 0, 0, 0, 0, 0, true);

    /** A slot is memory that the peer can fill and keep, see {@link HtlcRoom}: he locks up so much for each. */
    private static final long SAT_PER_SLOT = 2_000;
    /** lnd wants five. */
    private static final int FEWEST_SLOTS = 10;

    /** For a peer that is not trusted. */
    public FundeeTerms(int toSelfDelay, long reserveSat, long maxHtlcValueInFlightMsat, int maxAcceptedHtlcs,
            long htlcMinimumMsat, int minimumDepth) {
        this(toSelfDelay, reserveSat, maxHtlcValueInFlightMsat, maxAcceptedHtlcs, htlcMinimumMsat, minimumDepth, false);
    }

    /** What of it no peer would take, or BOLT 2 forbids, with what is allowed; empty: nothing. */
    public Optional<String> objection(long fundingSat, long peerDustLimitSat, ChannelPolicy policy) {
        long leastReserveSat = Math.max(policy.dustLimitSat(), peerDustLimitSat);
        return outside("the delay in blocks", toSelfDelay, 1, policy.maxToSelfDelay())
                .or(() -> outside("the reserve in satoshi", reserveSat, leastReserveSat, fundingSat / 5))
                .or(() -> outside("the number of HTLCs", maxAcceptedHtlcs, 1, ChannelPolicy.MAX_ACCEPTED_HTLCS))
                .or(() -> outside("the smallest HTLC in millisatoshi", htlcMinimumMsat, 1, fundingSat * 10))
                .or(() -> outside("what may be in HTLCs, in millisatoshi", maxHtlcValueInFlightMsat,
                        Math.max(htlcMinimumMsat, policy.htlcMinimumMsat()), fundingSat * 1000))
                .or(() -> outside("the number of confirmations", minimumDepth, 1, ChannelPolicy.MAX_MINIMUM_DEPTH))
                .or(() -> Optional.of("zero-conf and a number of confirmations exclude each other")
                        .filter(_ -> zeroConf && minimumDepth > 0));
    }

    static Optional<String> outside(String what, long value, long smallest, long largest) {
        return value == 0 || value >= smallest && value <= largest ? Optional.empty()
                : Optional.of(what + " must be " + smallest + " to " + largest + ", and is " + value);
    }

    public SideParams in(CommitmentFormat format, SideParams usual, long fundingSat) {
        long slots = Math.min(usual.maxAcceptedHtlcs(), Math.max(FEWEST_SLOTS, fundingSat / SAT_PER_SLOT));
        return new SideParams(usual.basepoints(), usual.dustLimitSat(),
                either(maxHtlcValueInFlightMsat, usual.maxHtlcValueInFlightMsat()),
                either(reserveSat, usual.channelReserveSat()), either(htlcMinimumMsat, usual.htlcMinimumMsat()),
                (int) either(toSelfDelay, usual.toSelfDelay()),
                (int) Math.min(either(maxAcceptedHtlcs, slots), format.maxHtlcs()), usual.upfrontShutdownScript());
    }

    public int minimumDepth(ChannelPolicy policy) {
        return (int) either(minimumDepth, policy.minimumDepth());
    }

    static long either(long asked, long usual) {
        return asked == 0 ? usual : asked;
    }

    /** Both demands in one; empty when they contradict each other. Who asks for confirmations rules zero-conf out. */
    public Optional<FundeeTerms> and(FundeeTerms other) {
        FundeeTerms both = over(other);
        return both.equals(other.over(this)) ? Optional.of(both) : Optional.empty();
    }

    private FundeeTerms over(FundeeTerms less) {
        return new FundeeTerms((int) either(toSelfDelay, less.toSelfDelay), either(reserveSat, less.reserveSat),
                either(maxHtlcValueInFlightMsat, less.maxHtlcValueInFlightMsat),
                (int) either(maxAcceptedHtlcs, less.maxAcceptedHtlcs),
                either(htlcMinimumMsat, less.htlcMinimumMsat), (int) either(minimumDepth, less.minimumDepth),
                (zeroConf || less.zeroConf) && minimumDepth == 0 && less.minimumDepth == 0);
    }
}
