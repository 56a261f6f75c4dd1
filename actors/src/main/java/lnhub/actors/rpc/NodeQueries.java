package lnhub.actors.rpc;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.Tip;
import lnhub.actors.directory.ShownConnection;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.NodeFacts;
import lnhub.persistence.journal.CountedJournal;

/** The node itself. */
public final class NodeQueries {
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private final ApiServices services;
    private volatile BlockTime lastBlock;
    private volatile boolean walletCaughtUp;

    private record BlockTime(Tip tip, Instant time) {
    }

    public NodeQueries(ApiServices services) {
        this.services = services;
        awaitWallet();
    }

    public NodeFacts facts() {
        return services.facts();
    }

    public CompletionStage<NodeInfo> info() {
        Tip tip = services.chain().view().tip();
        CompletionStage<Boolean> synced = services.chain().blocks().tip()
                .thenApply(best -> best.height() <= tip.height() && !services.chain().blocks().lacksPeers())
                .exceptionallyCompose(failure -> StageFailure.cause(failure) instanceof ChainException
                        ? CompletableFuture.completedFuture(false) : CompletableFuture.failedFuture(failure));
        CompletionStage<Instant> blockTime = blockTime(tip);
        return services.channels().members().summaries().thenCombine(peerCount(), (channels, peers) ->
                synced.thenCombine(blockTime, (isSynced, time) -> new NodeInfo(facts(), services.announcement().now(),
                        tip, time, isSynced, walletCaughtUp, services.gossip().isSynced(), channels, peers, uris())))
                .thenCompose(info -> info);
    }

    /** The wallet answers nothing until it has read the chain, which can take hours: a query must not wait for it. */
    private void awaitWallet() {
        services.chain().wallet().leases().whenComplete((_, failure) -> {
            if (failure == null) {
                walletCaughtUp = true;
            } else {
                services.after(RETRY_AFTER, this::awaitWallet);
            }
        });
    }

    /** The tip's header time, asked for once: a block is large. Unknown while the chain does not answer. */
    private CompletionStage<Instant> blockTime(Tip tip) {
        BlockTime known = lastBlock;
        if (known != null && known.tip().equals(tip)) {
            return CompletableFuture.completedFuture(known.time());
        }
        return services.chain().blocks().block(tip.height()).handle((block, failure) -> {
            if (failure != null || block.isEmpty()) {
                return known == null ? Instant.EPOCH : known.time();
            }
            Instant time = Instant.ofEpochSecond(block.get().timeSeconds());
            lastBlock = new BlockTime(block.get().tip(), time);
            return time;
        });
    }

    private List<String> uris() {
        List<String> told = services.announcement().now().addresses();
        return told.isEmpty() ? services.facts().uris()
                : told.stream().map(address -> services.facts().nodeId() + "@" + address).toList();
    }

    private CompletionStage<Integer> peerCount() {
        return services.channels().members().connections().thenApply(connections ->
                (int) connections.stream().map(ShownConnection::nodeId).distinct().count());
    }

    /** By this process, since it started. */
    public CountedJournal.Written journalWrites() {
        return CountedJournal.written();
    }
}
