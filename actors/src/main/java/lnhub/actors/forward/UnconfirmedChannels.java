package lnhub.actors.forward;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ChannelRef;

/** Channels that wait for their funding, counted by peer: each open_channel of a stranger asks. For all threads. */
final class UnconfirmedChannels {
    private final Map<ChannelRef, PublicKey> peers = new ConcurrentHashMap<>();
    private final Map<PublicKey, Integer> counts = new ConcurrentHashMap<>();

    void add(ChannelRef ref, PublicKey peer) {
        if (peers.putIfAbsent(ref, peer) == null) {
            count(peer, 1);
        }
    }

    void remove(ChannelRef ref) {
        PublicKey peer = peers.remove(ref);
        if (peer != null) {
            count(peer, -1);
        }
    }

    int size() {
        return peers.size();
    }

    int with(PublicKey peer) {
        return counts.getOrDefault(peer, 0);
    }

    private void count(PublicKey peer, int more) {
        counts.merge(peer, more, (before, added) -> before + added == 0 ? null : before + added);
    }
}
