package lnhub.actors.rpc;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainView;
import lnhub.actors.services.ApiServices;
import lnhub.protocol.channel.ClaimContext;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.enforcement.MempoolSpends;
import lnhub.protocol.channel.enforcement.PendingClaim;
import lnhub.protocol.channel.enforcement.PendingClaims;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;

/** The claims of closing channels, for the API and the metrics alike. */
record ClaimQueries(ApiServices services) {
    private static final long ANSWER_WITHIN_SECONDS = 2;

    private record Now(int blockHeight, int followedSince, Context.Feerates feerates, ChannelPublicKeys keys,
            Optional<Bytes> walletScript, int cltvExpiryDelta) implements ClaimContext {
    }

    /**
     * Never fails. It is unknown while it cannot be asked, or a block that this process has not seen may have taken
     * transactions out of it.
     */
    CompletionStage<MempoolSpends> mempool(List<? extends Live> closing) {
        Set<OutPoint> outputs = closing.stream().flatMap(MempoolSpends::toAskFor).collect(Collectors.toSet());
        if (outputs.isEmpty()) {
            return CompletableFuture.completedFuture(MempoolSpends.UNKNOWN);
        }
        Chain chain = services.chain().blocks();
        int height = services.chain().view().height();
        return chain.unconfirmedSpends(outputs).thenCompose(spends -> chain.tip()
                        .thenApply(tip -> tip.height() == height ? MempoolSpends.of(spends) : MempoolSpends.UNKNOWN))
                .exceptionally(_ -> MempoolSpends.UNKNOWN).toCompletableFuture()
                .completeOnTimeout(MempoolSpends.UNKNOWN, ANSWER_WITHIN_SECONDS, TimeUnit.SECONDS);
    }

    /** It builds the commitment: not for the threads of the chain's client. */
    List<PendingClaim> of(OnChain state, MempoolSpends mempool) {
        ChannelRef ref = state.funded().params().ref();
        ChainView view = services.chain().view();
        return PendingClaims.of(state, mempool, new Now(view.height(), view.followedSince(), view,
                services.channels().keys().apply(ref), Optional.empty(),
                services.channels().all().policy(ref).cltvExpiryDelta()));
    }
}
