package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.grpc.StatusRuntimeException;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.StreamSupport;
import lnhub.actors.gossip.GraphStore;
import lnhub.actors.node.NodeRegistry;
import lnhub.node.bitcoind.BitcoindRpc;
import lnhub.node.bitcoind.RealBitcoind;
import lnhub.node.command.Hub;
import lnhub.node.sandbox.chain.SignedNetwork;
import lnhub.node.sandbox.processes.HubProcess;
import lnhub.node.seed.Passphrase;
import lnhub.node.seed.SeedFile;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.GetInfoRequest;
import lnhub.ops.lnrpc.NetworkInfoRequest;
import lnhub.ops.lnrpc.NodeInfoRequest;
import lnhub.ops.lnrpc.QueryRoutesRequest;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.protocol.crypto.PublicKey;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * How long a hub takes to fetch a real graph from a peer, and to route by it after a restart. The property
 * {@code gossip.store} names the graph's file. The hub has one channel, to the graph's largest node.
 */
@Tag("benchmark")
@Timeout(3_600)
class GraphAtStartIT {
    private static final int RESTARTS = 3;
    private static final long CAPACITY_SAT = 10_000_000;
    private static final long AMOUNT_SAT = 10_000;
    private static final int BUSY_NODE_CHANNELS = 10;
    private static final Duration PATIENCE = Duration.ofMinutes(30);

    @TempDir
    private Path folder;

    @Test
    void onBothDatabases() throws Exception {
        try (RealBitcoind bitcoind = RealBitcoind.start();
                BitcoindRpc rpc = new BitcoindRpc(bitcoind.config());
                EmbeddedPostgres postgres = DurablePostgres.start(folder.resolve("postgres"));
                TestNetwork network = TestNetwork.on(bitcoind, folder)) {
            network.stop(network.start("peer"));
            SignedNetwork real = new SignedNetwork(Path.of(System.getProperty("gossip.store")),
                    SeedFile.read(network.folder("peer").resolve(SeedFile.NAME)).open(Passphrase.of(Optional.empty()))
                            .nodeKey());
            real.fund(rpc);
            try (HikariDataSource database = JournalConfig.dataSource(JournalConfig.h2(network.folder("peer")), 2)) {
                new GraphStore(database, new KryoCodec(NodeRegistry.create()), new TestPeer(1, () -> 0).nodeId())
                        .write(real.graph(), real.fundings());
            }
            HubNode peer = network.start("peer");
            measure("h2", "", network, peer, real.graph());
            measure("postgresql", DurablePostgres.journal(postgres), network, peer, real.graph());
        }
    }

    private void measure(String name, String journal, TestNetwork network, HubNode peer, Graph graph) throws Exception {
        Path config = network.configure(name, journal);
        HubNode first = network.start(config);
        network.fund(first, 1);
        long began = System.nanoTime();
        network.connect(first, peer.nodeId(), peer.lightningAddress());
        System.out.printf("%s: the first sync takes %.0f s%n", name, secondsUntil(began,
                () -> new Cli(first).ask("getinfo").path("synced_to_graph").asBoolean()));
        network.open(first, peer.nodeId(), CAPACITY_SAT, 0);
        network.mine(TestNetwork.DEPTH);
        network.awaitUsable(first, 1);
        network.stop(first);
        for (int restart = 0; restart < RESTARTS; restart++) {
            try (HubProcess hub = HubProcess.start(Hub.class, config, network.folder(name), List.of())) {
                restarted(name, hub.await(), network.folder(name), graph, peer.nodeId());
            }
        }
    }

    /** A route counts only once the last row is loaded, which is the node with the highest id. */
    private static void restarted(String name, NodeFile file, Path data, Graph graph, PublicKey peer)
            throws IOException {
        List<Node> nodes = StreamSupport.stream(graph.nodes().spliterator(), false).toList();
        Node neighbour = graph.node(peer).orElseThrow();
        Node payee = nodes.stream().filter(node -> node.channels().size() >= BUSY_NODE_CHANNELS
                && node.channels().stream().noneMatch(id -> neighbour.ids().get(id).isPresent())).findFirst()
                .orElseThrow();
        try (NodeClient client = NodeClient.of(file.grpc(), data)) {
            BooleanSupplier synced = () -> client.lightning().getInfo(GetInfoRequest.getDefaultInstance())
                    .getSyncedToGraph();
            synced.getAsBoolean();
            long answered = System.nanoTime();
            double loaded = secondsUntil(answered, () -> client.lightning().getNodeInfo(NodeInfoRequest.newBuilder()
                    .setPubKey(nodes.getLast().nodeId().toHex()).build()).getNode().getLastUpdate() > 0);
            double routed = secondsUntil(answered, () -> client.lightning().queryRoutes(QueryRoutesRequest.newBuilder()
                    .setPubKey(payee.nodeId().toHex()).setAmt(AMOUNT_SAT).build()).getRoutesCount() > 0);
            System.out.printf("%s: after the API answers, loaded in %.1f s, a route in %.1f s, synced in %.1f s%n",
                    name, loaded, routed, secondsUntil(answered, synced));
            assertThat(client.lightning().getNetworkInfo(NetworkInfoRequest.getDefaultInstance()).getNumChannels())
                    .isGreaterThanOrEqualTo(graph.channelCount());
        }
        Files.readAllLines(data.resolve("hub.log")).stream().filter(line -> line.contains("graph"))
                .forEach(System.out::println);
    }

    private static double secondsUntil(long sinceNanos, BooleanSupplier condition) {
        Await.until("the graph", PATIENCE, () -> {
            try {
                return condition.getAsBoolean();
            } catch (StatusRuntimeException notYet) {
                return false;
            }
        });
        return (System.nanoTime() - sinceNanos) / 1e9;
    }
}
