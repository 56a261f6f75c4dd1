package lnhub.ops.service.signer;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import lnhub.actors.rpc.SignerCalls;
import lnhub.actors.rpc.SignerCalls.KeyName;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Requests;
import lnhub.ops.signrpc.KeyDescriptor;
import lnhub.ops.signrpc.KeyLocator;
import lnhub.ops.signrpc.SignMethod;
import lnhub.ops.signrpc.SignReq;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.signer.SignDescriptor;
import lnhub.protocol.signer.ToolKeys.Locator;
import lnhub.protocol.transactions.DerSignature;
import lnhub.protocol.transactions.Sighashes;
import lnhub.protocol.transactions.Taproot;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;

/** Reads signrpc's keys, transactions and sign descriptors. */
final class SignerMessages {
    /** Where lnd keeps the node's identity. */
    static final KeyLocator IDENTITY = KeyLocator.newBuilder().setKeyFamily(6).build();

    private SignerMessages() {
    }

    static boolean isIdentity(KeyLocator key) {
        return key.getKeyFamily() == IDENTITY.getKeyFamily() && key.getKeyIndex() == IDENTITY.getKeyIndex();
    }

    /** Refuses the identity too. */
    static Locator locator(KeyLocator key) {
        try {
            return new Locator(key.getKeyFamily(), key.getKeyIndex());
        } catch (IllegalArgumentException refused) {
            throw Refusals.invalid(refused.getMessage());
        }
    }

    /** As in lnd, a locator of zeros beside a public key counts as none. */
    static KeyName keyName(KeyDescriptor key) {
        KeyLocator given = key.getKeyLoc();
        if (key.getRawKeyBytes().isEmpty()) {
            return new KeyName(Optional.of(locator(given)), Optional.empty());
        }
        PublicKey publicKey = Requests.publicKey("raw_key_bytes", key.getRawKeyBytes());
        return new KeyName(given.getKeyFamily() == 0 && given.getKeyIndex() == 0 ? Optional.empty()
                : Optional.of(locator(given)), Optional.of(publicKey));
    }

    static Sighashes transaction(SignReq request) {
        UnsignedTransaction transaction = Refusals.read("raw_tx_bytes", bytes(request.getRawTxBytes()),
                raw -> ChainTransaction.parse(raw).unsigned());
        List<TransactionOutput> spent = request.getPrevOutputsList().stream().map(output -> new TransactionOutput(
                Requests.checkSat("value", output.getValue()), bytes(output.getPkScript()))).toList();
        return Refusals.read("prev_outputs", spent, outputs -> new Sighashes(transaction, outputs));
    }

    static SignerCalls.Input input(lnhub.ops.signrpc.SignDescriptor input) {
        return new SignerCalls.Input(keyName(input.getKeyDesc()), new SignDescriptor(input.getInputIndex(),
                input.getSighash(), method(input), Requests.optional32("double_tweak", input.getDoubleTweak()),
                Requests.optional32("single_tweak", input.getSingleTweak())));
    }

    private static SignDescriptor.Method method(lnhub.ops.signrpc.SignDescriptor input) {
        Refusals.check(Taproot.isScript(bytes(input.getOutput().getPkScript()))
                != (input.getSignMethod() == SignMethod.SIGN_METHOD_WITNESS_V0),
                "sign_method " + input.getSignMethod() + " does not fit output.pk_script");
        return switch (input.getSignMethod()) {
            case SIGN_METHOD_WITNESS_V0 -> new SignDescriptor.WitnessV0(witnessScript(input),
                    Requests.checkSat("output.value", input.getOutput().getValue()));
            case SIGN_METHOD_TAPROOT_SCRIPT_SPEND -> new SignDescriptor.TaprootScriptSpend(witnessScript(input));
            case SIGN_METHOD_TAPROOT_KEY_SPEND_BIP0086 -> {
                Requests.refuse(input, "witness_script", "tap_tweak");
                yield new SignDescriptor.TaprootKeySpend(Optional.empty());
            }
            case SIGN_METHOD_TAPROOT_KEY_SPEND -> {
                Requests.refuse(input, "witness_script");
                yield new SignDescriptor.TaprootKeySpend(
                        Optional.of(Requests.bytes32("tap_tweak", input.getTapTweak())));
            }
            case UNRECOGNIZED -> throw Refusals.invalid("sign_method " + input.getSignMethodValue() + " is unknown");
        };
    }

    private static Bytes witnessScript(lnhub.ops.signrpc.SignDescriptor input) {
        Requests.refuse(input, "tap_tweak");
        Refusals.check(!input.getWitnessScript().isEmpty(), input.getSignMethod() + " needs a witness_script");
        return bytes(input.getWitnessScript());
    }

    /** DER as in lnd, or the 64 bytes that earlier releases answered. */
    static Signature signature(ByteString signature) {
        if (signature.size() == Signature.SIZE) {
            return Signature.wrap(signature.toByteArray());
        }
        // The decoder expects a sighash type at the end.
        return DerSignature.decode(bytes(signature.concat(ByteString.copyFrom(new byte[1]))))
                .orElseThrow(() -> Refusals.invalid("signature must be DER, or have " + Signature.SIZE + " bytes"));
    }

    static Bytes bytes(ByteString bytes) {
        return Bytes.wrap(bytes.toByteArray());
    }
}
