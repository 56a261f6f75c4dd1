package lnhub.actors.storage;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.actors.peer.PeerConnection;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.PeerStorage;

/** A connection to a peer that offers option_provide_storage, and what is known of the blob that it holds. */
final class StoringPeer {
    /** LDK answers a larger blob with a warning, and keeps the one that it has. */
    static final int SMALL_BLOB = 1_024;
    /** A peer that has no blob of ours says nothing. One that has says so right after init. */
    static final Duration RETURNS_WITHIN = Duration.ofSeconds(10);
    /** Core Lightning and LDK discard a blob until the channel is open on their side too. */
    private static final int OPEN_FOR_LOOKS = 3;

    private final PeerConnection connection;
    private final long connectedNanos;
    private boolean returned;
    private boolean mayOverwrite = true;
    private boolean takesLargeBlobs;
    /** The hashes of the blobs that it may hold: the one that it has returned, or the last ones sent. */
    private Set<Bytes32> held = Set.of();
    private int openLooks;
    private Optional<PeerBackupPlan> served = Optional.empty();

    StoringPeer(PeerConnection connection, long nowNanos) {
        this.connection = connection;
        this.connectedNanos = nowNanos;
    }

    PublicKey nodeId() {
        return connection.nodeId();
    }

    /** Whether it has returned our blob, or has had the time to. */
    synchronized boolean isHeard(long nowNanos) {
        return returned || nowNanos - connectedNanos >= RETURNS_WITHIN.toNanos();
    }

    synchronized boolean hasReturned() {
        return returned;
    }

    /** @param opened empty if the blob is not ours */
    synchronized void returned(Bytes blob, Optional<PeerBackupSeal.Opened> opened) {
        returned = true;
        mayOverwrite = opened.map(PeerBackupSeal.Opened::whole).orElse(true);
        takesLargeBlobs = opened.isPresent() && blob.length() > SMALL_BLOB;
        held = Set.of(Hashes.sha256(blob.unsafeArray()));
    }

    /** To be called at each look. */
    synchronized boolean isReady(boolean hasOpenChannel, long nowNanos) {
        openLooks = hasOpenChannel ? Math.min(openLooks + 1, OPEN_FOR_LOOKS) : 0;
        return openLooks == OPEN_FOR_LOOKS && isHeard(nowNanos) && mayOverwrite
                && connection.unflushedBytes() < PeerStorage.MAX_BLOB;
    }

    synchronized boolean hasSeen(PeerBackupPlan plan) {
        return served.filter(last -> last == plan).isPresent();
    }

    synchronized boolean hasOwnChannelsOf(PeerBackupPlan plan) {
        return served.filter(last -> last.own(nodeId()).equals(plan.own(nodeId()))).isPresent();
    }

    /** Nothing tells how much a peer takes. So it gets a small blob and then a full one, and keeps the last it can. */
    synchronized void serve(PeerBackupPlan plan, PeerBackupSeal seal) {
        served = Optional.of(plan);
        Set<Bytes32> hashes = new HashSet<>();
        boolean replaced = false;
        for (int size : takesLargeBlobs ? List.of(PeerStorage.MAX_BLOB) : List.of(SMALL_BLOB, PeerStorage.MAX_BLOB)) {
            Bytes blob = seal.seal(nodeId(), plan.records(nodeId(), size), size);
            Bytes32 hash = Hashes.sha256(blob.unsafeArray());
            hashes.add(hash);
            if (replaced || !held.contains(hash)) {
                connection.send(new PeerStorage(blob));
                replaced = true;
            }
        }
        held = hashes;
    }
}
