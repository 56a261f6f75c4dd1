package lnhub.protocol.signer;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.Musig2Key;
import lnhub.protocol.crypto.Musig2Session;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.Sighashes;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * The keys of lnd's tools, which sign whatever an API client asks for. No key of a channel, of the wallet or of the
 * identity follows from them, and no private key leaves this class. After a move from lnd they are lnd's.
 */
public final class ToolKeys {
    /**
     * Only known families are allowed, since lnd and its other tools keep funds in others. 21 is for shared keys, 99
     * for Loop's swaps, 138 for LNURL-auth, 42060 to 42062 for static addresses, 42068 and 42069 for Instant Out.
     */
    public static final List<Integer> FAMILIES = List.of(21, 99, 138, 42060, 42061, 42062, 42068, 42069);
    /** How many keys of a family count as lnd's, and so are searched, if the import did not read lnd's index. */
    public static final int SEARCHED = 20_000;
    private static final int SHARED_KEY_FAMILY = 21;

    private final HubKeys roots;

    /** lnd's key locator, of an allowed family. */
    public record Locator(int family, int index) {
        /** @throws IllegalArgumentException for any other family, or a hardened index */
        public Locator {
            if (!FAMILIES.contains(family)) {
                throw new IllegalArgumentException("key_family " + family + " is refused: "
                        + (family >= 0 && family <= 9 ? "0 to 9 hold the keys of channels and of the node itself"
                                : "it belongs to no supported tool") + ". Allowed are " + FAMILIES);
            }
            if (index < 0) {
                throw new IllegalArgumentException("key_index must be 0 or more, got " + index);
            }
        }
    }

    public ToolKeys(HubKeys roots) {
        this.roots = roots;
    }

    public boolean areFromLnd() {
        return roots.isFromLnd();
    }

    public PublicKey publicKey(Locator locator) {
        return key(locator).publicKey();
    }

    /**
     * Searches each family from both ends, since the latest keys are the likeliest, and lnd's are the first. It
     * leaves none out: any client with address:read can have keys handed out, and must not hide a swap's key so.
     *
     * @param counts by family, how many keys were handed out
     * @return those that were found
     */
    public Map<PublicKey, Locator> find(Set<PublicKey> wanted, Map<Integer, Integer> counts) {
        Map<PublicKey, Locator> found = new HashMap<>();
        int most = counts.values().stream().reduce(0, Math::max);
        for (int step = 0; step < most && found.size() < wanted.size(); step++) {
            for (int family : FAMILIES) {
                int count = counts.getOrDefault(family, 0);
                if (step < count) {
                    Locator locator = new Locator(family, step % 2 == 0 ? count - 1 - step / 2 : step / 2);
                    PublicKey key = publicKey(locator);
                    if (wanted.contains(key)) {
                        found.put(key, locator);
                    }
                }
            }
        }
        return found;
    }

    public Bytes32 ecdh(Locator locator, PublicKey point) {
        return key(locator).ecdh(point);
    }

    /** ECDSA over the SHA-256 of the message. */
    public Signature signMessage(Locator locator, Bytes message) {
        return Secp256k1.sign(Hashes.sha256(message.unsafeArray()), key(locator));
    }

    /** @see SignDescriptor#sign */
    public Bytes signInput(Locator locator, SignDescriptor input, Sighashes transaction) {
        return input.sign(key(locator), transaction);
    }

    /** @param entropy fresh for each session: a nonce that is used twice reveals the key */
    public Musig2Session musig2Session(Locator locator, Musig2Key combined, Bytes32 entropy) {
        return new Musig2Session(key(locator), combined, entropy);
    }

    /** This derivation never changes: tools keep funds and encrypted data under these keys. */
    private PrivateKey key(Locator locator) {
        if (roots.isFromLnd()) {
            return roots.lndFamilies().get(locator.family).key(locator.index);
        }
        if (locator.family == SHARED_KEY_FAMILY) {
            return PrivateKey.wrap(roots.secret("key " + locator.index + " of applications").toArray());
        }
        return PrivateKey.wrap(Hashes.hmacSha256(roots.secret("key family " + locator.family).unsafeArray(),
                ByteBuffer.allocate(Integer.BYTES).putInt(locator.index).array()).toArray());
    }
}
