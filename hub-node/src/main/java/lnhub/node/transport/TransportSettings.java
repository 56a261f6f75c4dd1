package lnhub.node.transport;

import java.time.Duration;

/**
 * The limits of the transport.
 *
 * @param handshakeTimeout for connecting, and again for the handshake
 * @param closeTimeout how long a peer may take to accept our last words
 * @param maxUnauthenticated incoming connections that have not finished the handshake, and as many that wait to be
 *     taken: after a restart thousands of peers are back at once, and who finds no place tries later and later
 * @param maxUnauthenticatedPerAddress of those, from one IPv4 address or one IPv6 /64 out there; one nearby, as of Tor
 *     or a load balancer, may have half of all
 * @param maxIncoming incoming connections in all
 * @param maxUnflushedBytes what a connection may hold for a peer that does not read
 * @param maxStrangersBytes what the connections of all peers without a channel may hold together, on the heap and
 *     beside it: frames that are not decoded, messages that wait, answers that are not read
 * @param ioThreads network threads
 */
public record TransportSettings(
        Duration handshakeTimeout,
        Duration closeTimeout,
        int maxUnauthenticated,
        int maxUnauthenticatedPerAddress,
        int maxIncoming,
        long maxUnflushedBytes,
        long maxStrangersBytes,
        int ioThreads) {

    public static final TransportSettings DEFAULT = new TransportSettings(
            Duration.ofSeconds(10),
            Duration.ofSeconds(5),
            3_072,
            16,
            10_000,
            32L * 1024 * 1024,
            Runtime.getRuntime().maxMemory() / 8,
            Runtime.getRuntime().availableProcessors());
}
