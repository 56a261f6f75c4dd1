package lnhub.protocol.channel;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.FeeCoins;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.units.Bytes32;

/**
 * Who of several channels gets a coin that comes free. While an HTLC has too few, expired HTLCs of ours that are worth
 * less ask for none: each wants a coin of its own, and they would take one after the other. And what is worth less and
 * may be pinned gives its coins back. Any thread may call.
 */
public final class CoinTurns {
    /** Times the estimate for the next block: what has had to rise so far waits for no fee. */
    private static final long IN_VAIN = 4;
    /**
     * What has expired counts for one part in so many when it lacks coins. It may be pinned as well: with all of its
     * worth each further HTLC of the peer's choosing would have the fee of the one before it paid.
     */
    private static final long EXPIRED_SHARE = 10;
    /**
     * In blocks, for what is overdue. By then that has had the coins which were in the mempool; if it still lacks some
     * it is pinned, or has no use for those that are free, and may go on so until all others are lost. What has no
     * transaction yet is neither.
     */
    private static final int LONGEST_WAIT = 2 * FeePolicy.PATIENCE;

    /** What a request for coins is for. */
    public enum Need {
        /** What the peer can take for good within a few blocks. */
        DUE,
        /** A first transaction for HTLCs of ours that have expired: there is time until those upstream do. */
        EXPIRED,
        /**
         * A transaction for outputs that the peer could have taken some blocks ago. He may have pinned them where only
         * the miners see it: then no block takes it, whatever it pays, and each would hold a coin for good.
         */
        OVERDUE,
        OTHER
    }

    /**
     * @param belowSat only claims that take less yield to it: a larger one may be about to outbid its pin, and would
     *                 never get a coin again
     * @param since    the height from which it has lacked coins for this need
     */
    private record Lack(Need need, long worthSat, long belowSat, int since, int height) {
        boolean isWaitedFor(boolean hasWaited) {
            return need != Need.OVERDUE || !hasWaited && height - since < LONGEST_WAIT;
        }
    }

    /** The heights at which a first transaction has asked for coins. */
    private record Asked(int first, int last) {
    }

    /** Only those of this block and the last: who still lacks a coin has asked again. */
    private final Map<Bytes32, Lack> lacks = new HashMap<>();
    private final Map<Bytes32, Asked> expired = new HashMap<>();

    static Need need(ClaimBatch wanted, OnChain state, int nextHeight) {
        if (wanted.deadlines().dueSat() > 0) {
            return Need.DUE;
        }
        List<Claim> claims = wanted.claims();
        if (published(wanted, state).findAny().isEmpty()) {
            return claims.getFirst().kind() == Claim.Kind.HTLC_TIMEOUT ? Need.EXPIRED : Need.OTHER;
        }
        return wanted.parent().isEmpty() && claims.stream().allMatch(claim ->
                ClaimBatch.mayBePinned(claim, nextHeight - FeePolicy.PATIENCE)) ? Need.OVERDUE : Need.OTHER;
    }

    /**
     * For what is surely pinned only its fee, which the wallet pays to get the coins back: else larger HTLCs that the
     * peer gets anyway would hold them. Nothing for ours whose preimages he has shown: upstream pays for those.
     */
    static long worthSat(Need need, ClaimBatch wanted, OnChain state, Context context) {
        long inVainPerKw = IN_VAIN * context.feerateWithin().applyAsInt(1);
        boolean isPinned = need == Need.OVERDUE
                && published(wanted, state).anyMatch(made -> made.feeratePerKw() >= inVainPerKw);
        return isPinned ? published(wanted, state).mapToLong(PublishedClaim::feeSat).sum()
                : need == Need.DUE ? wanted.deadlines().dueSat() : atStakeSat(wanted);
    }

    private static long atStakeSat(ClaimBatch wanted) {
        return wanted.claims().stream()
                .filter(claim -> claim.kind() != Claim.Kind.HTLC_TIMEOUT || claim.deadline() != Claim.NO_DEADLINE)
                .mapToLong(Claim::amountSat).sum();
    }

    private static Stream<PublishedClaim> published(ClaimBatch wanted, OnChain state) {
        return state.claims().stream()
                .filter(made -> wanted.claims().stream().map(Claim::outPoint).anyMatch(made::spends));
    }

    /** Whether the wallet is not asked now. The channel repeats its request every few seconds. */
    public synchronized boolean mustWait(Effect.ReserveCoins request, int height) {
        lacks.values().removeIf(lack -> Math.abs(height - lack.height) > 1);
        boolean hasWaited = hasWaited(request, height);
        boolean yields = request.need() == Need.OVERDUE || request.need() == Need.EXPIRED;
        return yields && lacks.entrySet().stream().filter(lack -> !lack.getKey().equals(request.purpose()))
                .map(Map.Entry::getValue).filter(lack -> lack.isWaitedFor(hasWaited))
                .anyMatch(lack -> lack.worthSat > request.worthSat() && lack.belowSat > request.sumSat());
    }

    private boolean hasWaited(Effect.ReserveCoins request, int height) {
        expired.values().removeIf(asked -> Math.abs(height - asked.last) > LONGEST_WAIT);
        return request.need() == Need.EXPIRED && height - expired.merge(request.purpose(), new Asked(height, height),
                (before, now) -> new Asked(before.first, height)).first >= LONGEST_WAIT;
    }

    /** @param given what the wallet had for it: a crumb, which anybody can send, does not end the lack */
    public synchronized void answered(Effect.ReserveCoins request, List<FeeInput> given, int height) {
        if (request.need() == Need.OTHER
                || FeeCoins.isEnough(given, List.of(), request.amountSat(), request.feeratePerKw())) {
            lacks.remove(request.purpose());
        } else if (request.need() == Need.DUE) {
            lacks.put(request.purpose(), new Lack(Need.DUE, request.worthSat(), Long.MAX_VALUE, height, height));
        } else {
            Lack before = lacks.get(request.purpose());
            int since = before != null && before.need == request.need() ? before.since : height;
            lacks.put(request.purpose(),
                    new Lack(request.need(), request.worthSat() / EXPIRED_SHARE, request.sumSat(), since, height));
        }
    }
}
