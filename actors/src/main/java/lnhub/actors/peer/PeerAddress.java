package lnhub.actors.peer;

import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.wire.HostNames;

/** A node, and where to dial it. */
public record PeerAddress(PublicKey nodeId, String host, int port) {
    public PeerAddress {
        host = HostNames.canonical(host);
    }
}
