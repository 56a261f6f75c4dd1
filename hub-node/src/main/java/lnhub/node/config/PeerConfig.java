package lnhub.node.config;

import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.actors.gossip.AnnouncementFields;
import lnhub.actors.peer.PeerAddress;
import lnhub.actors.peer.Transport.Route;
import lnhub.actors.tower.TowerSettings;
import lnhub.node.transport.DnsSeeds;
import lnhub.node.transport.TorProxy;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.wire.OnionNames;

/**
 * How peers are found and reached: the sections hub.peers, hub.tor and hub.watchtowers. No name is looked up
 * while they are read.
 *
 * @param seeds empty when none are asked
 * @param zeroConf those whose channels are used before their funding confirms
 */
public record PeerConfig(TorProxy tor, List<PeerAddress> permanent, Optional<DnsSeeds> seeds,
        Set<PublicKey> zeroConf, TowerSettings watchtowers) {
    private static final Pattern ADDRESS =
            Pattern.compile("(?:\\[(?<ipv6>[0-9A-Fa-f:.]+)]|(?<host>[\\w.-]{1,255}))(?::(?<port>[0-9]{1,5}))?");
    private static final Pattern DOMAIN = Pattern.compile("(?=.{1,240}$)[\\w-]{1,63}(\\.[\\w-]{1,63})+\\.?");
    private static final int SOCKS_PORT = 9050;
    private static final int LIGHTNING_PORT = 9735;
    /** Those that lnd asks. */
    private static final Map<String, List<String>> DEFAULT_SEEDS = Map.of(
            "mainnet", List.of("nodes.lightning.wiki", "lseed.bitcoinstats.com"),
            "testnet", List.of("test.nodes.lightning.wiki"),
            "testnet4", List.of("test4.nodes.lightning.wiki"),
            "signet", List.of("signet.nodes.lightning.wiki"));
    /** The name server of the default seeds. Tor resolves no SRV records, and cannot reach this machine's server. */
    private static final InetSocketAddress SERVER_THROUGH_TOR =
            InetSocketAddress.createUnresolved("soa.nodes.lightning.wiki", DnsSeeds.DNS_PORT);

    static PeerConfig read(Settings hub, String network) {
        TorProxy tor = tor(hub.section("tor"));
        Settings peers = hub.section("peers");
        return new PeerConfig(tor, nodes(peers, "permanent", LIGHTNING_PORT, tor),
                seeds(peers, network, tor),
                peers.texts("zero-conf").stream().map(text -> nodeId(peers, text)).collect(Collectors.toSet()),
                watchtowers(hub.section("watchtowers"), tor));
    }

    private static TowerSettings watchtowers(Settings section, TorProxy tor) {
        List<PeerAddress> towers = nodes(section, "towers", TowerSettings.DEFAULT_PORT, tor);
        towers.stream().filter(tower -> !Secp256k1.isValid(tower.nodeId())).findFirst().ifPresent(tower -> {
            throw section.wrong("towers", "without " + tower.nodeId() + ", which is not a point of the curve");
        });
        // lnd's towers refuse less than 1,000 sat/kw.
        return new TowerSettings(towers, (int) section.integer("max-updates", 1, 65_535),
                (int) section.integer("sweep-sat-per-vbyte", 4, 10_000) * 250,
                (int) section.integer("max-backlog", 1, 10_000_000), TowerSettings.TIMEOUT);
    }

    /** People paste a node's id with its address, too. */
    private static PublicKey nodeId(Settings peers, String text) {
        try {
            return PublicKey.fromHex(text.strip().split("@", 2)[0]);
        } catch (IllegalArgumentException wrong) {
            throw peers.wrong("zero-conf", "a list of node ids of 66 hex digits, unlike " + text);
        }
    }

    /** The setting hub.announce-addresses. */
    static List<String> announced(Settings hub) {
        String name = "announce-addresses";
        List<String> addresses = hub.texts(name);
        try {
            new AnnouncementFields("", 0, addresses).descriptors();
        } catch (IllegalArgumentException wrong) {
            throw hub.wrong(name, "a list of addresses, but " + wrong.getMessage());
        }
        addresses.stream().map(address -> address.substring(0, address.lastIndexOf(':')))
                .filter(host -> OnionNames.isOnion(host) && !OnionNames.isValid(host))
                .findFirst().ifPresent(host -> {
                    throw hub.wrong(name, "without " + host + ", whose checksum does not fit");
                });
        return addresses;
    }

    private static TorProxy tor(Settings tor) {
        Optional<InetSocketAddress> socks = tor.parsed("socks", "empty or like 127.0.0.1:9050",
                text -> text.isEmpty() ? Optional.empty() : Optional.of(server(text, SOCKS_PORT)));
        return new TorProxy(socks, tor.flag("skip-proxy-for-clearnet-targets"));
    }

    private static List<PeerAddress> nodes(Settings section, String name, int usualPort, TorProxy tor) {
        return section.texts(name).stream().map(text -> node(section, name, text, usualPort, tor)).toList();
    }

    private static PeerAddress node(Settings section, String name, String text, int usualPort, TorProxy tor) {
        PeerAddress peer;
        try {
            peer = peer(text.strip(), usualPort);
        } catch (IllegalArgumentException wrong) {
            throw section.wrong(name, "a list of \"pubkey@host:port\", unlike " + text);
        }
        if (tor.route(peer.host()) == Route.NONE) {
            throw section.wrong(name, "without " + peer.host() + (OnionNames.isValid(peer.host())
                    ? " while hub.tor.socks is empty" : ", which is not a valid onion address of version 3"));
        }
        return peer;
    }

    private static PeerAddress peer(String text, int usualPort) {
        String[] parts = text.split("@", 2);
        PublicKey nodeId = PublicKey.fromHex(parts[0]);
        InetSocketAddress address = address(parts.length == 2 ? parts[1] : "", usualPort);
        return new PeerAddress(nodeId, address.getHostString(), address.getPort());
    }

    private static Optional<DnsSeeds> seeds(Settings peers, String network, TorProxy tor) {
        List<String> own = peers.texts("dns-seeds");
        if (!own.stream().allMatch(DOMAIN.asMatchPredicate()) || own.stream().anyMatch(OnionNames::isOnion)) {
            throw peers.wrong("dns-seeds", "a list of domains, like seed.example.org");
        }
        Optional<InetSocketAddress> server = peers.parsed("dns-server", "empty or like 192.0.2.1:53",
                text -> text.isEmpty() ? Optional.empty() : Optional.of(server(text, DnsSeeds.DNS_PORT)));
        boolean isLocalTrial = own.stream().allMatch(domain -> domain.endsWith(".test"))
                && server.filter(address -> address.getHostString().equals("127.0.0.1")).isPresent();
        if (network.equals("regtest") && !own.isEmpty() && !isLocalTrial) {
            throw peers.wrong("dns-seeds", "empty on regtest, or under .test with hub.peers.dns-server at 127.0.0.1");
        }
        if (tor.takesEverything() && server.isEmpty()) {
            if (!own.isEmpty()) {
                throw peers.wrong("dns-server", "a name server that Tor reaches when hub.peers.dns-seeds are given");
            }
            server = Optional.of(SERVER_THROUGH_TOR);
        }
        List<String> usual = peers.flag("use-default-seeds") ? DEFAULT_SEEDS.getOrDefault(network, List.of())
                : List.of();
        List<String> domains = Stream.concat(own.stream(), usual.stream()).toList();
        return domains.isEmpty() ? Optional.empty() : Optional.of(new DnsSeeds(domains, server, tor));
    }

    /** @param usualPort 0 if the text must name one */
    static InetSocketAddress server(String text, int usualPort) {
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
