package lnhub.protocol.channel.limits;

import java.util.List;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * How much of a channel the HTLCs of one peer may take that go on over it: in number, in value, in fees that the funder
 * must be able to pay for them, and in what we risk in those without outputs. HTLCs that nobody settles cost their
 * sender nothing, and could fill every channel of this node ("jamming"). A peer may have at most four times what is
 * left free beside it: alone four fifths, two of them four ninths each. Something is always left. But one payment may
 * take all the money, in several parts too: a phone must be able to get what it can receive.
 */
final class PeerBudget {
    private static final int TIMES_FREE = 4;

    private final ChannelRef incoming;
    private final Bytes32 paymentHash;
    private final LimitContext context;
    private final Tally next;
    /** See {@link SmallHtlcs#areTooMany}. */
    private final long smallBelowMsat;
    private int all;
    private int own;
    private int ownOutputs;
    private boolean severalPayments;
    private long allMsat;
    private long ownMsat;
    private long ownDustMsat;
    private long smallMsat;
    private long ownSmallMsat;

    private PeerBudget(ChannelRef incoming, Bytes32 paymentHash, LimitContext context, Tally next,
            long smallBelowMsat) {
        this.incoming = incoming;
        this.paymentHash = paymentHash;
        this.context = context;
        this.next = next;
        this.smallBelowMsat = smallBelowMsat;
    }

    /**
     * @param proposed our updates that are not signed yet, the HTLC in question among them
     * @param next the peer's next commitment with them
     */
    static boolean isExceeded(Update.Add asked, Commitments commitments, List<Update> proposed, Tally next,
            LimitContext context) {
        if (!(asked.origin().orElseThrow() instanceof Origin.Forwarded from)) {
            return false;
        }
        PeerBudget budget = new PeerBudget(from.incoming(), asked.paymentHash(), context, next,
                SmallHtlcs.aloneOfferedMsat(commitments, context));
        for (Htlc.Offered htlc : commitments.offered().htlcs()) {
            budget.count(htlc.origin(), htlc.paymentHash(), htlc.amountMsat());
        }
        for (Update update : proposed) {
            if (update instanceof Update.Add add) {
                budget.count(add.origin().orElseThrow(), add.paymentHash(), add.amountMsat());
            }
        }
        return budget.isExceeded(asked, commitments, context.policy());
    }

    private void count(Origin origin, Bytes32 hash, long amountMsat) {
        boolean same = origin instanceof Origin.Forwarded from && context.haveSamePeer(from.incoming(), incoming);
        all++;
        allMsat += amountMsat;
        own += same ? 1 : 0;
        ownOutputs += same && !next.isDust(amountMsat) ? 1 : 0;
        ownMsat += same ? amountMsat : 0;
        ownDustMsat += same && next.isDust(amountMsat) ? amountMsat : 0;
        smallMsat += amountMsat < smallBelowMsat ? amountMsat : 0;
        ownSmallMsat += same && amountMsat < smallBelowMsat ? amountMsat : 0;
        severalPayments |= same && !hash.equals(paymentHash);
    }

    private boolean isExceeded(Update.Add asked, Commitments commitments, ChannelPolicy policy) {
        ChannelParams params = commitments.params();
        int slots = Math.min(params.remote().maxAcceptedHtlcs(), params.local().maxAcceptedHtlcs());
        long spendableMsat = commitments.localMsat() - Reserves.localSat(commitments) * 1000;
        long limitMsat = params.remote().maxHtlcValueInFlightMsat();
        long valueMsat = limitMsat < 0 ? spendableMsat : Math.min(spendableMsat, limitMsat);
        boolean dust = next.isDust(asked.amountMsat());
        // Whoever has nothing else there may take the last place.
        return own > 1 && own > TIMES_FREE * (slots - all)
                || own > 1 && dust && ownDustMsat > TIMES_FREE * (policy.maxDustExposureMsat() - next.feeExposureMsat())
                || own > 1 && asked.amountMsat() < smallBelowMsat
                        && ownSmallMsat > TIMES_FREE * (policy.maxDustExposureMsat() - smallMsat)
                || severalPayments && ownOutputs > 1 && !dust
                        && ownOutputs > TIMES_FREE * Limits.payableHtlcs(commitments, next)
                || severalPayments && ownMsat > TIMES_FREE * (valueMsat - allMsat);
    }
}
