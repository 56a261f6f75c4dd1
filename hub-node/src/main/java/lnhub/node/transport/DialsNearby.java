package lnhub.node.transport;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * How many handshakes may be under way to one port of this machine or its network. Any stranger can announce that of
 * bitcoind, which ends when it has no file descriptors left. Addresses out there are not counted: a peer that is far
 * away takes long enough to refuse a handshake that strangers who announce its address could keep its places filled.
 */
final class DialsNearby {
    private static final int MAX_TO_ONE_PORT = 16;

    private final Map<InetSocketAddress, Integer> underWay = new HashMap<>();

    /** @param dialled the place is kept until this is complete */
    synchronized boolean admits(InetSocketAddress address, CompletionStage<?> dialled) {
        InetAddress host = address.getAddress();
        // This machine has millions of addresses.
        boolean here = host.isLoopbackAddress() || host.isAnyLocalAddress();
        if (!here && !AdmissionLimit.isNearby(host)) {
            return true;
        }
        InetSocketAddress port = here ? new InetSocketAddress(address.getPort()) : address;
        if (underWay.getOrDefault(port, 0) >= MAX_TO_ONE_PORT) {
            return false;
        }
        underWay.merge(port, 1, Integer::sum);
        dialled.whenComplete((connection, failure) -> release(port));
        return true;
    }

    private synchronized void release(InetSocketAddress port) {
        underWay.computeIfPresent(port, (same, count) -> count == 1 ? null : count - 1);
    }
}
