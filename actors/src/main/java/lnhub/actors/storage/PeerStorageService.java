package lnhub.actors.storage;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import lnhub.actors.api.Updates;
import lnhub.actors.backup.ChannelBackups;
import lnhub.actors.backup.ChannelSeal;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.peer.PeerAddress;
import lnhub.actors.peer.PeerConnection;
import lnhub.actors.peer.StorageMessages;
import lnhub.persistence.tables.ChannelDirectory;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.PeerStorage;
import lnhub.protocol.wire.PeerStorageRetrieval;

/** Peer storage of one process, in both directions. */
public final class PeerStorageService implements StorageMessages {
    public static final Duration LOOK_EVERY = Duration.ofSeconds(1);

    /** For so long a storing peer's channels wait until its blob is read. */
    private static final long READ_WITHIN_SECONDS = 2;

    private final Node node;
    private final BlobsOfPeers theirs;
    private final PeerBackups ours;
    private volatile Optional<Started> started = Optional.empty();

    /**
     * What peer storage needs of the node.
     *
     * @param stores whether a node announces option_provide_storage
     * @param announcedPeers the other ends of this node's channels in the graph, with their addresses
     * @param connected the peers of this process
     */
    public record Node(ChannelDirectory directory, ChannelSeal seal, PeerBackupSeal peerSeal,
            Predicate<PublicKey> hasOpenChannel, Predicate<PublicKey> stores,
            Supplier<Map<PublicKey, List<PeerCommand.Address>>> announcedPeers, Supplier<Set<PublicKey>> connected,
            Consumer<PeerAddress> dial, LongSupplier nanoTime) {
    }

    private record Started(ChannelBackups backups, Optional<PeerRecovery> recovery) {
    }

    public PeerStorageService(Node node, BlobsOfPeers theirs) {
        this.node = node;
        this.theirs = theirs;
        this.ours = new PeerBackups(node);
    }

    /**
     * Until then what peers return is only kept in memory, and nothing is sent.
     *
     * @param recover whether returned channels are restored; no blob is sent then
     */
    public void start(ChannelBackups backups, boolean recover) {
        started = Optional.of(new Started(backups,
                recover ? Optional.of(new PeerRecovery(node, backups)) : Optional.empty()));
        backups.follow(new Updates<>() {
            @Override
            public void next(ChannelBackups.Backups made) {
                ours.changed(made.all().bytes());
            }

            @Override
            public void completed() {
                // It ends only with the process.
            }

            @Override
            public void failed(Throwable cause) {
                // Likewise.
            }
        });
    }

    /** To be called {@link #LOOK_EVERY} after the last call has returned. Blocks. */
    public void look() throws SQLException {
        theirs.write();
        if (started.isPresent()) {
            Optional<PeerRecovery> recovery = started.get().recovery();
            ours.keepReturned(started.get().backups(),
                    (peer, channels) -> recovery.ifPresent(each -> each.found(peer, channels)));
            recovery.ifPresentOrElse(each -> each.look(node.connected().get()), ours::send);
        }
    }

    @Override
    public CompletionStage<Void> connected(PeerConnection peer, Features features) {
        CompletionStage<Void> returned = theirs.connected(peer);
        if (!features.supports(Features.PROVIDE_STORAGE)) {
            // Such a peer hardly ever has a blob here, and its channels need not wait for the database.
            return CompletableFuture.completedStage(null);
        }
        ours.connected(peer);
        return returned.exceptionally(_ -> null).toCompletableFuture()
                .completeOnTimeout(null, READ_WITHIN_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void received(PeerConnection peer, PeerStorage message) {
        theirs.received(peer.nodeId(), message.blob());
    }

    @Override
    public void received(PeerConnection peer, PeerStorageRetrieval message) {
        ours.returned(peer, message.blob());
    }

    @Override
    public void closed(PeerConnection peer) {
        theirs.closed(peer.nodeId());
        ours.closed(peer);
    }
}
