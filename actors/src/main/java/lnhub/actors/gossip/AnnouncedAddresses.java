package lnhub.actors.gossip;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.NodeAddress;
import lnhub.protocol.wire.OnionNames;

/** Addresses, "host:port", as descriptors of a node_announcement (BOLT 7). */
final class AnnouncedAddresses {
    private AnnouncedAddresses() {
    }

    /** In ascending order of their type, as BOLT 7 wants. @throws IllegalArgumentException naming the wrong one */
    static Bytes encode(List<String> addresses) {
        List<NodeAddress> parsed = new ArrayList<>();
        addresses.forEach(text -> parsed.add(parse(text)));
        parsed.sort(Comparator.comparingInt(AnnouncedAddresses::type));
        return NodeAddress.encode(parsed);
    }

    private static NodeAddress parse(String text) {
        int colon = text.lastIndexOf(':');
        try {
            int port = Integer.parseInt(text.substring(colon + 1));
            String host = text.substring(0, colon).replace("[", "").replace("]", "");
            if (port < 1 || port > 65_535) {
                throw new IllegalArgumentException("port " + port);
            }
            return address(host, port);
        } catch (RuntimeException wrong) {
            throw new IllegalArgumentException("the announced address \"" + text + "\" is not like 192.0.2.1:9735,"
                    + " [2001:db8::1]:9735, name.example:9735 or (56 letters).onion:9735", wrong);
        }
    }

    private static NodeAddress address(String host, int port) {
        if (OnionNames.isOnion(host)) {
            return OnionNames.parse(host, port);
        }
        if (host.contains(":") || host.matches("[0-9.]+")) {
            byte[] raw = InetAddress.ofLiteral(host).getAddress();
            return raw.length == 4 ? new NodeAddress.IPv4(Bytes.wrap(raw), port)
                    : new NodeAddress.IPv6(Bytes.wrap(raw), port);
        }
        return new NodeAddress.Dns(host, port);
    }

    private static int type(NodeAddress address) {
        return switch (address) {
            case NodeAddress.IPv4 a -> 1;
            case NodeAddress.IPv6 a -> 2;
            case NodeAddress.TorV3 a -> 4;
            case NodeAddress.Dns a -> 5;
        };
    }
}
