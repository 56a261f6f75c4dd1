package lnhub.actors.rpc;

import akka.actor.typed.javadsl.AskPattern;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import lnhub.actors.StageFailure;
import lnhub.actors.api.NodeApi.NodeInfo;
import lnhub.actors.api.NodeApi.Peer;
import lnhub.actors.api.NodeApi.Refused;
import lnhub.actors.api.NodePortrait;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.Tip;
import lnhub.actors.directory.ChannelSummary;
import lnhub.actors.directory.ShownConnection;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.NodeFacts;
import lnhub.actors.services.Refusals;
import lnhub.persistence.tables.PermanentPeerTable;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.wire.Features;

/** The node itself and its peers. */
final class NodeQueries {
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(5);

    private final ApiServices services;
    private volatile BlockTime lastBlock;

    private record BlockTime(Tip tip, Instant time) {
    }

    private record Chainside(boolean synced, Instant blockTime) {
    }

    NodeQueries(ApiServices services) {
        this.services = services;
    }

    CompletionStage<NodeInfo> info() {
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

    // --- peers ---

    private CompletionStage<Integer> peerCount() {
        return services.channels().members().connections().thenApply(connections ->
                (int) connections.stream().map(ShownConnection::nodeId).distinct().count());
    }

    CompletionStage<List<Peer>> peers() {
        return services.channels().members().summaries()
                .thenCombine(services.channels().members().connections(), this::peers)
                .thenCompose(peers -> peers);
    }

    private CompletionStage<List<Peer>> peers(List<ChannelSummary> channels, List<ShownConnection> connections) {
        Map<PublicKey, List<ChannelSummary>> channelsOf = channels.stream()
                .filter(channel -> channel.peer().isPresent())
                .collect(Collectors.groupingBy(channel -> channel.peer().get()));
        Map<PublicKey, List<ShownConnection>> connectionsOf = connections.stream()
                .collect(Collectors.groupingBy(ShownConnection::nodeId, TreeMap::new, Collectors.toList()));
        List<CompletableFuture<Optional<Peer>>> asked = connectionsOf.entrySet().stream()
                .map(peer -> peer(peer.getKey(), peer.getValue(), channelsOf.getOrDefault(peer.getKey(), List.of()))
                        .toCompletableFuture()).toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new)).thenApply(all -> asked.stream()
                .flatMap(peer -> peer.join().stream()).toList());
    }

    private CompletionStage<Optional<Peer>> peer(PublicKey nodeId, List<ShownConnection> connections,
            List<ChannelSummary> channels) {
        return AskPattern.ask(services.channels().peers().apply(nodeId), PeerCommand.Query::new, ANSWER_WITHIN,
                services.system().scheduler()).thenApply(status -> status.connected()
                        ? Optional.of(peer(current(connections, status), status, channels)) : Optional.empty());
    }

    /** While one connection replaces another there are both, maybe in two processes: the entity knows which is used. */
    private static ShownConnection current(List<ShownConnection> connections, PeerCommand.Status status) {
        return connections.stream().filter(connection -> connection.incoming() == status.incoming()
                && status.address().map(connection.remote()::equals).orElse(false)).findFirst()
                .orElse(connections.getLast());
    }

    private static Peer peer(ShownConnection connection, PeerCommand.Status status, List<ChannelSummary> channels) {
        long sentMsat = channels.stream().mapToLong(ChannelSummary::sentMsat).sum();
        long receivedMsat = channels.stream().mapToLong(ChannelSummary::receivedMsat).sum();
        return new Peer(connection.nodeId(), connection.remote().host(), connection.remote().port(),
                connection.incoming(), connection.bytesSent(), connection.bytesReceived(), sentMsat / 1000,
                receivedMsat / 1000, connection.ping(), status.reconnects(),
                status.features().orElse(Features.EMPTY));
    }

    CompletionStage<Void> connect(PublicKey nodeId, String host, int port, Duration timeout, boolean permanent) {
        Refusals.check(!nodeId.equals(services.facts().nodeId()), "this is the node's own id");
        Refusals.check(!host.isBlank() && host.length() <= 255, "host must be 1 to 255 characters");
        Refusals.within("port", port, 1, 65_535);
        Refusals.check(timeout.isPositive(), "timeout must be positive");
        if (!permanent) {
            return dial(nodeId, host, port, timeout, "");
        }
        Refusals.check(host.matches("[!-~]+"), "host must be ASCII, without spaces");
        PermanentPeerTable.Row peer = new PermanentPeerTable.Row(nodeId, host, port);
        return services.tables().ask(() -> services.tables().permanentPeers().put(peer)).thenCompose(stored -> {
            if (!stored) {
                throw new Refused(Refused.Code.RESOURCE_EXHAUSTED, "there are " + PermanentPeerTable.MAX_ROWS
                        + " permanent peers already: disconnect some, or connect without perm");
            }
            return dial(nodeId, host, port, timeout, "; it is a permanent peer until you disconnect it");
        });
    }

    /** @param note ends the text of a refusal */
    private CompletionStage<Void> dial(PublicKey nodeId, String host, int port, Duration timeout, String note) {
        CompletionStage<PeerCommand.Answer> answer = AskPattern.ask(services.channels().peers().apply(nodeId),
                replyTo -> new PeerCommand.Connect(new PeerCommand.Address(host, port), replyTo), timeout,
                services.system().scheduler());
        return answer.handle((done, failure) -> {
            if (failure != null) {
                throw StageFailure.cause(failure) instanceof TimeoutException
                        ? new Refused(Refused.Code.DEADLINE_EXCEEDED, "no connection to " + nodeId + " at " + host + ":"
                                + port + " within " + timeout.toSeconds() + " s" + note)
                        : new CompletionException(failure);
            }
            return connected(nodeId, done, note);
        });
    }

    private static Void connected(PublicKey nodeId, PeerCommand.Answer answer, String note) {
        return switch (answer) {
            case PeerCommand.Answer.Done done -> null;
            case PeerCommand.Answer.AlreadyConnected already ->
                    throw new Refused(Refused.Code.ALREADY_EXISTS, "already connected to peer " + nodeId + note);
            case PeerCommand.Answer.Failure failure ->
                    throw Refusals.unavailable("peer " + nodeId + " cannot be reached: " + failure.reason() + note);
        };
    }
}
