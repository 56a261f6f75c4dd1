package lnhub.node.config;

import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import lnhub.actors.api.NodePortrait;
import lnhub.node.transport.TorProxy;
import lnhub.protocol.wire.OnionNames;

/** How peers are reached: the section hub.tor. No name is looked up while it is read. */
public record PeerConfig(TorProxy tor) {
    private static final Pattern ADDRESS =
            Pattern.compile("(?:\\[(?<ipv6>[0-9A-Fa-f:.]+)]|(?<host>[\\w.-]{1,255}))(?::(?<port>[0-9]{1,5}))?");
    private static final int SOCKS_PORT = 9050;

    static PeerConfig read(Settings hub) {
        return new PeerConfig(tor(hub.section("tor")));
    }

    /** The setting hub.announce-addresses. */
    static List<String> announced(Settings hub) {
        String name = "announce-addresses";
        List<String> addresses = hub.texts(name);
        try {
            new NodePortrait("", 0, addresses).descriptors();
        } catch (IllegalArgumentException wrong) {
            throw hub.wrong(name, "a list of addresses, but " + wrong.getMessage());
        }
        addresses.stream().map(address -> address.substring(0, address.lastIndexOf(':')))
                .filter(host -> OnionNames.isOnion(host) && !OnionNames.isValid(host))
                .forEach(host -> hub.misread(name, "without " + host + ", whose checksum does not fit"));
        return addresses;
    }

    private static TorProxy tor(Settings tor) {
        Optional<InetSocketAddress> socks = tor.parsed("socks", "empty or like 127.0.0.1:9050",
                text -> text.isEmpty() ? Optional.empty() : Optional.of(server(text, SOCKS_PORT)));
        return new TorProxy(socks, tor.flag("skip-proxy-for-clearnet-targets"));
    }

    private static InetSocketAddress server(String text, int usualPort) {
        InetSocketAddress address = address(text, usualPort);
        // A port alone, as Tor and lnd take it, would be read as an IPv4 address.
        if (OnionNames.isOnion(address.getHostString()) || address.getHostString().matches("[0-9]+")) {
            throw new IllegalArgumentException("not a server's address");
        }
        return address;
    }

    private static InetSocketAddress address(String text, int usualPort) {
        Matcher address = ADDRESS.matcher(text);
        if (!address.matches() || address.group("ipv6") != null && !NetUtil.isValidIpV6Address(address.group("ipv6"))) {
            throw new IllegalArgumentException("not host:port");
        }
        int port = address.group("port") == null ? usualPort : Integer.parseInt(address.group("port"));
        if (port == 0) {
            throw new IllegalArgumentException("port 0");
        }
        return InetSocketAddress.createUnresolved(address.group(address.group("host") == null ? "ipv6" : "host"), port);
    }
}
