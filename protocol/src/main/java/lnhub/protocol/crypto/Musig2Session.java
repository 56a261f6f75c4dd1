package lnhub.protocol.crypto;

import static fr.acinq.secp256k1.Secp256k1.MUSIG2_PUBLIC_NONCE_SIZE;
import static fr.acinq.secp256k1.Secp256k1.MUSIG2_SECRET_NONCE_SIZE;
import static lnhub.protocol.crypto.Musig2Key.call;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * Our part in one MuSig2 signature (BIP 327). Two partial signatures with one nonce reveal the key, so the secret
 * nonce exists only here, and is erased by its first use. Any thread may call.
 *
 * <p>Bad input throws {@link IllegalArgumentException}, and a step out of order {@link IllegalStateException}. Neither
 * changes the session.
 */
public final class Musig2Session {
    private final PrivateKey key;
    private final Musig2Key combined;
    private final Bytes publicNonce;
    private final byte[] secretNonce;
    private final List<Bytes> nonces = new ArrayList<>();
    private final List<Bytes32> partialSignatures = new ArrayList<>();
    private boolean nonceErased;
    /** Null until all nonces are known. */
    private Bytes combinedNonce;
    /** Null until we have signed. */
    private Bytes32 message;

    /** @param entropy random, and never used before */
    public Musig2Session(PrivateKey key, Musig2Key combined, Bytes32 entropy) {
        if (!combined.signers().contains(key.publicKey())) {
            throw new IllegalArgumentException("our key " + key.publicKey() + " is not among the signers");
        }
        this.key = key;
        this.combined = combined;
        byte[] both = call("no nonce can be made", library -> library.musigNonceGen(entropy.toArray(),
                key.unsafeArray(), key.publicKey().toArray(), null, combined.cache(), null));
        secretNonce = Arrays.copyOf(both, MUSIG2_SECRET_NONCE_SIZE);
        publicNonce = Bytes.wrap(Arrays.copyOfRange(both, MUSIG2_SECRET_NONCE_SIZE, both.length));
        Arrays.fill(both, (byte) 0);
        nonces.add(publicNonce);
    }

    public Bytes32 id() {
        return Hashes.sha256(combined.key().unsafeArray(), publicNonce.unsafeArray());
    }

    public Bytes publicNonce() {
        return publicNonce;
    }

    public synchronized Optional<Bytes> combinedNonce() {
        return Optional.ofNullable(combinedNonce);
    }

    /** @return whether the nonces of all signers are known now */
    public synchronized boolean registerNonces(List<Bytes> others) {
        require(combinedNonce == null, "the session already has all nonces");
        requireRoom("nonces", nonces.size(), others.size());
        others.forEach(Musig2Session::requireNonceSize);
        byte[][] all = Stream.concat(nonces.stream(), others.stream()).map(Bytes::toArray).toArray(byte[][]::new);
        byte[] sum = call("a nonce is not two points of the curve", library -> library.musigNonceAgg(all));
        nonces.addAll(others);
        if (nonces.size() == combined.signers().size()) {
            combinedNonce = Bytes.wrap(sum);
        }
        return combinedNonce != null;
    }

    /** In place of the others' nonces, where a coordinator has added them all up. */
    public synchronized void registerCombinedNonce(Bytes nonce) {
        require(combinedNonce == null && nonces.size() == 1, "the session already has nonces of other signers");
        requireNonceSize(nonce);
        // Only to have it parsed.
        context(nonce, Bytes32.ZEROES);
        combinedNonce = nonce;
    }

    /** @return our partial signature */
    public synchronized Bytes32 sign(Bytes32 digest) {
        require(!nonceErased, "the session's nonce is used up: create a new session");
        require(combinedNonce != null,
                "the session has " + nonces.size() + " of " + combined.signers().size() + " nonces");
        byte[] context = context(combinedNonce, digest);
        byte[] partial;
        try {
            partial = call("the session cannot sign",
                    library -> library.musigPartialSign(secretNonce, key.unsafeArray(), combined.cache(), context));
        } finally {
            eraseNonce();
        }
        // BIP 327 recommends it: a miscomputed signature can leak the key.
        require(call("the session cannot sign", library -> library.musigPartialSigVerify(partial,
                publicNonce.toArray(), key.publicKey().toArray(), combined.cache(), context)) == 1,
                "our partial signature is invalid");
        message = digest;
        partialSignatures.add(Bytes32.wrap(partial));
        return Bytes32.wrap(partial);
    }

    /** @return the final signature, which is verified, once all partial ones are known */
    public synchronized Optional<Signature> combine(List<Bytes32> others) {
        require(message != null, "the session must sign before it combines signatures");
        requireRoom("partial signatures", partialSignatures.size(), others.size());
        byte[][] all = Stream.concat(partialSignatures.stream(), others.stream()).map(Bytes32::toArray)
                .toArray(byte[][]::new);
        byte[] context = context(combinedNonce, message);
        byte[] sum = call("a partial signature is out of range", library -> library.musigPartialSigAgg(context, all));
        boolean complete = all.length == combined.signers().size();
        if (complete && !call("the final signature is malformed",
                library -> library.verifySchnorr(sum, message.toArray(), combined.key().toArray()))) {
            throw new IllegalArgumentException("the final signature is invalid: a partial signature is wrong");
        }
        partialSignatures.addAll(others);
        return complete ? Optional.of(Signature.wrap(sum)) : Optional.empty();
    }

    /** The session cannot sign afterwards. */
    public synchronized void eraseNonce() {
        nonceErased = true;
        Arrays.fill(secretNonce, (byte) 0);
    }

    private byte[] context(Bytes nonce, Bytes32 digest) {
        return call("the combined nonce is not two points of the curve",
                library -> library.musigNonceProcess(nonce.toArray(), digest.toArray(), combined.cache()));
    }

    private void requireRoom(String what, int known, int more) {
        int missing = combined.signers().size() - known;
        if (more > missing) {
            throw new IllegalArgumentException("too many " + what + ": the session lacks " + missing + ", got " + more);
        }
    }

    private static void requireNonceSize(Bytes nonce) {
        if (nonce.length() != MUSIG2_PUBLIC_NONCE_SIZE) {
            throw new IllegalArgumentException(
                    "a public nonce has " + MUSIG2_PUBLIC_NONCE_SIZE + " bytes, got " + nonce.length());
        }
    }

    private static void require(boolean inOrder, String otherwise) {
        if (!inOrder) {
            throw new IllegalStateException(otherwise);
        }
    }
}
