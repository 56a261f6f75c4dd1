package lnhub.protocol.blinding;

import java.util.Optional;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.units.Bytes;

/** Decrypts what a blinded path says to this node, which takes the node's secret. */
@FunctionalInterface
public interface Unblinder {
    /** As {@link RouteBlinding#unblind}. */
    Optional<RouteBlinding.Unblinded> unblind(PublicKey pathKey, Bytes encryptedRecipientData);
}
