package lnhub.protocol.channel;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import lnhub.protocol.channel.commitment.CommitmentTransactions;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/**
 * HTLC transactions that were dropped though nobody has taken their first output, for which their coins are kept: the
 * block of our commitment was undone, or the peer took another of their HTLCs. No state has them any more.
 */
final class DroppedClaims {
    private DroppedClaims() {
    }

    /** All that may have been first in one, and for which no coins are wanted now. */
    static List<OutPoint> firstOutputs(OnChain state, Link link, Context context) {
        if (!mayExist(state)) {
            return List.of();
        }
        Commitments commitments = state.funded().commitments();
        Commitment ours = CommitmentTransactions.local(commitments, context.signer(), commitments.local().number(),
                View.LOCAL);
        Set<Bytes32> wanted = wanted(state, link, context);
        return ours.htlcTransactions().stream().map(htlc -> new OutPoint(ours.txid(), htlc.outputIndex()))
                .filter(output -> !state.facts().isTaken(output) && !wanted.contains(ClaimBatch.purpose(output)))
                .toList();
    }

    /** Each of hundreds of HTLCs costs a call of the wallet. */
    private static boolean mayExist(OnChain state) {
        Set<Bytes32> own = state.claims().stream().map(PublishedClaim::txid).collect(Collectors.toSet());
        boolean undisturbed = state.spend().filter(FundingSpend.Ours.class::isInstance).isPresent()
                && state.facts().taken().values().stream().allMatch(taken -> own.contains(taken.txid()));
        return !undisturbed && state.coins().stream()
                .anyMatch(coin -> state.claims().stream().noneMatch(claim -> claim.coins().contains(coin)));
    }

    /** A release would also take back a request that is on its way. Nothing of this look is carried out. */
    private static Set<Bytes32> wanted(OnChain state, Link link, Context context) {
        Set<Bytes32> wanted = new HashSet<>();
        state.claims().forEach(claim -> wanted.add(ClaimBatch.purpose(claim.outputs().getFirst())));
        for (Effect effect : new Enforcement(state, new DecisionDraft(link), context).advance().effects()) {
            if (effect instanceof Effect.ReserveCoins request) {
                wanted.add(request.purpose());
            }
        }
        return wanted;
    }
}
