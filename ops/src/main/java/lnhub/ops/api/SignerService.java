package lnhub.ops.api;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.api.NodeApi;
import lnhub.actors.services.Refusals;
import lnhub.ops.signrpc.KeyLocator;
import lnhub.ops.signrpc.SharedKeyRequest;
import lnhub.ops.signrpc.SharedKeyResponse;
import lnhub.ops.signrpc.SignMessageReq;
import lnhub.ops.signrpc.SignMessageResp;
import lnhub.ops.signrpc.SignerGrpc;
import lnhub.ops.signrpc.VerifyMessageReq;
import lnhub.ops.signrpc.VerifyMessageResp;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.signer.NodeKeys;
import lnhub.protocol.units.Bytes;

/** Signs for programs as the node, and derives shared keys. No key of a channel or of the wallet is theirs. */
final class SignerService extends SignerGrpc.SignerImplBase {
    /** Where lnd keeps the key by which the network knows a node. */
    private static final int IDENTITY_FAMILY = 6;

    private final NodeApi node;

    SignerService(NodeApi node) {
        this.node = node;
    }

    static void requireIdentity(KeyLocator key) {
        if (key.getKeyFamily() != IDENTITY_FAMILY || key.getKeyIndex() != 0) {
            throw Requests.invalid("key_family must be " + IDENTITY_FAMILY + " and key_index 0, which is the node's"
                    + " identity: this node tells no other key");
        }
    }

    @Override
    public void signMessage(SignMessageReq request, StreamObserver<SignMessageResp> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request, "double_hash", "compact_sig", "schnorr_sig", "schnorr_sig_tap_tweak", "tag");
            requireIdentity(request.getKeyLoc());
            return node.network().signBytes(message(request.getMsg()));
        }, signature -> SignMessageResp.newBuilder()
                .setSignature(ByteString.copyFrom(signature.unsafeArray())).build());
    }

    @Override
    public void verifyMessage(VerifyMessageReq request, StreamObserver<VerifyMessageResp> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request, "is_schnorr_sig", "tag");
            PublicKey signer = Requests.publicKey("pubkey", request.getPubkey());
            if (request.getSignature().size() != Signature.SIZE) {
                throw Requests.invalid("signature must have " + Signature.SIZE + " bytes");
            }
            return CompletableFuture.completedStage(Secp256k1.verify(
                    Hashes.sha256(message(request.getMsg()).unsafeArray()),
                    Signature.wrap(request.getSignature().toByteArray()), signer));
        }, valid -> VerifyMessageResp.newBuilder().setValid(valid).build());
    }

    @Override
    public void deriveSharedKey(SharedKeyRequest request, StreamObserver<SharedKeyResponse> caller) {
        Answers.one(caller, () -> {
            PublicKey point = Requests.publicKey("ephemeral_pubkey", request.getEphemeralPubkey());
            Refusals.check(Secp256k1.isValid(point), "ephemeral_pubkey is no point of the curve");
            Refusals.check(!request.hasKeyLoc() || !request.hasKeyDesc(), "give either key_loc or key_desc");
            Refusals.check(request.getKeyDesc().getRawKeyBytes().isEmpty(), "name the key by key_desc.key_loc alone");
            KeyLocator key = request.hasKeyDesc() ? request.getKeyDesc().getKeyLoc() : request.getKeyLoc();
            boolean identity = !request.hasKeyDesc() && !request.hasKeyLoc()
                    || key.getKeyFamily() == IDENTITY_FAMILY && key.getKeyIndex() == 0;
            Refusals.check(identity || key.getKeyFamily() == NodeKeys.APPLICATION_FAMILY && key.getKeyIndex() >= 0,
                    "key_family must be " + NodeKeys.APPLICATION_FAMILY + ", or " + IDENTITY_FAMILY
                            + " with key_index 0 for the node's identity");
            return CompletableFuture.completedStage(
                    node.sharedKeys().with(point, identity ? OptionalInt.empty() : OptionalInt.of(key.getKeyIndex())));
        }, shared -> SharedKeyResponse.newBuilder().setSharedKey(Messages.bytes(shared)).build());
    }

    private static Bytes message(ByteString bytes) {
        if (bytes.isEmpty()) {
            throw Requests.invalid("msg must be what is signed");
        }
        return Bytes.wrap(bytes.toByteArray());
    }
}
