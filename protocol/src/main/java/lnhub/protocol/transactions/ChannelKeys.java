package lnhub.protocol.transactions;

import java.nio.charset.StandardCharsets;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * Our secrets in one channel, wherever they come from.
 *
 * @param commitmentSeed the seed of {@link PerCommitment}
 */
public record ChannelKeys(PrivateKey funding, PrivateKey revocationBase, PrivateKey paymentBase, PrivateKey delayedBase,
        PrivateKey htlcBase, Bytes32 commitmentSeed) {
    public static final int PATH_SIZE = 16;

    /**
     * From the node's seed: secret = HMAC-SHA256(channel master, name || path). The names below never change, because
     * old channels depend on them.
     *
     * @param path 16 random bytes, drawn once for each channel and stored with it
     * @throws IllegalArgumentException when the path has another length
     */
    public static ChannelKeys derive(NodeSeed seed, Bytes path) {
        if (path.length() != PATH_SIZE) {
            throw new IllegalArgumentException("a channel key path has 16 bytes, got " + path.length());
        }
        Bytes32 master = seed.channelMaster();
        return new ChannelKeys(key(master, "funding", path), key(master, "revocation", path),
                key(master, "payment", path), key(master, "delayed_payment", path), key(master, "htlc", path),
                secret(master, "commitment_seed", path));
    }

    /** An HMAC is outside the curve's range with a probability of 2^-128; the first use of the key would throw. */
    private static PrivateKey key(Bytes32 master, String name, Bytes path) {
        return PrivateKey.wrap(secret(master, name, path).unsafeArray());
    }

    private static Bytes32 secret(Bytes32 master, String name, Bytes path) {
        return Hashes.hmacSha256(
                master.unsafeArray(), name.getBytes(StandardCharsets.US_ASCII), path.unsafeArray());
    }

    /** What the peer is told. */
    public Basepoints basepoints() {
        return new Basepoints(revocationBase.publicKey(), paymentBase.publicKey(), delayedBase.publicKey(),
                htlcBase.publicKey());
    }

    @Override
    public String toString() {
        return "ChannelKeys(hidden)";
    }
}
