package lnhub.actors.api;

import lnhub.protocol.crypto.PublicKey;

public record PeerEvent(PublicKey nodeId, boolean online) {
}
