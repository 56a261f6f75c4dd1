package lnhub.load.drill;

import io.grpc.StatusRuntimeException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import lnhub.load.flood.HubUnderTest;
import lnhub.node.NodeFile;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.ops.hubrpc.MetricsRequest;
import lnhub.ops.lnrpc.GetInfoRequest;
import lnhub.ops.lnrpc.ListPeersRequest;
import lnhub.ops.lnrpc.Peer;

/**
 * Where peers are at one moment: by node id, the pid of a process. All channels of a peer have the same host. Of a
 * node with more than 100 channels not all hosts are known, since its metrics name no more.
 */
record Whereabouts(Map<String, Long> hosts, Map<String, Long> connections) {
    static final Whereabouts UNKNOWN = new Whereabouts(Map.of(), Map.of());
    /** Each process has it for the channels that it hosts. */
    private static final Pattern HOSTED = Pattern.compile("(?m)^hub_channel_active\\{.*peer=\"([0-9a-f]+)\"");

    /** Empty while a process does not answer. */
    static Optional<Whereabouts> ask(HubUnderTest hub) {
        LocalCluster cluster = hub.cluster().orElseThrow();
        Map<String, Long> hosts = new HashMap<>();
        Map<String, Long> connections = new HashMap<>();
        Map<InetSocketAddress, Long> pids = new HashMap<>();
        try {
            for (NodeFile process : cluster.running()) {
                pids.put(process.lightning(), process.pid());
                // Recovery asks this amid the action: a process's first answer takes it a quarter of a second.
                hub.client(process).lightning().getInfo(GetInfoRequest.getDefaultInstance());
                HOSTED.matcher(hub.client(process).hub().metrics(MetricsRequest.getDefaultInstance()).getText())
                        .results().forEach(peer -> hosts.put(peer.group(1), process.pid()));
            }
            Map<Integer, InetSocketAddress> led = cluster.led();
            for (Peer peer : hub.client().lightning().listPeers(ListPeersRequest.getDefaultInstance()).getPeersList()) {
                int port = Integer.parseInt(peer.getAddress().substring(peer.getAddress().lastIndexOf(':') + 1));
                // Only its host dials a peer with channels.
                (peer.getInbound() ? Optional.ofNullable(led.get(port)).map(pids::get)
                        : Optional.ofNullable(hosts.get(peer.getPubKey())))
                        .ifPresent(pid -> connections.put(peer.getPubKey(), pid));
            }
        } catch (StatusRuntimeException | NoSuchElementException notNow) {
            return Optional.empty();
        }
        return Optional.of(new Whereabouts(hosts, connections));
    }

    /** Whether its host or its connection is known to be one of these processes. */
    boolean isAt(String peer, Set<Long> pids) {
        return hosts.containsKey(peer) && pids.contains(hosts.get(peer))
                || connections.containsKey(peer) && pids.contains(connections.get(peer));
    }

    /**
     * Whether both are known to be on other processes, and its channels are not handed to one that has just started:
     * that is part of what happens. A move between the others is not, and counts as a disturbance.
     */
    boolean isElsewhere(String peer, Set<Long> touched, Whereabouts afterwards) {
        return connections.containsKey(peer) && !isAt(peer, touched) && isHostedElsewhere(peer, touched, afterwards);
    }

    /** The same of its host alone, wherever its connection is. */
    boolean isHostedElsewhere(String peer, Set<Long> touched, Whereabouts afterwards) {
        return hosts.containsKey(peer) && !touched.contains(hosts.get(peer))
                && hosts.containsValue(afterwards.hosts.getOrDefault(peer, hosts.get(peer)));
    }
}
