package lnhub.actors.api;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.NodeApi.GraphEdge;
import lnhub.actors.api.NodeApi.GraphNode;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;

/**
 * What an operator can ask of single nodes and channels of the network. What is refused at once is thrown, all else as
 * {@link NodeApi} has it.
 */
public interface NetworkApi {

    /** Refuses with NOT_FOUND when gossip has not told of it. */
    CompletionStage<NetworkNode> node(PublicKey nodeId);

    /** A public channel, or one of ours; refuses with NOT_FOUND. */
    CompletionStage<GraphEdge> channel(ShortChannelId shortChannelId);

    /** The same by its funding output. */
    CompletionStage<GraphEdge> channel(OutPoint funding);

    /** What the peers of these channels of ours call themselves, as far as gossip has told. */
    Map<ShortChannelId, String> peerAliases(Set<ShortChannelId> channels);

    /** Of every open channel. */
    Map<ShortChannelId, FeeRates> feeRates();

    /**
     * In millionths of the amount.
     *
     * @param theirsPpm empty until the peer has announced it
     * @param pinned whether the fee engine leaves ours alone
     */
    record FeeRates(long oursPpm, OptionalLong theirsPpm, boolean pinned) {
    }

    /**
     * Ends the connection, and undoes a permanent {@link NodeApi#connect}; refuses with FAILED_PRECONDITION when there
     * is neither. It may come back after a minute.
     */
    CompletionStage<Void> disconnect(PublicKey nodeId);

    /**
     * Forgets a channel that its peer was to fund and that has nothing of ours. Refuses with NOT_FOUND, and with
     * FAILED_PRECONDITION any other: it can only be closed.
     */
    CompletionStage<Void> abandon(OutPoint funding);

    /** Proves that this node has written it. @param once whether it is hashed once, and not twice as usual */
    CompletionStage<String> sign(Bytes text, boolean once);

    /** Signs the SHA-256 of these bytes as this node, with nothing before them that says what they are. */
    CompletionStage<Signature> signBytes(Bytes bytes);

    /** Who has signed a text that was hashed twice. */
    CompletionStage<Signer> signer(Bytes text, String signature);

    /**
     * @param channelCount with those that are ours and not public, as is the capacity
     * @param channels the public ones
     */
    record NetworkNode(GraphNode node, int channelCount, long capacitySat, List<GraphEdge> channels) {
    }

    /** @param nodeId empty when no key could have made the signature. @param known whether the network has this node */
    record Signer(Optional<PublicKey> nodeId, boolean known) {
    }
}
