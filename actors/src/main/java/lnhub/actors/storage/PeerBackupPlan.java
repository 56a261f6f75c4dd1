package lnhub.actors.storage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import lnhub.actors.backup.SavedChannel;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * Which channels a peer's blob has: its own, then those of peers that store nothing, then the rest. Each of the two
 * groups is a ring in which every peer starts at a place of its own. So the peers of a large node keep different
 * channels, and a new channel changes few blobs.
 */
final class PeerBackupPlan {
    private final Map<PublicKey, List<Bytes>> own = new HashMap<>();
    private final NavigableMap<Bytes32, Entry> notStored = new TreeMap<>();
    private final NavigableMap<Bytes32, Entry> stored = new TreeMap<>();

    private record Entry(PublicKey peer, Bytes record) {
    }

    /** @param stores whether a peer is known to keep a blob, and so its own channels */
    PeerBackupPlan(List<SavedChannel> channels, PeerBackupSeal seal, Predicate<PublicKey> stores) {
        for (SavedChannel channel : channels.stream().sorted(Comparator.comparing(SavedChannel::ref)).toList()) {
            Entry entry = new Entry(channel.params().remoteNodeId(), seal.record(channel));
            own.computeIfAbsent(entry.peer(), _ -> new ArrayList<>()).add(entry.record());
            (stores.test(entry.peer()) ? stored : notStored)
                    .put(Hashes.sha256(channel.ref().value().unsafeArray()), entry);
        }
    }

    List<Bytes> own(PublicKey peer) {
        return own.getOrDefault(peer, List.of());
    }

    /** As many as fit into a blob of this size. */
    List<Bytes> records(PublicKey peer, int blobSize) {
        Bytes32 start = Hashes.sha256(peer.unsafeArray());
        List<Bytes> records = new ArrayList<>();
        int room = PeerBackupSeal.room(blobSize);
        for (Bytes record : own(peer)) {
            if (PeerBackupSeal.PER_RECORD + record.length() <= room) {
                room -= PeerBackupSeal.PER_RECORD + record.length();
                records.add(record);
            }
        }
        for (Map<Bytes32, Entry> arc : List.of(notStored.tailMap(start), notStored.headMap(start),
                stored.tailMap(start), stored.headMap(start))) {
            for (Entry other : arc.values()) {
                if (!other.peer().equals(peer)) {
                    room -= PeerBackupSeal.PER_RECORD + other.record().length();
                    if (room < 0) {
                        return records;
                    }
                    records.add(other.record());
                }
            }
        }
        return records;
    }
}
