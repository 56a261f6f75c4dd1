package lnhub.protocol.channel.limits;

import java.util.List;
import java.util.stream.LongStream;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Stage;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.Update;

/**
 * Keeps our commitment relayable when HTLCs cross. Each side checks the funder's balance only against the HTLCs that it
 * knows of (BOLT 2, "Adding an HTLC"), so the funder can spend what the fundee's HTLCs count on, and any sender can
 * route both at once. Signed HTLCs cannot be taken back, and {@link Limits#checkSigned} fails the channel rather than
 * accept a commitment that no mempool takes (BOLT 3, "Fee Payment"). So we offer only what leaves the minimum feerate
 * paid for in the worst case, out of the funder's reserve if need be.
 */
public final class CrossingBuffer {
    private CrossingBuffer() {
    }

    /**
     * What we keep as funder, reserve included: the peer may be filling all its slots right now.
     *
     * @param offered how many HTLCs of ours are in flight, the new one included
     */
    public static long funderKeepsMsat(Commitments commitments, int offered) {
        ChannelParams params = commitments.params();
        return minimumFeesMsat(params, (int) Math.min(offered + params.local().maxAcceptedHtlcs(),
                commitments.funding().capacitySat() / params.local().dustLimitSat()));
    }

    /**
     * Whether our proposals leave too little. As fundee we can count on the funder's reserve and on its fee for an
     * empty commitment: until it has signed for an HTLC of ours, it may have spent the rest without knowing of that.
     *
     * @param next the peer's next commitment with the proposals
     */
    static boolean isShort(Commitments commitments, List<Update> proposed, Tally next) {
        ChannelParams params = commitments.params();
        if (params.funder()) {
            return next.toOtherMsat() < funderKeepsMsat(commitments, next.otherHtlcs());
        }
        long keptMsat = Reserves.enforcedSat(commitments) * 1000
                + Tally.feesMsat(params.format(), FeeExposure.lowestFeerate(commitments), 0, 1);
        return keptMsat < minimumFeesMsat(params, crossingOutputs(commitments, proposed));
    }

    /** Our HTLCs that will add an output to our commitment, and are not in it yet. */
    private static int crossingOutputs(Commitments commitments, List<Update> proposed) {
        LongStream signed = commitments.offered().htlcs().stream()
                .filter(htlc -> htlc.stage() != Stage.IRREVOCABLE).mapToLong(Htlc::amountMsat);
        LongStream unsigned = proposed.stream()
                .mapToLong(update -> update instanceof Update.Add add ? add.amountMsat() : 0);
        long dustMsat = commitments.params().local().dustLimitSat() * 1000;
        return (int) LongStream.concat(signed, unsigned).filter(amountMsat -> amountMsat >= dustMsat).count();
    }

    /** One satoshi more, since fees are rounded down (BOLT 3, "Fee Calculation"). */
    private static long minimumFeesMsat(ChannelParams params, int outputs) {
        return Tally.feesMsat(params.format(), ChannelPolicy.DEFAULT.minFeeratePerKw(), outputs, 1) + 1000;
    }
}
