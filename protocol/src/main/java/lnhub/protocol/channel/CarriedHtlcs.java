package lnhub.protocol.channel;

import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.channel.commitment.Assignment;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.claims.Deadlines;
import lnhub.protocol.claims.FeePolicy;

/**
 * What hangs on a commitment that waits to be confirmed, and until when.
 *
 * @param raceBlocks that it may take after an HTLC of ours has expired, see {@link FeePolicy#raceBlocks}
 */
record CarriedHtlcs(Commitments commitments, int nextHeight, int raceBlocks) {
    /** Below it no child of a commitment would relay. */
    private static final long LEAST_BUDGET_SAT = 1_000;

    static CarriedHtlcs of(OnChain state, Context context) {
        return of(state, context.blockHeight(), context.cltvExpiryDelta());
    }

    static CarriedHtlcs of(OnChain state, int height, int cltvExpiryDelta) {
        return new CarriedHtlcs(state.funded().commitments(), height + 1, FeePolicy.raceBlocks(cltvExpiryDelta));
    }

    /**
     * When the first HTLC can be taken by the peer, or must be taken by us before it is due upstream. Also one that
     * the waiting commitment lacks: until that is in a block the peer can publish another, which it has not revoked.
     * Not the peer's dust: no block saves that, and since nobody closes for it he chooses how few blocks are left.
     */
    Optional<Integer> deadline() {
        return all().map(this::deadline).min(Integer::compare);
    }

    Stream<Htlc> all() {
        return Stream.concat(commitments.offered().htlcs().stream(), commitments.received().htlcs().stream()
                .filter(htlc -> htlc.preimage().isPresent() && UnilateralClose.mayHaveOutput(htlc, commitments)));
    }

    private int deadline(Htlc htlc) {
        return (int) htlc.cltvExpiry() + (htlc instanceof Htlc.Offered ? raceBlocks : 0);
    }

    /** With one for the balance, which can always wait. */
    Deadlines deadlines() {
        return new Deadlines(Stream.concat(Stream.of(new Deadlines.Due(AnchorPlan.RELAXED_BLOCKS, 0, true)),
                all().map(htlc -> new Deadlines.Due(blocksUntil(deadline(htlc)), atStakeMsat(htlc) / 1000,
                        htlc instanceof Htlc.Offered))).toList());
    }

    int blocksLeft() {
        return deadline().map(this::blocksUntil).orElse(AnchorPlan.RELAXED_BLOCKS);
    }

    private int blocksUntil(int height) {
        return Math.clamp(height - nextHeight, 0, AnchorPlan.RELAXED_BLOCKS);
    }

    long dueMsat() {
        return all().filter(htlc -> deadline(htlc) - nextHeight < FeePolicy.SECURITY_DELAY)
                .mapToLong(CarriedHtlcs::atStakeMsat).sum();
    }

    /**
     * Nothing hangs on an HTLC of ours that the peer has fulfilled. If it took all we had, his commitment without it
     * may lack our anchor: he could pin that at no risk, and have the wallet spent on outbidding it. Nor may the haste
     * for a forward cost more than was paid on: its sender can show the preimage of a crumb when his HTLC has expired,
     * and take that back whatever the commitment pays.
     */
    static long atStakeMsat(Htlc htlc) {
        return switch (htlc) {
            case Htlc.Offered offered -> OfferedOutcomes.isFulfilled(offered) ? 0 : offered.amountMsat();
            case Htlc.Received received when received.preimage().isEmpty() -> 0;
            case Htlc.Received received -> received.assignment().orElse(null) instanceof Assignment.ToChannel to
                    ? Math.min(received.amountMsat(), 2 * to.amountOutMsat()) : received.amountMsat();
        };
    }

    /** What we can claim beyond what is at stake: it is worth what the next block costs, as our balance is. */
    long overpaidSat() {
        return commitments.received().htlcs().stream().filter(htlc -> htlc.preimage().isPresent())
                .mapToLong(htlc -> htlc.amountMsat() - atStakeMsat(htlc)).sum() / 1000;
    }

    long budgetSat() {
        long msat = Stream.<Htlc>concat(commitments.offered().htlcs().stream(), commitments.received().htlcs().stream())
                .mapToLong(htlc -> atStakeMsat(htlc) / 2).sum();
        // Whoever opens and ends small channels would have all coins of the wallet pay for them.
        return msat == 0 ? 0 : Math.max(LEAST_BUDGET_SAT, msat / 1000);
    }
}
