package lnhub.actors.api;

import java.util.Optional;
import lnhub.protocol.crypto.PublicKey;

/** @param nodeId empty when no key could have made the signature. @param known whether the network has this node */
public record Signer(Optional<PublicKey> nodeId, boolean known) {
}
