package lnhub.protocol.transactions;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.units.Bytes;

/**
 * The 2-of-2 of the funding output (BOLT 3, "Funding Transaction Output"): the lesser of the two keys comes first,
 * whoever opened the channel.
 */
public final class FundingScript {
    private FundingScript() {
    }

    /** The witness script, 71 bytes: 2 pubkey1 pubkey2 2 OP_CHECKMULTISIG. */
    public static Bytes witnessScript(PublicKey a, PublicKey b) {
        boolean ordered = a.compareTo(b) <= 0;
        return Bytes.wrap(ByteBuffer.allocate(71)
                .put(Op.TWO).put((byte) 33).put((ordered ? a : b).unsafeArray())
                .put((byte) 33).put((ordered ? b : a).unsafeArray())
                .put(Op.TWO).put(Op.CHECKMULTISIG)
                .array());
    }

    /** The key beside this one; empty unless that is the witness script of a funding output with this key. */
    public static Optional<PublicKey> otherKey(Bytes script, PublicKey key) {
        return script.length() != 71 ? Optional.empty()
                : Stream.of(script.slice(2, 35), script.slice(36, 69)).map(Bytes::unsafeArray)
                        .filter(other -> other[0] == 2 || other[0] == 3).map(PublicKey::wrap)
                        .filter(other -> witnessScript(key, other).equals(script)).findFirst();
    }

    /** The P2WSH scriptPubKey of the funding output, 34 bytes. */
    public static Bytes scriptPubkey(PublicKey a, PublicKey b) {
        return Op.p2wsh(witnessScript(a, b));
    }

    /** The witness that spends the funding output; signatures stand in the order of their keys. */
    public static List<Bytes> witness(PublicKey a, Signature signatureOfA, PublicKey b, Signature signatureOfB) {
        Bytes ofA = Bytes.wrap(DerSignature.encode(signatureOfA, UnsignedTransaction.SIGHASH_ALL));
        Bytes ofB = Bytes.wrap(DerSignature.encode(signatureOfB, UnsignedTransaction.SIGHASH_ALL));
        boolean ordered = a.compareTo(b) <= 0;
        return List.of(Bytes.EMPTY, ordered ? ofA : ofB, ordered ? ofB : ofA, witnessScript(a, b));
    }
}
