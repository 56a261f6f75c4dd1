package lnhub.protocol.transactions;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Taproot outputs, by default without scripts (BIP 86), and their spends by key (BIP 341). */
public final class Taproot {
    private static final int SCRIPT_SIZE = 34;
    private static final byte OP_1 = 0x51;
    private static final byte EVEN = 2;
    private static final byte ODD = 3;
    private static final Bytes32 TAP_TWEAK = Hashes.sha256("TapTweak".getBytes(StandardCharsets.US_ASCII));
    /** The order of the curve less one. */
    private static final Bytes32 MINUS_ONE =
            Bytes32.fromHex("fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364140");

    private Taproot() {
    }

    public static boolean isScript(Bytes script) {
        return script.length() == SCRIPT_SIZE && script.at(0) == OP_1 && script.at(1) == Bytes32.SIZE;
    }

    /** The key that signs for the output of this internal key. */
    public static PrivateKey outputKey(PrivateKey internal) {
        return outputKey(internal, Optional.empty());
    }

    /** The same for an output that may have a tree of scripts. */
    public static PrivateKey outputKey(PrivateKey internal, Optional<Bytes32> scriptRoot) {
        PublicKey point = internal.publicKey();
        PrivateKey even = point.unsafeArray()[0] == ODD ? Secp256k1.multiply(internal, MINUS_ONE) : internal;
        return Secp256k1.add(even,
                Hashes.tagged(TAP_TWEAK, x(point), scriptRoot.map(Bytes32::unsafeArray).orElse(new byte[0])));
    }

    public static Bytes script(PrivateKey outputKey) {
        return Bytes.wrap(ByteBuffer.allocate(SCRIPT_SIZE).put(OP_1).put((byte) Bytes32.SIZE)
                .put(x(outputKey.publicKey())).array());
    }

    /** The same for an internal key of which only the public key is known. */
    public static Bytes scriptOfInternalKey(PublicKey internal) {
        PublicKey even = PublicKey.wrap(ByteBuffer.allocate(PublicKey.SIZE).put(EVEN).put(x(internal)).array());
        return Bytes.wrap(ByteBuffer.allocate(SCRIPT_SIZE).put(OP_1).put((byte) Bytes32.SIZE)
                .put(x(Secp256k1.add(even, Hashes.tagged(TAP_TWEAK, x(internal))))).array());
    }

    private static byte[] x(PublicKey point) {
        return Arrays.copyOfRange(point.unsafeArray(), 1, PublicKey.SIZE);
    }
}
