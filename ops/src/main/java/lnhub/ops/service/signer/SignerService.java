package lnhub.ops.service.signer;

import static lnhub.ops.service.signer.SignerMessages.IDENTITY;

import com.google.protobuf.ByteString;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.rpc.SignerCalls;
import lnhub.actors.services.Refusals;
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
import lnhub.ops.signrpc.SignReq;
import lnhub.ops.signrpc.SignResp;
import lnhub.ops.signrpc.SignerGrpc;
import lnhub.ops.signrpc.VerifyMessageReq;
import lnhub.ops.signrpc.VerifyMessageResp;
import lnhub.ops.walletrpc.KeyReq;
import lnhub.ops.walletrpc.WalletKitGrpc;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.crypto.SignedText;
import lnhub.protocol.signer.ToolKeys;
import lnhub.protocol.transactions.DerSignature;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * Derives keys and signs for API clients. The identity signs messages and derives shared keys; only the keys of
 * {@link ToolKeys} sign transactions. No call reaches a key of a channel or of the wallet.
 */
public record SignerService(SignerCalls signer, ToolKeys keys) implements RpcService {
    private static final int MAX_SIGNATURES = 2_000;

    @Override
    public void register(Rpcs rpcs) {
        rpcs.immediate(WalletKitGrpc.getDeriveKeyMethod(), this::deriveKey);
        rpcs.unary(WalletKitGrpc.getDeriveNextKeyMethod(), this::deriveNextKey);
        rpcs.unary(SignerGrpc.getDeriveSharedKeyMethod(), this::deriveSharedKey);
        rpcs.unary(SignerGrpc.getSignOutputRawMethod(), this::signOutputRaw);
        rpcs.immediate(SignerGrpc.getSignMessageMethod(), this::signMessage);
        rpcs.immediate(SignerGrpc.getVerifyMessageMethod(), this::verifyMessage);
        rpcs.immediate(LightningGrpc.getSignMessageMethod(), this::signMessage);
        rpcs.immediate(LightningGrpc.getVerifyMessageMethod(), this::verifyMessage);
    }

    private KeyDescriptor deriveKey(KeyLocator request) {
        PublicKey key = SignerMessages.isIdentity(request) ? signer.nodeId()
                : keys.publicKey(SignerMessages.locator(request));
        return KeyDescriptor.newBuilder().setRawKeyBytes(Messages.bytes(key)).setKeyLoc(request).build();
    }

    private CompletionStage<KeyDescriptor> deriveNextKey(KeyReq request) {
        Requests.refuse(request, "key_finger_print");
        KeyLocator.Builder locator = KeyLocator.newBuilder().setKeyFamily(request.getKeyFamily());
        return signer.nextKey(SignerMessages.locator(locator.build()).family())
                .thenApply(next -> deriveKey(locator.setKeyIndex(next.index()).build()));
    }

    private CompletionStage<SharedKeyResponse> deriveSharedKey(SharedKeyRequest request) {
        PublicKey point = Requests.publicKey("ephemeral_pubkey", request.getEphemeralPubkey());
        Refusals.check(Secp256k1.isValid(point), "ephemeral_pubkey is no point of the curve");
        Refusals.check(!request.hasKeyLoc() || !request.hasKeyDesc(), "give either key_loc or key_desc");
        KeyDescriptor key = request.hasKeyDesc() ? request.getKeyDesc()
                : KeyDescriptor.newBuilder().setKeyLoc(request.hasKeyLoc() ? request.getKeyLoc() : IDENTITY).build();
        CompletionStage<Bytes32> shared;
        if (!key.getRawKeyBytes().isEmpty()) {
            shared = signer.locate(SignerMessages.keyName(key)).thenApply(locator -> keys.ecdh(locator, point));
        } else {
            shared = CompletableFuture.completedStage(SignerMessages.isIdentity(key.getKeyLoc())
                    ? signer.identity().ecdh(point) : keys.ecdh(SignerMessages.locator(key.getKeyLoc()), point));
        }
        return shared.thenApply(secret -> SharedKeyResponse.newBuilder().setSharedKey(Messages.bytes(secret)).build());
    }

    private CompletionStage<SignResp> signOutputRaw(SignReq request) {
        Requests.refuse(request);
        Refusals.within("the number of sign_descs", request.getSignDescsCount(), 1, MAX_SIGNATURES);
        return signer.sign(SignerMessages.transaction(request),
                request.getSignDescsList().stream().map(SignerMessages::input).toList())
                .thenApply(all -> SignResp.newBuilder().addAllRawSigs(all.stream().map(Messages::bytes).toList())
                        .build());
    }

    private SignMessageResp signMessage(SignMessageReq request) {
        Requests.refuse(request, "double_hash", "compact_sig", "schnorr_sig", "schnorr_sig_tap_tweak", "tag");
        Bytes message = message(request.getMsg());
        Signature signature = SignerMessages.isIdentity(request.getKeyLoc()) ? signer.identity().signBytes(message)
                : keys.signMessage(SignerMessages.locator(request.getKeyLoc()), message);
        // lnd's .proto file speaks of 64 bytes, but lnd answers in DER.
        return SignMessageResp.newBuilder().setSignature(Messages.bytes(DerSignature.withoutType(signature))).build();
    }

    private VerifyMessageResp verifyMessage(VerifyMessageReq request) {
        Requests.refuse(request, "is_schnorr_sig", "tag");
        PublicKey key = Requests.publicKey("pubkey", request.getPubkey());
        Signature signature = SignerMessages.signature(request.getSignature());
        return VerifyMessageResp.newBuilder()
                .setValid(Secp256k1.verify(Hashes.sha256(message(request.getMsg()).unsafeArray()), signature, key))
                .build();
    }

    private SignMessageResponse signMessage(SignMessageRequest request) {
        return SignMessageResponse.newBuilder()
                .setSignature(signer.identity().signMessage(text(request.getMsg()), request.getSingleHash())).build();
    }

    /** As in lnd, only a known node's signature is valid: any signature recovers to some key. */
    private VerifyMessageResponse verifyMessage(VerifyMessageRequest request) {
        Bytes text = text(request.getMsg());
        Optional<PublicKey> nodeId =
                Refusals.read("signature", request.getSignature(), signature -> SignedText.signer(text, signature));
        return VerifyMessageResponse.newBuilder().setValid(nodeId.filter(signer::isKnownNode).isPresent())
                .setPubkey(nodeId.map(PublicKey::toHex).orElse("")).build();
    }

    private static Bytes message(ByteString msg) {
        Refusals.check(!msg.isEmpty(), "msg must be what is signed");
        return SignerMessages.bytes(msg);
    }

    private static Bytes text(ByteString msg) {
        Refusals.check(!msg.isEmpty(), "msg must be the text that is signed");
        return SignerMessages.bytes(msg);
    }
}
