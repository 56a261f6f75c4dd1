package lnhub.actors.peer;

import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.OnionMessage;

/** Whoever takes the onion messages of connections. Called by their actors: it must not block. */
public interface OnionMessages {
    /** After init. */
    void connected(PeerConnection connection, Features theirs);

    /** @return false if the peer sends more than it may, or has not offered the feature */
    boolean received(PeerConnection from, OnionMessage message);

    void closed(PeerConnection connection);
}
