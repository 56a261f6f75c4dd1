package lnhub.actors.storage;

import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import lnhub.actors.Questions;
import lnhub.actors.peer.PeerConnection;
import lnhub.persistence.tables.PeerBlobs;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.PeerStorageRetrieval;

/** Keeps the latest blob of each peer with a channel, and returns it at each connection. Any thread may call. */
public final class BlobsOfPeers {
    /** Between two writes for one peer. BOLT 1 allows a minute. */
    static final Duration WRITE_EVERY = Duration.ofSeconds(10);
    /** Blobs of peers whose channel is not funded yet, or who have none: 16 MB at most. */
    static final int MAX_EARLY = 256;

    private final PeerBlobs table;
    private final Questions database;
    private final Predicate<PublicKey> hasOpenChannel;
    private final InstantSource clock;
    private final LongSupplier nanoTime;
    private final Map<PublicKey, Blob> unwritten = new HashMap<>();
    /** Core Lightning sends its blob when a channel is signed, and not again when that has confirmed. */
    private final SequencedMap<PublicKey, Blob> early = new LinkedHashMap<>();
    /** Connected peers whose channel the database knows: it may not be awake yet, or be closing. */
    private final Set<PublicKey> funded = new HashSet<>();
    private final Map<PublicKey, Long> writtenNanos = new HashMap<>();

    private record Blob(Bytes bytes, long receivedMs) {
    }

    public BlobsOfPeers(PeerBlobs table, Questions database, Predicate<PublicKey> hasOpenChannel, InstantSource clock,
            LongSupplier nanoTime) {
        this.table = table;
        this.database = database;
        this.hasOpenChannel = hasOpenChannel;
        this.clock = clock;
        this.nanoTime = nanoTime;
    }

    /** @return completes when the blob is on its way, or there is none */
    CompletionStage<Void> connected(PeerConnection peer) {
        Optional<Bytes> latest = unwritten(peer.nodeId());
        return database.ask(() -> peer.isOpen() ? table.of(peer.nodeId()) : new PeerBlobs.Stored(latest, false))
                .thenAccept(stored -> {
                    latest.or(stored::blob).ifPresent(blob -> peer.send(new PeerStorageRetrieval(blob)));
                    if (stored.hasChannel()) {
                        funded(peer);
                    }
                });
    }

    private synchronized Optional<Bytes> unwritten(PublicKey peer) {
        return Optional.ofNullable(unwritten.get(peer)).map(Blob::bytes);
    }

    private synchronized void funded(PeerConnection peer) {
        Optional.ofNullable(early.remove(peer.nodeId())).ifPresent(blob -> unwritten.put(peer.nodeId(), blob));
        if (peer.isOpen()) {
            funded.add(peer.nodeId());
        }
    }

    synchronized void closed(PublicKey peer) {
        funded.remove(peer);
    }

    synchronized void received(PublicKey peer, Bytes bytes) {
        Blob blob = new Blob(bytes, clock.millis());
        if (funded.contains(peer) || hasOpenChannel.test(peer)) {
            early.remove(peer);
            unwritten.put(peer, blob);
        } else {
            early.putLast(peer, blob);
            if (early.size() > MAX_EARLY) {
                early.pollFirstEntry();
            }
        }
    }

    /** Writes those whose peers have had no write lately. Blocks. */
    void write() throws SQLException {
        for (Map.Entry<PublicKey, Blob> due : due().entrySet()) {
            table.put(due.getKey(), due.getValue().bytes(), due.getValue().receivedMs());
            synchronized (this) {
                unwritten.remove(due.getKey(), due.getValue());
                writtenNanos.put(due.getKey(), nanoTime.getAsLong());
            }
        }
    }

    private synchronized Map<PublicKey, Blob> due() {
        early.keySet().stream().filter(hasOpenChannel).toList()
                .forEach(peer -> unwritten.put(peer, early.remove(peer)));
        writtenNanos.values().removeIf(at -> nanoTime.getAsLong() - at >= WRITE_EVERY.toNanos());
        Map<PublicKey, Blob> due = new HashMap<>(unwritten);
        due.keySet().removeAll(writtenNanos.keySet());
        return due;
    }
}
