package lnhub.actors.peer;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;
import lnhub.actors.gossip.GossipCommand;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.Init;

/**
 * What a connection needs of the node around it.
 *
 * @param features what we offer in init
 * @param heartbeat how long a peer may be silent before it is asked, and again before it is given up
 * @param connections of this process, this one among them
 * @param turn runs what it is given, in any thread, when this peer's channels may hear of the connection; what it
 *     returns is to be run when they have, or it has ended
 * @param onionMessages empty: they are dropped
 * @param storage empty: the messages of peer storage are dropped
 */
public record ConnectionServices(Features features, Bytes32 chainHash, ActorRef<GossipCommand> gossip,
        Duration heartbeat, Connections connections, BiFunction<PublicKey, Runnable, Runnable> turn,
        Optional<OnionMessages> onionMessages, Optional<StorageMessages> storage) {
    public ConnectionServices(Features features, Bytes32 chainHash, ActorRef<GossipCommand> gossip, Duration heartbeat,
            Connections connections, BiFunction<PublicKey, Runnable, Runnable> turn) {
        this(features, chainHash, gossip, heartbeat, connections, turn, Optional.empty(), Optional.empty());
    }

    boolean shareQueries(Init theirs) {
        return theirs.features().supports(Features.GOSSIP_QUERIES) && features.supports(Features.GOSSIP_QUERIES);
    }

    /** When room gets scarce nobody waits: strangers would fill it who are asked to leave only when they are known. */
    Runnable turn(PeerConnection peer, Runnable introduce) {
        if (connections.size() <= Connections.ROOM_FOR_STRANGERS) {
            return turn.apply(peer.nodeId(), introduce);
        }
        introduce.run();
        return () -> { };
    }
}
