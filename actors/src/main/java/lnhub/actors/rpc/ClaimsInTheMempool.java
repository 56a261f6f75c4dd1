package lnhub.actors.rpc;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import lnhub.actors.services.ApiServices;
import lnhub.protocol.channel.PendingClaim;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.PublishedClaim;
import lnhub.protocol.transactions.OutPoint;

/**
 * A channel records a claim before it is published, and keeps that record when the mempool refuses it or its coins go
 * to something else. So whether it waits for a block only the mempool can tell.
 */
final class ClaimsInTheMempool {
    private static final long ANSWER_WITHIN_SECONDS = 2;

    private ClaimsInTheMempool() {
    }

    /**
     * @return what takes from each of these claims a transaction that the mempool lacks. Nothing is taken while that
     *     cannot be asked, or a block that this process has not seen may have it. Never fails
     */
    static CompletionStage<UnaryOperator<PendingClaim>> check(ApiServices.ChainAccess chain,
            List<PendingClaim> claims) {
        Set<OutPoint> outputs = claims.stream().flatMap(claim -> claim.published().stream())
                .map(ours -> ours.outputs().getFirst()).collect(Collectors.toSet());
        if (outputs.isEmpty()) {
            return CompletableFuture.completedFuture(UnaryOperator.identity());
        }
        int height = chain.view().height();
        return chain.blocks().unconfirmedSpends(outputs).thenCompose(spends -> chain.blocks().tip()
                        .thenApply(tip -> tip.height() == height ? by(spends) : UnaryOperator.<PendingClaim>identity()))
                .exceptionally(unknown -> UnaryOperator.identity()).toCompletableFuture()
                .completeOnTimeout(UnaryOperator.identity(), ANSWER_WITHIN_SECONDS, TimeUnit.SECONDS);
    }

    private static UnaryOperator<PendingClaim> by(List<ChainTransaction> spends) {
        return claim -> claim.published().filter(ours -> !isAmong(ours, spends)).isEmpty() ? claim
                : new PendingClaim(claim.outPoint(), claim.amountSat(), claim.fromHeight(), claim.deadline(),
                        Optional.empty());
    }

    private static boolean isAmong(PublishedClaim ours, List<ChainTransaction> spends) {
        return spends.stream().anyMatch(spend -> spend.txid().equals(ours.txid()));
    }
}
