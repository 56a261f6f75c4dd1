package lnhub.ops;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import lnhub.actors.api.NetworkApi;
import lnhub.actors.api.NodeApi;
import lnhub.actors.api.NodeApi.GraphEdge;
import lnhub.actors.api.NodeApi.Refused;
import lnhub.actors.chain.FeeRates;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;

/** The network of a {@link FakeNode}: itself, and its channel. */
public record FakeNetwork(FakeNode node) implements NetworkApi {
    static final String SIGNATURE = "y".repeat(104);
    /** Signs bytes. */
    public static final PrivateKey KEY = PrivateKey.wrap(Hashes.sha256(new byte[1]).toArray());

    private CompletionStage<NodeApi.Graph> graph() {
        return node.describeGraph();
    }

    private static <T> T found(Optional<T> wanted, String otherwise) {
        return wanted.orElseThrow(() -> new Refused(Refused.Code.NOT_FOUND, otherwise));
    }

    @Override
    public CompletionStage<NetworkNode> node(PublicKey nodeId) {
        return graph().thenApply(graph -> new NetworkNode(found(graph.nodes().stream()
                .filter(each -> each.nodeId().equals(nodeId)).findFirst(), "unable to find node"), 1, 1_000_000,
                graph.edges()));
    }

    @Override
    public Map<ShortChannelId, String> peerAliases(Set<ShortChannelId> channels) {
        return channels.contains(FakeNode.SCID) ? Map.of(FakeNode.SCID, node.peerAlias) : Map.of();
    }

    @Override
    public Map<ShortChannelId, FeeRates> feeRates() {
        return IntStream.range(0, node.channelCount).boxed().collect(Collectors.toMap(
                number -> FakeNode.channel(number).shortChannelId().orElseThrow(),
                number -> new FeeRates(520 + number, OptionalLong.of(2_000 - number), number % 7 == 6)));
    }

    @Override
    public CompletionStage<GraphEdge> channel(ShortChannelId shortChannelId) {
        return graph().thenApply(graph -> found(graph.edges().stream()
                .filter(edge -> edge.shortChannelId().equals(shortChannelId)).findFirst(), "edge not found"));
    }

    @Override
    public CompletionStage<GraphEdge> channel(OutPoint funding) {
        return graph().thenApply(graph -> found(graph.edges().stream()
                .filter(edge -> edge.channelPoint().equals(Optional.of(funding))).findFirst(), "edge not found"));
    }

    @Override
    public CompletionStage<Void> disconnect(PublicKey nodeId) {
        node.asked.add("disconnect " + nodeId);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<Void> abandon(OutPoint funding) {
        node.asked.add("abandon " + funding);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<String> sign(Bytes text, boolean once) {
        return CompletableFuture.completedFuture(SIGNATURE);
    }

    @Override
    public CompletionStage<Signature> signBytes(Bytes bytes) {
        return CompletableFuture.completedFuture(Secp256k1.sign(Hashes.sha256(bytes.unsafeArray()), KEY));
    }

    @Override
    public CompletionStage<Signer> signer(Bytes text, String signature) {
        boolean ours = signature.equals(SIGNATURE);
        return CompletableFuture.completedFuture(new Signer(ours ? Optional.of(FakeNode.ID) : Optional.empty(), ours));
    }
}
