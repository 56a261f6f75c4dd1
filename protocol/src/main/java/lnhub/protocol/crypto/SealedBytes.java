package lnhub.protocol.crypto;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * Bytes that only who has a secret can read or make: ChaCha20-Poly1305 under a key that follows from the secret and
 * from what is sealed. So no randomness is needed, no key seals two different things, and the same bytes look the same.
 */
public final class SealedBytes {
    /** What sealing adds: the salt of the key in front, the MAC behind. */
    public static final int OVERHEAD = Bytes32.SIZE + Aead.MAC_SIZE;
    private static final byte[] SALT = "salt".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] KEY = "key".getBytes(StandardCharsets.US_ASCII);

    private SealedBytes() {
    }

    public static Bytes seal(Bytes32 secret, Bytes content) {
        Bytes32 salt = Hashes.hmacSha256(secret.unsafeArray(), SALT, content.unsafeArray());
        byte[] sealed = Arrays.copyOf(salt.unsafeArray(), content.length() + OVERHEAD);
        cipher(secret, salt).seal(0, content.unsafeArray(), content.length(), sealed, Bytes32.SIZE);
        return Bytes.wrap(sealed);
    }

    /** Empty when it was sealed with another secret, or has changed since. */
    public static Optional<Bytes> open(Bytes32 secret, Bytes sealed) {
        if (sealed.length() < OVERHEAD) {
            return Optional.empty();
        }
        Bytes32 salt = Bytes32.wrap(sealed.slice(0, Bytes32.SIZE).unsafeArray());
        Bytes rest = sealed.slice(Bytes32.SIZE, sealed.length());
        byte[] content = new byte[sealed.length() - OVERHEAD];
        try {
            cipher(secret, salt).open(0, rest.unsafeArray(), rest.length(), content);
            return Optional.of(Bytes.wrap(content));
        } catch (AEADBadTagException notOurs) {
            return Optional.empty();
        }
    }

    private static Aead cipher(Bytes32 secret, Bytes32 salt) {
        return new Aead(Hashes.hmacSha256(secret.unsafeArray(), KEY, salt.unsafeArray()).unsafeArray());
    }
}
