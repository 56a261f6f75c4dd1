package lnhub.ops.service.signer;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import lnhub.actors.rpc.Musig2Sessions;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.signrpc.MuSig2CleanupRequest;
import lnhub.ops.signrpc.MuSig2CleanupResponse;
import lnhub.ops.signrpc.MuSig2CombineKeysRequest;
import lnhub.ops.signrpc.MuSig2CombineKeysResponse;
import lnhub.ops.signrpc.MuSig2CombineSigRequest;
import lnhub.ops.signrpc.MuSig2CombineSigResponse;
import lnhub.ops.signrpc.MuSig2GetCombinedNonceRequest;
import lnhub.ops.signrpc.MuSig2GetCombinedNonceResponse;
import lnhub.ops.signrpc.MuSig2RegisterCombinedNonceRequest;
import lnhub.ops.signrpc.MuSig2RegisterCombinedNonceResponse;
import lnhub.ops.signrpc.MuSig2RegisterNoncesRequest;
import lnhub.ops.signrpc.MuSig2RegisterNoncesResponse;
import lnhub.ops.signrpc.MuSig2SessionRequest;
import lnhub.ops.signrpc.MuSig2SessionResponse;
import lnhub.ops.signrpc.MuSig2SignRequest;
import lnhub.ops.signrpc.MuSig2SignResponse;
import lnhub.ops.signrpc.MuSig2Version;
import lnhub.ops.signrpc.SignerGrpc;
import lnhub.ops.signrpc.TaprootTweakDesc;
import lnhub.ops.signrpc.TweakDesc;
import lnhub.protocol.crypto.Musig2Key;
import lnhub.protocol.crypto.Musig2Session;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** MuSig2 as in BIP 327, which is lnd's version 1.0.0rc2. */
public record Musig2Service(Musig2Sessions sessions) implements RpcService {
    private static final int MAX_SIGNERS = 32;
    private static final int MAX_TWEAKS = 32;

    @Override
    public void register(Rpcs rpcs) {
        rpcs.immediate(SignerGrpc.getMuSig2CombineKeysMethod(), this::muSig2CombineKeys);
        rpcs.immediate(SignerGrpc.getMuSig2CreateSessionMethod(), this::muSig2CreateSession);
        rpcs.immediate(SignerGrpc.getMuSig2RegisterNoncesMethod(), this::muSig2RegisterNonces);
        rpcs.immediate(SignerGrpc.getMuSig2RegisterCombinedNonceMethod(), this::muSig2RegisterCombinedNonce);
        rpcs.immediate(SignerGrpc.getMuSig2GetCombinedNonceMethod(), this::muSig2GetCombinedNonce);
        rpcs.immediate(SignerGrpc.getMuSig2SignMethod(), this::muSig2Sign);
        rpcs.immediate(SignerGrpc.getMuSig2CombineSigMethod(), this::muSig2CombineSig);
        rpcs.immediate(SignerGrpc.getMuSig2CleanupMethod(), this::muSig2Cleanup);
    }

    private MuSig2CombineKeysResponse muSig2CombineKeys(MuSig2CombineKeysRequest request) {
        Requests.refuse(request);
        Musig2Key combined = combine(request.getVersion(), request.getAllSignerPubkeysList(), request.getTweaksList(),
                Optional.of(request.getTaprootTweak()).filter(_ -> request.hasTaprootTweak()));
        return MuSig2CombineKeysResponse.newBuilder().setCombinedKey(Messages.bytes(combined.key()))
                .setTaprootInternalKey(Messages.bytes(combined.internalKey())).setVersion(request.getVersion()).build();
    }

    private MuSig2SessionResponse muSig2CreateSession(MuSig2SessionRequest request) {
        // Whoever knows the secret nonce can compute our key from the partial signature.
        Requests.refuse(request, "pregenerated_local_nonce");
        Musig2Key combined = combine(request.getVersion(), request.getAllSignerPubkeysList(), request.getTweaksList(),
                Optional.of(request.getTaprootTweak()).filter(_ -> request.hasTaprootTweak()));
        Musig2Session session = sessions.create(SignerMessages.locator(request.getKeyLoc()), combined,
                nonces(request.getOtherSignerPublicNoncesList()));
        return MuSig2SessionResponse.newBuilder().setSessionId(Messages.bytes(session.id()))
                .setCombinedKey(Messages.bytes(combined.key())).setVersion(request.getVersion())
                .setTaprootInternalKey(request.hasTaprootTweak() ? Messages.bytes(combined.internalKey())
                        : ByteString.EMPTY)
                .setLocalPublicNonces(Messages.bytes(session.publicNonce()))
                .setHaveAllNonces(session.combinedNonce().isPresent()).build();
    }

    private MuSig2RegisterNoncesResponse muSig2RegisterNonces(MuSig2RegisterNoncesRequest request) {
        List<Bytes> nonces = nonces(request.getOtherSignerPublicNoncesList());
        Refusals.check(!nonces.isEmpty(), "other_signer_public_nonces must have at least one nonce");
        boolean all = sessions.with(id(request.getSessionId()), session -> session.registerNonces(nonces));
        return MuSig2RegisterNoncesResponse.newBuilder().setHaveAllNonces(all).build();
    }

    private MuSig2RegisterCombinedNonceResponse muSig2RegisterCombinedNonce(
            MuSig2RegisterCombinedNonceRequest request) {
        return sessions.with(id(request.getSessionId()), session -> {
            session.registerCombinedNonce(SignerMessages.bytes(request.getCombinedPublicNonce()));
            return MuSig2RegisterCombinedNonceResponse.getDefaultInstance();
        });
    }

    private MuSig2GetCombinedNonceResponse muSig2GetCombinedNonce(MuSig2GetCombinedNonceRequest request) {
        Bytes nonce = sessions.with(id(request.getSessionId()), Musig2Session::combinedNonce)
                .orElseThrow(() -> Refusals.precondition("the session does not have all nonces yet"));
        return MuSig2GetCombinedNonceResponse.newBuilder().setCombinedPublicNonce(Messages.bytes(nonce)).build();
    }

    private MuSig2SignResponse muSig2Sign(MuSig2SignRequest request) {
        Requests.refuse(request);
        Bytes32 id = id(request.getSessionId());
        Bytes32 digest = Requests.bytes32("message_digest", request.getMessageDigest());
        Bytes32 partial = sessions.with(id, session -> session.sign(digest));
        if (request.getCleanup()) {
            sessions.remove(id);
        }
        return MuSig2SignResponse.newBuilder().setLocalPartialSignature(Messages.bytes(partial)).build();
    }

    private MuSig2CombineSigResponse muSig2CombineSig(MuSig2CombineSigRequest request) {
        Bytes32 id = id(request.getSessionId());
        List<Bytes32> partials = request.getOtherPartialSignaturesList().stream()
                .map(partial -> Requests.bytes32("each of other_partial_signatures", partial)).toList();
        Refusals.check(!partials.isEmpty(), "other_partial_signatures must have at least one signature");
        Optional<Signature> signature = sessions.with(id, session -> session.combine(partials));
        if (signature.isEmpty()) {
            return MuSig2CombineSigResponse.getDefaultInstance();
        }
        sessions.remove(id);
        return MuSig2CombineSigResponse.newBuilder().setHaveAllSignatures(true)
                .setFinalSignature(ByteString.copyFrom(signature.get().unsafeArray())).build();
    }

    private MuSig2CleanupResponse muSig2Cleanup(MuSig2CleanupRequest request) {
        sessions.remove(sessions.with(id(request.getSessionId()), Musig2Session::id));
        return MuSig2CleanupResponse.getDefaultInstance();
    }

    private static Musig2Key combine(MuSig2Version version, List<ByteString> signers, List<TweakDesc> tweaks,
            Optional<TaprootTweakDesc> taproot) {
        Refusals.check(version == MuSig2Version.MUSIG2_VERSION_V100RC2,
                "version " + version + " is not supported by this node: use MUSIG2_VERSION_V100RC2");
        if (!Secp256k1.isNative()) {
            throw Refusals.precondition("MuSig2 needs libsecp256k1, which does not load on this platform");
        }
        Refusals.within("the number of all_signer_pubkeys", signers.size(), 2, MAX_SIGNERS);
        Refusals.within("the number of tweaks", tweaks.size(), 0, MAX_TWEAKS);
        // lnd would ignore the former.
        Refusals.check(tweaks.isEmpty() || taproot.isEmpty(), "give either tweaks or taproot_tweak");
        Musig2Key combined = Refusals.read("all_signer_pubkeys",
                signers.stream().map(key -> Requests.publicKey("each of all_signer_pubkeys", key)).toList(),
                Musig2Key::of);
        for (TweakDesc tweak : tweaks) {
            combined = Refusals.read("tweaks", combined,
                    key -> key.tweaked(Requests.bytes32("tweak", tweak.getTweak()), tweak.getIsXOnly()));
        }
        return taproot.isEmpty() ? combined : combined.taproot(scriptRoot(taproot.get()));
    }

    private static Optional<Bytes32> scriptRoot(TaprootTweakDesc tweak) {
        Optional<Bytes32> root = Requests.optional32("script_root", tweak.getScriptRoot());
        Refusals.check(root.isPresent() != tweak.getKeySpendOnly(), "give either script_root or key_spend_only");
        return root;
    }

    private static List<Bytes> nonces(List<ByteString> nonces) {
        return nonces.stream().map(SignerMessages::bytes).toList();
    }

    private static Bytes32 id(ByteString sessionId) {
        return Requests.bytes32("session_id", sessionId);
    }
}
