package lnhub.node.transport;

import static lnhub.node.transport.RecordingPeer.next;
import static lnhub.node.transport.RecordingPeer.secret;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import com.typesafe.config.ConfigFactory;
import java.lang.ref.WeakReference;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Subscription;
import lnhub.actors.chain.Tip;
import lnhub.actors.chain.Unspent;
import lnhub.actors.gossip.AnnouncementFields;
import lnhub.actors.gossip.GossipActor;
import lnhub.actors.gossip.GossipCommand;
import lnhub.actors.gossip.GossipLimits;
import lnhub.actors.gossip.GossipServices;
import lnhub.actors.gossip.GraphView;
import lnhub.actors.messages.Entities;
import lnhub.actors.peer.ConnectionActor;
import lnhub.actors.peer.ConnectionServices;
import lnhub.actors.peer.Connections;
import lnhub.actors.peer.InitMessages;
import lnhub.actors.peer.Intake;
import lnhub.actors.peer.PeerConnection;
import lnhub.actors.peer.Transport;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.signer.LocalNodeSigner;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.TlvStream;
import lnhub.routing.forward.RelayPolicy;
import lnhub.routing.gossip.FundingOutput;
import lnhub.routing.gossip.GossipRules;
import lnhub.routing.gossip.LocalGossip;
import lnhub.routing.graph.Channel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Each stranger tells one piece of true gossip, and leaves. Who has told it is remembered of 200,000 messages: his
 * connection takes 9 KB also when it has ended, and must not be kept by that.
 */
@Tag("proof")
@Timeout(300)
class GoneGossipersTest {
    private static final int STRANGERS = 30;
    private static final long DUST_SAT = 330;
    private static final long NOW = 1_800_000_000;
    private static final Bytes32 CHAIN = Bytes32.ZEROES;
    private static final Duration SOON = Duration.ofSeconds(20);
    private static final PrivateKey ONE = secret(3);
    private static final PrivateKey OTHER = secret(4);

    private final ActorTestKit kit = ActorTestKit.create(ConfigFactory.parseString("""
            akka.actor.provider = cluster
            akka.coordinated-shutdown.run-by-actor-system-terminate = off
            akka.actor.testkit.typed { default-timeout = 60 s, system-shutdown-default = 60 s }
            akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
            """));
    private final TestProbe<Void> probe = kit.createTestProbe();
    private final GraphView graph = new GraphView();
    private final ActorRef<GossipCommand> gossip =
            kit.spawn(GossipActor.create(new GossipServices(new LocalNodeSigner(secret(2)),
            GossipRules.standard(CHAIN, secret(2).publicKey()), Features.EMPTY,
            () -> new AnnouncementFields("", 0, List.of()), chainOfDust(),
            Clock.fixed(Instant.ofEpochSecond(NOW), ZoneOffset.UTC),
            GossipLimits.standard().with(Duration.ofMillis(100), Duration.ofMinutes(10)), Runnable::run, graph,
            id -> id, () -> false)));
    private final Connections connections = new Connections(anybody -> false);
    private final AtomicLong numbers = new AtomicLong();
    private final BlockingQueue<PeerConnection> opened = new LinkedBlockingQueue<>();
    private final LightningTransport hub =
            new LightningTransport(secret(2), this::accept, TransportSettings.DEFAULT, new SecureRandom());

    @AfterEach
    void close() {
        hub.close();
        kit.shutdownTestKit();
    }

    @Test
    void leaveNoConnectionBehind() throws Exception {
        Cluster cluster = Cluster.get(kit.system());
        cluster.manager().tell(Join.create(cluster.selfMember().address()));
        ClusterSharding.get(kit.system()).init(Entity.of(Entities.PEER, entity -> Behaviors.ignore()));
        InetSocketAddress address = hub.listen("127.0.0.1", 0);
        List<WeakReference<PeerConnection>> gone = new ArrayList<>();
        for (int i = 1; i <= STRANGERS; i++) {
            gone.add(comesAndGoes(address, i));
        }
        probe.awaitAssert(SOON, () -> assertThat(connections.isEmpty()).isTrue());

        probe.awaitAssert(SOON, Duration.ofSeconds(2), () -> {
            System.gc();
            return assertThat(gone.stream().filter(connection -> connection.get() != null).count())
                    .as("connections that are kept").isZero();
        });
    }

    /** As the node does it: the reference to such an actor keeps what that was made from. */
    private Transport.Inbound accept(PeerConnection connection) {
        ConnectionServices services = new ConnectionServices(InitMessages.OURS, CHAIN, gossip, Duration.ofHours(1),
                connections, (peer, introduce) -> () -> { });
        opened.add(connection);
        return new Intake(connection, connections, kit.system().systemActorOf(
                ConnectionActor.create(connection, services, new Entities(ClusterSharding.get(kit.system()))),
                "connection-" + numbers.incrementAndGet(), Props.empty()));
    }

    private WeakReference<PeerConnection> comesAndGoes(InetSocketAddress address, int number) throws Exception {
        ShortChannelId id = ShortChannelId.of(100, 1, number);
        try (RawPeer peer = new RawPeer(address)) {
            peer.send(peer.actThree(secret(10 + number), secret(2).publicKey()));
            peer.send(peer.frame(new Init(InitMessages.OURS, List.of(), TlvStream.EMPTY)));
            peer.send(peer.frame(announcement(id)));
            peer.send(peer.frame(LocalGossip.channelUpdate(CHAIN, id, new LocalNodeSigner(ONE), OTHER.publicKey(),
                    new RelayPolicy(0, 0, 80, 1, 1_000), true, true, NOW)));
            probe.awaitAssert(SOON, Duration.ofMillis(5), () ->
                    assertThat(graph.graph().channel(id).filter(Channel::hasUpdate)).isPresent());
            return new WeakReference<>(next(opened));
        }
    }

    private static ChannelAnnouncement announcement(ShortChannelId id) {
        ChannelAnnouncement unsigned = LocalGossip.unsigned(CHAIN, id, Features.EMPTY, ONE.publicKey(),
                OTHER.publicKey(), ONE.publicKey(), OTHER.publicKey());
        return LocalGossip.assemble(unsigned, ONE.publicKey(),
                LocalGossip.sign(unsigned, Bytes32.ZEROES, new LocalNodeSigner(ONE), ONE),
                LocalGossip.sign(unsigned, Bytes32.ZEROES, new LocalNodeSigner(OTHER), OTHER));
    }

    private static Chain chainOfDust() {
        return (Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "tip" -> CompletableFuture.completedStage(new Tip(200, Bytes32.ZEROES));
                    case "subscribe" -> (Subscription) () -> { };
                    case "unspentOutput" -> CompletableFuture.completedStage(Optional.of(new Unspent(
                            new OutPoint(Bytes32.ZEROES, ((ShortChannelId) arguments[0]).outputIndex()), DUST_SAT,
                            FundingOutput.script(ONE.publicKey(), OTHER.publicKey()), 100, 100)));
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }
}
