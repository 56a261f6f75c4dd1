package lnhub.actors.rpc;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.StageFailure;
import lnhub.actors.api.Counters;
import lnhub.actors.api.NodeInfo;
import lnhub.actors.api.NodePortrait;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.Tip;
import lnhub.actors.cluster.SentMessages;
import lnhub.actors.directory.ChannelSummary;
import lnhub.actors.directory.ShownConnection;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.NodeFacts;
import lnhub.persistence.journal.CountedJournal;

/** The node itself. */
public final class NodeQueries {
    private final ApiServices services;
    private volatile BlockTime lastBlock;

    private record BlockTime(Tip tip, Instant time) {
    }

    private record Chainside(boolean synced, Instant blockTime) {
    }

    public NodeQueries(ApiServices services) {
        this.services = services;
    }

    public CompletionStage<NodeInfo> info() {
        Tip tip = services.chain().view().tip();
        CompletionStage<Boolean> synced = services.chain().blocks().tip()
                .thenApply(best -> best.height() <= tip.height() && !services.chain().blocks().lacksPeers())
                .exceptionallyCompose(failure -> StageFailure.cause(failure) instanceof ChainException
                        ? CompletableFuture.completedFuture(false) : CompletableFuture.failedFuture(failure));
        CompletionStage<Chainside> chainside = synced.thenCombine(blockTime(tip), Chainside::new);
        return services.channels().members().summaries().thenCombine(peerCount(), (channels, peers) ->
                chainside.thenApply(chain -> info(tip, chain, channels, peers))).thenCompose(info -> info);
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

    static List<String> uris(ApiServices services) {
        List<String> told = services.network().portrait().now().addresses();
        return told.isEmpty() ? services.facts().uris()
                : told.stream().map(address -> services.facts().nodeId() + "@" + address).toList();
    }

    private NodeInfo info(Tip tip, Chainside chain, List<ChannelSummary> channels, int peers) {
        NodeFacts facts = services.facts();
        int pending = 0;
        int active = 0;
        int inactive = 0;
        for (ChannelSummary channel : channels) {
            if (!channel.open()) {
                pending++;
            } else if (channel.connected()) {
                active++;
            } else {
                inactive++;
            }
        }
        NodePortrait self = services.network().portrait().now();
        return new NodeInfo(facts.nodeId(), self.alias(), self.rgbColor(), facts.version(),
                facts.networkName(), tip.height(), tip.hash(), chain.blockTime(),
                chain.synced(), services.network().isSynced().getAsBoolean(), pending, active, inactive,
                peers, uris(services), facts.features());
    }

    private CompletionStage<Integer> peerCount() {
        return services.channels().members().connections().thenApply(connections ->
                (int) connections.stream().map(ShownConnection::nodeId).distinct().count());
    }

    public Counters counters() {
        CountedJournal.Written written = CountedJournal.written();
        return new Counters(written.transactions(), written.events(), written.bytes(), SentMessages.count());
    }
}
