package lnhub.actors.rpc;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.Signer;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.crypto.SignedText;
import lnhub.protocol.signer.NodeKeys;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Signs and derives secrets with the keys that API clients may use. */
public final class SignerCalls {
    private final NodeKeys keys;
    private final ApiServices services;

    public SignerCalls(ApiServices services, NodeKeys keys) {
        this.services = services;
        this.keys = keys;
    }

    public CompletionStage<String> sign(Bytes text, boolean once) {
        return CompletableFuture.completedFuture(services.nodeSigner().signMessage(text, once));
    }

    public CompletionStage<Signature> signBytes(Bytes bytes) {
        return CompletableFuture.completedFuture(services.nodeSigner().signBytes(bytes));
    }

    public CompletionStage<Signer> signer(Bytes text, String signature) {
        Optional<PublicKey> signer = Refusals.read("signature", signature, given -> SignedText.signer(text, given));
        return CompletableFuture.completedFuture(new Signer(signer, signer.filter(this::isKnown).isPresent()));
    }

    private boolean isKnown(PublicKey nodeId) {
        return nodeId.equals(services.facts().nodeId())
                || services.network().graph().get().hasCheckedChannel(nodeId);
    }

    /** The SHA-256 of the shared point. @param applicationIndex of a key that serves nothing else; empty: the node's */
    public Bytes32 sharedKey(PublicKey point, OptionalInt applicationIndex) {
        return applicationIndex.isEmpty() ? services.nodeSigner().ecdh(point)
                : keys.applicationKey(applicationIndex.getAsInt()).ecdh(point);
    }
}
