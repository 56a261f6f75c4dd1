package lnhub.actors.gossip;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/** Whether peers have told us of the network since the start. */
final class SyncProgress {
    private static final int NONE = -1;

    /** The most channels that a peer has listed in a synchronisation that was completed. */
    private int mostListed = NONE;
    /** Those who were being asked at that time, and still are: they may know more. */
    private final Set<GossipPeer> awaited = new HashSet<>();

    /** The peer has answered all that we have asked. After one that knows nothing, all others get their turn. */
    void completed(GossipPeer peer, Collection<GossipPeer> active, Collection<GossipPeer> queued) {
        if (peer.listed > mostListed) {
            mostListed = peer.listed;
            awaited.clear();
            awaited.addAll(active);
            if (peer.listed == 0) {
                awaited.addAll(queued);
            }
        }
    }

    /** The peer is not asked any more, for whatever reason. */
    void ended(GossipPeer peer) {
        awaited.remove(peer);
    }

    /** A peer that lists fewer than half of the channels that we know, such as a wallet, says nothing of the rest. */
    boolean isComplete(int knownChannels) {
        return mostListed != NONE && awaited.isEmpty() && 2L * mostListed >= knownChannels;
    }
}
