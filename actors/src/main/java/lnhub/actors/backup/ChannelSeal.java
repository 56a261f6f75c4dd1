package lnhub.actors.backup;

import java.util.List;
import java.util.stream.Stream;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.kryo.StoredFormatException;
import lnhub.protocol.crypto.SealedBytes;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Makes backups that only a node with the same seed can read, in this release or a later one. */
public final class ChannelSeal {
    private final KryoCodec codec;
    private final Bytes32 secret;

    /**
     * @param codec for whatever is in the node's registry
     * @param secret that follows from the node's seed, for nothing else
     */
    public ChannelSeal(KryoCodec codec, Bytes32 secret) {
        this.codec = codec;
        this.secret = secret;
    }

    /** Names the secret among those of the node. It never changes. */
    public static String purpose(Bytes32 chainHash) {
        return "backups of channels on " + chainHash;
    }

    /** The same channels always give the same bytes. */
    public Bytes seal(List<SavedChannel> channels) {
        return BackupParts.join(channels.stream()
                .map(channel -> SealedBytes.seal(secret, Bytes.wrap(codec.encode(channel)))).toList());
    }

    /** @throws IllegalArgumentException when it cannot be read, with the reason */
    public List<SavedChannel> open(Bytes backup) {
        return BackupParts.parts(backup).stream().map(this::one).toList();
    }

    /** Those channels of a backup that is not whole, or partly of another release, that can be read all the same. */
    public List<SavedChannel> readable(Bytes backup) {
        return BackupParts.whole(backup).stream().flatMap(sealed -> {
            try {
                return Stream.of(one(sealed));
            } catch (IllegalArgumentException lost) {
                return Stream.empty();
            }
        }).toList();
    }

    private SavedChannel one(Bytes sealed) {
        Bytes channel = SealedBytes.open(secret, sealed).orElseThrow(() -> new IllegalArgumentException(
                "it is damaged, or of a node with another seed or on another network"));
        try {
            return codec.decode(channel.unsafeArray(), SavedChannel.class);
        } catch (StoredFormatException unknown) {
            throw new IllegalArgumentException("it cannot be read by this release: " + unknown.getMessage(), unknown);
        }
    }
}
