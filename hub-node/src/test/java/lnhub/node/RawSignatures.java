package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.ops.api.Messages;
import lnhub.ops.command.NodeClient;
import lnhub.ops.signrpc.KeyDescriptor;
import lnhub.ops.signrpc.SignDescriptor;
import lnhub.ops.signrpc.SignMethod;
import lnhub.ops.signrpc.SignReq;
import lnhub.ops.signrpc.TxOut;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.DerSignature;
import lnhub.protocol.transactions.KeyDerivation;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.Sighashes;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Asks a hub or an lnd for SignOutputRaw with every sign method, sighash type and tweak, and verifies each answer. */
final class RawSignatures {
    private static final Bytes32 TWEAK = Hashes.sha256(new byte[2]);
    private static final Bytes P2WPKH = Bytes.fromHex("0014" + "ab".repeat(20));
    private static final Bytes SCRIPT = Bytes.fromHex("51ac");
    private static final List<TransactionOutput> SPENT = List.of(new TransactionOutput(4_000, P2WPKH),
            new TransactionOutput(5_000, Bytes.fromHex("5120" + "cd".repeat(32))));
    private static final UnsignedTransaction TRANSACTION = new UnsignedTransaction(2, List.of(
            new UnsignedTransaction.Input(new OutPoint(TWEAK, 0), 5),
            new UnsignedTransaction.Input(new OutPoint(TWEAK, 1), 6)), SPENT.reversed(), 7);
    private static final Sighashes SIGHASHES = new Sighashes(TRANSACTION, SPENT);

    private RawSignatures() {
    }

    /** @return the ECDSA signatures, which are the same from all who have the key. Schnorr's nonces differ. */
    static List<ByteString> verifyAll(NodeClient node, KeyDescriptor key) {
        PublicKey base = PublicKey.wrap(key.getRawKeyBytes().toByteArray());
        PublicKey revocation = KeyDerivation.revocationPublicKey(base, PrivateKey.wrap(TWEAK.toArray()).publicKey());
        SignDescriptor plain = SignDescriptor.newBuilder().setKeyDesc(key).build();
        SignDescriptor doubled = plain.toBuilder().setDoubleTweak(Messages.bytes(TWEAK)).build();
        List<ByteString> ecdsa = new ArrayList<>();
        for (int type : List.of(0, 1, 2, 3, 0x81, 0x82, 0x83)) {
            ecdsa.addAll(verify(node, plain.toBuilder().setSighash(type).build(), base));
        }
        ecdsa.addAll(verify(node, plain.toBuilder().setSighash(1).setSingleTweak(Messages.bytes(TWEAK)).build(),
                Secp256k1.add(base, TWEAK)));
        ecdsa.addAll(verify(node, doubled.toBuilder().setSighash(1).build(), revocation));
        ecdsa.addAll(verify(node, doubled.toBuilder().setSighash(1).setSingleTweak(Messages.bytes(TWEAK)).build(),
                Secp256k1.add(revocation, TWEAK)));
        return ecdsa;
    }

    private static List<ByteString> verify(NodeClient node, SignDescriptor given, PublicKey key) {
        int type = given.getSighash();
        SignDescriptor taproot = given.toBuilder().setInputIndex(1).setOutput(output(1)).build();
        List<ByteString> schnorr = node.signer().signOutputRaw(request(
                taproot.toBuilder().setSignMethod(SignMethod.SIGN_METHOD_TAPROOT_KEY_SPEND_BIP0086),
                taproot.toBuilder().setSignMethod(SignMethod.SIGN_METHOD_TAPROOT_KEY_SPEND)
                        .setTapTweak(Messages.bytes(TWEAK)),
                taproot.toBuilder().setSignMethod(SignMethod.SIGN_METHOD_TAPROOT_SCRIPT_SPEND)
                        .setWitnessScript(Messages.bytes(SCRIPT)))).getRawSigsList();
        List<PublicKey> keys = List.of(LoopHtlc.outputKey(key, Optional.empty()),
                LoopHtlc.outputKey(key, Optional.of(TWEAK)), key);
        for (int i = 0; i < keys.size(); i++) {
            Bytes32 digest = SIGHASHES.taproot(1, type, i == 2 ? Optional.of(SCRIPT) : Optional.empty());
            assertThat(Secp256k1.verifySchnorr(digest, Signature.wrap(schnorr.get(i).toByteArray()), keys.get(i)))
                    .as("taproot method %d of %s", i + 1, given).isTrue();
        }
        return type == Sighashes.DEFAULT ? List.of() : List.of(SCRIPT, P2WPKH).stream().map(script -> {
            ByteString der = node.signer().signOutputRaw(request(given.toBuilder().setOutput(output(0))
                    .setWitnessScript(Messages.bytes(script)))).getRawSigs(0);
            Signature signature = DerSignature.decode(Bytes.wrap(der.concat(ByteString.fromHex("01")).toByteArray()))
                    .orElseThrow();
            assertThat(Secp256k1.verify(SIGHASHES.witnessV0(0, type, script, 4_000), signature, key))
                    .as("witness v0 of %s", given).isTrue();
            return der;
        }).toList();
    }

    /** Of a transaction whose input 0 is P2WPKH, and input 1 taproot. */
    static SignReq request(SignDescriptor.Builder... inputs) {
        SignReq.Builder request = SignReq.newBuilder().setRawTxBytes(Messages.bytes(TRANSACTION.encode()))
                .addPrevOutputs(output(0)).addPrevOutputs(output(1));
        List.of(inputs).forEach(request::addSignDescs);
        return request.build();
    }

    static TxOut output(int index) {
        return TxOut.newBuilder().setValue(SPENT.get(index).amountSat())
                .setPkScript(Messages.bytes(SPENT.get(index).scriptPubkey())).build();
    }
}
