package lnhub.protocol.channel;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.function.ToLongFunction;
import lnhub.protocol.claims.Batching;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.claims.Deadlines;
import lnhub.protocol.claims.FeeCoins;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.ShutdownScript;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * Claims for one transaction.
 *
 * @param blocksLeft until the first of its deadlines
 * @param parent the unconfirmed commitment that it pays for, if any
 * @param leastPerKw what it must pay from the beginning, because the commitment has waited already
 * @param promisedSat what the HTLC transactions after that commitment cost, and its steps must leave of the coins
 */
record ClaimBatch(List<Claim> claims, int blocksLeft, Deadlines deadlines, long budgetSat,
        ClaimRequest.Unconfirmed unconfirmed, Optional<Bytes> parent, long leastPerKw, long promisedSat) {
    /** An input of a P2WPKH coin, at most. */
    static final int COIN_WEIGHT = 4 * 41 + FeeInput.P2WPKH_WITNESS_SIZE;
    /** Everything of a transaction but its inputs, with one output for the rest, at most. */
    static final int FRAME_WEIGHT = 4 * (4 + 3 + 3 + 4 + 43) + 2;
    /**
     * The most valuable first; of those that are worth about the same, up to twice as much, what is due first. What
     * has expired a peer can take from the beginning on: then that is due first which expired first, as upstream.
     */
    static final Comparator<Claim> BY_WORTH = Comparator
            .<Claim>comparingInt(claim -> Long.numberOfLeadingZeros(claim.amountSat()))
            .thenComparingLong(Claim::deadline).thenComparingLong(Claim::lockTime)
            .thenComparing(Comparator.comparingLong(Claim::amountSat).reversed());

    /** Of scarce coins, what must leave something leaves at most one part in so many. */
    private static final int SPARE_SHARE = 10;

    /** In blocks: so long at least HTLCs upstream outlive ours once the end of a channel is in a block. */
    private static final int UPSTREAM_LEFT = 60;

    /** Before a deadline: the last one may come before a transaction has reached its miner. */
    static final int LAST_BLOCKS = 2;

    /**
     * Who asks first may get the only coin: what somebody else can take for good, soon or now; then HTLCs of ours that
     * have expired, for which there is time until those upstream do; then what has more time than that. Of the
     * expired ones those are first that should be back by now: else larger ones that expire later take every coin.
     * Not where the wallet does not pay for all that ask: it would be spent on the oldest, whatever they are worth.
     */
    static Comparator<List<Claim>> byNeed(List<ClaimBatch> asking, OnChain state, Context context) {
        int nextHeight = context.blockHeight() + 1;
        long allSat = asking.stream().mapToLong(batch -> batch.weight(1)).sum()
                * context.feerateWithin().applyAsInt(1) / 1000;
        boolean paysForAll = asking.size() < 2 || allSat <= context.feerates().claimSat(ClaimWeight.of(state));
        return Comparator.<List<Claim>>comparingInt(batch -> isExpired(batch.getFirst(), nextHeight) ? 1
                : FeePolicy.blocksLeft(batch, nextHeight) < UPSTREAM_LEFT ? 0 : 2)
                .thenComparing(batch -> !LastBlocks.outweighRaces(batch, asking, state, nextHeight))
                .thenComparing(batch -> !(paysForAll && FeePolicy.shouldBeBack(batch.getFirst(), nextHeight)))
                .thenComparing(List::getFirst, BY_WORTH);
    }

    private static boolean isExpired(Claim claim, int nextHeight) {
        return claim.isContested(nextHeight) && !claim.isRacedFor(nextHeight);
    }

    /** An HTLC transaction is without a deadline only where the peer can take the output, and we do not race him. */
    static boolean mayBePinned(Claim claim, int nextHeight) {
        return claim.isContested(nextHeight)
                || claim.secondStage().isPresent() && claim.deadline() == Claim.NO_DEADLINE;
    }

    static ClaimBatch of(List<Claim> claims, int nextHeight) {
        return new ClaimBatch(claims, FeePolicy.blocksLeft(claims, nextHeight), Deadlines.of(claims, nextHeight),
                FeePolicy.budgetSat(claims, nextHeight), ClaimRequest.Unconfirmed.NONE, Optional.empty(), 0, 0);
    }

    boolean isPresigned() {
        return claims.getFirst().secondStage().filter(Claim.SecondStage::alone).isPresent();
    }

    /** What does not pay for itself. */
    boolean needsCoins() {
        return !isPresigned() && (claims.getFirst().secondStage().isPresent()
                || claims.getFirst().kind() == Claim.Kind.ANCHOR);
    }

    /**
     * Within how many blocks it is to confirm. A coin that waits in a mempool is missing where something is due; for an
     * anchor AnchorPlan has seen to that.
     */
    int payWithin() {
        boolean isAnchor = claims.getFirst().kind() == Claim.Kind.ANCHOR;
        return claims.stream().mapToInt(claim -> FeePolicy.upstreamWithin(claim, blocksLeft)).reduce(
                needsCoins() && !isAnchor ? Math.min(blocksLeft, FeePolicy.SECURITY_DELAY) : blocksLeft, Math::min);
    }

    /**
     * Nobody else can take it for a day, in which fees that are far above the day's will fall; or it is a commitment
     * that carries nothing which is due, in a storm, and the coin that pays for it may be missing where something is.
     */
    boolean waitsForCalm(IntUnaryOperator feerateWithin) {
        long soonPerKw = feerateWithin.applyAsInt(FeePolicy.SECURITY_DELAY);
        return soonPerKw > 2L * feerateWithin.applyAsInt(FeePolicy.RELAXED_TARGET)
                && (blocksLeft >= FeePolicy.RELAXED_TARGET || parent.isPresent()
                        && blocksLeft >= AnchorPlan.RELAXED_BLOCKS && soonPerKw > FeePolicy.LOW_PER_KW);
    }

    /** Below this rate no mempool has it, or no block takes it in time: its coins would be kept for nothing. */
    long leastWorthACoin(Context context) {
        return Math.max(context.feerates().mempoolMinimum(),
                FeePolicy.leastPerKw(payWithin(), context.feerateWithin()));
    }

    /** Others may need the coins that it would keep, though no block takes it. */
    boolean isWorthAsking(long feeratePerKw, Context context) {
        return !waitsForCalm(context.feerateWithin()) && feeratePerKw >= leastWorthACoin(context);
    }

    /** What should confirm it in time, whether or not it can pay that. */
    long estimatePerKw(Context context) {
        return FeePolicy.feeratePerKw(payWithin(), context.feerateWithin(), FeePolicy.HIGHEST_PER_KW);
    }

    /** What a first transaction with so many coins would pay if it were no {@link Race}. */
    long calmPerKw(int coins, Bytes script, Context context) {
        long highest = highest(coins, script, context);
        return Math.max(Math.min(leastPerKw, highest),
                FeePolicy.feeratePerKw(payWithin(), context.feerateWithin(), highest));
    }

    /** What it does pay. */
    long rate(int coins, Bytes script, Context context) {
        return new Race(this, coins, script, context).firstPerKw();
    }

    /** The same, where others that are as due offer this already: as far as what is due of these pays for it. */
    long rate(int coins, long offeredPerKw, Bytes script, Context context) {
        double dueSat = claims.stream().filter(claim -> claim.isContested(context.blockHeight() + 1 + LAST_BLOCKS))
                .mapToLong(Claim::amountSat).sum();
        long mostPerKw = (long) (highest(coins, script, context) * (dueSat / Math.max(1, sumSat())));
        return Math.max(rate(coins, script, context), Math.min(offeredPerKw, mostPerKw));
    }

    /**
     * What a cheater takes of an HTLC can be taken from him again, so that pays as if it had no deadline, or for a day.
     * With a spike, or one transaction that no block takes, he would have each penalty cost all that it is worth.
     * What a full mempool asks for says nothing of the day, nor does a day matter while he cannot take it within one.
     */
    long highest(int coins, Bytes script, Context context) {
        long budgetPerKw = Math.min(budgetPerKw(coins, script), LastChance.mostPerKw(this, coins, context));
        long dayPerKw = blocksLeft < FeePolicy.RELAXED_TARGET ? FeePolicy.lowestPerKw(context.feerateWithin()) : 0;
        return claims.stream().allMatch(claim -> claim.kind() == Claim.Kind.PENALTY_HTLC)
                ? Math.max(FeePolicy.highestPerKw(FeePolicy.RELAXED_TARGET, context.feerateWithin(), budgetPerKw),
                        dayPerKw > context.feerates().mempoolMinimum() ? Math.min(budgetPerKw, dayPerKw) : 0)
                : FeePolicy.highestPerKw(blocksLeft, context.feerateWithin(), budgetPerKw);
    }

    /** A commitment that was paid for before fees rose: it is not raised by a storm. */
    boolean isQuiet(IntUnaryOperator feerateWithin) {
        return parent.isPresent() && waitsForCalm(feerateWithin);
    }

    /**
     * Whether it is taken only once the wallet has said where to: the one that the channel was to close to may be gone.
     * Not where somebody else can take it within a day: this process may be up for a moment only.
     */
    boolean waitsForWallet() {
        return !isPresigned() && !needsCoins() && blocksLeft >= FeePolicy.RELAXED_TARGET;
    }

    Bytes32 purpose() {
        return purpose(claims.getFirst().outPoint());
    }

    /** @param coins of the wallet among its inputs */
    long weight(int coins) {
        long weight = FRAME_WEIGHT + unconfirmed.weight() + (long) COIN_WEIGHT * coins;
        for (Claim claim : claims) {
            weight += claim.weight();
        }
        return weight;
    }

    /** What coins for the transaction that takes this output first are reserved for. */
    static Bytes32 purpose(OutPoint first) {
        return FeeCoins.purpose(first);
    }

    /**
     * What it asks of the wallet. What is promised to HTLCs holds back only its steps, and is not asked for before
     * them, nor before it is urgent: it would spend the coins that other channels need for their first child.
     *
     * @param replacedFeeSat of the transaction that it is to take the place of
     */
    Effect.ReserveCoins coins(long feeratePerKw, long replacedFeeSat, Bytes script, OnChain state, Hearsay chain,
            Context context) {
        CoinTurns.Need need = CoinTurns.need(this, state, chain, context);
        long weight = weight(0);
        long feeSat = Math.max(feeratePerKw * weight / 1000 - unconfirmed.feeSat(),
                replacedFeeSat + ClaimTransaction.INCREMENTAL_FEERATE_PER_KW * weight / 1000);
        long leftSat = precedesHtlcs(state) ? (feeSat + feeratePerKw * COIN_WEIGHT / 1000) / (SPARE_SHARE - 1) : 0;
        boolean steps = replacedFeeSat > 0 && blocksLeft < FeePolicy.SECURITY_DELAY;
        return new Effect.ReserveCoins(purpose(), feeSat + Math.max(leftSat, steps ? promisedSat : 0)
                + ShutdownScript.dustThresholdSat(script) + 1, (int) feeratePerKw, need,
                CoinTurns.worthSat(need, this, state, context), sumSat(),
                SpareCoins.of(this, feeSat, state, chain, context));
    }

    /**
     * The wallet gives coins for a rate, and knows of no budget. Once that is used up each further coin only adds
     * weight, and so do crumbs that the claim began with when there was nothing else: the smallest are left out as long
     * as the others pay a higher rate. Where even that is too little for a block only crumbs are: what is left of the
     * budget would be taken for a rate that can be paid, and all coins kept for it.
     *
     * @param replacedFeeSat of what waits in the mempool for the same outputs: those that stay must outbid it
     */
    List<FeeInput> useful(Command.CoinsReserved reserved, long replacedFeeSat, Bytes script, Context context) {
        List<FeeInput> useful = best(reserved.coins(), budgetSat + promisedSat, replacedFeeSat, script);
        return ratePaidWith(spendableSat(useful, script), useful.size()) >= leastWorthACoin(context) ? useful
                : best(reserved.coins(), Long.MAX_VALUE, replacedFeeSat, script);
    }

    static long spendableSat(List<FeeInput> coins, Bytes script) {
        return coins.stream().mapToLong(FeeInput::amountSat).sum() - ShutdownScript.dustThresholdSat(script);
    }

    /** Those that bring the highest rate with a fee of at most {@code mostSat}. */
    private List<FeeInput> best(List<FeeInput> given, long mostSat, long replacedFeeSat, Bytes script) {
        List<FeeInput> useful = new ArrayList<>(given);
        long sat = spendableSat(given, script);
        for (FeeInput coin : given.stream().sorted(Comparator.comparingLong(FeeInput::amountSat)).toList()) {
            long restSat = sat - coin.amountSat();
            long leastSat = replacedFeeSat + ClaimTransaction.INCREMENTAL_FEERATE_PER_KW * weight(useful.size()) / 1000;
            if (restSat <= leastSat || ratePaidWith(Math.min(restSat, mostSat), useful.size() - 1)
                    <= ratePaidWith(Math.min(sat, mostSat), useful.size())) {
                break;
            }
            useful.remove(coin);
            sat = restSat;
        }
        return List.copyOf(useful);
    }

    /** What the budget allows; claims that pay for themselves must leave an output that is relayed. */
    long budgetPerKw(int coins, Bytes script) {
        long paidSat = needsCoins() ? budgetSat
                : Math.min(budgetSat, sumSat() - ShutdownScript.dustThresholdSat(script));
        return ratePaidWith(paidSat, needsCoins() ? Math.max(1, coins) : 0);
    }

    /** @param coins of the wallet that pay the fee */
    long ratePaidWith(long feeSat, int coins) {
        long rate = Math.max(0, feeSat + unconfirmed.feeSat()) * 1000 / weight(coins);
        return Math.min(rate, FeePolicy.HIGHEST_PER_KW);
    }

    long sumSat() {
        return claims.stream().mapToLong(Claim::amountSat).sum();
    }

    /** Those that are worth at least half of the most valuable one. */
    List<Claim> best() {
        long mostSat = claims.stream().mapToLong(Claim::amountSat).max().orElseThrow();
        return claims.stream().filter(claim -> 2 * claim.amountSat() >= mostSat).toList();
    }

    /**
     * Who is left out first where the best must be able to take the place of all stands last. What is due and worth
     * this rate goes after what has time: without it nothing would ask for more, and it would wait with the others.
     */
    List<Claim> byStay(long feeratePerKw, int nextHeight) {
        Set<Claim> best = Set.copyOf(best());
        List<Claim> ordered = new ArrayList<>(claims);
        ordered.subList(1, ordered.size()).sort(Comparator.<Claim>comparingInt(claim -> best.contains(claim) ? 0
                : FeePolicy.blocksLeft(List.of(claim), nextHeight) < FeePolicy.SECURITY_DELAY
                        && Batching.isEconomic(claim, 2 * feeratePerKw) ? 1 : 2).thenComparing(BY_WORTH));
        return ordered;
    }

    /**
     * One coin pays for many HTLCs, in one transaction. The most valuable ones must be able to take its place alone
     * when fees rise, for more than it pays (BIP 125, rule 3); and they shall not pay for others more than those are
     * worth. So the least valuable ones are left out, and taken later. Whatever they leave must be outbid: so many go
     * at once that those that stay can pay for that. But see {@link LastBlocks#comeFirst}.
     *
     * @param coins count only for HTLCs of ours: before the deadline of his, parts that each pay for many miss it
     */
    ClaimBatch replaceable(ToLongFunction<ClaimBatch> rates, long replacedFeeSat, int coins, int nextHeight) {
        if (!isDivisible() || !needsCoins()) {
            return this;
        }
        List<Claim> stay = byStay(rates.applyAsLong(this), nextHeight);
        ClaimBatch best = of(best(), nextHeight);
        ClaimBatch replaceable = this;
        while (stay.size() > best.claims().size()) {
            long rate = rates.applyAsLong(replaceable);
            long feeSat = rate * replaceable.weight(stay.getFirst().lockTime() > 0 ? Math.max(1, coins) : 1) / 1000;
            long leastSat = replacedFeeSat + replaceable.relayFeeSat();
            boolean fits = Math.max(feeSat, leastSat) + best.relayFeeSat() <= best.budgetSat();
            boolean isLast = LastBlocks.comeFirst(stay, best.claims(), rate, nextHeight);
            if (fits && feeSat <= leastSat || (fits || isLast) && Batching.isEconomic(stay.getLast(), rate)) {
                break;
            }
            stay.removeLast();
            replaceable = of(List.copyOf(stay), nextHeight);
        }
        return replaceable.budgetSat() < replacedFeeSat + replaceable.relayFeeSat() ? this : replaceable;
    }

    /**
     * Those that nobody else can take yet, where the first has expired: a pin on that one would hold them all. Only if
     * they are worth more than what is left to race by itself, and worth outbidding this fee.
     */
    static Optional<ClaimBatch> heldByExpired(List<Claim> claims, long replacedFeeSat, int nextHeight) {
        List<Claim> others = claims.stream().filter(claim -> !mayBePinned(claim, nextHeight)).sorted(BY_WORTH).toList();
        if (others.isEmpty() || !mayBePinned(claims.getFirst(), nextHeight)) {
            return Optional.empty();
        }
        return Optional.of(of(others, nextHeight)).filter(held -> held.needsCoins()
                && 2 * held.sumSat() > of(claims, nextHeight).sumSat()
                && held.budgetSat >= replacedFeeSat + held.relayFeeSat());
    }

    /** Whether some can be left out, and others are lost by waiting for them. */
    boolean isDivisible() {
        return claims.size() > 1 && claims.getFirst().deadline() != Claim.NO_DEADLINE;
    }

    /**
     * What it leaves of its coins at least. Our commitment confirms in vain where nothing is left for its HTLC
     * transactions, at fees that nobody knows yet. Several claims leave a little, or none of them could take the place
     * of all when fees rise: a replacement pays more than what it replaces (BIP 125, rule 4).
     */
    private long leftSat(long coinsSat, OnChain state) {
        long shareSat = coinsSat / SPARE_SHARE;
        return precedesHtlcs(state) ? shareSat : claims.size() == 1 ? 0 : Math.min(shareSat, relayFeeSat());
    }

    /**
     * The most that it pays with these coins. What is promised to HTLCs never keeps it below the estimate, nor from the
     * least step: blocks may ask just a little more, and all steps that it has missed would be taken at once. But such
     * steps add up: beyond the first they take only what the HTLCs save by going together.
     */
    long affordablePerKw(long coinsSat, int coins, OnChain state, Context context) {
        long mostPerKw = ratePaidWith(coinsSat - leftSat(coinsSat, state), coins);
        long neededPerKw = Math.max(estimatePerKw(context), context.feerates().mempoolMinimum());
        long savedSat = ClaimWeight.savedTogether(state.funded().commitments())
                * context.feerateWithin().applyAsInt(FeePolicy.SECURITY_DELAY) / 1000;
        long stepsPerKw = Math.max(leastStep(neededPerKw), ratePaidWith(coinsSat - promisedSat + savedSat, coins));
        for (PublishedClaim child : state.claims()) {
            if (child.spends(claims.getFirst().outPoint()) && context.blocksWaited(child.height()) > 0) {
                neededPerKw = Math.max(neededPerKw, Math.min(stepsPerKw, leastStep(child.feeratePerKw())));
            }
        }
        return Math.min(mostPerKw, Math.max(neededPerKw, ratePaidWith(coinsSat - promisedSat, coins)));
    }

    static long leastStep(long feeratePerKw) {
        return feeratePerKw + feeratePerKw / 10 + 1;
    }

    private boolean precedesHtlcs(OnChain state) {
        return parent.isPresent() && parent.equals(state.transaction()) && ClaimWeight.of(state) > 0;
    }

    boolean canOutbid(long feeSat) {
        return feeSat + relayFeeSat() <= budgetSat;
    }

    /** What a transaction must pay more than the one that it replaces (BIP 125, rule 4). */
    long relayFeeSat() {
        return ClaimTransaction.INCREMENTAL_FEERATE_PER_KW * weight(1) / 1000;
    }
}
