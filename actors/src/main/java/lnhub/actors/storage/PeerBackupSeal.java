package lnhub.actors.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.actors.backup.SavedChannel;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.kryo.StoredFormatException;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.SealedBytes;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.WireReader;
import lnhub.protocol.wire.WireWriter;

/**
 * The form of the blobs that this node gives to its peers: a version byte, each channel's record behind its length in
 * two bytes, and zeros up to the blob's size. All of it is sealed under a key for that peer alone.
 */
public final class PeerBackupSeal {
    private static final int VERSION = 1;
    /** What a record takes beside its own bytes. */
    static final int PER_RECORD = 2;

    private final KryoCodec codec;
    private final Bytes32 secret;

    /** @param whole false if a later release has written some of it, which must not be overwritten */
    record Opened(List<SavedChannel> channels, boolean whole) {
    }

    /** @param secret that follows from the node's seed, for nothing else */
    public PeerBackupSeal(KryoCodec codec, Bytes32 secret) {
        this.codec = codec;
        this.secret = secret;
    }

    /** How many bytes of records, with {@link #PER_RECORD} each, fit into a blob of this size. */
    static int room(int blobSize) {
        return blobSize - SealedBytes.OVERHEAD - 1;
    }

    Bytes record(SavedChannel channel) {
        return Bytes.wrap(codec.encode(channel));
    }

    /** The same records always give the same blob. */
    Bytes seal(PublicKey peer, List<Bytes> records, int blobSize) {
        WireWriter content = new WireWriter(blobSize - SealedBytes.OVERHEAD).u8(VERSION);
        records.forEach(content::bytesWithLength);
        return SealedBytes.seal(key(peer), content.zeroes(blobSize - SealedBytes.OVERHEAD - content.size()).toBytes());
    }

    /** Empty when it is damaged, or was not made by this node for this peer. */
    Optional<Opened> open(PublicKey peer, Bytes blob) {
        return SealedBytes.open(key(peer), blob).map(this::read);
    }

    Opened read(Bytes content) {
        List<SavedChannel> channels = new ArrayList<>();
        WireReader in = WireReader.of(content);
        try {
            if (in.u8("version") != VERSION) {
                return new Opened(channels, false);
            }
            while (in.remaining() >= PER_RECORD) {
                Bytes record = in.bytesWithLength("channel");
                if (record.isEmpty()) {
                    break;
                }
                channels.add(codec.decode(record.unsafeArray(), SavedChannel.class));
            }
            return new Opened(channels, true);
        } catch (MalformedMessage | StoredFormatException unknown) {
            return new Opened(channels, false);
        }
    }

    private Bytes32 key(PublicKey peer) {
        return Hashes.hmacSha256(secret.unsafeArray(), peer.unsafeArray());
    }
}
