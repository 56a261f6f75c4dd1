package lnhub.protocol.offer;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Gatherers;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.TlvBuilder;
import lnhub.protocol.wire.TlvCodec;
import lnhub.protocol.wire.TlvFields;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.WireWriter;

/** BOLT 12, "Signature Calculation". */
final class MerkleSignature {
    private MerkleSignature() {
    }

    /** The records with their signature. @param message "invoice_request" or "invoice" */
    static TlvStream sign(String message, TlvBuilder records, PrivateKey key) {
        Signature signature = Secp256k1.signSchnorr(hash(message, records.build()), key);
        return records.put(Rules.SIGNATURE, out -> out.bytes(signature)).build();
    }

    static void check(String message, TlvStream records, PublicKey signer) throws MalformedMessage {
        TlvFields fields = new TlvFields(Rules.only(records, Rules::isSignature));
        Signature signature = fields.need(Rules.SIGNATURE, "the signature", value -> value.signature("signature"));
        fields.requireOnlyOddLeft();
        Rules.require(Secp256k1.verifySchnorr(hash(message, records), signature, signer), "the signature is wrong");
    }

    private static Bytes32 hash(String message, TlvStream records) {
        return Hashes.tagged("lightning" + message + "signature", root(records).unsafeArray());
    }

    /** @param records at least one that is no signature */
    static Bytes32 root(TlvStream records) {
        List<TlvStream.Tlv> signed = Rules.only(records, type -> !Rules.isSignature(type)).records();
        Bytes32 nonceTag = Hashes.sha256("LnNonce".getBytes(StandardCharsets.US_ASCII), bytes(signed.getFirst()));
        List<Bytes32> level = signed.stream().map(record -> branch(Hashes.tagged("LnLeaf", bytes(record)),
                Hashes.tagged(nonceTag, new WireWriter(1).bigSize(record.type()).toArray()))).toList();
        while (level.size() > 1) {
            level = level.stream().gather(Gatherers.windowFixed(2))
                    .map(pair -> pair.size() == 1 ? pair.getFirst() : branch(pair.getFirst(), pair.getLast())).toList();
        }
        return level.getFirst();
    }

    private static byte[] bytes(TlvStream.Tlv record) {
        return TlvCodec.encode(TlvStream.of(record.type(), record.value())).unsafeArray();
    }

    private static Bytes32 branch(Bytes32 one, Bytes32 other) {
        return Arrays.compareUnsigned(one.unsafeArray(), other.unsafeArray()) > 0 ? branch(other, one)
                : Hashes.tagged("LnBranch", one.unsafeArray(), other.unsafeArray());
    }
}
