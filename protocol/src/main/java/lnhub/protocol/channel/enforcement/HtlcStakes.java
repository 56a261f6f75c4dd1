package lnhub.protocol.channel.enforcement;

import java.util.stream.Stream;
import lnhub.protocol.channel.ClaimContext;
import lnhub.protocol.channel.OfferedOutcomes;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Assignment;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.sweep.SweepPromise;
import lnhub.protocol.sweep.SweepRequest;
import lnhub.protocol.transactions.Trimming;

/**
 * What is lost with each HTLC of a channel that ends on chain, and by when.
 *
 * @param cltvExpiryDelta stands in for the upstream expiry of forwards that were stored without it
 */
public record HtlcStakes(OnChain state, int nextHeight, int cltvExpiryDelta) {
    /** The HTLC transaction follows its commitment a block later, or two after a reorganisation. */
    private static final int COMMITMENT_LEAD = 2;
    /**
     * A timeout must confirm so long before the upstream HTLC expires. Until it does the peer can show the preimage,
     * and the upstream channel may then have to be closed (BOLT 2, "cltv_expiry_delta Selection").
     */
    private static final int UPSTREAM_LEAD = ChannelPolicy.DEFAULT.fulfillSafetyBlocks();

    static HtlcStakes of(OnChain state, ClaimContext context) {
        return new HtlcStakes(state, context.blockHeight() + 1, context.cltvExpiryDelta());
    }

    /**
     * Nothing for an HTLC that we offered, once its preimage is known or if it is our own payment. For a received
     * forward at most twice what we paid on: its sender could else start a race for a fee that he has overpaid.
     */
    long atStakeSat(Htlc htlc) {
        return switch (htlc) {
            case Htlc.Offered offered -> offered.origin() instanceof Origin.Local
                    || OfferedOutcomes.isFulfilled(offered)
                    || state.resolved().contains(offered.id()) && !state.failed().contains(offered.id()) ? 0
                    : offered.amountMsat();
            case Htlc.Received received when received.preimage().isEmpty() -> 0;
            case Htlc.Received received -> received.assignment().orElse(null) instanceof Assignment.ToChannel to
                    ? Math.min(received.amountMsat(), 2 * to.amountOutMsat()) : received.amountMsat();
        } / 1000;
    }

    /** The first block that is too late for its claim. */
    int deadline(Htlc htlc) {
        return atStakeSat(htlc) == 0 ? SweepRequest.NO_DEADLINE : (int) switch (htlc) {
            case Htlc.Received received -> received.cltvExpiry() + 1;
            case Htlc.Offered offered -> (offered.upstreamExpiry() > 0 ? offered.upstreamExpiry()
                    : offered.cltvExpiry() + cltvExpiryDelta) - UPSTREAM_LEAD;
        };
    }

    /**
     * Those that we may claim. Also one that the waiting commitment lacks: until that confirms the peer can publish
     * another. Not the peer's dust: no block saves that, and since nobody closes for it the peer chooses its expiry.
     */
    Stream<Htlc> claimable() {
        Commitments commitments = state.funded().commitments();
        return Stream.concat(commitments.offered().htlcs().stream().filter(htlc -> !OfferedOutcomes.isFulfilled(htlc)),
                commitments.received().htlcs().stream().filter(htlc -> htlc.preimage().isPresent()
                        && mayHaveOutput(htlc, commitments)));
    }

    /** The first block that is too late for the commitment. */
    public int commitmentDeadline() {
        return SweepPromise.mostUrgent(claimable().mapToInt(this::commitmentDeadline), nextHeight);
    }

    /** While the HTLC can still be saved, the next block is never too late for its commitment. */
    int commitmentDeadline(Htlc htlc) {
        int deadline = deadline(htlc);
        return deadline == SweepRequest.NO_DEADLINE ? deadline
                : Math.max(deadline - COMMITMENT_LEAD, Math.min(deadline - 1, nextHeight + 1));
    }

    /** BOLT 2 asks to close for what is in a commitment transaction. Dust is in none: there is nothing to claim. */
    public static boolean mayHaveOutput(Htlc.Received htlc, Commitments commitments) {
        ChannelParams params = commitments.params();
        int feerate = commitments.feeratePerKw();
        return !Trimming.isTrimmed(params.format(), false, htlc.amountMsat(), feerate, params.local().dustLimitSat())
                || !Trimming.isTrimmed(params.format(), true, htlc.amountMsat(), feerate,
                        params.remote().dustLimitSat());
    }
}
