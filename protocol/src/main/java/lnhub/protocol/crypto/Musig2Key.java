package lnhub.protocol.crypto;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import lnhub.protocol.units.Bytes32;

/** The combined key of MuSig2 signers (BIP 327), who are sorted first, as lnd does. It needs libsecp256k1. */
public final class Musig2Key {
    private final List<PublicKey> signers;
    /** libsecp256k1's keyagg cache. */
    private final byte[] cache;
    private final Bytes32 internalKey;
    private final Bytes32 key;

    private Musig2Key(List<PublicKey> signers, byte[] cache, Bytes32 internalKey, Bytes32 key) {
        this.signers = signers;
        this.cache = cache;
        this.internalKey = internalKey;
        this.key = key;
    }

    /** @throws IllegalArgumentException if a key is not on the curve */
    public static Musig2Key of(List<PublicKey> signers) {
        List<PublicKey> sorted = signers.stream().sorted().toList();
        byte[] cache = new byte[fr.acinq.secp256k1.Secp256k1.MUSIG2_PUBLIC_KEYAGG_CACHE_SIZE];
        Bytes32 key = Bytes32.wrap(call("a signer's key is not on the curve", library ->
                library.musigPubkeyAgg(sorted.stream().map(PublicKey::toArray).toArray(byte[][]::new), cache)));
        return new Musig2Key(sorted, cache, key, key);
    }

    /** @throws IllegalArgumentException if the tweak is not below the order of the curve */
    public Musig2Key tweaked(Bytes32 tweak, boolean xOnly) {
        byte[] next = cache();
        byte[] point = call("a tweak is out of range", library -> xOnly
                ? library.musigPubkeyXonlyTweakAdd(next, tweak.toArray())
                : library.musigPubkeyTweakAdd(next, tweak.toArray()));
        return new Musig2Key(signers, next, internalKey, Bytes32.wrap(Arrays.copyOfRange(point, 1, PublicKey.SIZE)));
    }

    /** The output key of BIP 341. @param scriptRoot empty for an output without scripts (BIP 86) */
    public Musig2Key taproot(Optional<Bytes32> scriptRoot) {
        return tweaked(Hashes.tagged("TapTweak", key.unsafeArray(),
                scriptRoot.map(Bytes32::unsafeArray).orElse(new byte[0])), true);
    }

    public List<PublicKey> signers() {
        return signers;
    }

    /** X-only, before all tweaks. */
    public Bytes32 internalKey() {
        return internalKey;
    }

    /** X-only: the key for which the final signature is valid. */
    public Bytes32 key() {
        return key;
    }

    /** A copy, since the library writes to it. */
    byte[] cache() {
        return cache.clone();
    }

    /** The library's exception is dropped on purpose: its text might quote a secret. */
    static <T> T call(String failure, Function<fr.acinq.secp256k1.Secp256k1, T> computation) {
        try {
            return computation.apply(fr.acinq.secp256k1.Secp256k1.Companion.get());
        } catch (RuntimeException invalid) {
            throw new IllegalArgumentException(failure);
        }
    }
}
