package lnhub.actors.peer;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import lnhub.actors.messages.PeerCommand.ReceivedError;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * Which channels hear of a peer's error. They do under no connection's credit, one error can mean all of them, and each
 * may answer it, or begin anew as over a new connection. An open one that is left out hears the last one from the
 * connection, while that lasts.
 */
final class ErrorsOfAPeer {
    /** As many as of new connections. */
    private static final int FOR_ONE = 30;
    /** For ListPeers, as many as lnd keeps. */
    private static final int KEPT = 10;

    /** Two for each channel that a peer may have. */
    private final Allowance forAll = new Allowance(2_000);
    private final Map<ChannelRef, Allowance> forEach = new HashMap<>();
    private final Deque<ReceivedError> latest = new ArrayDeque<>(0);

    void keep(ReceivedError error) {
        latest.add(error);
        if (latest.size() > KEPT) {
            latest.remove();
        }
    }

    /** The oldest first. */
    List<ReceivedError> latest() {
        return List.copyOf(latest);
    }

    /** @param named by the error: zeroes mean all (BOLT 1). @param channels all of the peer's, with their ids */
    List<ChannelRef> hearers(Bytes32 named, Map<ChannelRef, Bytes32> channels) {
        forEach.keySet().retainAll(channels.keySet());
        return channels.keySet().stream().filter(ref -> means(named, channels.get(ref))
                && forEach.computeIfAbsent(ref, _ -> new Allowance(FOR_ONE)).take() && forAll.take()).toList();
    }

    /** The same of those that are still known by a temporary id. */
    List<ChannelRef> hearersAmongNew(Bytes32 named, Map<Bytes32, ChannelRef> opening) {
        return opening.keySet().stream().filter(id -> means(named, id) && forAll.take()).map(opening::get).toList();
    }

    private static boolean means(Bytes32 named, Bytes32 id) {
        return named.equals(Bytes32.ZEROES) || named.equals(id);
    }
}
