package lnhub.protocol.channel;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.claims.Deadlines;
import lnhub.protocol.units.Bytes32;

/**
 * HTLCs were taken on because the wallet pays for their claims. A commitment that carries none which counts has been
 * promised nothing, and nobody can take its balance: it is paid for out of what they leave, or waits for lower fees.
 */
public final class SpareCoins {
    /**
     * @param sat what the HTLCs leave
     * @param paidFor whether the commitment that asks goes on in any case
     */
    public record Left(long sat, boolean paidFor) {
    }

    private record Asked(long amountSat, int height) {
    }

    /** Of this block and the last. Many may close at once, and the wallet shows their fees only seconds later. */
    private final Map<Bytes32, Asked> asked = new HashMap<>();

    SpareCoins() {
    }

    /** Empty where it is not held to that: also where the operator has said what it may cost. */
    static Optional<Left> of(ClaimBatch wanted, long feeSat, OnChain state, Hearsay chain, Context context) {
        long reserveSat = context.policy().claimReserveSat();
        if (wanted.parent().isEmpty() || chain.haste().isPresent() || reserveSat == 0
                || !state.funded().params().format().hasAnchors()) {
            return Optional.empty();
        }
        if (ClaimWeight.of(state) > 0 || carriesMoreThanDust(wanted, context)) {
            // It goes on in any case; but HTLCs that are worth less than its fee are not worth another's too.
            return htlcsSat(state.funded().commitments()) < feeSat ? Optional.of(new Left(0, true)) : Optional.empty();
        }
        long knownSat = context.feerates().claimSat(0);
        return Optional.of(new Left(knownSat == 0 ? reserveSat : knownSat, isPaidFor(wanted, state, context)));
    }

    /**
     * A child that offers half of the estimate goes on, and is published again: to bring its coins back would cost its
     * fee, which is more than it lacks.
     */
    private static boolean isPaidFor(ClaimBatch wanted, OnChain state, Context context) {
        return CoinTurns.published(wanted, state)
                .anyMatch(child -> 2 * child.feeratePerKw() >= wanted.leastWorthACoin(context));
    }

    private static long htlcsSat(Commitments commitments) {
        return Stream.<Htlc>concat(commitments.offered().htlcs().stream(), commitments.received().htlcs().stream())
                .mapToLong(Htlc::amountMsat).sum() / 1000;
    }

    /** While fees are low small HTLCs are worth their claims, and any number of them is taken on. */
    private static boolean carriesMoreThanDust(ClaimBatch wanted, Context context) {
        return wanted.deadlines().all().stream().mapToLong(Deadlines.Due::amountSat).sum()
                > context.policy().maxDustExposureMsat() / 1000;
    }

    boolean sufficeFor(Effect.ReserveCoins request, int height) {
        if (request.spare().map(Left::paidFor).orElse(true)) {
            return true;
        }
        Left left = request.spare().get();
        asked.values().removeIf(before -> Math.abs(height - before.height) > 1);
        long othersSat = asked.entrySet().stream().filter(other -> !other.getKey().equals(request.purpose()))
                .mapToLong(other -> other.getValue().amountSat).sum();
        // Half: what stays must also pay for its own weight, in more and smaller coins than were planned for.
        boolean suffice = othersSat + request.amountSat() <= left.sat / 2;
        if (suffice) {
            asked.put(request.purpose(), new Asked(request.amountSat(), height));
        }
        return suffice;
    }

    /** The wallet had no coin for it: it pays nothing, and holds up nobody who has one. */
    void gotNothing(Bytes32 purpose) {
        asked.remove(purpose);
    }
}
