package lnhub.actors.tower;

import java.util.concurrent.CompletionStage;
import lnhub.actors.peer.PeerAddress;
import lnhub.actors.peer.PeerConnection;
import lnhub.actors.peer.Transport;
import lnhub.protocol.crypto.PrivateKey;

/** Connects as BOLT 8 says, through Tor where the settings ask for it, but with another key than the node's. */
@FunctionalInterface
public interface TowerDialler {
    CompletionStage<PeerConnection> dial(PrivateKey sessionKey, PeerAddress tower, Transport.Inbound inbound);
}
