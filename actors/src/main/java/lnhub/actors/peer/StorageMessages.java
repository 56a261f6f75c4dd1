package lnhub.actors.peer;

import java.util.concurrent.CompletionStage;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.PeerStorage;
import lnhub.protocol.wire.PeerStorageRetrieval;

/** What a connection tells of peer storage (BOLT 1, "Peer storage"), on its own thread: nothing here may block. */
public interface StorageMessages {
    /** @return completes, and never fails, when the peer's channels may speak: its blob is to reach it before that */
    CompletionStage<Void> connected(PeerConnection peer, Features theirs);

    void received(PeerConnection peer, PeerStorage message);

    void received(PeerConnection peer, PeerStorageRetrieval message);

    void closed(PeerConnection peer);
}
