package lnhub.node.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.dns.DefaultDnsRecordDecoder;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import lnhub.actors.peer.PeerAddress;
import lnhub.actors.peer.discovery.PeerBootstrap;
import lnhub.protocol.crypto.PublicKey;
import org.bitcoinj.base.Bech32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the DNS seeds of BOLT 10 for nodes: SRV records give their ids and ports, and their virtual host names the
 * addresses.
 *
 * @param domains the seeds' root domains
 * @param server  the name server to ask; empty: those of this machine
 */
public record DnsSeeds(List<String> domains, Optional<InetSocketAddress> server, TorProxy tor)
        implements PeerBootstrap.Seeds {
    public static final int DNS_PORT = 53;
    private static final Path RESOLV_CONF = Path.of("/etc/resolv.conf");
    private static final Logger LOG = LoggerFactory.getLogger(DnsSeeds.class);

    /** An SRV record (RFC 2782). */
    private record Service(int port, String target) {
        static Service read(ByteBuf data) {
            data.skipBytes(2 * Short.BYTES); // priority and weight
            return new Service(data.readUnsignedShort(), DefaultDnsRecordDecoder.decodeName(data));
        }
    }

    /** From one of the seeds, chosen at random among those that name any. */
    @Override
    public CompletionStage<List<PeerAddress>> sample() {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return fromAnySeed();
            } catch (IOException none) {
                throw new CompletionException(none);
            }
        }, Thread.ofPlatform().daemon().name("dns-seeds")::start);
    }

    private List<PeerAddress> fromAnySeed() throws IOException {
        List<String> failures = new ArrayList<>();
        List<InetSocketAddress> servers = server.isPresent() ? List.of(server.get()) : nameServers(RESOLV_CONF);
        for (String domain : shuffled(domains)) {
            for (InetSocketAddress each : servers) {
                try (DnsClient client = new DnsClient(tor.destination(each.getHostString(), each.getPort()))) {
                    return nodes(client, domain);
                } catch (IOException failed) {
                    failures.add(domain + " at " + NetUtil.toSocketAddressString(each) + ": " + failed.getMessage());
                }
            }
        }
        throw new IOException(String.join("; ", failures));
    }

    private static List<PeerAddress> nodes(DnsClient client, String domain) throws IOException {
        List<Service> services = client.ask("_nodes._tcp." + domain, DnsRecordType.SRV, Service::read);
        List<PeerAddress> nodes = shuffled(services).stream().limit(PeerBootstrap.MAX_DIALS)
                .flatMap(service -> node(client, service).stream()).toList();
        if (nodes.isEmpty()) {
            throw new IOException("it names no node with an address");
        }
        return nodes;
    }

    private static Optional<PeerAddress> node(DnsClient client, Service service) {
        try {
            PublicKey nodeId = nodeId(service.target());
            List<String> hosts = client.ask(service.target(), DnsRecordType.A, DnsSeeds::host);
            if (hosts.isEmpty()) {
                hosts = client.ask(service.target(), DnsRecordType.AAAA, DnsSeeds::host);
            }
            return hosts.stream().findFirst().map(host -> new PeerAddress(nodeId, host, service.port()));
        } catch (IOException | IllegalArgumentException unusable) {
            LOG.debug("a node that a DNS seed names is left out: {}", unusable.toString());
            return Optional.empty();
        }
    }

    /** The first label of a virtual host name is the node's id in bech32 (BOLT 10, "Reply Construction"). */
    private static PublicKey nodeId(String virtualHost) {
        String label = virtualHost.split("\\.", 2)[0].toLowerCase(Locale.ROOT);
        return PublicKey.wrap(Bech32.decodeBytes(label, "ln", Bech32.Encoding.BECH32));
    }

    private static String host(ByteBuf address) {
        return NetUtil.bytesToIpAddress(ByteBufUtil.getBytes(address));
    }

    static List<InetSocketAddress> nameServers(Path resolvConf) throws IOException {
        List<String> lines = Files.isReadable(resolvConf) ? Files.readAllLines(resolvConf) : List.of();
        List<InetSocketAddress> servers = lines.stream().map(line -> line.strip().split("\\s+"))
                .filter(words -> words.length > 1 && words[0].equals("nameserver"))
                .map(words -> InetSocketAddress.createUnresolved(words[1], DNS_PORT)).toList();
        if (servers.isEmpty()) {
            throw new IOException(resolvConf + " has no name server: set hub.peers.dns-server");
        }
        return servers;
    }

    private static <T> List<T> shuffled(List<T> list) {
        List<T> copy = new ArrayList<>(list);
        Collections.shuffle(copy);
        return copy;
    }
}
