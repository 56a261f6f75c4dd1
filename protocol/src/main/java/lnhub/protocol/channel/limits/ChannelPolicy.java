package lnhub.protocol.channel.limits;

/**
 * What we ask of channels and accept from peers.
 *
 * @param dustLimitSat of our own commitments; at least 354 (BOLT 3, "Dust Limits")
 * @param reservePerMillion share of the capacity that each side must keep
 * @param maxHtlcValueInFlightPerMillion share of the capacity that the peer may have in flight
 * @param toSelfDelay blocks the peer must wait for its own outputs
 * @param maxToSelfDelay the longest wait that we accept for ours
 * @param minimumDepth confirmations we wait for before channel_ready
 * @param maxDustExposureMsat the most that a commitment may leave to miners, in trimmed HTLCs and its fee
 * @param fulfillSafetyBlocks how long before its expiry an HTLC whose preimage we know must be claimed on chain
 * @param offeredGraceBlocks how long after its expiry an HTLC that we offered may still be there
 * @param announceDepth confirmations before the channel is announced (BOLT 7 asks for 6)
 * @param failUpstreamBlocks how long before its expiry an incoming HTLC is failed whose outgoing one hangs on chain
 * @param buriedDepth confirmations after which what happened on chain is final
 * @param claimReserveSat what the wallet keeps at least to pay for the end of each channel; 0: that is not looked at
 * @param minFeeratePerKw below it a commitment might not relay; BOLT 3 gives 253 as the floor
 * @param trustsWithoutAnchors whether more than {@code maxDustExposureMsat} may be at stake in a channel without them
 */
public record ChannelPolicy(long dustLimitSat, int reservePerMillion, int maxHtlcValueInFlightPerMillion,
        long htlcMinimumMsat, int toSelfDelay, int maxToSelfDelay, int maxAcceptedHtlcs, int minimumDepth,
        long minFundingSat, long maxFundingSat, long maxDustExposureMsat, int fulfillSafetyBlocks,
        int offeredGraceBlocks, int failUpstreamBlocks, int buriedDepth, int minFeeratePerKw, int maxFeeratePerKw,
        int announceDepth, long claimReserveSat, boolean trustsWithoutAnchors) {

    public static final ChannelPolicy DEFAULT = new ChannelPolicy(354, 10_000, 1_000_000, 1, 144, 2016, 483, 3,
            20_000, 1_000_000_000L, 50_000_000L, 18, 2, 5, 6, 253, 100_000, 6, 0, true);

    /**
     * Blocks that must be left when an HTLC arrives. A channel is closed on chain so long before an HTLC expires whose
     * preimage we have given out (BOLT 2, "cltv_expiry_delta Selection"); a whole block more is left to take it off.
     */
    public static final int LEAST_FINAL_BLOCKS = DEFAULT.fulfillSafetyBlocks() + 2;

    /** The most blocks of depth that a peer may ask us to wait for. */
    public static final int MAX_MINIMUM_DEPTH = 144;

    /** No format allows a side more (BOLT 2, max_accepted_htlcs). */
    public static final int MAX_ACCEPTED_HTLCS = 483;
    /** The highest dust limit that we accept of a peer: above it HTLCs of some size could not be enforced. */
    public static final long MAX_DUST_LIMIT_SAT = 2_000;

    /** The reserve asked of the other side; never below either dust limit (BOLT 2, open_channel). */
    public long reserveSat(long capacitySat, long peerDustLimitSat) {
        long share = Math.multiplyExact(capacitySat, (long) reservePerMillion) / 1_000_000;
        return Math.max(share, Math.max(dustLimitSat, peerDustLimitSat));
    }

    /** What we announce. It can never be changed, so the whole capacity means no limit: a splice may raise that. */
    public long inFlightLimitMsat(long capacitySat) {
        long shareMsat = maxHtlcValueInFlightMsat(capacitySat);
        return shareMsat < capacitySat * 1000 ? shareMsat : Long.MAX_VALUE;
    }

    public long maxHtlcValueInFlightMsat(long capacitySat) {
        return Math.multiplyExact(capacitySat, (long) maxHtlcValueInFlightPerMillion) / 1_000;
    }
}
