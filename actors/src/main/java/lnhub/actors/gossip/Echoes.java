package lnhub.actors.gossip;

import java.util.List;
import java.util.function.Consumer;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.GossipMessage;
import lnhub.protocol.wire.GossipSigning;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.routing.gossip.IgnoreReason;
import lnhub.routing.gossip.Outcome;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;

/** A word of our former life may have the timestamp of our last one: whoever has that one does not take this. */
final class Echoes {
    private Echoes() {
    }

    /** @param outdo told a message that was ignored, if it is such a word */
    static void ifRival(GossipMessage message, IgnoreReason reason, PublicKey us, GossipValidation validation,
            Consumer<GossipMessage> outdo) {
        if (reason != IgnoreReason.NOT_NEWER || !isRival(message, us, validation.view().graph())) {
            return;
        }
        validation.submitOnce(List.of(Echoes.class, message), view -> isSigned(message, us)
                ? new Outcome.Accepted(view, List.of()) : new Outcome.Ignored(reason), outcome -> {
                    if (outcome instanceof Outcome.Accepted && isRival(message, us, validation.view().graph())) {
                        outdo.accept(message);
                    }
                });
    }

    private static boolean isRival(GossipMessage message, PublicKey us, Graph graph) {
        return switch (message) {
            case ChannelUpdate m -> graph.channel(m.shortChannelId())
                    .filter(channel -> channel.nodeId(Direction.of(m)).equals(us))
                    .flatMap(channel -> channel.direction(Direction.of(m))).map(Direction::update)
                    .filter(last -> last.timestamp() == m.timestamp() && !last.equals(m)).isPresent();
            case NodeAnnouncement m -> m.nodeId().equals(us) && graph.node(us).flatMap(Node::announcement)
                    .filter(last -> last.timestamp() == m.timestamp() && !last.equals(m)).isPresent();
            default -> false;
        };
    }

    /** Not with a high s, which anybody can make of our last word. */
    private static boolean isSigned(GossipMessage message, PublicKey us) {
        return switch (message) {
            case ChannelUpdate m -> Secp256k1.verify(GossipSigning.signedHash(m), m.signature(), us);
            case NodeAnnouncement m -> Secp256k1.verify(GossipSigning.signedHash(m), m.signature(), us);
            default -> false;
        };
    }
}
