package lnhub.protocol.blinding;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.wire.MalformedMessage;

/** The blinded end of a payment's route, whose first node is known. */
public record BlindedTail(RouteBlinding.BlindedRoute route, PaymentPath.Terms terms) {
    /**
     * For a payer who is the first node itself: the same from the next node on, which is addressed as the introduction
     * node. Empty if the path ends with the payer, or does not lead to a peer.
     */
    public Optional<BlindedTail> behindFirst(Unblinder key,
            Function<RecipientData.NextNode, Optional<PublicKey>> peers) {
        List<RouteBlinding.BlindedHop> hops = route.hops();
        RouteBlinding.Unblinded opened = key.unblind(route.firstPathKey(), hops.getFirst().encryptedRecipientData())
                .orElse(null);
        if (opened == null || hops.size() == 1) {
            return Optional.empty();
        }
        try {
            RecipientData data = RecipientData.decode(opened.recipientData());
            return data.next().flatMap(peers).flatMap(peer -> data.relay().map(own -> new BlindedTail(
                    new RouteBlinding.BlindedRoute(peer, data.nextPathKey().orElse(opened.nextPathKey()),
                            hops.subList(1, hops.size())), terms.behind(own))));
        } catch (MalformedMessage unusable) {
            return Optional.empty();
        }
    }
}
