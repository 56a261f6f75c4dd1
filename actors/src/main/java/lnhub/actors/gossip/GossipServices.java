package lnhub.actors.gossip;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import lnhub.actors.chain.Chain;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.NodeSigner;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.Features;
import lnhub.routing.gossip.GossipRules;

/**
 * What gossip needs of the node around it.
 *
 * @param signer signs our updates and announcements
 * @param rules the chain and what is accepted
 * @param features of our node_announcement, as they are now
 * @param announcement the rest of it, as it is now
 * @param judges where signatures are verified: one turn at a time, so a single thread is all it uses
 * @param graph where the result can be read
 * @param channelIds the short channel id of a channel of ours whose peer names it by an alias of ours
 * @param mayBeReplaced whether another process may run the node in place of this one: this one holds back meanwhile
 * @param isOurs whether a channel of ours has this id, even one that has not woken up
 * @param store where the graph outlasts a stop
 */
public record GossipServices(NodeSigner signer, GossipRules rules, Features features,
        Supplier<AnnouncementFields> announcement, Chain chain, Clock clock, GossipLimits limits, Executor judges,
        GraphView graph,
        UnaryOperator<ShortChannelId> channelIds, BooleanSupplier mayBeReplaced, Predicate<ShortChannelId> isOurs,
        Optional<GraphStore> store) {

    public GossipServices {
        if (!signer.nodeId().equals(rules.nodeId())) {
            throw new IllegalArgumentException("the node key is not that of " + rules.nodeId());
        }
    }

    /** Without a database. */
    public GossipServices(NodeSigner signer, GossipRules rules, Features features,
            Supplier<AnnouncementFields> announcement,
            Chain chain, Clock clock, GossipLimits limits, Executor judges, GraphView graph,
            UnaryOperator<ShortChannelId> channelIds, BooleanSupplier mayBeReplaced) {
        this(signer, rules, features, announcement, chain, clock, limits, judges, graph, channelIds, mayBeReplaced,
                id -> false, Optional.empty());
    }

    PublicKey nodeId() {
        return rules.nodeId();
    }

    Bytes32 chainHash() {
        return rules.chainHash();
    }

    /** 3 bytes. */
    Bytes rgbColor() {
        int color = announcement.get().rgbColor();
        return Bytes.wrap(new byte[] {(byte) (color >> 16), (byte) (color >> 8), (byte) color});
    }

    /** UTF-8, filled up with zero bytes. */
    Bytes32 alias() {
        return Bytes32.wrap(Arrays.copyOf(announcement.get().alias().getBytes(StandardCharsets.UTF_8), Bytes32.SIZE));
    }

    /** Descriptors in ascending order; empty if nobody can connect to us. */
    Bytes addresses() {
        return announcement.get().descriptors();
    }

    long nowSeconds() {
        return clock.instant().getEpochSecond();
    }
}
