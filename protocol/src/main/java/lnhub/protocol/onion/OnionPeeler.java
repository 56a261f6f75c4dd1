package lnhub.protocol.onion;

import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.Mac;
import lnhub.protocol.crypto.Ecdh;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * Takes our layer off an onion (BOLT 4, "Onion Decryption"). Whether the same onion came before is the caller's
 * question: peeling is a pure function and gives the same answer each time.
 */
public final class OnionPeeler {

    private OnionPeeler() {
    }

    /**
     * @param onion 1366 bytes
     * @param associatedData the payment hash, which the onion's HMACs commit to
     * @throws IllegalArgumentException when the onion is not 1366 bytes, which the message codec rules out
     */
    public static PeelResult peel(Ecdh nodeKey, Bytes onion, Bytes32 associatedData) {
        return peel(nodeKey, onion, associatedData, Optional.empty());
    }

    /** The same for an HTLC that may have come with a path_key (BOLT 4, "Onion Decryption"). */
    public static PeelResult peel(Ecdh nodeKey, Bytes onion, Bytes32 associatedData, Optional<PublicKey> pathKey) {
        if (pathKey.isPresent() && !Secp256k1.isValid(pathKey.get())) {
            return bad(FailureMessage.INVALID_ONION_BLINDING, onion.unsafeArray());
        }
        if (onion.length() != Sphinx.ONION_SIZE) {
            throw new IllegalArgumentException("an onion has 1366 bytes, got " + onion.length());
        }
        return open(nodeKey, pathKey, onion.unsafeArray(), associatedData.toBytes());
    }

    /** The packet of an onion_message, which may have any size and has no associated data. */
    public static Optional<PeeledOnion> peelMessage(Ecdh nodeKey, PublicKey pathKey, Bytes packet) {
        return packet.length() > Sphinx.FRAME_SIZE + Sphinx.MAC_SIZE && Secp256k1.isValid(pathKey)
                && open(nodeKey, Optional.of(pathKey), packet.unsafeArray(), Bytes.EMPTY)
                        instanceof PeelResult.Peeled(PeeledOnion onion) ? Optional.of(onion) : Optional.empty();
    }

    private static PeelResult open(Ecdh nodeKey, Optional<PublicKey> pathKey, byte[] raw, Bytes associatedData) {
        if (raw[0] != 0) {
            return bad(FailureMessage.INVALID_ONION_VERSION, raw);
        }
        PublicKey ephemeral;
        Bytes32 secret;
        try {
            ephemeral = PublicKey.wrap(Arrays.copyOfRange(raw, Sphinx.KEY_OFFSET, Sphinx.PAYLOADS_OFFSET));
            secret = pathKey.isEmpty() ? nodeKey.ecdh(ephemeral)
                    : RouteBlinding.blindedEcdh(nodeKey, pathKey.get(), ephemeral);
        } catch (IllegalArgumentException notAPoint) {
            return bad(FailureMessage.INVALID_ONION_KEY, raw);
        }
        if (!authentic(raw, secret, associatedData)) {
            return bad(FailureMessage.INVALID_ONION_HMAC, raw);
        }
        return new PeelResult.Peeled(unwrap(raw, ephemeral, secret));
    }

    private static PeelResult bad(int failureCode, byte[] raw) {
        return new PeelResult.BadOnion(failureCode, Hashes.sha256(raw));
    }

    private static boolean authentic(byte[] raw, Bytes32 secret, Bytes associatedData) {
        Mac mac = Sphinx.mac(Sphinx.key(Sphinx.MU, secret));
        mac.update(raw, Sphinx.PAYLOADS_OFFSET, raw.length - Sphinx.FRAME_SIZE);
        mac.update(associatedData.unsafeArray());
        byte[] claimed = Arrays.copyOfRange(raw, raw.length - Sphinx.MAC_SIZE, raw.length);
        return MessageDigest.isEqual(mac.doFinal(), claimed);
    }

    private static PeeledOnion unwrap(byte[] raw, PublicKey ephemeral, Bytes32 secret) {
        int size = raw.length - Sphinx.FRAME_SIZE;
        byte[] payloads = new byte[2 * size];
        System.arraycopy(raw, Sphinx.PAYLOADS_OFFSET, payloads, 0, size);
        Sphinx.xorStream(Sphinx.key(Sphinx.RHO, secret), payloads);
        PayloadFrame frame = PayloadFrame.first(payloads, size);
        if (frame == null) {
            return new PeeledOnion(secret, Bytes.EMPTY, Bytes.EMPTY, true);
        }
        Bytes payload = Bytes.wrap(Arrays.copyOfRange(payloads, frame.start(), frame.end()));
        int next = frame.end() + Sphinx.MAC_SIZE;
        if (isZero(payloads, frame.end(), next)) {
            return new PeeledOnion(secret, payload, Bytes.EMPTY, true);
        }
        return new PeeledOnion(secret, payload, nextOnion(payloads, frame.end(), ephemeral, secret), false);
    }

    /** What follows the payload is the next HMAC, then the next hops' payloads, filled up from the stream. */
    private static Bytes nextOnion(byte[] payloads, int macAt, PublicKey ephemeral, Bytes32 secret) {
        PublicKey blinded = Secp256k1.multiply(ephemeral, Sphinx.blindingFactor(ephemeral, secret));
        int size = payloads.length / 2;
        byte[] next = new byte[Sphinx.FRAME_SIZE + size];
        System.arraycopy(blinded.unsafeArray(), 0, next, Sphinx.KEY_OFFSET, PublicKey.SIZE);
        System.arraycopy(payloads, macAt + Sphinx.MAC_SIZE, next, Sphinx.PAYLOADS_OFFSET, size);
        System.arraycopy(payloads, macAt, next, Sphinx.PAYLOADS_OFFSET + size, Sphinx.MAC_SIZE);
        return Bytes.wrap(next);
    }

    private static boolean isZero(byte[] bytes, int from, int to) {
        int or = 0;
        for (int i = from; i < to; i++) {
            or |= bytes[i];
        }
        return or == 0;
    }
}
