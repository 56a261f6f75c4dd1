package lnhub.protocol.channel;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;

/** What the coins that the wallet has given for a transaction pay for. */
record Purse(List<FeeInput> coins, Bytes script, OnChain state, Context context) {
    /** At most what these coins can pay, where claims do not pay for themselves. */
    long affordable(ClaimBatch wanted, long rate) {
        return !wanted.needsCoins() ? rate
                : Math.min(rate, wanted.affordablePerKw(spendableSat(), coins.size(), state, context));
    }

    /**
     * Where the coins do not pay for all HTLCs what confirms in time, some are taken, and the others with what comes
     * back: all together would confirm too late, or enter no mempool. The coins are kept in the name of the first, so
     * that stays.
     *
     * @param replacedFeeSat of what waits in the mempool for the same outputs, and must be outbid
     * @param lastTryPerKw counts only where the coins fall short of {@code rate}: the wallet was asked for no more
     */
    ClaimBatch payable(ClaimBatch wanted, long rate, long replacedFeeSat, long lastTryPerKw) {
        long leastPerKw = pays(wanted, rate) ? 0 : lastTryPerKw;
        if (!wanted.isDivisible() || paysInTime(wanted, wanted, leastPerKw)) {
            return wanted;
        }
        ClaimBatch stepping = mostValuable(wanted, replacedFeeSat,
                Math.max(leastPerKw, Math.min(rate, leastStepPerKw(wanted, replacedFeeSat))));
        // So few may stay for a whole step that their budget does not outbid the fee of all.
        ClaimBatch valuable = stepping.equals(wanted) ? mostValuable(wanted, replacedFeeSat, leastPerKw) : stepping;
        // What takes the place of all pays for all, and its next steps would take what was left for the others.
        ClaimBatch part = dueFirst(wanted, Math.max(rate, neededPerKw(wanted, wanted, leastPerKw)), valuable)
                .filter(due -> replacedFeeSat == 0).orElse(valuable);
        return givesUpMoreThanItSaves(part, wanted, leastPerKw) ? wanted : part;
    }

    /**
     * In its last blocks a claim is replaced for any rate that reaches the estimate. But coins that are used up pay the
     * relay of only a few replacements: to leave out one HTLC with each block of a slow rise would soon leave none.
     */
    private long leastStepPerKw(ClaimBatch wanted, long replacedFeeSat) {
        return wanted.payWithin() > ClaimBatch.LAST_BLOCKS ? 0
                : ClaimBatch.leastStep(wanted.ratePaidWith(replacedFeeSat, coins.size()));
    }

    /**
     * What goes on against a rival for all. Where he has beaten all that the coins pay, the more valuable half does:
     * for the same fee that pays twice the rate, and his rate must be outbid too (BIP 125, rule 6). Not for more than
     * a quarter of their worth: it may be his fee that is too high, and more coins may come.
     */
    ClaimBatch againstOneRival(ClaimBatch all, PublishedClaim beaten) {
        long highest = all.highest(coins.size(), script, context);
        if (!all.isDivisible() || !beaten.isWellBelow(highest) || beaten.isWellBelow(affordable(all, highest))) {
            return all;
        }
        List<Claim> claims = new ArrayList<>(all.claims());
        claims.subList(1, claims.size()).sort(ClaimBatch.BY_WORTH);
        ClaimBatch half = batch(claims.subList(0, Math.ceilDiv(claims.size(), 2)));
        return half.canOutbid(beaten.feeSat()) && 4 * half.sumSat() >= 3 * all.sumSat() ? half : all;
    }

    /** Nobody is left out for a rate that the coins do not pay: those that stay would spend all of them. */
    ClaimBatch toRaise(ClaimBatch all, ToLongFunction<ClaimBatch> rates, long replacedFeeSat) {
        int nextHeight = context.blockHeight() + 1;
        ClaimBatch part = all.replaceable(rates, replacedFeeSat, coins.size(), nextHeight);
        return gainsBy(part, all, rates.applyAsLong(part)) ? part : all.replaceable(
                batch -> affordable(batch, rates.applyAsLong(batch)), replacedFeeSat, coins.size(), nextHeight);
    }

    /** Whether the coins pay about this rate for a part, and no more is given up for that than it saves. */
    private boolean gainsBy(ClaimBatch part, ClaimBatch all, long rate) {
        return pays(part, rate) && !givesUpMoreThanItSaves(part, all, rate);
    }

    private boolean pays(ClaimBatch batch, long aboutPerKw) {
        return affordable(batch, aboutPerKw) >= aboutPerKw - aboutPerKw / 10;
    }

    /**
     * Together the coins may pay enough for those that have time. Haste for the others then costs those of them that
     * are left out, and that the rest of the wallet does not pay for.
     */
    private boolean givesUpMoreThanItSaves(ClaimBatch part, ClaimBatch all, long leastPerKw) {
        long togetherPerKw = affordable(all, FeePolicy.HIGHEST_PER_KW);
        Predicate<Claim> isInTime = claim -> batch(List.of(claim)).blocksLeft() >= FeePolicy.SECURITY_DELAY
                && batch(List.of(claim)).estimatePerKw(context) <= togetherPerKw;
        long savedSat = part.claims().stream().filter(isInTime.negate()).mapToLong(Claim::amountSat).sum();
        return unpaidSat(all.claims().stream().filter(isInTime).filter(claim -> !part.claims().contains(claim)),
                neededPerKw(part, all, leastPerKw) * part.weight(coins.size()) / 1000) > savedSat;
    }

    /** Of those that are left out, what the wallet does not pay for after this fee. */
    private long unpaidSat(Stream<Claim> leftOut, long feeSat) {
        long leftSat = Math.max(spendableSat(), context.feerates().claimSat(ClaimWeight.of(state))) - feeSat;
        long laterPerKw = context.feerateWithin().applyAsInt(FeePolicy.SECURITY_DELAY);
        long lostSat = 0;
        for (Claim claim : leftOut.sorted(ClaimBatch.BY_WORTH).toList()) {
            leftSat -= laterPerKw * claim.weight() / 1000;
            lostSat += leftSat < 0 ? claim.amountSat() : 0;
        }
        return lostSat;
    }

    /**
     * Those that go on with the coins, where the peer can take some by now and not the others. He can pin one where
     * only the miners see it, and all would wait with it until they have expired too (BOLT 5, pinning). So they part at
     * once, while the first and its like can still outbid what took all; the others begin anew. Not where as much is
     * lost by that as goes on: what is in its last blocks has no time to begin anew, and the fee of all is spent.
     */
    List<Claim> apartFromExpired(List<Claim> claims, long replacedFeeSat) {
        int nextHeight = context.blockHeight() + 1;
        boolean expired = ClaimBatch.mayBePinned(claims.getFirst(), nextHeight);
        Predicate<Claim> isLikeFirst = claim -> ClaimBatch.mayBePinned(claim, nextHeight) == expired;
        ClaimBatch part = batch(claims.stream().filter(isLikeFirst).toList());
        List<Claim> others = claims.stream().filter(isLikeFirst.negate()).toList();
        Set<OutPoint> last = LastBlocks.of(others, nextHeight).outputs();
        Predicate<Claim> isLast = claim -> last.contains(claim.outPoint());
        long feeSat = replacedFeeSat + part.relayFeeSat();
        long lostSat = others.stream().filter(isLast).mapToLong(Claim::amountSat).sum()
                + unpaidSat(others.stream().filter(isLast.negate()), feeSat);
        return part.needsCoins() && part.budgetSat() >= feeSat
                && lostSat < part.claims().stream().mapToLong(Claim::amountSat).sum() ? part.claims() : claims;
    }

    /**
     * What has time until the change is back need not pay for the haste of others: that would use up coins that suffice
     * for all. Only where they do, or where what is due is among the most valuable: else small ones that are due would
     * leave nothing for large ones.
     */
    private Optional<ClaimBatch> dueFirst(ClaimBatch wanted, long rate, ClaimBatch valuable) {
        List<Claim> later = wanted.claims().stream().skip(1).filter(claim -> hasTimeAfter(claim, wanted)).toList();
        if (later.isEmpty()) {
            return Optional.empty();
        }
        List<Claim> due = new ArrayList<>(wanted.claims());
        due.subList(1, due.size()).removeIf(claim -> hasTimeAfter(claim, wanted));
        ClaimBatch first = batch(due);
        ClaimBatch second = batch(later);
        long firstSat = rate * first.weight(coins.size()) / 1000;
        long secondSat = second.estimatePerKw(context) * second.weight(1) / 1000;
        boolean goesFirst = firstSat + secondSat <= spendableSat() || valuable.claims().containsAll(due);
        return firstSat <= first.budgetSat() && goesFirst ? Optional.of(first) : Optional.empty();
    }

    private boolean hasTimeAfter(Claim claim, ClaimBatch due) {
        return FeePolicy.blocksLeft(List.of(claim), context.blockHeight() + 1)
                >= due.blocksLeft() + FeePolicy.SECURITY_DELAY;
    }

    private ClaimBatch mostValuable(ClaimBatch wanted, long replacedFeeSat, long leastPerKw) {
        List<Claim> claims = new ArrayList<>(wanted.claims());
        claims.subList(1, claims.size()).sort(ClaimBatch.BY_WORTH);
        ClaimBatch payable = wanted;
        boolean enough = false;
        while (claims.size() > 1 && !enough) {
            claims.removeLast();
            payable = batch(claims);
            enough = paysInTime(payable, wanted, leastPerKw)
                    && Math.min(spendableSat(), payable.budgetSat()) >= replacedFeeSat + payable.relayFeeSat();
        }
        return enough || replacedFeeSat == 0 ? payable : wanted;
    }

    private boolean paysInTime(ClaimBatch part, ClaimBatch all, long leastPerKw) {
        long neededPerKw = neededPerKw(part, all, leastPerKw);
        return affordable(part, neededPerKw) >= neededPerKw;
    }

    /** Those that stay are in no hurry for one that was left out. */
    private long neededPerKw(ClaimBatch part, ClaimBatch all, long leastPerKw) {
        return Math.max(Math.max(leastPerKw, context.feerates().mempoolMinimum()),
                FeePolicy.feeratePerKw(Math.max(all.blocksLeft(), part.payWithin()), context.feerateWithin(),
                        all.highest(coins.size(), script, context)));
    }

    private ClaimBatch batch(List<Claim> claims) {
        return ClaimBatch.of(List.copyOf(claims), context.blockHeight() + 1);
    }

    private long spendableSat() {
        return ClaimBatch.spendableSat(coins, script);
    }
}
