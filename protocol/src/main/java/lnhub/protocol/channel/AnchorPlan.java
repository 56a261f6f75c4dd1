package lnhub.protocol.channel;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.CommitmentTransactions;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Signer;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.claims.AnchorClaim;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.claims.Deadlines;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.claims.FundedChannel;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * The transactions that pay for a commitment while that waits to be confirmed, by spending our anchor on it: on ours
 * or, when the mempool has that, on the peer's, which would have to be outbid otherwise (BOLT 3, "to_local_anchor and
 * to_remote_anchor Output"; BOLT 5, "Failing a Channel").
 */
final class AnchorPlan {
    /** Without HTLCs it is only our own money that waits. */
    static final int RELAXED_BLOCKS = 36;
    /** Of a balance that waits, so much may be paid to have it sooner. */
    private static final int BALANCE_SHARE = 20;
    /** Of the transaction that pays for a commitment, with a coin or two of the wallet's. */
    static final int CHILD_WEIGHT = 1_100;
    /** Weights are estimated, and nothing may cost more than an operator allows: one part in so many is kept back. */
    private static final int SPARE_SHARE = 16;
    /** In so many blocks a child gets what was promised to HTLCs: their transactions need the three after those. */
    private static final int PROMISE_PARTS = 4;

    /** Outputs of a commitment that are no HTLCs; with anchors there are twice as many. */
    private static final int BALANCES = 2;

    /** A commitment that is signed. @param penaltySat what a revoked one gives us beyond our balance */
    private record Waiting(Optional<Claim> anchor, long weight, long feeSat, Bytes transaction, long penaltySat) {

        static Waiting of(Commitment inForce, ChannelParams params, View view, Bytes transaction) {
            FundedChannel channel = ChainClaims.channel(params);
            Optional<Claim> anchor = params.format().hasAnchors() || view.isLocal()
                    ? AnchorClaim.of(channel, inForce, view.isLocal())
                    : AnchorClaim.substitute(channel, ChainTransaction.parse(transaction), Optional.empty());
            return new Waiting(anchor, params.format().commitmentWeight(inForce.htlcTransactions().size()),
                    inForce.feeSat(), transaction, 0);
        }

        boolean isRefused(Hearsay chain) {
            return anchor.map(Claim::outPoint).filter(chain.refused()::contains).isPresent();
        }
    }

    private AnchorPlan() {
    }

    /**
     * Empty when what waits has no anchor of ours or pays enough by itself; and before the funding is known to be
     * there: a stranger could have all coins of the wallet reserved for channels that he never funds, and what no
     * mempool can take has not waited in any. Without anchors ours cannot outbid the peer's, which is paid for when
     * something is due.
     *
     * @param chain with what was last in the mempool. Once the peer's commitment has waited for long it may be stuck,
     *     or gone again, and ours is tried as well; in the last blocks as soon as a child of his was in vain
     */
    static List<ClaimBatch> wanted(OnChain state, Hearsay chain, Context context) {
        Commitments commitments = state.funded().commitments();
        Optional<Hearsay.Seen> seen = chain.spend();
        boolean mayPay = commitments.params().format().hasAnchors()
                || CarriedHtlcs.of(state, context).blocksLeft() < RELAXED_BLOCKS;
        if (state.facts().spend().isPresent() || !mayPay || state.funded().shortChannelId().isEmpty()) {
            return List.of();
        }
        Optional<Waiting> peers = seen.flatMap(spend -> peers(commitments, spend.transaction())
                .or(() -> revoked(state, spend.transaction(), context)));
        boolean stuck = seen.filter(spend ->
                context.blockHeight() - spend.height() >= FeePolicy.PATIENCE).isPresent()
                || CarriedHtlcs.of(state, context).blocksLeft() <= 2 * FeePolicy.PATIENCE
                        && peers.filter(waiting -> waiting.isRefused(chain)).isPresent();
        List<ClaimBatch> wanted = new ArrayList<>();
        peers.flatMap(waiting -> wanted(waiting, state, chain, context)).ifPresent(wanted::add);
        if (peers.isEmpty() || stuck) {
            state.transaction().filter(transaction -> peers.filter(waiting ->
                            waiting.transaction.equals(transaction)).isEmpty())
                    .flatMap(transaction -> ours(commitments, transaction, context)
                            .or(() -> peers(commitments, transaction)))
                    .flatMap(waiting -> wanted(waiting, state, chain, context)).ifPresent(wanted::add);
        }
        return wanted.stream().map(batch -> inTurn(batch, chain, context)).toList();
    }

    /**
     * Whether what is due does not offer the estimate, by itself or with a child: it lacks a coin, or has a crumb. To
     * raise its fee for these blocks would take the coins of all that wait behind it.
     */
    static boolean isUntried(OnChain state, Hearsay chain, Context context) {
        List<ClaimBatch> wanted = wanted(state, chain, context);
        return !wanted.isEmpty() && wanted.stream().allMatch(batch -> batch.blocksLeft() < FeePolicy.SECURITY_DELAY
                && isLeftBelow(batch.estimatePerKw(context), batch.unconfirmed(), state.claims(), context));
    }

    /**
     * Where a late preimage brings most of what is due, blocks have passed over only what was offered for far less. Its
     * child, or a commitment that takes the place of the one that waited, would make up for all of them at once.
     */
    static Link waitingAnewIfDue(OnChain before, OnChain after, Link link, Context context) {
        return after.facts().spend().isEmpty() && CarriedHtlcs.of(after, context).dueMsat()
                > 2 * CarriedHtlcs.of(before, context).dueMsat()
                ? link.with(link.chain().waitingAnew(after.claims(), context.blockHeight())) : link;
    }

    /** Whether only a child on this anchor offers the estimate: else the commitment has waited without one too. */
    static boolean dependsOnChild(OutPoint anchor, OnChain state, Hearsay chain, Context context) {
        return wanted(state, chain, context).stream().anyMatch(batch -> batch.claims().getFirst().outPoint()
                .equals(anchor) && isLeftBelow(batch.estimatePerKw(context), batch.unconfirmed(), List.of(), context));
    }

    /** A child of the last block has not had the chance to follow fees that rise; an older one has, and could not. */
    private static boolean isLeftBelow(long estimatePerKw, ClaimRequest.Unconfirmed commitment,
            List<PublishedClaim> children, Context context) {
        return ownPerKw(commitment.feeSat(), commitment.weight()) < estimatePerKw && children.stream()
                .allMatch(child -> child.isWellBelow(estimatePerKw) && context.blockHeight() - child.height() > 1);
    }

    /** A commitment's own fee was rounded down. */
    private static long ownPerKw(long feeSat, long weight) {
        return (feeSat + 1) * 1000 / weight;
    }

    /** Our anchors on all commitments in force, and on one in the chain that was revoked. */
    static List<OutPoint> anchors(OnChain state, Signer signer) {
        Commitments commitments = state.funded().commitments();
        FundedChannel channel = ChainClaims.channel(commitments.params());
        Commitments.Remote remote = commitments.remote();
        return Stream.of(AnchorClaim.of(channel, CommitmentTransactions.local(commitments, signer,
                                commitments.local().number(), View.LOCAL), true),
                        anchor(channel, CommitmentTransactions.remote(commitments, remote.point(),
                                remote.number(), View.REMOTE)),
                        anchor(channel, CommitmentTransactions.remote(commitments, remote.nextPoint(),
                                remote.signedNumber(), View.REMOTE_SIGNED)),
                        state.facts().spend().flatMap(spend ->
                                anchor(channel, ChainTransaction.parse(spend.transaction()), spend.kind())))
                .flatMap(Optional::stream).map(Claim::outPoint).distinct().toList();
    }

    private static Optional<Claim> anchor(FundedChannel channel, Commitment peers) {
        return channel.format().hasAnchors() ? AnchorClaim.of(channel, peers, false)
                : AnchorClaim.substitute(channel, ChainTransaction.parse(peers.unsignedTransaction()),
                        Optional.empty());
    }

    /** A revoked one in which we had nothing lacks our anchor: the penalty for the peer's balance does as well. */
    private static Optional<Claim> anchor(FundedChannel channel, ChainTransaction commitment, FundingSpend kind) {
        return AnchorClaim.of(channel, commitment).or(() -> AnchorClaim.substitute(channel, commitment,
                kind instanceof FundingSpend.Revoked revoked ? Optional.of(revoked) : Optional.empty()));
    }

    /** One that has waited for calm for a day, or must not wait, pays what the next blocks ask for. */
    private static ClaimBatch inTurn(ClaimBatch batch, Hearsay chain, Context context) {
        int waited = context.blocksWaited(chain.closing().orElse(context.blockHeight()));
        boolean waits = waited < FeePolicy.RELAXED_TARGET && chain.haste().isEmpty();
        return waits || batch.blocksLeft() < RELAXED_BLOCKS ? batch
                : new ClaimBatch(batch.claims(), RELAXED_BLOCKS - 1, batch.deadlines(), batch.budgetSat(),
                        batch.unconfirmed(), batch.parent(), batch.leastPerKw(), batch.promisedSat());
    }

    private static Optional<Waiting> ours(Commitments commitments, Bytes transaction, Context context) {
        Commitment commitment = CommitmentTransactions.local(commitments, context.signer(),
                commitments.local().number(), View.LOCAL);
        boolean isIt = ChainTransaction.parse(transaction).txid().equals(commitment.txid());
        return isIt ? Optional.of(Waiting.of(commitment, commitments.params(), View.LOCAL, transaction))
                : Optional.empty();
    }

    /** Either of those that the peer may publish. */
    private static Optional<Waiting> peers(Commitments commitments, Bytes transaction) {
        Bytes32 txid = ChainTransaction.parse(transaction).txid();
        Commitments.Remote remote = commitments.remote();
        Commitment current = CommitmentTransactions.remote(commitments, remote.point(), remote.number(), View.REMOTE);
        if (current.txid().equals(txid)) {
            return Optional.of(Waiting.of(current, commitments.params(), View.REMOTE, transaction));
        }
        return !remote.awaitingRevocation() ? Optional.empty() : Optional.of(CommitmentTransactions.remote(commitments,
                remote.nextPoint(), remote.number() + 1, View.REMOTE_SIGNED)).filter(next -> next.txid().equals(txid))
                .map(next -> Waiting.of(next, commitments.params(), View.REMOTE_SIGNED, transaction));
    }

    /**
     * In a block it gives us more than ours does; and with several children, however little they pay for their weight,
     * no mempool lets ours take its place.
     */
    private static Optional<Waiting> revoked(OnChain state, Bytes transaction, Context context) {
        if (!(UnilateralClose.kind(state, context.signer(), transaction) instanceof FundingSpend.Revoked kind)) {
            return Optional.empty();
        }
        ChannelParams params = state.funded().params();
        ChainTransaction parsed = ChainTransaction.parse(transaction);
        long feeSat = params.capacitySat()
                - parsed.outputs().stream().mapToLong(ChainTransaction.Output::amountSat).sum();
        int htlcs = parsed.outputs().size() - (params.format().hasAnchors() ? 2 * BALANCES : BALANCES);
        // Outputs may be too small to be worth taking.
        long eachSat = (long) params.format().htlcTxWeight(false) * context.feerateWithin().applyAsInt(1) / 1000;
        long takenSat = parsed.outputs().stream().mapToLong(output -> Math.max(0, output.amountSat() - eachSat)).sum();
        long penaltySat = Math.max(0, takenSat - state.funded().commitments().localMsat() / 1000);
        return anchor(ChainClaims.channel(params), parsed, kind).map(anchor -> new Waiting(Optional.of(anchor),
                params.format().commitmentWeight(htlcs), feeSat, transaction, penaltySat));
    }

    private static Optional<ClaimBatch> wanted(Waiting waiting, OnChain state, Hearsay chain, Context context) {
        Commitments commitments = state.funded().commitments();
        CarriedHtlcs carried = CarriedHtlcs.of(state, context);
        long weight = waiting.weight();
        int blocksLeft = carried.blocksLeft();
        // What can wait never pays more than the next block costs: it may wait because no mempool takes it. What haste
        // may cost is for the operator to say; but what is due pays no less for it.
        int within = chain.haste().isPresent() && blocksLeft >= RELAXED_BLOCKS ? FeePolicy.RELAXED_TARGET : 1;
        long patientSat = (weight + CHILD_WEIGHT) * context.feerateWithin().applyAsInt(within) / 1000;
        // So can the balance, always: an HTLC of a few satoshi that is due must not have it spent on haste.
        long balanceSat = commitments.localMsat() / BALANCE_SHARE / 1000 + waiting.penaltySat() / 2
                + carried.overpaidSat() / 2;
        long dueSat = carried.budgetSat();
        long usualSat = blocksLeft < RELAXED_BLOCKS ? dueSat + Math.min(balanceSat, patientSat)
                : Math.min(dueSat + balanceSat, patientSat);
        long lastSat = new LastChance(state, context).commitmentSat(weight + CHILD_WEIGHT, balanceSat);
        long budgetSat = Math.max(Math.max(usualSat, lastSat),
                chain.haste().map(haste -> haste.budgetSat() - haste.budgetSat() / SPARE_SHARE).orElse(0L));
        long highest = Math.min(budgetSat * 1000 / weight, FeePolicy.HIGHEST_PER_KW);
        int waited = waited(waiting, commitments, chain, context);
        Deadlines deadlines = carried.deadlines();
        long firstPerKw = FeePolicy.feeratePerKw(blocksLeft, context.feerateWithin(), highest);
        long refusedPerKw = state.claims().stream().mapToLong(PublishedClaim::feeratePerKw)
                .reduce(Math.max(firstPerKw, ownPerKw(waiting.feeSat(), weight)), Math::max);
        long dueNowPerKw = Math.min(deadlines.raisedPerKw(firstPerKw, refusedPerKw, waited, highest),
                Math.max(firstPerKw, goingOnPerKw(waiting, deadlines, highest, state, chain, context)));
        long hastePerKw = chain.haste().map(haste -> Math.min(haste.feeratePerKw(), highest)).orElse(0L);
        long wantedPerKw = Math.max(dueNowPerKw, hastePerKw);
        // A new host counts the waiting anew: only the child tells it that the commitment's own fee was too little.
        boolean childGoesOn = blocksLeft < FeePolicy.SECURITY_DELAY
                && waiting.anchor().filter(anchor -> isClimbing(anchor, state, context)).isPresent();
        boolean paysEnough = !childGoesOn && ownPerKw(waiting.feeSat(), weight) >= wantedPerKw;
        return paysEnough ? Optional.empty() : waiting.anchor().map(anchor -> new ClaimBatch(List.of(anchor),
                blocksLeft, deadlines, budgetSat, new ClaimRequest.Unconfirmed(weight, waiting.feeSat()),
                Optional.of(waiting.transaction()),
                Math.max(isClimbing(anchor, state, context) ? hastePerKw : wantedPerKw,
                        blocksLeft < FeePolicy.SECURITY_DELAY ? catchingUpPerKw(anchor, firstPerKw, state) : 0),
                promisedSat(waiting, state, chain, context)));
    }

    /** A child just below the estimate would not be worth a replacement, and leap once a block has passed over it. */
    private static long catchingUpPerKw(Claim anchor, long estimatePerKw, OnChain state) {
        return state.claims().stream()
                .filter(child -> child.spends(anchor.outPoint()) && child.feeratePerKw() < estimatePerKw)
                .mapToLong(child -> ClaimBatch.leastStep(child.feeratePerKw())).max().orElse(0);
    }

    /**
     * HTLCs were taken on because the wallet pays for their transactions at the estimate. A child of our commitment
     * that waits for a few blocks, as that estimate allows for, would take these coins with its steps. In the last
     * blocks it may: the estimate is wrong then, and without the commitment all HTLCs are lost. But part by part: it
     * would take all steps that it has missed at once, where blocks may ask for little more than it pays.
     */
    private static long promisedSat(Waiting waiting, OnChain state, Hearsay chain, Context context) {
        Commitments commitments = state.funded().commitments();
        int blocksLeft = CarriedHtlcs.of(state, context).blocksLeft();
        boolean maySpare = chain.haste().isEmpty()
                && state.transaction().filter(waiting.transaction()::equals).isPresent();
        int parts = Math.clamp(blocksLeft - (FeePolicy.PATIENCE + 1 - PROMISE_PARTS), 0, PROMISE_PARTS);
        return !maySpare ? 0 : ClaimWeight.ofOwedHtlcs(commitments) * parts / PROMISE_PARTS
                * context.feerateWithin().applyAsInt(FeePolicy.SECURITY_DELAY) / 1000;
    }

    /**
     * A child of the last block goes on from what it pays, like any claim. To take its steps once more, from an
     * estimate that has caught up meanwhile, would leave nothing for the HTLC transactions.
     */
    private static boolean isClimbing(Claim anchor, OnChain state, Context context) {
        return state.claims().stream().anyMatch(child -> child.spends(anchor.outPoint())
                && context.blockHeight() - child.height() <= 1);
    }

    /**
     * So does a commitment that takes the place of the one with that child: the peer chooses when, and could wait until
     * the estimate has risen or more is due.
     */
    private static long goingOnPerKw(Waiting waiting, Deadlines deadlines, long highest, OnChain state, Hearsay chain,
            Context context) {
        boolean isSeen = chain.spend().filter(seen -> seen.transaction().equals(waiting.transaction())).isPresent();
        if (!isSeen || waiting.anchor().filter(anchor -> isClimbing(anchor, state, context)).isPresent()) {
            return highest;
        }
        return state.claims().stream().filter(child -> context.blockHeight() - child.height() <= 1)
                .mapToLong(child -> deadlines.raisedPerKw(child.feeratePerKw(), child.feeratePerKw(),
                        chain.waited(child, context), highest)).max().orElse(highest);
    }

    /**
     * A revoked commitment that no block takes may keep ours out of the mempool, with a child that is dear to outbid:
     * then ours has waited since it was to be there. So it has beside a current one that takes no child: that may be
     * in no mempool.
     */
    private static int waited(Waiting waiting, Commitments commitments, Hearsay chain, Context context) {
        return chain.spend().filter(seen -> seen.transaction().equals(waiting.transaction())
                        || peers(commitments, seen.transaction()).filter(his -> !his.isRefused(chain)).isEmpty())
                .map(seen -> context.blocksWaited(Math.max(seen.height(), chain.closing().orElse(0)))).orElse(0);
    }
}
