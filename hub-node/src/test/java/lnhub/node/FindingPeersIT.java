package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.peer.PeerConnection;
import lnhub.actors.peer.Transport;
import lnhub.node.command.Hub;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.node.transport.LightningTransport;
import lnhub.node.transport.ResolvedNames;
import lnhub.node.transport.SeedServer;
import lnhub.node.transport.SocksServer;
import lnhub.node.transport.TransportSettings;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.ConnectPeerRequest;
import lnhub.ops.lnrpc.DisconnectPeerRequest;
import lnhub.ops.lnrpc.LightningAddress;
import lnhub.ops.lnrpc.ListPeersRequest;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whole nodes find their peers and keep them: by the settings, the API, a DNS seed and gossip, also through Tor. */
@Tag("ci")
@Timeout(600)
class FindingPeersIT {
    private final List<Listener> listeners = new ArrayList<>();
    @TempDir
    private Path folder;
    private TestNetwork network;
    private SocksServer socks;
    private SeedServer seed;

    /** A peer without channels that says init and never dials. */
    private final class Listener implements Transport.Inbound {
        private final AtomicInteger inits = new AtomicInteger();
        private final PublicKey nodeId;
        private final Transport transport;
        private final InetSocketAddress address;

        Listener() {
            SecureRandom random = new SecureRandom();
            byte[] entropy = new byte[32];
            random.nextBytes(entropy);
            PrivateKey key = NodeSeed.of(Bytes.wrap(entropy)).nodeKey();
            nodeId = key.publicKey();
            transport = new LightningTransport(key, this::greet, TransportSettings.DEFAULT, random);
            address = transport.listen("127.0.0.1", 0);
            listeners.add(this);
        }

        private Transport.Inbound greet(PeerConnection connection) {
            connection.send(new Init(TestPeer.FEATURES, List.of(), TlvStream.EMPTY));
            return this;
        }

        @Override
        public void message(Message message) {
            inits.addAndGet(message instanceof Init ? 1 : 0);
        }

        @Override
        public void malformed(MalformedMessage why) {
            throw new AssertionError(why);
        }

        @Override
        public void closed(String why) {
        }

        void awaitConnections(int count) {
            Await.until("connection " + count + " to " + nodeId, () -> inits.get() >= count);
        }
    }

    @BeforeEach
    void start() throws IOException {
        network = new TestNetwork(folder);
        socks = new SocksServer();
        seed = new SeedServer();
    }

    @AfterEach
    void stop() throws IOException {
        network.close();
        listeners.forEach(listener -> listener.transport.close());
        socks.close();
        seed.close();
    }

    private String onionsOnly() {
        return "tor { socks = \"127.0.0.1:%d\", skip-proxy-for-clearnet-targets = true }\n"
                .formatted(socks.address().getPort());
    }

    private String ownSeed() {
        return "peers { dns-seeds = [%s], dns-server = \"127.0.0.1:%d\" }\n".formatted(SeedServer.DOMAIN, seed.port());
    }

    private static void connect(NodeClient client, Listener peer, String host, boolean permanent) {
        client.lightning().connectPeer(ConnectPeerRequest.newBuilder().setPerm(permanent)
                .setAddr(LightningAddress.newBuilder().setPubkey(peer.nodeId.toHex()).setHost(host)).build());
    }

    private static void connect(NodeClient client, Listener peer, boolean permanent) {
        connect(client, peer, NodeFile.text(peer.address), permanent);
    }

    private static List<String> peers(NodeClient client) {
        return client.lightning().listPeers(ListPeersRequest.getDefaultInstance()).getPeersList().stream()
                .map(peer -> peer.getPubKey() + "@" + peer.getAddress()).toList();
    }

    @Test
    void peersAreFoundByTheSettingsAndASeedAndDialledThroughTor() throws Exception {
        Listener listed = new Listener();
        Listener seeded = new Listener();
        String onion = SocksServer.newOnion();
        socks.route(onion, listed.address.getPort());
        seed.add(seeded.nodeId, seeded.address);

        HubNode hub = network.start(network.configure("hub",
                onionsOnly() + ownSeed() + "peers.permanent = [\"%s@%s\"]".formatted(listed.nodeId, onion)));

        network.awaitConnected(hub, seeded.nodeId);
        network.awaitConnected(hub, listed.nodeId);
        try (NodeClient client = HubBetween.client(hub)) {
            assertThat(peers(client)).containsExactlyInAnyOrder(listed.nodeId + "@" + onion + ":9735",
                    seeded.nodeId + "@" + NodeFile.text(seeded.address));
        }
        listed.awaitConnections(1);
        socks.cut();
        listed.awaitConnections(2);
        assertThat(socks.requests()).containsOnly("name " + onion + ":9735");
        assertThat(ResolvedNames.contain(onion)).isFalse();
    }

    @Test
    @Tag("proof")
    void aPermanentPeerIsDialledAfterARestartUntilItIsDisconnected() throws Exception {
        Listener kept = new Listener();
        Listener once = new Listener();
        Listener dropped = new Listener();
        Listener behindTor = new Listener();
        String onion = SocksServer.newOnion();
        socks.route(onion, behindTor.address.getPort());
        HubNode hub = network.start("hub");
        try (NodeClient client = HubBetween.client(hub)) {
            connect(client, kept, true);
            connect(client, once, false);
            connect(client, dropped, true);
            client.lightning().disconnectPeer(
                    DisconnectPeerRequest.newBuilder().setPubKey(dropped.nodeId.toHex()).build());
            assertThatThrownBy(() -> connect(client, behindTor, onion, true))
                    .hasMessageContainingAll("set hub.tor.socks", "it is a permanent peer");
        }
        network.stop(hub);

        hub = network.start(network.configure("hub", onionsOnly()));

        network.awaitConnected(hub, kept.nodeId);
        network.awaitConnected(hub, behindTor.nodeId);
        try (NodeClient client = HubBetween.client(hub)) {
            assertThat(peers(client)).hasSize(2);
        }
    }

    @Test
    @Tag("proof")
    void aPeerIsDialledAtTheOnionAddressThatItAnnounces() throws Exception {
        String onion = SocksServer.newOnion();
        HubNode hub = network.start(network.configure("hub", onionsOnly()));
        HubNode hidden = network.start(network.configure("hidden",
                "announce-addresses = [\"%s.:9736\"]".formatted(onion.toUpperCase(Locale.ROOT))));
        network.fund(hidden, 1);
        network.connect(hidden, hub.nodeId(), hub.lightningAddress());
        network.open(hidden, hub.nodeId(), 1_000_000, 0);
        network.mine(TestNetwork.DEPTH);
        network.awaitUsable(hub, 1);
        Await.until("its announcement", () -> !Await.get(hub.assembly().actors().entities().peer(hidden.nodeId())
                .ask(PeerCommand.Locate::new, Await.LIMIT)).addresses().isEmpty());

        network.stop(hidden);

        Await.until("a dial", () -> !socks.requests().isEmpty());
        assertThat(socks.requests()).containsOnly("name " + onion + ":9736");
    }

    @Test
    @Tag("proof")
    @Tag("cluster")
    void permanentPeersOutliveTheProcessThatHadThem() throws Exception {
        try (LocalCluster cluster = LocalCluster.start(Hub.class, 2, folder, new LocalCluster.Settings(
                network.chainSettings(), LocalCluster.Settings.PATIENT, NodeProcess.SMALL), Optional.empty())) {
            NodeFile survivor = cluster.running().getLast();
            try (NodeClient client = cluster.running().getFirst().client()) {
                for (int i = 0; i < 8; i++) {
                    connect(client, new Listener(), true);
                }
            }

            cluster.kill(0);

            try (NodeClient client = survivor.client()) {
                List<String> back = Await.value("all peers to be back", () -> {
                    try {
                        return Optional.of(peers(client)).filter(peers -> peers.size() >= listeners.size());
                    } catch (StatusRuntimeException takingOver) {
                        return Optional.empty();
                    }
                });
                assertThat(back).hasSameElementsAs(listeners.stream()
                        .map(listener -> listener.nodeId + "@" + NodeFile.text(listener.address)).toList());
            }
        }
    }
}
