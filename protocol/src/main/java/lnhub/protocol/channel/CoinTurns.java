package lnhub.protocol.channel;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.Deadlines;
import lnhub.protocol.claims.FeeCoins;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.units.Bytes32;

/**
 * Who of several channels gets a coin that comes free. An HTLC that has too few asks first in each block, before
 * expired HTLCs of ours that are worth less: each wants a coin of its own, and they would take one after the other.
 * What it leaves is theirs, since it may lack coins for good: pinned, or too heavy for the wallet. And what is worth
 * less and may be pinned gives its coins back. Any thread may call.
 */
public final class CoinTurns {
    /** Times the estimate for the next block: what has had to rise so far waits for no fee. */
    private static final long IN_VAIN = 4;
    /**
     * What has expired counts for one part in so many when it lacks coins. It may be pinned as well: with all of its
     * worth each further HTLC of the peer's choosing would have the fee of the one before it paid.
     */
    private static final long EXPIRED_SHARE = 10;
    /** Blocks in which the wallet has taken back the coins of one that gave way: then it is known what they bring. */
    private static final int TRIAL = 2 * FeePolicy.PATIENCE;
    /** In the last of so many blocks in a row of giving way the wallet pays the claim's fee to bring coins back. */
    private static final int TO_WITHDRAW = 2;
    /** From one trial of a claim to its next: a peer can have something new lack coins whenever one ends. */
    private static final int TRIALS_APART = TRIAL + FeePolicy.PATIENCE;

    /** Times what a patient commitment asks for: its fee is paid for nothing when its coins are brought back. */
    private static final long WORTH_A_CHILD = 3;

    /** What a request for coins is for. */
    public enum Need {
        /** What the peer can take for good within a few blocks. */
        DUE,
        /** The same, but its budget paid too little with the coins that it got: it has given them back. */
        DUE_TOO_DEAR,
        /** The same, but its budget does not pay for the next block: it gives way to what is worth far more. */
        DUE_SLOW,
        /** A first transaction for HTLCs of ours that have expired: there is time until those upstream do. */
        EXPIRED,
        /**
         * A transaction for outputs that the peer could have taken some blocks ago. He may have pinned them where only
         * the miners see it: then no block takes it, whatever it pays, and each would hold a coin for good.
         */
        OVERDUE,
        /** A commitment or a claim with nothing that is due yet: it pays for a block that is too late for what is. */
        PATIENT,
        /**
         * A commitment whose HTLCs have expired, and are worth the next block. It gives way to nothing, and only what
         * is patient does to it.
         */
        LATE,
        OTHER;

        boolean isDue() {
            return this == DUE || this == DUE_TOO_DEAR || this == DUE_SLOW;
        }

        /**
         * Whether HTLCs are lost while it waits for coins. What is overdue may have had only a crumb to pay with; where
         * it looks pinned it is worth no more than its fee.
         */
        public boolean isUrgent() {
            return isDue() || this == EXPIRED || this == OVERDUE || this == LATE;
        }

        /** Whether it would hold its coins for hours, and so gives them to what is worth more. */
        public boolean isSlow() {
            return this == PATIENT || this == DUE_SLOW;
        }
    }

    /** What becomes of a request for now. The channel repeats it every few seconds. */
    public enum Turn {
        ASK,
        /** It keeps the coins that it has. */
        WAIT,
        GIVE_BACK
    }

    /**
     * It pauses while the claim counts for more than what lacks coins, as it may with each change of the estimate;
     * but not once its fee is paid, which would have been for nothing.
     *
     * @param inARow blocks in which it has given way, up to the height {@code last}
     */
    private record Trial(int from, int last, int inARow) {
        boolean isOn(int now) {
            return now >= from && now < from + TRIAL;
        }

        boolean isPaidFor(int now) {
            return isOn(now) && inARow >= TO_WITHDRAW;
        }

        /** Only such a one is repeated: any other may have cost the claim's fee. */
        boolean wasInVain(int now) {
            return now >= from + TRIAL && inARow < TO_WITHDRAW;
        }

        Trial at(int now) {
            return !isOn(now) || now == last || inARow >= TO_WITHDRAW ? this
                    : new Trial(from, now, now == last + 1 ? inARow + 1 : 1);
        }
    }

    /**
     * @param belowSat only claims that take less yield to it: a larger one may be about to outbid its pin, and would
     *                 never get a coin again
     * @param given    the most that the wallet had for it at this height: another may have had all for a moment
     * @param most     the same of all heights since it began to lack them
     * @param gaveWay  when each of the others does so for its rate
     */
    private record Lack(Effect.ReserveCoins asked, long worthSat, long belowSat, List<FeeInput> given, int height,
            List<FeeInput> most, Map<Bytes32, Trial> gaveWay) {
        /** Never what is worth more, though it has time: what is left of its coins may not pay for it any more. */
        boolean outweighs(Effect.ReserveCoins slow) {
            long lostSat = slow.need().isDue() ? slow.worthSat() : 0;
            return worthSat > WORTH_A_CHILD * Math.max(slow.amountSat(), lostSat)
                    && worthSat > Math.max(slow.worthSat(), slow.sumSat());
        }

        Turn turnOf(Effect.ReserveCoins other, int now, Function<Bytes32, Integer> nextTrial) {
            if (asked.need() == Need.LATE) {
                return Turn.ASK;
            }
            boolean isPaidFor = gaveWay.containsKey(other.purpose()) && gaveWay.get(other.purpose()).isPaidFor(now);
            if (worthSat <= other.worthSat() && !isPaidFor || belowSat <= other.sumSat()) {
                return Turn.ASK;
            }
            boolean hasLess = !FeeCoins.isEnough(given, List.of(), other.amountSat(), other.feeratePerKw());
            if (other.need() == Need.EXPIRED) {
                // It may have coins of which it never heard.
                return hasLess || height != now ? Turn.GIVE_BACK : Turn.ASK;
            }
            // What has expired may be pinned itself, and what is too dear leaves its coins unspent.
            boolean spendsThem = asked.need() == Need.DUE || asked.need() == Need.DUE_SLOW;
            return hasLess || spendsThem || mayPayWithMore(other, now, nextTrial) ? Turn.GIVE_BACK
                    : height != now ? Turn.WAIT : Turn.ASK;
        }

        /** It may be far heavier than another claim and have more than that asks for, or be too heavy for all. */
        private boolean mayPayWithMore(Effect.ReserveCoins other, int now, Function<Bytes32, Integer> nextTrial) {
            if (pays(given, other.feeratePerKw())) {
                return false;
            }
            Trial trial = gaveWay.compute(other.purpose(), (purpose, last) ->
                    (last == null || last.wasInVain(now) ? new Trial(nextTrial.apply(purpose), 0, 0) : last).at(now));
            return trial.isOn(now) || pays(most, other.feeratePerKw());
        }

        private boolean pays(List<FeeInput> coins, int feeratePerKw) {
            return FeeCoins.isEnough(coins, List.of(), asked.amountSat() * feeratePerKw / asked.feeratePerKw(),
                    feeratePerKw);
        }
    }

    /** @param height at which it has last asked */
    private record Awaited(int height, Lack lack, Set<Bytes32> by) {
    }

    /** Only those of this block and the last in which anybody asked: who still lacks a coin has asked again. */
    private final Map<Bytes32, Lack> lacks = new HashMap<>();
    /** Those of them of which the wallet has not said so: it has not answered. */
    private final Set<Bytes32> presumed = new HashSet<>();
    /** The height at which the latest trial of a claim that gives way begins, for whomever. */
    private final Map<Bytes32, Integer> trials = new HashMap<>();
    /** What patient commitments have given way to, as long as it asks for coins. */
    private final Map<Bytes32, Awaited> awaited = new HashMap<>();
    private final SpareCoins spare = new SpareCoins();
    private int askedAt;

    static Need need(ClaimBatch wanted, OnChain state, Hearsay chain, Context context) {
        if (wanted.deadlines().dueSat() > 0) {
            return chain.isTooDear(wanted, context) ? Need.DUE_TOO_DEAR
                    : mayPayForNextBlock(wanted, context) ? Need.DUE : Need.DUE_SLOW;
        }
        if (wanted.parent().isPresent()) {
            // Haste for less than the next block costs holds its coins like patience.
            boolean isNext = chain.haste().isPresent() && wanted.leastPerKw() >= context.feerateWithin().applyAsInt(1);
            return !mayPayForNextBlock(wanted, context) ? Need.PATIENT
                    : wanted.blocksLeft() <= FeePolicy.SECURITY_DELAY ? Need.LATE : isNext ? Need.OTHER : Need.PATIENT;
        }
        List<Claim> claims = wanted.claims();
        if (wanted.blocksLeft() > FeePolicy.SECURITY_DELAY && claims.getFirst().kind() != Claim.Kind.HTLC_TIMEOUT
                && claims.stream().noneMatch(claim -> ClaimBatch.mayBePinned(claim, context.blockHeight() + 1))
                && wanted.estimatePerKw(context) < context.feerateWithin().applyAsInt(1)) {
            return Need.PATIENT;
        }
        if (published(wanted, state).findAny().isEmpty()) {
            return claims.getFirst().kind() == Claim.Kind.HTLC_TIMEOUT ? Need.EXPIRED : Need.OTHER;
        }
        int nextHeight = context.blockHeight() + 1;
        return wanted.parent().isEmpty() && claims.stream().allMatch(claim ->
                ClaimBatch.mayBePinned(claim, nextHeight - FeePolicy.PATIENCE)) ? Need.OVERDUE : Need.OTHER;
    }

    private static boolean mayPayForNextBlock(ClaimBatch wanted, Context context) {
        return wanted.ratePaidWith(wanted.budgetSat(), 1) >= context.feerateWithin().applyAsInt(1);
    }

    /**
     * For what is surely pinned only its fee, which the wallet pays to get the coins back: else larger HTLCs that the
     * peer gets anyway would hold them. Nothing for ours whose preimages he has shown: upstream pays for those.
     */
    static long worthSat(Need need, ClaimBatch wanted, OnChain state, Context context) {
        if (need == Need.LATE) {
            return urgentSat(wanted);
        }
        if (need.isDue() && wanted.parent().isPresent()) {
            // What has expired counts as it does alone: the peer can add a small one that is due.
            return Math.max(wanted.deadlines().dueSat(), urgentSat(wanted) / EXPIRED_SHARE);
        }
        if (need == Need.PATIENT && wanted.parent().isPresent()) {
            return wanted.deadlines().all().stream().mapToLong(Deadlines.Due::amountSat).sum();
        }
        long inVainPerKw = IN_VAIN * context.feerateWithin().applyAsInt(1);
        boolean isPinned = need == Need.OVERDUE
                && published(wanted, state).anyMatch(made -> made.feeratePerKw() >= inVainPerKw);
        return isPinned ? published(wanted, state).mapToLong(PublishedClaim::feeSat).sum()
                : need.isDue() ? wanted.deadlines().dueSat() : atStakeSat(wanted);
    }

    private static long urgentSat(ClaimBatch wanted) {
        return wanted.deadlines().all().stream().filter(due -> due.blocksLeft() <= FeePolicy.SECURITY_DELAY)
                .mapToLong(Deadlines.Due::amountSat).sum();
    }

    private static long atStakeSat(ClaimBatch wanted) {
        return wanted.claims().stream()
                .filter(claim -> claim.kind() != Claim.Kind.HTLC_TIMEOUT || claim.deadline() != Claim.NO_DEADLINE)
                .mapToLong(Claim::amountSat).sum();
    }

    static Stream<PublishedClaim> published(ClaimBatch wanted, OnChain state) {
        return state.claims().stream()
                .filter(made -> wanted.claims().stream().map(Claim::outPoint).anyMatch(made::spends));
    }

    public synchronized Turn turnOf(Effect.ReserveCoins request, int height) {
        if (height != askedAt) {
            forgetLacks(height);
        }
        if (staysBehind(request, height) || !spare.sufficeFor(request, height)) {
            // A child that it has made before is not raised: no block may take that, and its coins would stay with it.
            return Turn.GIVE_BACK;
        }
        if (request.need().isSlow() && lacks.entrySet().stream().anyMatch(lack ->
                !lack.getKey().equals(request.purpose()) && lack.getValue().outweighs(request))) {
            return Turn.WAIT; // only presumed, or it would stay behind
        }
        trials.values().removeIf(from -> height - from >= TRIALS_APART);
        Function<Bytes32, Integer> nextTrial = purpose ->
                trials.merge(purpose, height, (last, now) -> last >= now ? last : last + TRIALS_APART);
        boolean yields = request.need() == Need.OVERDUE || request.need() == Need.EXPIRED;
        return lacks.entrySet().stream().filter(lack -> yields && !lack.getKey().equals(request.purpose()))
                .map(lack -> lack.getValue().turnOf(request, height, nextTrial)).max(Comparator.naturalOrder())
                .orElse(Turn.ASK);
    }

    /**
     * A patient commitment that has given way to a claim does so until that asks no more. One that no mempool takes
     * leaves its coins after each try: they would pay for a new child, and be brought back at its fee, with each block.
     */
    private boolean staysBehind(Effect.ReserveCoins request, int height) {
        awaited.computeIfPresent(request.purpose(), (purpose, before) ->
                new Awaited(height, lacks.getOrDefault(purpose, before.lack), before.by));
        if (!request.need().isSlow()) {
            return false;
        }
        if (request.need().isDue()) {
            awaited.values().stream().filter(claim -> !claim.lack.outweighs(request))
                    .forEach(claim -> claim.by.remove(request.purpose()));
        }
        lacks.forEach((purpose, lack) -> {
            if (!purpose.equals(request.purpose()) && !presumed.contains(purpose) && lack.outweighs(request)) {
                awaited.computeIfAbsent(purpose, same -> new Awaited(lack.height, lack, new HashSet<>())).by
                        .add(request.purpose());
            }
        });
        return awaited.values().stream().anyMatch(claim -> claim.by.contains(request.purpose()));
    }

    /** Several blocks may come at once. After many more, nobody may have asked because nobody lacked anything. */
    private void forgetLacks(int height) {
        lacks.values().removeIf(lack ->
                Math.abs(height - lack.height) > (lack.height == askedAt ? FeePolicy.PATIENCE : 1));
        awaited.values().removeIf(claim ->
                Math.abs(height - claim.height) > (claim.height == askedAt ? FeePolicy.PATIENCE : 1));
        presumed.retainAll(lacks.keySet());
        askedAt = height;
    }

    /** It asks first when the wallet is back. But that may have enough for all: nothing stays behind it for long. */
    public synchronized void unanswered(Effect.ReserveCoins request, int height) {
        boolean isKnown = lacks.containsKey(request.purpose()) && !presumed.contains(request.purpose());
        answered(request, List.of(), height);
        if (!isKnown) {
            presumed.add(request.purpose());
        }
    }

    /** It wants no coins any more, and will not hear whether there are some. */
    public synchronized void released(Bytes32 purpose) {
        if (presumed.remove(purpose)) {
            lacks.remove(purpose);
        }
    }

    /** @param given what the wallet had for it: a crumb, which anybody can send, does not end the lack */
    public synchronized void answered(Effect.ReserveCoins request, List<FeeInput> given, int height) {
        presumed.remove(request.purpose());
        if (given.isEmpty()) {
            spare.gotNothing(request.purpose());
        }
        List<FeeInput> coins = request.need() == Need.DUE_TOO_DEAR ? carried(request, given) : List.copyOf(given);
        if (request.need() == Need.OTHER || request.need() == Need.PATIENT
                || FeeCoins.isEnough(coins, List.of(), request.amountSat(), request.feeratePerKw())) {
            lacks.remove(request.purpose());
            return;
        }
        boolean isDue = request.need().isDue();
        Lack before = lacks.getOrDefault(request.purpose(),
                new Lack(request, 0, 0, coins, height, coins, new HashMap<>()));
        lacks.put(request.purpose(), new Lack(request, request.worthSat() / (isDue ? 1 : EXPIRED_SHARE),
                isDue ? Long.MAX_VALUE : request.sumSat(), before.height == height ? more(before.given, coins) : coins,
                height, more(before.most, coins), before.gaveWay));
    }

    /**
     * The largest, as many as half of its worth pays the weight of. The wallet knows of no budget: crumbs that add up
     * to what was asked for would else end the lack of a claim that cannot spend them.
     */
    private static List<FeeInput> carried(Effect.ReserveCoins request, List<FeeInput> given) {
        long spareSat = Math.max(request.worthSat(), request.sumSat()) / 2 - request.amountSat();
        long most = spareSat * 1000 / Math.max(1, (long) ClaimBatch.COIN_WEIGHT * request.feeratePerKw());
        return given.stream().sorted(Comparator.comparingLong(FeeInput::amountSat).reversed())
                .limit(Math.max(1, most)).toList();
    }

    private static List<FeeInput> more(List<FeeInput> one, List<FeeInput> other) {
        return sumSat(one) > sumSat(other) ? one : other;
    }

    private static long sumSat(List<FeeInput> coins) {
        return coins.stream().mapToLong(FeeInput::amountSat).sum();
    }
}
