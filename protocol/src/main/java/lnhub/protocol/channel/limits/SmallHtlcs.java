package lnhub.protocol.channel.limits;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.transactions.CommitmentFormat;

/**
 * HTLCs of the peer's that are not worth their claims at today's fees: if the channel ended on chain it would take them
 * back, though we have paid them on. So only as much may be in them as in dust, which is lost likewise. Without anchors
 * the commitment's rate decides what a claim costs, and Limits bounds that; but where it is too low for a block, no
 * HTLC is large enough. It may become so at any time, and a peer has many ways to see to that: unless the operator
 * trusts it, none ever is.
 */
public final class SmallHtlcs {
    /** Funders leave their rate alone until estimates are a tenth above it. */
    private static final int LAG_PERCENT = 10;

    /** Below this one is claimed only together with others, and may be lost as well as cost the wallet. */
    private final long aloneMsat;
    private final long mostMsat;
    /** Each makes our commitment heavier, and that may have to be paid for too. */
    private final long outputMsat;
    /** What claims beyond these are worth is lost too. */
    private final long payable;
    private final List<Long> claimsMsat = new ArrayList<>();
    private final long dustMsat;
    private long atStakeMsat;

    /** @param asked those for which room is looked for now */
    public SmallHtlcs(Commitments commitments, UnsignedUpdates link, List<Htlc.Received> asked, LimitContext context) {
        CommitmentFormat format = commitments.params().format();
        // That is how long there is for a claim once a silent peer's channel is closed.
        long feeratePerKw = context.feerateWithin().applyAsInt(FeePolicy.SECURITY_DELAY);
        // A claim may cost half of what it takes.
        long leastMsat = !format.htlcPaysFee() ? 2 * feeratePerKw * format.htlcTxWeight(false)
                : leastWithoutAnchorsMsat(commitments, link.proposed(), context);
        this.aloneMsat = aloneMsat(leastMsat, commitments, context);
        this.outputMsat = format.allowsCpfp()
                ? feeratePerKw * (format.commitmentWeight(1) - format.commitmentWeight(0)) : 0;
        this.dustMsat = dustMsat(commitments);
        this.mostMsat = context.policy().maxDustExposureMsat();
        for (Htlc.Received htlc : commitments.received().htlcs()) {
            if (link.isTakenOn(htlc) && (htlc.assignment().isPresent() || !asked.contains(htlc))) {
                add(htlc.amountMsat());
            }
        }
        offeredMsat(commitments, link.proposed()).filter(msat -> msat >= dustMsat).forEach(claimsMsat::add);
        this.payable = payable(commitments, context);
    }

    /**
     * Whoever sends HTLCs chooses when they expire, and when their preimages are told: so each may have to pay for a
     * whole transaction, with a coin and its change.
     */
    private static long aloneMsat(long leastMsat, Commitments commitments, LimitContext context) {
        return commitments.params().format().htlcPaysFee() ? leastMsat : leastMsat
                + 2L * context.feerateWithin().applyAsInt(FeePolicy.SECURITY_DELAY)
                        * (ClaimWeight.FRAME_WEIGHT + FeeInput.P2WPKH_WEIGHT);
    }

    /**
     * The wallet may pay for every HTLC that has an output, however small: it makes the commitment heavier, and is
     * claimed beside a larger one once fees have fallen far enough.
     */
    private static long dustMsat(Commitments commitments) {
        return commitments.params().local().dustLimitSat() * 1_000;
    }

    /** What a transaction must pay to which nothing can be added, to be in a block before an HTLC has expired. */
    static int timelyPerKw(LimitContext context) {
        return (int) (context.feerateWithin().applyAsInt(FeePolicy.SECURITY_DELAY) * 100L / (100 + LAG_PERCENT));
    }

    /**
     * A lower rate that we have signed enters our own commitment when the peer likes, which may be weeks later. And one
     * of its own at a lower rate, which it need never revoke, can keep ours out of the mempools: what has come to
     * us since does not pay for that one.
     */
    private static long leastWithoutAnchorsMsat(Commitments commitments, List<Update> proposed, LimitContext context) {
        if (!context.policy().trustsWithoutAnchors()) {
            return Long.MAX_VALUE;
        }
        long paidPerKw = Limits.paidFeerate(commitments.params(), Tally.of(commitments, View.LOCAL, List.of()));
        for (View view : List.of(View.REMOTE, View.REMOTE_SIGNED, View.REMOTE_NEXT)) {
            Tally peers = Tally.of(commitments, view, view == View.REMOTE_NEXT ? proposed : List.of());
            paidPerKw = Math.min(paidPerKw, Limits.crowdedFeerate(commitments.params(), peers));
        }
        return Math.min(paidPerKw, FeeExposure.lowestFeerate(commitments)) < timelyPerKw(context) ? Long.MAX_VALUE : 0;
    }

    /** For so many claims the wallet has coins, whatever others need. */
    private static long payable(Commitments commitments, LimitContext context) {
        CommitmentFormat format = commitments.params().format();
        long reserveSat = context.policy().claimReserveSat();
        if (format.htlcPaysFee() || reserveSat == 0) {
            return Long.MAX_VALUE;
        }
        long knownSat = context.claimSat(ClaimWeight.of(commitments));
        long paidWeight = (knownSat == 0 ? reserveSat : knownSat) * 1_000
                / Math.max(1, context.feerateWithin().applyAsInt(FeePolicy.SECURITY_DELAY));
        // The commitment is paid for before any claim.
        long slotsWeight = ClaimWeight.ofSlots(commitments.params().local().maxAcceptedHtlcs());
        return Math.max(0, paidWeight - ClaimWeight.ofCommitment(format) - slotsWeight) / ClaimWeight.ofEach(format);
    }

    private void add(long amountMsat) {
        atStakeMsat += atStakeMsat(amountMsat);
        if (amountMsat >= dustMsat) {
            claimsMsat.add(amountMsat);
        }
    }

    /** Dust has no output. */
    private long atStakeMsat(long amountMsat) {
        return amountMsat >= aloneMsat ? 0 : amountMsat < dustMsat ? amountMsat : Math.max(amountMsat, outputMsat);
    }

    /** Whether this one may be paid on, too. */
    public boolean hasRoomFor(Htlc.Received htlc) {
        if (htlc.amountMsat() < aloneMsat && atStakeMsat + atStakeMsat(htlc.amountMsat()) > mostMsat) {
            return false;
        }
        add(htlc.amountMsat());
        if (htlc.amountMsat() < dustMsat || unpayableMsat(claimsMsat, payable) <= mostMsat) {
            return true;
        }
        atStakeMsat -= atStakeMsat(htlc.amountMsat());
        claimsMsat.removeLast();
        return false;
    }

    /**
     * Whoever sends HTLCs chooses which can be claimed first, and so which find the wallet empty: the most valuable.
     */
    private static long unpayableMsat(List<Long> claimsMsat, long payable) {
        return claimsMsat.size() <= payable ? 0 : claimsMsat.stream().sorted().skip(payable)
                .mapToLong(Long::longValue).sum();
    }

    /** Below it an HTLC that we offer is not worth taking back by itself. */
    static long aloneOfferedMsat(Commitments commitments, LimitContext context) {
        return aloneMsat(leastOfferedMsat(commitments, context), commitments, context);
    }

    /** Below it not even together with others. */
    private static long leastOfferedMsat(Commitments commitments, LimitContext context) {
        CommitmentFormat format = commitments.params().format();
        return format.htlcPaysFee() ? leastWithoutAnchorsMsat(commitments, List.of(), context)
                : 2L * context.feerateWithin().applyAsInt(FeePolicy.SECURITY_DELAY) * format.htlcTxWeight(true);
    }

    /**
     * The same of what we offer: it is failed upstream before it is worth taking back, or before a coin pays for that,
     * and the peer may still take it.
     *
     * @param proposing with the one that is asked about
     */
    static boolean areTooMany(Update.Add asked, Commitments commitments, UnsignedUpdates proposing,
            LimitContext context) {
        if (!(asked.origin().orElseThrow() instanceof Origin.Forwarded)) {
            return takesPromisedCoins(asked, commitments, proposing, context);
        }
        List<Update> proposed = proposing.proposed();
        long aloneMsat = aloneOfferedMsat(commitments, context);
        if (asked.amountMsat() < aloneMsat && offeredMsat(commitments, proposed).filter(msat -> msat < aloneMsat)
                .mapToLong(Long::longValue).sum() > context.policy().maxDustExposureMsat()) {
            return true;
        }
        int offered = commitments.offered().size() + proposed.size();
        long dustMsat = dustMsat(commitments);
        if (asked.amountMsat() < dustMsat
                || offered + commitments.received().size() <= payable(commitments, context)) {
            return false;
        }
        List<Long> alikeMsat =
                new ArrayList<>(offeredMsat(commitments, proposed).filter(msat -> msat >= dustMsat).toList());
        takenOnMsat(commitments, proposing).forEach(alikeMsat::add);
        return unpayableMsat(alikeMsat, payable(commitments, context)) > context.policy().maxDustExposureMsat();
    }

    /**
     * A payment of our own is not lost for want of a coin: whoever takes it shows the preimage. But to take it back
     * costs one, which an HTLC that we answer for may lack then.
     */
    private static boolean takesPromisedCoins(Update.Add asked, Commitments commitments, UnsignedUpdates proposing,
            LimitContext context) {
        long dustMsat = dustMsat(commitments);
        long payable = payable(commitments, context);
        if (asked.amountMsat() < dustMsat || commitments.offered().size() + proposing.proposed().size()
                + commitments.received().size() <= payable) {
            return false;
        }
        List<Long> claimsMsat = Stream.concat(takenOnMsat(commitments, proposing),
                commitments.proposing(proposing.proposed(), List.of()).offered().htlcs().stream()
                        .filter(htlc -> htlc.amountMsat() >= dustMsat)
                        .map(htlc -> htlc.origin() instanceof Origin.Forwarded ? htlc.amountMsat() : 0)).toList();
        return unpayableMsat(claimsMsat, payable) > context.policy().maxDustExposureMsat();
    }

    /** Those of the peer's that have an output. */
    private static Stream<Long> takenOnMsat(Commitments commitments, UnsignedUpdates link) {
        return commitments.received().htlcs().stream().filter(htlc -> link.isTakenOn(htlc))
                .map(Htlc::amountMsat).filter(msat -> msat >= dustMsat(commitments));
    }

    private static Stream<Long> offeredMsat(Commitments commitments, List<Update> proposed) {
        return Stream.concat(commitments.offered().htlcs().stream().map(Htlc.Offered::amountMsat),
                proposed.stream().filter(Update.Add.class::isInstance).map(add -> ((Update.Add) add).amountMsat()));
    }
}
