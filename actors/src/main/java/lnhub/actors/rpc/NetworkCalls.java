package lnhub.actors.rpc;

import akka.actor.typed.RecipientRef;
import akka.actor.typed.javadsl.AskPattern;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import lnhub.actors.api.NetworkApi;
import lnhub.actors.api.NodeApi.GraphEdge;
import lnhub.actors.api.NodeApi.GraphNode;
import lnhub.actors.api.NodeApi.Policy;
import lnhub.actors.api.NodePortrait;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.funding.UnpublishedFunding;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.NodeFacts;
import lnhub.actors.services.Refusals;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Live;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.crypto.SignedText;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.units.VisibleText;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;

/** Single nodes and channels: of the graph, and our own that it does not have. Refusals are in lnd's words. */
final class NetworkCalls implements NetworkApi {
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(5);

    private final ApiServices services;

    NetworkCalls(ApiServices services) {
        this.services = services;
    }

    @Override
    public CompletionStage<NetworkNode> node(PublicKey nodeId) {
        Graph graph = services.network().graph().get();
        Optional<Node> known = graph.node(nodeId);
        boolean isSelf = nodeId.equals(services.facts().nodeId());
        GraphNode node = known.filter(told -> !isSelf || told.announcement().isPresent()).map(GraphQueries::node)
                .or(() -> isSelf ? Optional.of(self()) : Optional.empty())
                .orElseThrow(() -> Refusals.notFound("unable to find node"));
        List<GraphEdge> channels = known.stream().flatMap(told -> told.channels().stream())
                .flatMap(id -> graph.channel(id).stream())
                .map(channel -> GraphQueries.edge(channel, services)).toList();
        List<NodeChannel> hidden = services.channels().all().all().stream()
                .filter(ours -> isSelf || ours.peer().equals(nodeId))
                .filter(ours -> graph.channel(ours.shortChannelId()).isEmpty()).toList();
        return CompletableFuture.completedFuture(new NetworkNode(node, channels.size() + hidden.size(),
                channels.stream().mapToLong(GraphEdge::capacitySat).sum()
                        + hidden.stream().mapToLong(ours -> ours.funding().capacitySat()).sum(), channels));
    }

    /** A node that has no public channel yet is not in the graph. */
    private GraphNode self() {
        NodeFacts facts = services.facts();
        NodePortrait self = services.network().portrait().now();
        return new GraphNode(facts.nodeId(), self.alias(), self.rgbColor(), Instant.EPOCH,
                NodeQueries.uris(services).stream().map(uri -> uri.substring(uri.indexOf('@') + 1)).toList(),
                facts.features());
    }

    @Override
    public CompletionStage<GraphEdge> channel(ShortChannelId shortChannelId) {
        return CompletableFuture.completedFuture(services.network().graph().get().channel(shortChannelId)
                .map(channel -> GraphQueries.edge(channel, services))
                .or(() -> services.channels().all().get(shortChannelId).map(this::hidden))
                .orElseThrow(() -> Refusals.notFound("edge not found")));
    }

    @Override
    public CompletionStage<GraphEdge> channel(OutPoint funding) {
        Stream<ShortChannelId> ours = services.channels().all().all().stream()
                .filter(channel -> channel.isAt(funding)).map(NodeChannel::shortChannelId);
        return channel(Stream.concat(ours, services.network().fundings().channel(funding).stream()).findFirst()
                .orElseThrow(() -> Refusals.notFound("edge not found")));
    }

    /** A channel of ours that only its two ends know of. */
    private GraphEdge hidden(NodeChannel channel) {
        PublicKey self = services.facts().nodeId();
        ShortChannelId id = channel.shortChannelId();
        boolean first = self.compareTo(channel.peer()) < 0;
        Optional<Policy> ours = services.network().ownUpdates().apply(id).map(GraphQueries::policy);
        Optional<Policy> theirs = services.network().peerUpdates().apply(id).map(GraphQueries::policy);
        return new GraphEdge(id, Optional.of(channel.funding().outPoint()), first ? self : channel.peer(),
                first ? channel.peer() : self, channel.funding().capacitySat(), first ? ours : theirs,
                first ? theirs : ours);
    }

    @Override
    public Map<ShortChannelId, String> peerAliases(Set<ShortChannelId> channels) {
        Graph graph = services.network().graph().get();
        Map<ShortChannelId, String> aliases = new HashMap<>();
        for (ShortChannelId channel : channels) {
            services.channels().all().get(channel).map(NodeChannel::peer)
                    .or(() -> graph.channel(channel).map(known ->
                            RouteQueries.other(known, services.facts().nodeId())))
                    .flatMap(graph::node).flatMap(Node::announcement)
                    .ifPresent(told -> aliases.put(channel, VisibleText.alias(told.alias())));
        }
        return aliases;
    }

    @Override
    public Map<ShortChannelId, FeeRates> feeRates() {
        NodeChannels all = services.channels().all();
        Map<ShortChannelId, FeeRates> rates = new HashMap<>();
        all.all().forEach(channel -> rates.put(channel.shortChannelId(), new FeeRates(
                channel.policy().feeProportionalMillionths(),
                services.network().peerUpdates().apply(channel.shortChannelId()).stream()
                        .mapToLong(ChannelUpdate::feeProportionalMillionths).findFirst(),
                all.isPinned(channel.ref()))));
        return rates;
    }

    @Override
    public CompletionStage<Void> disconnect(PublicKey nodeId) {
        CompletionStage<PeerCommand.Answer> answer = AskPattern.ask(services.channels().peers().apply(nodeId),
                PeerCommand.Disconnect::new, ANSWER_WITHIN, services.system().scheduler());
        CompletionStage<Boolean> removed =
                services.tables().ask(() -> services.tables().permanentPeers().remove(nodeId));
        return answer.thenCombine(removed, (done, wasPermanent) -> {
            if (done instanceof PeerCommand.Answer.Failure failure && !wasPermanent) {
                throw Refusals.precondition("unable to disconnect peer " + nodeId + ": " + failure.reason());
            }
            return null;
        });
    }

    @Override
    public CompletionStage<Void> abandon(OutPoint funding) {
        return services.channels().members().find(funding).thenCompose(found -> {
            ShownChannel known = found.orElseThrow(() -> Refusals.notFound("channel not found"));
            boolean unpublished = known.state() instanceof Live live && live.funded().awaitsPublication();
            if (!unpublished) {
                return tell(known.ref(), new Command.Abandon());
            }
            return new UnpublishedFunding(services).require(funding).thenCompose(so ->
                    tell(known.ref(), new Command.FundingWithdrawn(Closed.GIVEN_UP)));
        }).thenApply(now -> {
            if (!(now.state() instanceof Closed)) {
                throw Refusals.precondition("the channel is not abandoned, since there may be money in it: close it,"
                        + " with force if its peer is away");
            }
            return null;
        });
    }

    private CompletionStage<ChannelCommand.Snapshot> tell(ChannelRef ref, Command command) {
        RecipientRef<ChannelCommand> channel = services.channels().entities().apply(ref);
        channel.tell(new ChannelCommand.Tell(command));
        return AskPattern.ask(channel, ChannelCommand.Query::new, ANSWER_WITHIN, services.system().scheduler());
    }

    @Override
    public CompletionStage<String> sign(Bytes text, boolean once) {
        return CompletableFuture.completedFuture(services.nodeSigner().signMessage(text, once));
    }

    @Override
    public CompletionStage<Signature> signBytes(Bytes bytes) {
        return CompletableFuture.completedFuture(services.nodeSigner().signBytes(bytes));
    }

    @Override
    public CompletionStage<Signer> signer(Bytes text, String signature) {
        Optional<PublicKey> signer = Refusals.read("signature", signature, given -> SignedText.signer(text, given));
        return CompletableFuture.completedFuture(new Signer(signer, signer.filter(this::isKnown).isPresent()));
    }

    private boolean isKnown(PublicKey nodeId) {
        return nodeId.equals(services.facts().nodeId())
                || services.network().graph().get().hasCheckedChannel(nodeId);
    }
}
