package lnhub.protocol.channel;

import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.PublishedClaim;
import lnhub.protocol.sweep.SweepRequest;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;

/**
 * An output on chain that is ours to take and that nobody has taken yet, for people to read.
 *
 * @param fromHeight the first block that may contain the transaction that takes it
 * @param deadline the first block in which somebody else may take it; empty when nobody ever can
 * @param published our transaction that waits to be confirmed, if there is one
 */
public record PendingClaim(OutPoint outPoint, long amountSat, int fromHeight, Optional<Integer> deadline,
        Optional<PublishedClaim> published) {

    /**
     * Whether a transaction of ours waits for its block. One that pays less than mempools take has been thrown out of
     * them, and waits for a higher fee.
     *
     * @param leastPerKw what mempools take at the moment, in satoshi per 1000 weight units
     */
    public boolean awaitsBlock(long leastPerKw) {
        return published.filter(ours -> ours.feeratePerKw() >= leastPerKw).isPresent();
    }

    /**
     * The funding output of a channel that is closed by force, while no block has a commitment: our balance and HTLCs
     * hang on it. Nothing counts as published while one that is due pays too little, and has no child that pays for it.
     *
     * @param cltvExpiryDelta that the channel asks of forwards
     * @param feerateWithin what confirms within so many blocks
     */
    public static Optional<PendingClaim> ofCommitment(OnChain state, int height, int cltvExpiryDelta,
            IntUnaryOperator feerateWithin) {
        // A stranger can name anybody's output as his funding.
        if (state.facts().spend().isPresent() || state.transaction().isEmpty() || state.lost()
                || state.funded().awaitsFunding()) {
            return Optional.empty();
        }
        Commitments commitments = state.funded().commitments();
        Balances balances = Balances.of(state);
        OutPoint funding = commitments.params().funding();
        Bytes raw = state.transaction().orElseThrow();
        Optional<Integer> deadline = Optional.of(new HtlcStakes(state, height + 1, cltvExpiryDelta).commitmentDeadline())
                .filter(due -> due != SweepRequest.NO_DEADLINE);
        boolean lacksChild = commitments.params().format().hasAnchors() && deadline.isPresent()
                && balances.feeratePerKw() < feerateWithin.applyAsInt(Math.max(1, deadline.get() - height - 1));
        Optional<PublishedClaim> published = state.claims().stream().findFirst().or(() -> lacksChild ? Optional.empty()
                : Optional.of(new PublishedClaim(ChainTransaction.parse(raw).txid(), raw, List.of(funding), List.of(),
                        balances.commitFeeSat(), balances.feeratePerKw(), 0)));
        long msat = balances.localMsat() + balances.htlcs().stream().mapToLong(Balances.InFlight::amountMsat).sum();
        return Optional.of(new PendingClaim(funding, msat / 1000, 0, deadline, published));
    }

    static PendingClaim of(Claim claim, OnChain state) {
        return new PendingClaim(claim.outPoint(), claim.amountSat(), (int) claim.fromHeight(),
                claim.deadline() == Claim.NO_DEADLINE ? Optional.empty() : Optional.of((int) claim.deadline()),
                state.claims().stream().filter(published -> published.spends(claim.outPoint())).findFirst());
    }
}
