package lnhub.actors.node;

import akka.actor.typed.ActorSystem;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import lnhub.actors.Reconciler;
import lnhub.actors.backup.ChannelSeal;
import lnhub.actors.cluster.OldestMember;
import lnhub.actors.directory.Tables;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.peer.Connections;
import lnhub.actors.storage.BlobsOfPeers;
import lnhub.actors.storage.PeerBackupSeal;
import lnhub.actors.storage.PeerStorageService;
import lnhub.persistence.tables.PeerBlobs;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.wire.Features;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;

/** Gives peer storage what it needs of this process, and starts its timers. */
final class NodePeerStorage {
    private static final Duration EXPIRE_EVERY = Duration.ofHours(1);

    private NodePeerStorage() {
    }

    /** @param addresses where a node says that it can be dialled, as far as this process can */
    record Network(PublicKey nodeId, Supplier<Graph> graph, Function<PublicKey, List<PeerCommand.Address>> addresses,
            Connections connections) {

        private boolean stores(PublicKey peer) {
            return graph.get().node(peer).flatMap(Node::announcement)
                    .filter(announced -> announced.features().supports(Features.PROVIDE_STORAGE)).isPresent();
        }

        private Map<PublicKey, List<PeerCommand.Address>> announcedPeers() {
            Graph now = graph.get();
            return now.node(nodeId).stream().flatMap(self -> self.channels().stream())
                    .flatMap(id -> now.channel(id).stream())
                    .map(channel -> channel.nodeId(channel.nodeId(0).equals(nodeId) ? 1 : 0)).distinct()
                    .collect(Collectors.toMap(peer -> peer, addresses));
        }

        private Set<PublicKey> connected() {
            return connections.after(0).map(open -> open.connection().nodeId()).collect(Collectors.toSet());
        }
    }

    static PeerStorageService start(ActorSystem<?> system, NodeActors.Outside outside, Tables tables, Network network,
            NodeChannels channels, ChannelSeal seal, PeerBackupSeal peerSeal, InstantSource clock) {
        Predicate<PublicKey> hasOpenChannel = peer -> !channels.with(peer).isEmpty();
        PeerBlobs blobs = new PeerBlobs(outside.database());
        PeerStorageService storage = new PeerStorageService(new PeerStorageService.Node(tables.directory(), seal,
                peerSeal, hasOpenChannel, network::stores, network::announcedPeers, network::connected,
                peer -> outside.transport().dialAgain(peer.nodeId(), peer.host(), peer.port()), System::nanoTime),
                new BlobsOfPeers(blobs, tables.blocking(), hasOpenChannel, clock, System::nanoTime));
        Reconciler.every(system, PeerStorageService.LOOK_EVERY, "exchange backups with peers", () -> tables.ask(() -> {
            storage.look();
            return null;
        }));
        Reconciler.every(system, EXPIRE_EVERY, "delete the blobs of former peers", () -> tables.ask(() -> {
            if (OldestMember.isSelf(system)) {
                blobs.expire(outside.view().height());
            }
            return null;
        }));
        return storage;
    }
}
