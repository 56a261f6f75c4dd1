package lnhub.protocol.channel.limits;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.SideParams;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.transactions.UnsignedTransaction;

/** What may be added to a channel (BOLT 2, "Adding an HTLC"), as questions on prospective commitments. */
public final class Limits {
    public static final String NO_OUTPUT = "no output would be left in a commitment";
    private static final long CLTV_LIMIT = 500_000_000L;
    private static final int FEE_SPIKE_FACTOR = 2;
    private static final int CROSSING_FACTOR = 10;
    private static final int OVERSHOOT_FACTOR = 2;

    private Limits() {
    }

    /** What the peer's update_add_htlc breaks. @param next our next commitment with the HTLC in it */
    public static void checkReceived(Update.Add add, Commitments commitments, Tally next, long expectedId) {
        ChannelParams params = commitments.params();
        SideParams local = params.local();
        Violation.check(add.id() == expectedId, "expected HTLC id " + expectedId + ", got " + add.id());
        Violation.check(add.cltvExpiry() < CLTV_LIMIT, "cltv_expiry " + add.cltvExpiry() + " is not a block height");
        Violation.check(add.amountMsat() > 0 && add.amountMsat() >= local.htlcMinimumMsat(),
                "HTLC of " + add.amountMsat() + " msat is below the minimum of " + local.htlcMinimumMsat());
        // The sums below could overflow.
        Violation.check(add.amountMsat() <= UnsignedTransaction.MAX_MONEY_SAT * 1000,
                "the sender cannot afford HTLC " + add.id() + " of more than all bitcoin");
        Violation.check(next.otherHtlcs() <= local.maxAcceptedHtlcs(),
                "more than max_accepted_htlcs " + local.maxAcceptedHtlcs());
        Violation.check(next.otherHtlcsMsat() <= local.maxHtlcValueInFlightMsat(),
                "more than max_htlc_value_in_flight_msat " + local.maxHtlcValueInFlightMsat());
        // An HTLC that crossed ours is sent again after a reconnection: it must be judged as it was the first time.
        long feesMsat = params.funder() ? 0 : next.feesWithoutHoldersHtlcsMsat();
        Violation.check(next.toOtherMsat() - feesMsat >= Reserves.enforcedSat(commitments) * 1000,
                "the sender cannot afford HTLC " + add.id() + " above its reserve");
    }

    /**
     * What a rate may take of HTLCs that it has crossed: the limit for dust. Where that is below lnd's an honest peer
     * would lose its channel for a few small payments, so then it is some times as much, up to lnd's.
     */
    private static long crossingMsat(ChannelPolicy policy) {
        long limitMsat = policy.maxDustExposureMsat();
        return Math.max(limitMsat, Math.min(CROSSING_FACTOR * limitMsat, FeeExposure.TOLERATED_MSAT));
    }

    /** Without anchors HTLC transactions pay the commitment's rate, whatever their HTLCs are worth. */
    private static boolean areClaimsTooDear(Tally next, ChannelPolicy policy) {
        return next.claimFeesMsat() > crossingMsat(policy);
    }

    /**
     * A peer may raise the rate before there are HTLCs. What their transactions pay beyond what the day asks for is
     * lost for nothing, so no more of them are taken on then. The same rate makes dust of others: both share the limit.
     */
    public static boolean areClaimsOverpaid(Tally next, LimitContext context) {
        double needless = 1 - (double) context.feeratePerKw() / next.feeratePerKw();
        double overpaidMsat = next.claimFeesMsat() * needless;
        return overpaidMsat > 0 && overpaidMsat + next.dustMsat() > crossingMsat(context.policy());
    }

    /** A rate that stays or falls is taken whatever it costs. */
    public static boolean raisesClaimsTooFar(Commitments commitments, Tally next, ChannelPolicy policy) {
        return next.feeratePerKw() > commitments.feeratePerKw() && areClaimsTooDear(next, policy);
    }

    /**
     * The HTLCs of a commitment at the highest rate that any has or will have. A peer that has lowered the rate in
     * ours need never revoke its own at the higher one.
     */
    public static Tally atHighestFeerate(Commitments commitments, View view, UnsignedUpdates link) {
        return Tally.of(commitments, view,
                List.of(new Update.Fee(FeeExposure.highestFeerate(commitments, link.proposed()))));
    }

    /** Why the last of our proposals, an HTLC, cannot be added, if so. */
    public static Optional<String> refusal(Update.Add add, Commitments commitments, UnsignedUpdates proposing,
            LimitContext context) {
        ChannelParams params = commitments.params();
        Tally next = Tally.of(commitments, View.REMOTE_NEXT, proposing.proposed());
        if (add.cltvExpiry() <= context.heightForDeadlines()) {
            return Optional.of("the HTLC has expired");
        }
        SideParams remote = params.remote();
        if (add.amountMsat() < Math.max(1, remote.htlcMinimumMsat())) {
            return Optional.of("below the peer's htlc_minimum_msat " + remote.htlcMinimumMsat());
        }
        if (next.otherHtlcs() > Math.min(remote.maxAcceptedHtlcs(), params.local().maxAcceptedHtlcs())) {
            return Optional.of("max_accepted_htlcs reached");
        }
        if (next.otherHtlcsMsat() > remote.maxHtlcValueInFlightMsat()) {
            return Optional.of("max_htlc_value_in_flight_msat reached");
        }
        long reserveMsat = Reserves.localSat(commitments) * 1000;
        Tally dearest = params.funder() ? dearest(commitments, proposing, next) : next;
        long feesMsat = params.funder() ? dearest.feesMsat(FEE_SPIKE_FACTOR, 1) : 0;
        if (next.toOtherMsat() - feesMsat < reserveMsat || spendsUnsignedClaims(commitments, proposing, reserveMsat)) {
            return Optional.of("not enough balance above the reserve and the commitment fee");
        }
        if (!params.funder()
                && next.toHolderMsat() < next.feesMsat(1, 0) + Reserves.remoteSat(commitments) * 1000) {
            return Optional.of("the funder could not pay the commitment fee any more");
        }
        return imprudence(add, dearest, commitments, proposing, context);
    }

    /** LDK before 0.2.7 credits what we claim only once that is signed, and closes for an HTLC that needs it sooner. */
    private static boolean spendsUnsignedClaims(Commitments commitments, UnsignedUpdates proposing, long reserveMsat) {
        List<Update> kept = proposing.proposed().stream().filter(update -> !(update instanceof Update.Remove)).toList();
        if (kept.size() == proposing.proposed().size()) {
            return false;
        }
        Tally signed = Tally.of(commitments, View.REMOTE_NEXT, kept);
        int highest = FeeExposure.highestFeerate(commitments, proposing.unsigned());
        Tally dearest = raised(commitments, kept, highest);
        return signed.toOtherMsat() - (commitments.params().funder() ? dearest.feesMsat(FEE_SPIKE_FACTOR, 1) : 0)
                < reserveMsat;
    }

    /**
     * LDK and Core Lightning judge an HTLC by the rate that is signed, though a lower one was proposed before it. And
     * any peer can make us take that one back, see {@code CommitmentDance}: the HTLC is signed at the old rate then.
     */
    private static Tally dearest(Commitments commitments, UnsignedUpdates proposing, Tally next) {
        int highest = FeeExposure.highestFeerate(commitments, proposing.unsigned());
        return highest == next.feeratePerKw() ? next : raised(commitments, proposing.proposed(), highest);
    }

    /** For how many more HTLCs with outputs the funder could pay, by the rules of {@link #refusal}. */
    static long payableHtlcs(Commitments commitments, Tally next) {
        ChannelParams params = commitments.params();
        if (!params.format().funderPaysFee()) {
            return Integer.MAX_VALUE;
        }
        boolean funder = params.funder();
        int factor = funder ? FEE_SPIKE_FACTOR : 1;
        int extra = funder ? 1 : 0;
        long spendableMsat = funder ? next.toOtherMsat() - Reserves.localSat(commitments) * 1000
                : next.toHolderMsat() - Reserves.remoteSat(commitments) * 1000;
        long feesMsat = next.feesMsat(factor, extra);
        return (spendableMsat - feesMsat) / Math.max(1, next.feesMsat(factor, extra + 1) - feesMsat);
    }

    /** What the peer would take, or should, and we do not want. */
    private static Optional<String> imprudence(Update.Add add, Tally next, Commitments commitments,
            UnsignedUpdates proposing, LimitContext context) {
        ChannelPolicy policy = context.policy();
        boolean funder = commitments.params().funder();
        if (SmallHtlcs.areTooMany(add, commitments, proposing, context)) {
            return Optional.of("too much value in HTLCs that are not worth taking back at today's fees");
        }
        if (!funder && mayBecomeDust(add, commitments, proposing.proposed(), policy)) {
            return Optional.of("a fee rate that crosses it could turn too much value into dust");
        }
        if (CrossingBuffer.isShort(commitments, proposing.proposed(), next)) {
            return Optional.of("the funder could not pay the minimum feerate if HTLCs crossed");
        }
        if (crowdedFeerate(commitments.params(), next) < Math.min(next.feeratePerKw(), SmallHtlcs.timelyPerKw(context))
                && paidForMsat(commitments, proposing) > crossingMsat(policy)) {
            return Optional.of("too little would be left to pay for a commitment with all that is in flight");
        }
        if (funder && raisesClaimsTooFar(commitments, next, policy) || areClaimsOverpaid(next, context)) {
            return Optional.of("its fee rate would take too much of all HTLCs");
        }
        if (next.isDust(add.amountMsat()) && proposing.proposed().stream().anyMatch(Update.Fee.class::isInstance)
                && FeeExposure.mayAlarm(commitments, proposing.unsigned())) {
            return Optional.of("the peer could close for a fee rate that is signed together with so much dust");
        }
        if (!FeeExposure.isTolerated(commitments, proposing, next.isDust(add.amountMsat()), policy)) {
            return Optional.of("too much value in dust HTLCs and the commitment fee");
        }
        // Last, so that only what could have passed counts as refused to a peer.
        if (!Occupancy.admitsOutgoing(add, commitments, proposing.proposed(), next, context)) {
            return Optional.of("the rest of this channel is reserved for other peers");
        }
        return Optional.empty();
    }

    /**
     * Whether the funder can pay for this commitment at its fee rate above its reserve; see {@link Tally#of}.
     *
     * @param room for how many more HTLCs
     */
    public static boolean funderCanPay(Commitments commitments, View view, List<Update> proposed, int room) {
        ChannelParams params = commitments.params();
        long reserveSat = params.funder() ? Reserves.localSat(commitments) : Reserves.remoteSat(commitments);
        return funderLeftMsat(params, view, Tally.of(commitments, view, proposed), room) >= reserveSat * 1000;
    }

    private static long funderLeftMsat(ChannelParams params, View view, Tally tally, int room) {
        boolean funderHolds = params.funder() == view.isLocal();
        return (funderHolds ? tally.toHolderMsat() : tally.toOtherMsat()) - tally.feesMsat(1, room);
    }

    /**
     * Whether the peer's updates can be accepted now that they are signed. It repeats what it has signed at every
     * connection, so as much as possible is: each decrease that leaves a commitment we can publish, and each increase
     * that its balance pays, reserve or not, if an output is left and the fee exposure stays within our limit.
     *
     * @throws Violation that fails the channel, or only the connection where our limit is exceeded
     */
    public static void checkSigned(Commitments commitments, UnsignedUpdates link, LimitContext context) {
        Tally next = Tally.of(commitments, View.LOCAL_NEXT, link.received());
        int beforePerKw = link.received().stream().anyMatch(Update.Fee.class::isInstance)
                ? Tally.of(commitments, View.LOCAL_NEXT, List.of()).feeratePerKw() : next.feeratePerKw();
        if (next.feeratePerKw() > beforePerKw && raisesTooFar(commitments, link, next.feeratePerKw(), context)
                || feedsMiners(commitments, next, context)) {
            throw Violation.overLimit("feerate_per_kw " + next.feeratePerKw() + " turns too much value into dust and"
                    + " fees: our limit is " + context.policy().maxDustExposureMsat() / 1000 + " sat");
        }
        feeFault(commitments, link, next, beforePerKw, context).ifPresent(fault -> {
            throw Violation.fail(fault);
        });
        if (isUnpaid(commitments, link, next, context)) {
            throw Violation.fail("the funder cannot pay for " + next.untrimmed() + " HTLCs");
        }
        if (hasNoOutput(commitments, View.LOCAL_NEXT, next)) {
            throw Violation.fail(NO_OUTPUT);
        }
    }

    /** What we remove leaves the peer's commitment first, and may have been its last output. */
    public static boolean hasNoOutput(Commitments commitments, View view, List<Update> proposed) {
        return hasNoOutput(commitments,  view, Tally.of(commitments, view, proposed));
    }

    /** HTLCs are judged at the rate that is proposed, which the funder can take back before he signs. */
    private static boolean hasNoOutput(Commitments commitments, View view, Tally next) {
        ChannelParams params = commitments.params();
        long fundeeMsat = params.funder() == view.isLocal() ? next.toOtherMsat() : next.toHolderMsat();
        return next.dustMsat() == next.inFlightMsat()
                && Math.max(funderLeftMsat(params, view, next, 0), fundeeMsat) < highestDustMsat(params);
    }

    /**
     * HTLCs of the peer's that exceed the limit are failed back, but only after we have signed a commitment with them.
     * No penalty gets back what that pays to its miner, who may be the peer: it could pay all that it has that way,
     * take it back, spend it, and then publish the revoked commitment. So a funder whose feerate is far above the
     * market's may overshoot only so far.
     */
    private static boolean feedsMiners(Commitments commitments, Tally next, LimitContext context) {
        ChannelPolicy policy = context.policy();
        long plausiblePerKw = Math.min(policy.maxFeeratePerKw(), (long) FEE_SPIKE_FACTOR * context.feeratePerKw());
        return !commitments.params().funder() && next.feeratePerKw() > plausiblePerKw
                && next.feeExposureMsat() / OVERSHOOT_FACTOR
                        > Math.max(FeeExposure.TOLERATED_MSAT, policy.maxDustExposureMsat())
                && next.feeExposureMsat() > Tally.of(commitments, View.LOCAL, List.of()).feeExposureMsat();
    }

    /** The peer's HTLCs that we have not taken on do not count: they are judged at the new rate, and failed back. */
    private static boolean raisesTooFar(Commitments commitments, UnsignedUpdates link, int feerate,
            LimitContext context) {
        Commitments all = commitments.proposing(link.proposed(), link.received());
        ChannelPolicy policy = context.policy();
        // The peer's next commitment also has the HTLCs of ours that have crossed the update_fee.
        long crossedMsat = new FeeExposure.Kept(all, View.REMOTE_NEXT, feerate, link::isTakenOn).msat();
        long knownMsat = new FeeExposure.Kept(all, View.LOCAL_NEXT, feerate, link::isTakenOn).msat();
        return knownMsat > policy.maxDustExposureMsat() || crossedMsat > crossingMsat(policy)
                || takesTooMuchOfSigned(commitments, link, context)
                || crossesTooMuch(commitments, link.proposed(), feerate, context);
    }

    private static Optional<String> feeFault(Commitments commitments, UnsignedUpdates link, Tally next,
            int beforePerKw, LimitContext context) {
        if (next.feeratePerKw() == beforePerKw) {
            return Optional.empty();
        }
        String rate = "feerate_per_kw " + next.feeratePerKw();
        if (next.feeratePerKw() < beforePerKw) {
            return next.feeratePerKw() < lowestFeerate(commitments, link, beforePerKw, context)
                    ? Optional.of("a commitment at " + rate + " would not be relayed, or not confirm in time")
                    : Optional.empty();
        }
        // With anchors a rate costs our HTLCs nothing. The peer need not have known of them, and isUnpaid sees to it
        // that they are paid for well enough.
        long leftMsat = next.toOtherMsat() - (commitments.params().format().htlcPaysFee()
                ? next.feesMsat(1, 0) : next.feesWithoutHoldersHtlcsMsat());
        return leftMsat < 0 || Math.max(leftMsat, next.toHolderMsat()) < highestDustMsat(commitments.params())
                ? Optional.of("the funder cannot pay " + rate) : Optional.empty();
    }

    /** HTLCs that are signed with the rate are not taken on yet: they are judged at it, and failed if too many. */
    private static boolean takesTooMuchOfSigned(Commitments commitments, UnsignedUpdates link, LimitContext context) {
        List<Update> raised = link.received().stream().filter(update -> !(update instanceof Update.Add)).toList();
        List<Update> before = raised.stream().filter(update -> !(update instanceof Update.Fee)).toList();
        Tally next = Tally.of(commitments, View.LOCAL_NEXT, raised);
        ChannelPolicy policy = context.policy();
        return next.addsDustBeyond(policy.maxDustExposureMsat(), Tally.of(commitments, View.LOCAL_NEXT, before))
                || areClaimsTooDear(next, policy) || areClaimsOverpaid(next, context);
    }

    /**
     * Our HTLCs that are on their way to the peer are in no commitment of ours yet, and it need not have known of them;
     * but it may as well have waited for them. What we have fulfilled since we signed them can stay in ours beside
     * them; not beside those that are signed together with the fulfilments.
     */
    private static boolean crossesTooMuch(Commitments commitments, List<Update> proposed, int feerate,
            LimitContext context) {
        List<Update> failed = proposed.stream()
                .filter(update -> update instanceof Update.Remove remove && !remove.settlement().isFulfilled())
                .toList();
        return takesTooMuch(commitments, failed, feerate, context)
                || takesTooMuch(commitments, proposed, feerate, context);
    }

    private static boolean takesTooMuch(Commitments commitments, List<Update> proposed, int feerate,
            LimitContext context) {
        Tally crossed = raised(commitments, proposed, feerate);
        return areClaimsOverpaid(crossed, context) || crossed.dustMsat() > Math.max(
                Tally.of(commitments, View.REMOTE_NEXT, proposed).dustMsat(), crossingMsat(context.policy()));
    }

    /** No more is on its way than an honest peer may cross; a tenth is left for HTLCs of its own. */
    private static boolean mayBecomeDust(Update.Add add, Commitments commitments, List<Update> proposed,
            ChannelPolicy policy) {
        if (!commitments.params().format().htlcPaysFee()) {
            return false;
        }
        Tally dearest = raised(commitments, proposed, policy.maxFeeratePerKw());
        return dearest.isDust(add.amountMsat())
                && dearest.dustMsat() > crossingMsat(policy) - crossingMsat(policy) / CROSSING_FACTOR;
    }

    private static Tally raised(Commitments commitments, List<Update> proposed, int feerate) {
        List<Update> raised = new ArrayList<>(proposed);
        raised.add(new Update.Fee(feerate));
        return Tally.of(commitments, View.REMOTE_NEXT, raised);
    }

    /**
     * Of a fee that is more than the funder has, only that is paid (BOLT 3, "Fee Payment"). No HTLC can be claimed with
     * a commitment that therefore enters no mempool. A peer may bring that about: as funder it spends what pays for our
     * HTLCs, or lowers the rate so that more of them have outputs; as fundee it adds more than we can pay for.
     */
    private static boolean isUnpaid(Commitments commitments, UnsignedUpdates link, Tally next, LimitContext context) {
        Tally now = Tally.of(commitments, View.LOCAL, List.of());
        long paid = paidFeerate(commitments.params(), next);
        return paid < Math.min(next.feeratePerKw(), lowestFeerate(commitments, link, now.feeratePerKw(), context))
                && paid < paidFeerate(commitments.params(), now);
    }

    /** What our commitment really pays. */
    public static long paidFeerate(ChannelParams params, Tally local) {
        long funderSat = (params.funder() ? local.toHolderMsat() : local.toOtherMsat()) / 1000;
        return Math.min(local.feeratePerKw(), (funderSat - params.format().anchorsSat()) * 1000
                / params.format().commitmentWeight(local.untrimmed()));
    }

    /**
     * What the peer's commitment pays at least where we are the funder and have no anchor on it. The peer can fill all
     * its slots while HTLCs of ours are on their way: our commitment lacks those and is paid for, so it is taken.
     */
    static long crowdedFeerate(ChannelParams params, Tally remote) {
        return !params.funder() || params.format().allowsCpfp() ? Long.MAX_VALUE : remote.toOtherMsat()
                / params.format().commitmentWeight(remote.otherHtlcs() + params.local().maxAcceptedHtlcs());
    }

    private static long highestDustMsat(ChannelParams params) {
        return Math.max(params.local().dustLimitSat(), params.remote().dustLimitSat()) * 1000;
    }

    /**
     * With anchors the rest can be paid when it matters. Without, what no mempool takes is worth nothing; but where
     * that was so before the decrease, closing would publish just that. And what no block takes in time leaves the
     * HTLCs to the peer: more of them than {@link SmallHtlcs} would take on at such a rate are claimed at the old one.
     */
    private static int lowestFeerate(Commitments commitments, UnsignedUpdates link, int before, LimitContext context) {
        int relayed = context.mempoolMinimum();
        if (commitments.params().format().allowsCpfp() || before < relayed) {
            return context.policy().minFeeratePerKw();
        }
        return paidForMsat(commitments, link) > crossingMsat(context.policy())
                ? Math.max(relayed, SmallHtlcs.timelyPerKw(context)) : relayed;
    }

    /**
     * HTLCs for which we answer to somebody else, in the direction that has more of them. Also those that the peer has
     * just failed: it need never revoke its commitment with them.
     */
    private static long paidForMsat(Commitments commitments, UnsignedUpdates link) {
        Commitments all = commitments.proposing(link.proposed(), link.received());
        Stream<Htlc.Offered> offered = all.offered().htlcs().stream()
                .filter(htlc -> htlc.origin() instanceof Origin.Forwarded && !View.LOCAL_NEXT.hasPaid(htlc));
        Stream<Htlc.Received> received = all.received().htlcs().stream()
                .filter(htlc -> link.isTakenOn(htlc) && View.LOCAL_NEXT.carries(htlc));
        return Math.max(offered.mapToLong(Htlc::amountMsat).sum(), received.mapToLong(Htlc::amountMsat).sum());
    }
}
