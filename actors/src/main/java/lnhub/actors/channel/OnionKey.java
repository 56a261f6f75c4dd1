package lnhub.actors.channel;

import java.util.Optional;
import lnhub.protocol.channel.Context;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.OnionPeeler;
import lnhub.protocol.onion.PeelResult;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.signer.NodeSigner;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * The node's secret at work, with the memory of the onions it has peeled. An onion seen on another HTLC is a replay
 * and is refused as one that cannot be read (BOLT 4, "Onion Decryption"). The memory is bounded and not durable, on
 * purpose: a replayed onion carries the payment hash it was made for, so replaying it pays the same payee for nothing
 * and costs only who replays it; a payee refuses a hash that was paid (see the decision on replays).
 */
public final class OnionKey implements Context.NodeKey {
    private final NodeSigner signer;
    private final SeenOnions seen = new SeenOnions();

    public OnionKey(NodeSigner signer) {
        this.signer = signer;
    }

    @Override
    public PeelResult peel(ChannelRef incoming, long htlcId, Bytes onion, Bytes32 paymentHash,
            Optional<PublicKey> pathKey) {
        PeelResult result = peelAccepted(onion, paymentHash, pathKey);
        if (result instanceof PeelResult.Peeled peeled
                && seen.isReplay(peeled.onion().sharedSecret(), incoming, htlcId)) {
            return new PeelResult.BadOnion(FailureMessage.INVALID_ONION_HMAC, Hashes.sha256(onion.unsafeArray()));
        }
        return result;
    }

    @Override
    public PeelResult peelAccepted(Bytes onion, Bytes32 paymentHash, Optional<PublicKey> pathKey) {
        return OnionPeeler.peel(signer, onion, paymentHash, pathKey);
    }

    @Override
    public Optional<RouteBlinding.Unblinded> unblind(PublicKey pathKey, Bytes encrypted) {
        return RouteBlinding.unblind(signer, pathKey, encrypted);
    }
}
