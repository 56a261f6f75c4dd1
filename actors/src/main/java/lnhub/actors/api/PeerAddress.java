package lnhub.actors.api;

import lnhub.protocol.crypto.PublicKey;

/** A node, and where to dial it. */
public record PeerAddress(PublicKey nodeId, String host, int port) {
}
