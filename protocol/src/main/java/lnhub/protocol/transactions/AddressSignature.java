package lnhub.protocol.transactions;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.base.VarInt;
import org.bitcoinj.crypto.ECKey;

/**
 * Bitcoin Core's signed messages, extended to segwit addresses as lnd does it: a recoverable ECDSA signature by the
 * address's key, for taproot its internal key. The prefix keeps it from being valid for a transaction.
 */
public final class AddressSignature {
    private static final byte[] PREFIX = "\030Bitcoin Signed Message:\n".getBytes(StandardCharsets.US_ASCII);
    private static final int SIZE = 1 + Signature.SIZE;
    /** The first byte is one of these plus the recovery id, 0 to 3. */
    private static final int UNCOMPRESSED = 27;
    private static final int COMPRESSED = 31;

    /** @param key as the signature says it is serialized @param ownsAddress whether the address is of that key */
    public record Signer(Bytes key, boolean ownsAddress) {
    }

    private AddressSignature() {
    }

    public static Bytes sign(Bytes message, PrivateKey key) {
        Bytes32 hash = hash(message);
        Signature signature = Secp256k1.sign(hash, key);
        return Bytes.wrap(ByteBuffer.allocate(SIZE)
                .put((byte) (COMPRESSED + Secp256k1.recoveryId(hash, signature, key.publicKey())))
                .put(signature.unsafeArray()).array());
    }

    /**
     * @param script of a P2PKH, P2WPKH, nested P2WPKH or BIP 86 address; no key owns any other
     * @throws IllegalArgumentException if no key can have made the signature
     */
    public static Signer recover(Bytes message, Bytes signature, Bytes script) {
        int header = signature.length() == SIZE ? signature.at(0) : 0;
        if (header < UNCOMPRESSED || header > COMPRESSED + 3) {
            throw new IllegalArgumentException("it must be " + SIZE + " bytes, of which the first is 27 to 34");
        }
        PublicKey key = Secp256k1.recover(hash(message),
                Signature.wrap(Arrays.copyOfRange(signature.unsafeArray(), 1, SIZE)), (header - UNCOMPRESSED) % 4);
        byte[] serialized = header >= COMPRESSED ? key.toArray()
                : ECKey.fromPublicOnly(key.toArray()).decompress().getPubKey();
        String p2wpkh = "0014" + hash160(serialized);
        List<String> scripts = List.of("76a914" + hash160(serialized) + "88ac", p2wpkh,
                "a914" + hash160(HexFormat.of().parseHex(p2wpkh)) + "87", Taproot.scriptOfInternalKey(key).toHex());
        return new Signer(Bytes.wrap(serialized), scripts.contains(script.toHex()));
    }

    private static String hash160(byte[] bytes) {
        return HexFormat.of().formatHex(Hashes.hash160(bytes));
    }

    private static Bytes32 hash(Bytes message) {
        return Hashes.doubleSha256(PREFIX, VarInt.of(message.length()).serialize(), message.unsafeArray());
    }
}
