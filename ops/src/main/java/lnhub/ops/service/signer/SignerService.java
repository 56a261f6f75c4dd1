package lnhub.ops.service.signer;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.rpc.NodeQueries;
import lnhub.actors.rpc.SignerCalls;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Answers;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.SignMessageRequest;
import lnhub.ops.lnrpc.SignMessageResponse;
import lnhub.ops.lnrpc.VerifyMessageRequest;
import lnhub.ops.lnrpc.VerifyMessageResponse;
import lnhub.ops.signrpc.KeyDescriptor;
import lnhub.ops.signrpc.KeyLocator;
import lnhub.ops.signrpc.SharedKeyRequest;
import lnhub.ops.signrpc.SharedKeyResponse;
import lnhub.ops.signrpc.SignMessageReq;
import lnhub.ops.signrpc.SignMessageResp;
import lnhub.ops.signrpc.SignerGrpc;
import lnhub.ops.signrpc.VerifyMessageReq;
import lnhub.ops.signrpc.VerifyMessageResp;
import lnhub.ops.walletrpc.WalletKitGrpc;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.signer.NodeKeys;
import lnhub.protocol.units.Bytes;

/** Signs for programs, and derives keys for them. No key of a channel or of the wallet is theirs. */
public final class SignerService implements RpcService {
    /** Where lnd keeps the key by which the network knows a node. */
    private static final int IDENTITY_FAMILY = 6;

    private final NodeQueries node;
    private final SignerCalls signer;

    public SignerService(NodeQueries node, SignerCalls signer) {
        this.node = node;
        this.signer = signer;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(SignerGrpc.getSignMessageMethod(), this::signMessage);
        rpcs.streaming(SignerGrpc.getVerifyMessageMethod(), this::verifyMessage);
        rpcs.streaming(SignerGrpc.getDeriveSharedKeyMethod(), this::deriveSharedKey);
        rpcs.streaming(WalletKitGrpc.getDeriveKeyMethod(), this::deriveKey);
        rpcs.streaming(LightningGrpc.getSignMessageMethod(), this::signMessage);
        rpcs.streaming(LightningGrpc.getVerifyMessageMethod(), this::verifyMessage);
    }

    static void requireIdentity(KeyLocator key) {
        if (key.getKeyFamily() != IDENTITY_FAMILY || key.getKeyIndex() != 0) {
            throw Requests.invalid("key_family must be " + IDENTITY_FAMILY + " and key_index 0, which is the node's"
                    + " identity: this node tells no other key");
        }
    }

    private void signMessage(SignMessageReq request, StreamObserver<SignMessageResp> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request, "double_hash", "compact_sig", "schnorr_sig", "schnorr_sig_tap_tweak", "tag");
            requireIdentity(request.getKeyLoc());
            return signer.signBytes(message(request.getMsg()));
        }, signature -> SignMessageResp.newBuilder()
                .setSignature(ByteString.copyFrom(signature.unsafeArray())).build());
    }

    private void verifyMessage(VerifyMessageReq request, StreamObserver<VerifyMessageResp> caller) {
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

    private void deriveSharedKey(SharedKeyRequest request, StreamObserver<SharedKeyResponse> caller) {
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
                    signer.sharedKey(point, identity ? OptionalInt.empty() : OptionalInt.of(key.getKeyIndex())));
        }, shared -> SharedKeyResponse.newBuilder().setSharedKey(Messages.bytes(shared)).build());
    }

    private static Bytes message(ByteString bytes) {
        if (bytes.isEmpty()) {
            throw Requests.invalid("msg must be what is signed");
        }
        return Bytes.wrap(bytes.toByteArray());
    }

    /** Clients ask by it who a node is; no other key leaves the node. */
    private void deriveKey(KeyLocator request, StreamObserver<KeyDescriptor> caller) {
        Answers.one(caller, () -> {
            requireIdentity(request);
            return node.info();
        }, info -> KeyDescriptor.newBuilder().setRawKeyBytes(Messages.bytes(info.facts().nodeId()))
                .setKeyLoc(request).build());
    }

    private void signMessage(SignMessageRequest request, StreamObserver<SignMessageResponse> caller) {
        Answers.one(caller, () -> signer.sign(text(request.getMsg()), request.getSingleHash()),
                signature -> SignMessageResponse.newBuilder().setSignature(signature).build());
    }

    /** Valid is what a node of the network has signed, as lnd has it: anybody can make a key. */
    private void verifyMessage(VerifyMessageRequest request, StreamObserver<VerifyMessageResponse> caller) {
        Answers.one(caller, () -> signer.signer(text(request.getMsg()), request.getSignature()),
                signer -> VerifyMessageResponse.newBuilder().setValid(signer.known())
                        .setPubkey(signer.nodeId().map(nodeId -> nodeId.toHex()).orElse("")).build());
    }

    static Bytes text(ByteString msg) {
        if (msg.isEmpty()) {
            throw Requests.invalid("msg must be the text that is signed");
        }
        return Bytes.wrap(msg.toByteArray());
    }
}
