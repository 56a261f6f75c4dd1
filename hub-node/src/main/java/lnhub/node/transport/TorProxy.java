package lnhub.node.transport;

import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import lnhub.actors.peer.Transport.Route;
import lnhub.protocol.wire.OnionNames;

/**
 * Which connections go through a SOCKS5 proxy. Every outgoing connection to the Lightning network gets its
 * {@link Destination} here, so that the system's resolver never sees a name that is the proxy's to resolve.
 *
 * @param socks     unresolved: it is looked up for each connection, as a container's name may come and go
 * @param onionOnly whether other hosts are dialled directly
 */
public record TorProxy(Optional<InetSocketAddress> socks, boolean onionOnly) {
    public static final TorProxy NONE = new TorProxy(Optional.empty(), true);

    public Route route(String host) {
        if (OnionNames.isOnion(host)) {
            return socks.isPresent() && OnionNames.isValid(host) ? Route.PROXY : Route.NONE;
        }
        return takesEverything() ? Route.PROXY : Route.DIRECT;
    }

    public boolean takesEverything() {
        return socks.isPresent() && !onionOnly;
    }

    /** Whether {@link #destination} asks the system's resolver. */
    boolean looksUp(String host) {
        return switch (route(host)) {
            case DIRECT -> isName(host);
            case PROXY -> isName(socks.orElseThrow().getHostString());
            case NONE -> false;
        };
    }

    /** Blocks while it {@link #looksUp} a name. */
    Destination destination(String host, int port) throws IOException {
        return switch (route(host)) {
            case DIRECT -> new Destination(resolved(host, port), Optional.empty());
            case PROXY -> new Destination(unresolved(host, port),
                    Optional.of(resolved(socks.orElseThrow().getHostString(), socks.orElseThrow().getPort())));
            case NONE -> throw new IOException(OnionNames.isValid(host)
                    ? "an onion address can only be dialled through Tor: set hub.tor.socks to its SOCKS port"
                    : "it is not a valid onion address of version 3: 56 letters and digits with a checksum");
        };
    }

    /** The reason of a failed connection, for an operator. */
    Throwable explained(String host, Throwable why) {
        return route(host) != Route.PROXY ? why : new IOException("through the proxy "
                + NetUtil.toSocketAddressString(socks.orElseThrow()) + " (hub.tor.socks): " + why.getMessage(), why);
    }

    private static InetSocketAddress resolved(String host, int port) throws UnknownHostException {
        InetSocketAddress address = new InetSocketAddress(host, port);
        if (address.isUnresolved()) {
            throw new UnknownHostException(host);
        }
        return address;
    }

    private static InetSocketAddress unresolved(String host, int port) throws UnknownHostException {
        if (!isName(host)) {
            return new InetSocketAddress(InetAddress.getByAddress(NetUtil.createByteArrayFromIpAddressString(host)),
                    port);
        }
        return InetSocketAddress.createUnresolved(
                OnionNames.isOnion(host) ? OnionNames.parse(host, port).host() : host, port);
    }

    private static boolean isName(String host) {
        return !NetUtil.isValidIpV4Address(host) && !NetUtil.isValidIpV6Address(host);
    }
}
