package lnhub.protocol.channel;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import lnhub.protocol.claims.Batching;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * Which transactions take what is ours, now and at what fee: new ones for what nothing of ours takes yet, better ones
 * for what does not confirm. Each is recorded before it is published. Where the wallet has less than a claim should
 * pay, it pays what there is.
 */
final class ClaimPlan {
    private final OnChain state;
    private final DecisionDraft draft;
    private final Context context;
    private final Optional<Command.CoinsReserved> reserved;
    private final Bytes script;
    private final Set<Bytes32> replaced = new HashSet<>();
    private final List<Map.Entry<ClaimBatch, Effect.ReserveCoins>> asks = new ArrayList<>();
    private final List<Claim> planned = new ArrayList<>();
    private boolean spendsReserved;
    private LastBlocks last = LastBlocks.NONE;

    /** @param reserved what the wallet has just given: then only the claims that it is for are planned */
    ClaimPlan(OnChain state, DecisionDraft draft, Context context, Optional<Command.CoinsReserved> reserved) {
        this.state = state;
        this.draft = draft;
        this.context = context;
        this.reserved = reserved;
        this.script = context.walletScript().orElse(state.funded().params().closeScript());
    }

    /** @param open claims that nobody has taken */
    void publish(List<Claim> open) {
        int nextHeight = context.blockHeight() + 1;
        last = LastBlocks.of(open, nextHeight).after(state.facts(), draft.link().chain(), context);
        Map<OutPoint, Claim> byOutPoint = new HashMap<>();
        open.forEach(claim -> byOutPoint.put(claim.outPoint(), claim));
        for (PublishedClaim published : BeatenParts.joined(state, open, script, context, draft)) {
            List<Claim> claims = published.outputs().stream().map(byOutPoint::get).toList();
            if (!claims.contains(null)) {
                published.outputs().forEach(byOutPoint::remove);
                boolean separated = isBlocked(claims, published, nextHeight) && separate(published, claims, nextHeight);
                if (!separated && !part(published, claims, nextHeight)) {
                    List<Claim> free = free(published, claims);
                    improve(published, ClaimBatch.of(free, nextHeight));
                    ClaimBatch.heldByExpired(free, published.feeSat(), nextHeight)
                            .filter(others -> !isThrownOut(published)).ifPresent(others -> leave(published, others));
                }
            }
        }
        rivals().apart(byOutPoint.values()).forEach(claims -> begin(claims, nextHeight));
    }

    private Rivals rivals() {
        return draft.link().chain().rivals();
    }

    private void begin(List<Claim> claims, int nextHeight) {
        Batching.Plan plan = Batching.plan(claims, new Batching.Policy(nextHeight, FeePolicy.SECURITY_DELAY,
                FeePolicy.lowestPerKw(context.feerateWithin()), context.feerateWithin(), Set.of()));
        // Coins are kept in the name of the first, which therefore is claimed whatever they pay for.
        plan.batches().stream().map(batch -> batch.stream().sorted(ClaimBatch.BY_WORTH).toList())
                .forEach(batch -> begin(ClaimBatch.of(batch, nextHeight)));
    }

    /**
     * Where a coin pays for all, who pins one of them in the mempool would keep the others from being taken too. That
     * one is tried by itself, after them; unless they are not worth a coin, and would hold it up.
     */
    private List<Claim> free(PublishedClaim published, List<Claim> claims) {
        if (!rivals().displace(published)) {
            return new Purse(published.coins(), script, state, context).apartFromExpired(claims, published.feeSat());
        }
        List<List<Claim>> parts = rivals().apart(claims);
        Predicate<ClaimBatch> isWorthACoin = part -> part.highest(1, script, context) >= part.leastWorthACoin(context);
        List<Claim> free = parts.stream().filter(part -> isWorthACoin.test(
                worthwhile(ClaimBatch.of(part, context.blockHeight() + 1), 1, 0))).findFirst().orElse(parts.getFirst());
        if (reserved.isEmpty() && !free.contains(claims.getFirst())) {
            draft.effect(new Effect.ReleaseCoins(ClaimBatch.purpose(claims.getFirst().outPoint())));
        }
        return free;
    }

    /** Where the coins stay with one that has expired, the others outbid what took all, with coins of their own. */
    private void leave(PublishedClaim published, ClaimBatch others) {
        long rate = Math.max(others.rate(1, script, context), published.feeratePerKw());
        if (reserved.isEmpty()) {
            askForCoins(others, rate, published.feeSat());
        } else if (isMeant(others) && isUpToDate() && affordable(others, reserved.get().coins(), rate) >= rate) {
            build(others, reserved.get().coins(), rate, published.feeSat(), List.of(published.txid()));
        }
    }

    /**
     * Somebody may keep several claims from confirming by taking or pinning one of them: what is due soon, or has long
     * been a race, is then taken output by output (BOLT 5, "Revoked Transaction Close Handling"). Not where each would
     * need a coin of its own: until the deadline nobody else can touch those, and then together they are harder to
     * outbid.
     */
    private boolean isBlocked(List<Claim> claims, PublishedClaim published, int nextHeight) {
        boolean due = claims.stream().anyMatch(claim -> claim.deadline() != Claim.NO_DEADLINE
                && (claim.isContested(nextHeight) || claim.deadline() - nextHeight <= FeePolicy.SECURITY_DELAY));
        return due && claims.size() > 1 && published.coins().isEmpty() && reserved.isEmpty()
                && (rivals().hasAny(published.outputs())
                        || context.blocksWaited(published.height()) >= FeePolicy.PATIENCE);
    }

    /**
     * The first part replaces what took them together, if that is in the mempool. It is not where somebody
     * else's transaction is that takes one of them.
     */
    private boolean separate(PublishedClaim published, List<Claim> claims, int nextHeight) {
        List<List<Claim>> parts = rivals().separated(claims, published, nextHeight);
        if (parts.size() == 1) {
            return false;
        }
        ClaimBatch first = ClaimBatch.of(parts.getFirst(), nextHeight);
        long rate = Math.max(first.rate(0, script, context), raised(published, first, 0));
        List<Bytes32> replaces = List.of(published.txid());
        boolean mayBeGone = rivals().hasAny(published.outputs());
        boolean fits = first.canOutbid(published.feeSat());
        Optional<Parting> calm = Parting.afterRival(published, first.claims(), context);
        if (calm.isPresent()
                && build(calm.get().goOn(), List.of(), calm.get().goOn().rate(0, script, context), 0, replaces)) {
            begin(calm.get().left(), nextHeight);
        } else if (!(fits && build(first, List.of(), rate, published.feeSat(), replaces))
                && !(mayBeGone && build(first, List.of(), rate, 0, replaces))) {
            return false;
        }
        parts.stream().skip(1).forEach(part -> begin(ClaimBatch.of(part, nextHeight)));
        return true;
    }

    /** Where {@link #separate} does not: each step ends the waiting, and one HTLC cannot outbid the fee of many. */
    private boolean part(PublishedClaim published, List<Claim> claims, int nextHeight) {
        if (!published.coins().isEmpty() || reserved.isPresent() || !isUpToDate() || isThrownOut(published)
                || rivals().divide(published.outputs())) {
            return false;
        }
        ClaimBatch all = ClaimBatch.of(claims, nextHeight);
        Optional<Parting> parting = Parting.of(published, claims,
                Math.max(all.rate(0, script, context), raised(published, all, 0)), context);
        if (parting.isEmpty() || !build(parting.get().goOn(), List.of(), published.feeratePerKw(), published.feeSat(),
                List.of(published.txid()))) {
            return false;
        }
        begin(parting.get().left(), nextHeight);
        return true;
    }

    /** The first transaction for these claims. */
    void begin(ClaimBatch all) {
        if (!isMeant(all)) {
            return;
        }
        planned.addAll(all.claims());
        List<FeeInput> given = reserved.map(got -> all.useful(got, 0, script, context)).orElse(List.of());
        ClaimBatch worthwhile = worthwhile(all, given.size(), 0);
        long offered = last.offeredPerKw(worthwhile, state.claims());
        ClaimBatch wanted = worthwhile.replaceable(batch -> batch.rate(given.size(), offered, script, context), 0,
                given.size(), context.blockHeight() + 1);
        long rate = wanted.rate(given.size(), offered, script, context);
        if (!wanted.needsCoins() || reserved.isPresent() && rate >= wanted.leastWorthACoin(context)) {
            // Many small coins may use up the budget: no block would take that, and no large coin could outbid it.
            ClaimBatch payable = new Purse(given, script, state, context).payable(wanted, rate, 0, 0);
            long ownRate = Math.min(rate, payable.rate(given.size(), offered, script, context));
            build(payable, given, affordable(payable, given, ownRate), 0, List.of());
        } else if (reserved.isPresent()) {
            draft.link(draft.link().tooDear(wanted, rate));
        } else if (wanted.isWorthAsking(rate, context)) {
            askForCoins(wanted, rate, 0);
        }
    }

    /** A better one in its place; else that one again, with coins only when the wallet has just said it keeps them. */
    void improve(PublishedClaim published, ClaimBatch all) {
        if (!isMeant(all)) {
            return;
        }
        planned.addAll(all.claims());
        boolean waits = !isThrownOut(published);
        boolean hasTime = waits && all.blocksLeft() >= FeePolicy.SECURITY_DELAY;
        long replacedFeeSat = waits && (reserved.isEmpty() || mayWait(published)) ? published.feeSat() : 0;
        List<FeeInput> given = reserved.map(got -> all.useful(got, replacedFeeSat, script, context))
                .orElse(published.coins());
        ClaimBatch worthwhile = hasTime ? all : worthwhile(all, given.size(), replacedFeeSat);
        ToLongFunction<ClaimBatch> rates =
                batch -> Math.max(batch.rate(given.size(), script, context), raised(published, batch, given.size()));
        Purse purse = new Purse(given, script, state, context);
        ClaimBatch wanted = !rivals().divide(published.outputs()) && raced(published, all, given.size()) > 0
                ? reserved.map(got -> purse.againstOneRival(worthwhile, published)).orElse(worthwhile)
                : toRaise(published, worthwhile, rates, replacedFeeSat, purse);
        long rate = wanted.isQuiet(context.feerateWithin()) ? published.feeratePerKw() : rates.applyAsLong(wanted);
        if (wanted.needsCoins() && Math.max(rate, published.feeratePerKw()) < wanted.leastWorthACoin(context)) {
            giveBack(wanted, rate, replacedFeeSat);
            return;
        }
        if (reserved.isPresent() || !wanted.needsCoins()) {
            int waited = draft.link().chain().waited(published, context);
            ClaimBatch payable = hasTime ? wanted : purse.payable(wanted, rate, replacedFeeSat,
                    LastBlocks.lastTryPerKw(wanted, published, waited, context));
            replace(published, payable, given, purse.affordable(payable, Math.min(rate, rates.applyAsLong(payable))),
                    all.claims().size() < published.outputs().size());
        } else {
            // The wallet knows whether somebody has spent a coin that pays for it, and whether there are more.
            boolean rises = published.height() < context.blockHeight() || published.isWellBelow(
                    !hasTime && all.blocksLeft() > 0 ? rate : raced(published, wanted, given.size()));
            askForCoins(wanted, Math.max(rises ? rate : published.feeratePerKw(), context.feerates().mempoolMinimum()),
                    rises ? published.feeSat() : 0);
        }
        if (!replaced.contains(published.txid()) && hasItsCoins(published)) {
            draft.effect(new Effect.PublishClaimAgain(new Publication(published.transaction(), wanted.parent(),
                    !published.coins().isEmpty())));
        }
    }

    private ClaimBatch toRaise(PublishedClaim published, ClaimBatch all, ToLongFunction<ClaimBatch> rates,
            long replacedFeeSat, Purse purse) {
        return !raises(published, rates.applyAsLong(all)) ? all : reserved.isPresent()
                ? purse.toRaise(all, rates, replacedFeeSat)
                : all.replaceable(rates, replacedFeeSat, purse.coins().size(), context.blockHeight() + 1);
    }

    /** Coins may have been given back, and pay for something else by now: it would be replaced, and never come back. */
    private boolean hasItsCoins(PublishedClaim published) {
        return reserved.map(Command.CoinsReserved::coins).orElse(List.of()).containsAll(published.coins());
    }

    /**
     * No block will take in time what they pay for: others may need these coins, and have a deadline. Where one in
     * their place would do it is asked for; as long as the wallet answers with too many, they are given back then.
     */
    private void giveBack(ClaimBatch wanted, long rate, long replacedFeeSat) {
        if (reserved.isPresent()) {
            draft.link(draft.link().tooDear(wanted, rate));
        } else if (wanted.isWorthAsking(wanted.rate(1, script, context), context)) {
            askForCoins(wanted, wanted.rate(1, script, context), replacedFeeSat);
        } else {
            draft.effect(new Effect.ReleaseCoins(wanted.purpose()));
        }
    }

    /** @param parts whether it must leave outputs to another transaction, though it need not pay more */
    private void replace(PublishedClaim published, ClaimBatch wanted, List<FeeInput> given, long rate, boolean parts) {
        boolean thrownOut = isThrownOut(published);
        List<Bytes32> replaces = state.claims().stream().filter(claim -> claim.spendsAny(published.outputs()))
                .map(PublishedClaim::txid).toList();
        boolean raises = !wanted.isPresigned() && (raises(published, rate) || parts || replaces.size() > 1
                || published.reachesEstimateWith(rate, wanted, context));
        boolean coinsGone = !hasItsCoins(published);
        boolean outbids = mayWait(published) && !(thrownOut && wanted.claims().size() < published.outputs().size());
        // Two claims could each keep a coin that is too small for either, and none would be made.
        spendsReserved |= !coinsGone && Math.max(rate, published.feeratePerKw()) >= context.feerates().mempoolMinimum();
        if (isUpToDate() && (raises || coinsGone)) {
            NextChild next = !outbids || thrownOut ? new NextChild(given, rate) : NextChild.of(published, wanted, given,
                    rate, affordable(wanted, given, wanted.highest(given.size(), script, context)), script);
            if (!build(wanted, next.coins(), next.feeratePerKw(), outbids ? published.feeSat() : 0, replaces)
                    && outbids && (thrownOut || coinsGone)) {
                build(wanted, given, rate, 0, replaces);
            }
        }
    }

    /** An old claim that was seen again waits with coins that the wallet may not give any more. */
    private boolean mayWait(PublishedClaim published) {
        return hasItsCoins(published) || rivals().isKnown(published.outputs().getFirst(), published.txid());
    }

    /** By a mempool that asks for more, or by somebody else: what takes its place need not pay for it. */
    private boolean isThrownOut(PublishedClaim published) {
        return published.isEvictedAt(context.feerates().mempoolMinimum()) || rivals().displace(published);
    }

    private boolean raises(PublishedClaim published, long rate) {
        return published.feeratePerKw() < context.feerates().mempoolMinimum() || rivals().displace(published)
                || published.isWellBelow(rate);
    }

    /** All that were to be in a transaction, also those that were left out of it. */
    List<Claim> planned() {
        return planned;
    }

    /** Whether the coins that have just come pay for something. */
    boolean spendsReserved() {
        return spendsReserved;
    }

    /** Whether coins that have just come are for these claims, not for a child of theirs; without any all are. */
    private boolean isMeant(ClaimBatch wanted) {
        return reserved.isEmpty() || wanted.needsCoins() && reserved.get().purpose().equals(wanted.purpose());
    }

    private void askForCoins(ClaimBatch wanted, long rate, long replacedFeeSat) {
        asks.add(Map.entry(wanted, wanted.coins(rate, replacedFeeSat, script, state, draft.link().chain(), context)));
    }

    /** When all is planned: who asks first may get the only coin, whether or not something waits for it already. */
    void ask() {
        asks.sort(Map.Entry.comparingByKey(draft.link().chain().failedLast(context).thenComparing(ClaimBatch::claims,
                ClaimBatch.byNeed(asks.stream().map(Map.Entry::getKey).toList(), state, context))));
        draft.link(draft.link().asking(asks.stream().map(Map.Entry::getKey).toList(), context));
        asks.forEach(ask -> draft.effect(ask.getValue()));
    }

    /** What blocks hold that are only now being told nobody knows yet: fees are not raised for their sake. */
    private boolean isUpToDate() {
        return draft.link().chainHeight().orElse(-1) >= context.blockHeight();
    }

    /**
     * What could not follow the estimate, for want of coins, makes up for no steps: the estimate was never tried. Nor
     * does what has lost its coins, and with them its place in the mempool.
     */
    private long raised(PublishedClaim published, ClaimBatch wanted, int coins) {
        int waited = draft.link().chain().waited(published, context);
        boolean untried = published.isWellBelow(wanted.estimatePerKw(context))
                || reserved.isPresent() && !hasItsCoins(published);
        return Math.max(raced(published, wanted, coins), published.raisedPerKw(wanted,
                untried ? Math.min(waited, 1) : waited, wanted.highest(coins, script, context), context));
    }

    private long raced(PublishedClaim published, ClaimBatch wanted, int coins) {
        return new Race(wanted, coins, script, context).againstPerKw(rivals(), published);
    }

    /** Small ones that are not worth what confirms in time are left out: their sender would have all otherwise. */
    private ClaimBatch worthwhile(ClaimBatch wanted, int coins, long replacedFeeSat) {
        if (!wanted.isDivisible()) {
            return wanted;
        }
        List<Claim> claims = new ArrayList<>(wanted.claims());
        claims.subList(1, claims.size()).sort(ClaimBatch.BY_WORTH);
        int nextHeight = context.blockHeight() + 1;
        // One coin pays for all: several may be worth together what none of them is alone.
        long highest = IntStream.rangeClosed(1, claims.size()).mapToLong(count -> ClaimBatch
                .of(claims.subList(0, count), nextHeight).highest(coins, script, context)).max().orElseThrow();
        long least = Math.max(context.feerates().mempoolMinimum(),
                FeePolicy.feeratePerKw(wanted.blocksLeft(), context.feerateWithin(), highest));
        ClaimBatch worthwhile = wanted;
        while (claims.size() > 1 && worthwhile.highest(coins, script, context) < least) {
            claims.removeLast();
            worthwhile = ClaimBatch.of(List.copyOf(claims), nextHeight);
        }
        return worthwhile.budgetSat() < replacedFeeSat + worthwhile.relayFeeSat() ? wanted : worthwhile;
    }

    /** At most what these coins can pay, where claims do not pay for themselves. */
    private long affordable(ClaimBatch wanted, List<FeeInput> given, long rate) {
        return new Purse(given, script, state, context).affordable(wanted, rate);
    }

    /**
     * @return whether there is a new transaction. Where not even the highest fee would get it into a mempool there is
     *     none yet: fees may fall, and this would then still pay the highest
     */
    private boolean build(ClaimBatch wanted, List<FeeInput> given, long rate, long minimumFeeSat,
            List<Bytes32> replaces) {
        if (!wanted.isPresigned() && rate < context.feerates().mempoolMinimum()
                || wanted.waitsForWallet() && context.walletScript().isEmpty()) {
            return false;
        }
        ClaimRequest request = new ClaimRequest(wanted.claims(), given, script, rate, Long.MAX_VALUE, minimumFeeSat,
                wanted.unconfirmed());
        if (!(NextChild.built(request, wanted, state.claims()) instanceof ClaimTransaction built)) {
            return false;
        }
        Bytes transaction = built.signed(context.signer()::signClaim);
        List<OutPoint> outputs = new ArrayList<>(wanted.claims().stream().map(Claim::outPoint).toList());
        PublishedClaim claim = new PublishedClaim(built.txid(), transaction, outputs, given, built.feeSat(),
                minimumFeeSat == 0 ? rate : Math.max(rate, wanted.ratePaidWith(built.feeSat(), given.size())),
                context.blockHeight()).after(state.claims());
        draft.bind(new Event.ClaimPublished(claim, replaces), new Effect.PublishClaim(
                new Publication(transaction, wanted.parent(), !given.isEmpty())));
        draft.link(draft.link().with(draft.link().chain().paying(wanted)));
        replaced.addAll(replaces);
        spendsReserved |= !given.isEmpty();
        return true;
    }
}
