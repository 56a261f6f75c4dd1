package lnhub.actors.storage;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import lnhub.actors.backup.ChannelBackups;
import lnhub.actors.backup.SavedChannel;
import lnhub.actors.peer.PeerConnection;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Gives the storing peers that are connected to this process their blobs, and takes what they return. A peer replaces
 * its blob, so it gets none until each channel that it has returned is in the database or in {@code channel.backup}.
 */
final class PeerBackups {
    private static final Logger LOG = LoggerFactory.getLogger(PeerBackups.class);
    /** 1.3 MB a second at most. */
    private static final int BLOBS_PER_LOOK = 20;

    private final PeerStorageService.Node node;
    private final Map<PeerConnection, StoringPeer> peers = new ConcurrentHashMap<>();
    /** By the peer that has returned them. They outlast its connection. */
    private final Map<PublicKey, List<SavedChannel>> unsafe = new ConcurrentHashMap<>();
    private final Set<PublicKey> beingKept = ConcurrentHashMap.newKeySet();
    private final Set<ChannelRef> inDatabase = new HashSet<>();
    private final AtomicReference<Bytes> changedBackup = new AtomicReference<>();
    private Optional<PeerBackupPlan> plan = Optional.empty();

    PeerBackups(PeerStorageService.Node node) {
        this.node = node;
    }

    void connected(PeerConnection connection) {
        peers.put(connection, new StoringPeer(connection, node.nanoTime().getAsLong()));
    }

    void closed(PeerConnection connection) {
        peers.remove(connection);
    }

    /** Only the first of a connection is read. */
    void returned(PeerConnection connection, Bytes blob) {
        StoringPeer peer = peers.get(connection);
        if (peer == null || peer.hasReturned()) {
            return;
        }
        Optional<PeerBackupSeal.Opened> opened = node.peerSeal().open(peer.nodeId(), blob);
        opened.ifPresent(ours -> unsafe.merge(peer.nodeId(), ours.channels(), (before, more) ->
                SavedChannel.latestOfEach(Stream.concat(before.stream(), more.stream()))));
        peer.returned(blob, opened);
        if (opened.isEmpty() && !blob.isEmpty()) {
            LOG.atLevel(node.hasOpenChannel().test(peer.nodeId()) ? Level.INFO : Level.DEBUG)
                    .log("peer {} has returned a backup that is damaged, or not of this seed", peer.nodeId());
        }
    }

    /** The backup of all channels, whenever it changes. */
    void changed(Bytes backup) {
        changedBackup.set(backup);
    }

    /**
     * Puts returned channels that the database does not know into {@code channel.backup}. Blocks.
     *
     * @param unknown told of them, with the peer that has returned them; perhaps again
     */
    void keepReturned(ChannelBackups backups, BiConsumer<PublicKey, List<SavedChannel>> unknown) throws SQLException {
        for (Map.Entry<PublicKey, List<SavedChannel>> returned : Map.copyOf(unsafe).entrySet()) {
            PublicKey peer = returned.getKey();
            if (beingKept.contains(peer)) {
                continue;
            }
            List<SavedChannel> lost = notInDatabase(returned.getValue());
            if (lost.isEmpty()) {
                unsafe.remove(peer, returned.getValue());
            } else {
                unknown.accept(peer, lost);
                CompletionStage<Void> kept = backups.keep(node.seal().seal(lost));
                beingKept.add(peer);
                kept.thenRun(() -> unsafe.remove(peer, returned.getValue()))
                        .whenComplete((_, _) -> beingKept.remove(peer));
            }
        }
    }

    private List<SavedChannel> notInDatabase(List<SavedChannel> channels) throws SQLException {
        List<SavedChannel> lost = new ArrayList<>();
        for (SavedChannel channel : channels) {
            if (inDatabase.contains(channel.ref()) || node.directory().get(channel.ref().toHex()).isPresent()) {
                inDatabase.add(channel.ref());
            } else {
                lost.add(channel);
            }
        }
        return lost;
    }

    /** Peers whose own channels have changed come first. */
    void send() {
        long now = node.nanoTime().getAsLong();
        List<StoringPeer> ready = peers.values().stream()
                .filter(peer -> peer.isReady(node.hasOpenChannel().test(peer.nodeId()), now))
                .filter(peer -> !unsafe.containsKey(peer.nodeId())).toList();
        Bytes changed = ready.isEmpty() ? null : changedBackup.getAndSet(null);
        if (changed != null) {
            plan = Optional.of(new PeerBackupPlan(node.seal().open(changed), node.peerSeal(), node.stores()));
        }
        plan.ifPresent(latest -> ready.stream().filter(peer -> !peer.hasSeen(latest))
                .sorted(Comparator.comparing(peer -> peer.hasOwnChannelsOf(latest))).limit(BLOBS_PER_LOOK)
                .forEach(peer -> peer.serve(latest, node.peerSeal())));
    }
}
