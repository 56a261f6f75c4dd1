package lnhub.protocol.channel.splicing;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.candidates.PendingSplice;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.channel.candidates.SpliceRequest;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.channel.limits.CrossingBuffer;
import lnhub.protocol.channel.limits.Limits;
import lnhub.protocol.channel.limits.Reserves;
import lnhub.protocol.interactivetx.Contribution;
import lnhub.protocol.interactivetx.NegotiationFailure;
import lnhub.protocol.interactivetx.Owner;
import lnhub.protocol.interactivetx.SharedTransaction;
import lnhub.protocol.interactivetx.TxTerms;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.Truc;

/** Which splices we propose and accept. Each method names the cause of a refusal, for the operator and the peer. */
public final class SpliceRules {
    /** A force close must outbid a splice in the mempool (BIP 125, rule 3). A dearer one has to confirm soon. */
    private static final long MAX_SLOW_FEE_SAT = 30_000;
    private static final int SOON_BLOCKS = 6;
    /** What bitcoind wants a replacement to pay more, 1 sat/vB. */
    static final int INCREMENT_PER_KW = 250;
    /** What BOLT 2 wants it to pay more at least (tx_init_rbf). */
    private static final int LEAST_INCREMENT_PER_KW = 25;
    /** Without option_support_large_channel. */
    private static final long MAX_SMALL_CAPACITY_SAT = (1 << 24) - 1;
    private static final String UNFUNDED = "a reorganisation has undone the channel's funding";
    private static final String NO_CHILD_COMMITMENT = "its commitment cannot spend an unconfirmed splice";
    /** No used txid is evicted, so the peer's proposals are refused instead. A splice of ours that locks frees all. */
    private static final int MAX_USED_TXIDS = 100;

    private SpliceRules() {
    }

    /** For our own replacement: enough for the peer (BOLT 2, tx_init_rbf) and for mempools. */
    public static int leastReplacementPerKw(SpliceAttempt previous) {
        return previous.feeratePerKw() + Math.max(INCREMENT_PER_KW, Math.ceilDiv(previous.feeratePerKw(), 24));
    }

    /** What the durable state says against a splice, or against a replacement by that side. */
    public static Optional<String> obstacle(Funded funded, boolean replaces, boolean byUs) {
        Optional<PendingSplice> pending = funded.splices().unlocked();
        return refuse(!funded.params().format().allowsCpfp(),
                        "only channels with anchors are spliced: without, a force close could not outbid the splice")
                .or(() -> refuse(!byUs && cannotFollowUnconfirmed(funded),
                        "a zero-fee channel accepts no splice from the peer: " + NO_CHILD_COMMITMENT))
                .or(() -> refuse(!byUs && funded.splices().used().size() >= MAX_USED_TXIDS,
                        MAX_USED_TXIDS + " splices were signed and none was locked: no more are accepted"))
                .or(() -> refuse(funded.shortChannelId().isEmpty(), "the channel's funding is not confirmed yet"))
                .or(() -> refuse(funded.isShuttingDown(), "the channel is closing"))
                .or(() -> replaces ? pending.map(splice -> irreplaceable(funded, splice, byUs))
                                .orElse(Optional.of("no splice is pending"))
                        : refuse(pending.isPresent(), "a splice is pending: the next must wait until it is locked"));
    }

    /**
     * BIP 431: a version 3 commitment cannot spend an unconfirmed version 2 splice. So a force close has to replace
     * the splice, which a peer with an output in it could prevent by attaching descendants.
     */
    private static boolean cannotFollowUnconfirmed(Funded funded) {
        return funded.params().format().transactionVersion() == Truc.VERSION;
    }

    private static Optional<String> irreplaceable(Funded funded, PendingSplice splice, boolean byUs) {
        return refuse(funded.params().zeroConf(), "a splice of a zero-conf channel cannot be replaced")
                .or(() -> refuse(splice.confirmed().isPresent() || splice.localLocked().isPresent()
                        || splice.remoteLocked().isPresent(), "the splice has confirmed"))
                .or(() -> refuse(splice.latest().initiator() != byUs, "only the side that began a splice replaces it"))
                .or(() -> refuse(splice.attempts().size() >= PendingSplice.MAX_CANDIDATES,
                        "the splice has " + PendingSplice.MAX_CANDIDATES + " candidates already"));
    }

    /** The same with what is known of the chain, for a proposal at this feerate. */
    static Optional<String> obstacle(Normal state, Link link, boolean replaces, boolean byUs, int feeratePerKw,
            Context context) {
        Funded funded = state.funded();
        return obstacle(funded, replaces, byUs)
                .or(() -> refuse(funded.isUnfunded(link), UNFUNDED))
                .or(() -> refuse(link.chain().spend().isPresent(), "the mempool has a close of the channel"))
                .or(() -> tooCheap(feeratePerKw, Math.max(context.policy().minFeeratePerKw(), context.mempoolMinimum()),
                        "for the mempool"))
                .or(() -> funded.splices().unlocked().map(PendingSplice::latest).flatMap(last -> tooCheap(feeratePerKw,
                        byUs ? leastReplacementPerKw(last) : leastOfPeerPerKw(last), "to replace the splice")));
    }

    private static long leastOfPeerPerKw(SpliceAttempt previous) {
        return (long) previous.feeratePerKw() + Math.max(LEAST_INCREMENT_PER_KW, previous.feeratePerKw() / 24);
    }

    private static Optional<String> tooCheap(int feeratePerKw, long leastPerKw, String purpose) {
        return refuse(feeratePerKw < leastPerKw, "a feerate of " + feeratePerKw + " sat/kw is too low " + purpose
                + ": it takes " + leastPerKw + " sat/kw (" + Math.ceilDiv(leastPerKw, 250) + " sat/vB)");
    }

    /**
     * Whether a splice of ours would pay as much in fees as it moves. A pending one blocks the mutual close, so it may
     * always be raised to the next block's feerate, or replaced by one that moves nothing.
     */
    static Optional<String> tooDear(Funded funded, SpliceRequest request, long feeSat, Context context) {
        Contribution ours = request.contribution();
        long movedSat = ours.inputs().isEmpty() ? ours.outputs().stream().mapToLong(TransactionOutput::amountSat).sum()
                : !request.replaces() ? ours.sat()
                : funded.splices().attempts().getLast().funding().splicedSat().localSat()
                        - funded.funding().splicedSat().localSat();
        long neededPerKw = request.replaces() ? context.feerates().feerateWithin(1) : 0;
        if (movedSat == 0 || feeSat < movedSat || request.feeratePerKw() <= neededPerKw) {
            return Optional.empty();
        }
        long highest = Math.max(neededPerKw, (movedSat - 1) * request.feeratePerKw() / feeSat) / 250;
        return Optional.of("the fee of " + feeSat + " sat would be at least as much as the " + movedSat + " sat that"
                + " the splice moves: " + (highest == 0 ? "no feerate would do"
                        : "the highest feerate that would do is " + highest + " sat/vB"));
    }

    /** Whether a side takes out more than it has. */
    static boolean overdraws(Commitments commitments, boolean byUs, long contributionSat) {
        Tally tally = Tally.of(commitments.on(commitments.funding()), View.LOCAL, List.of());
        return -contributionSat * 1000 > (byUs ? tally.toHolderMsat() : tally.toOtherMsat());
    }

    /** @throws NegotiationFailure if we do not want the channel that this transaction would make */
    static void check(Normal state, Link link, TxTerms terms, SharedTransaction transaction, Funding candidate,
            Context context) {
        // Also during the negotiation: the new splice would replace the record by which the locked one is republished.
        NegotiationFailure.check(!state.funded().isUnfunded(link), UNFUNDED);
        NegotiationFailure.check(!terms.initiator() || !cannotFollowUnconfirmed(state.funded())
                        || transaction.outputsOf(Owner.REMOTE).isEmpty(),
                "the peer may add no output to our splice of a zero-fee channel: " + NO_CHILD_COMMITMENT);
        Commitments spliced = state.funded().commitments().on(candidate);
        // BOLT 2, "The tx_complete Message": a side may stay below its reserve unless it takes something out.
        if (terms.localSat() < 0 || !transaction.outputsOf(Owner.LOCAL).isEmpty()) {
            checkOwnReserve(spliced, terms.localSat() < 0);
        }
        if (terms.remoteSat() < 0 || !transaction.outputsOf(Owner.REMOTE).isEmpty()) {
            checkPeerReserve(spliced);
        }
        checkCapacity(state.funded().funding().capacitySat(), candidate.capacitySat(), link, context.policy());
        NegotiationFailure.check(!Limits.hasNoOutput(spliced, View.LOCAL, List.of())
                && !Limits.hasNoOutput(spliced, View.REMOTE, List.of()), Limits.NO_OUTPUT);
        checkFee(state.funded(), transaction, terms.feeratePerKw(), context);
    }

    private static void checkCapacity(long beforeSat, long afterSat, Link link, ChannelPolicy policy) {
        boolean large = link.features().filter(Command.PeerFeatures::largeChannels).isPresent();
        long mostSat = Math.max(beforeSat,
                large ? policy.maxFundingSat() : Math.min(policy.maxFundingSat(), MAX_SMALL_CAPACITY_SAT));
        long leastSat = Math.min(beforeSat, policy.minFundingSat());
        NegotiationFailure.check(afterSat >= leastSat && afterSat <= mostSat, "the channel would have " + afterSat
                + " sat, and may have " + leastSat + " to " + mostSat + " sat");
    }

    /** A funder that takes out keeps what an HTLC of its own must leave, too: else the peer could send none. */
    private static void checkOwnReserve(Commitments spliced, boolean takesOut) {
        Tally tally = Tally.of(spliced, View.REMOTE, List.of());
        long reserveMsat = Reserves.localSat(spliced) * 1000;
        boolean paysFee = takesOut && spliced.params().funder();
        long keptMsat = !paysFee ? reserveMsat : Math.max(reserveMsat + tally.feesMsat(2, 2),
                CrossingBuffer.funderKeepsMsat(spliced, tally.otherHtlcs()));
        NegotiationFailure.check(tally.toOtherMsat() >= keptMsat, "the splice would leave "
                + Math.floorDiv(tally.toOtherMsat(), 1000) + " sat on our side, and the channel reserve"
                + (paysFee ? " with the commitment's fee" : "") + " needs " + Math.ceilDiv(keptMsat, 1000) + " sat");
    }

    private static void checkPeerReserve(Commitments spliced) {
        Tally tally = Tally.of(spliced, View.LOCAL, List.of());
        long keptMsat = Reserves.enforcedSat(spliced) * 1000 + (spliced.params().funder() ? 0 : tally.feesMsat(1, 0));
        NegotiationFailure.check(tally.toOtherMsat() >= keptMsat, "the splice would leave the peer "
                + Math.floorDiv(tally.toOtherMsat(), 1000) + " sat, and its channel reserve needs " + keptMsat / 1000
                + " sat");
    }

    private static void checkFee(Funded funded, SharedTransaction transaction, int feeratePerKw, Context context) {
        long feeSat = transaction.feeSat();
        int soonPerKw = context.feerates().feerateWithin(SOON_BLOCKS);
        NegotiationFailure.check(feeSat <= MAX_SLOW_FEE_SAT || feeratePerKw >= soonPerKw, "a splice with a fee above "
                + MAX_SLOW_FEE_SAT + " sat must pay the " + SOON_BLOCKS + "-block feerate of " + soonPerKw + " sat/kw");
        funded.splices().unlocked().map(PendingSplice::latest).ifPresent(last -> NegotiationFailure.check(
                feeSat >= last.feeSat(), "the replacement pays " + feeSat + " sat, less than " + last.feeSat()));
    }

    private static Optional<String> refuse(boolean refused, String why) {
        return refused ? Optional.of(why) : Optional.empty();
    }
}
