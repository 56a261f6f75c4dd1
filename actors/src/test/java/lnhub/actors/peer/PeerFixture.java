package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import lnhub.actors.acceptor.Verdict;
import lnhub.actors.cluster.Failovers;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.rpc.FakeWallet;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.Features;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/** The entity of a peer in a cluster of one process. Its channel and its connection are probes. */
@Timeout(300)
abstract class PeerFixture {
    static final ChannelRef CHANNEL = new ChannelRef(Hashes.sha256(new byte[] {1}));
    static final Bytes32 CHANNEL_ID = Hashes.sha256(new byte[] {2});
    static final Duration SOON = Duration.ofSeconds(30);
    static final Bytes32 UNKNOWN = Hashes.sha256(new byte[] {3});
    static final PublicKey PEER = PrivateKey.wrap(CHANNEL_ID.toArray()).publicKey();

    private ActorSystem<Void> system;
    ActorTestKit kit;
    TestProbe<ChannelCommand> channel;
    TestProbe<ConnectionCommand> connection;
    TestProbe<PeerCommand.Address> dialled;
    TestProbe<ActorRef<PeerCommand>> passivated;
    volatile List<PeerCommand.Address> announced = List.of();
    volatile List<PeerCommand.Address> permanent = List.of();
    volatile boolean dialledAgain;
    volatile Function<PeerCommand.Address, CompletionStage<Void>> probe =
            _ -> CompletableFuture.failedStage(new ConnectException("nobody listens"));
    volatile int height;
    volatile Optional<PeerConnection> answer = Optional.empty();
    private final AtomicInteger connections = new AtomicInteger();
    /** How much later it is for the entity. */
    volatile Duration later = Duration.ZERO;
    private final InstantSource clock = () -> InstantSource.system().instant().plus(later);
    final NodeChannels channels = new NodeChannels(new RelayPolicy(0, 0, 40, 1, Long.MAX_VALUE));
    final Queue<PeerPresence> presence = new ConcurrentLinkedQueue<>();
    Duration awakeWithin = Duration.ZERO;
    volatile boolean allAwake = true;
    /** Of the operator's programs. */
    volatile CompletionStage<Verdict> verdict = CompletableFuture.completedStage(Verdict.ACCEPTED);
    private final FakeWallet wallet = new FakeWallet();
    volatile Supplier<CompletionStage<Bytes>> script = wallet::closingScript;
    private final Openings openings = new Openings((opener, message) -> verdict, () -> script.get(), channels,
            node -> false, clock, Long.MAX_VALUE);
    ZeroFeeOpenings zeroFee = new ZeroFeeOpenings(() -> false, () -> 0, () -> 0, wallet::balance);
    Failovers failovers;
    ActorRef<PeerCommand> peer;

    /** For a journal that is not in memory. */
    Config database() throws Exception {
        return ConfigFactory.empty();
    }

    /** The channel here is a probe: it never announces itself by itself. */
    @BeforeEach
    void start() throws Exception {
        system = TestClusters.ofOne(database());
        kit = ActorTestKit.create(system);
        failovers = new Failovers(system, clock);
        channel = kit.createTestProbe();
        connection = kit.createTestProbe();
        dialled = kit.createTestProbe();
        passivated = kit.createTestProbe();
        ClusterSharding.get(system).init(Entity.of(Entities.CHANNEL, entity ->
                Behaviors.receiveMessage(message -> {
                    channel.ref().tell(message);
                    return Behaviors.same();
                })));
        peer = spawn();
    }

    @AfterEach
    void stop() {
        ActorTestKit.shutdown(system);
    }

    ActorRef<PeerCommand> spawn() {
        return spawn(PEER);
    }

    ActorRef<PeerCommand> spawn(PublicKey nodeId) {
        Transport nowhere = new Transport() {
            @Override
            public CompletionStage<PeerConnection> dialAgain(PublicKey nodeId, String host, int port) {
                dialledAgain = true;
                return dial(nodeId, host, port);
            }

            @Override
            public CompletionStage<PeerConnection> dial(PublicKey nodeId, String host, int port) {
                dialled.ref().tell(new PeerCommand.Address(host, port));
                return answer.map(CompletableFuture::completedFuture)
                        .orElseGet(() -> CompletableFuture.failedFuture(new ConnectException("nobody listens")));
            }

            @Override
            public CompletionStage<Void> probe(PublicKey nodeId, String host, int port) {
                return probe.apply(new PeerCommand.Address(host, port));
            }

            @Override
            public Route route(String host) {
                return host.endsWith(".onion") ? Route.PROXY : Route.DIRECT;
            }

            @Override
            public InetSocketAddress listen(String host, int port) {
                throw new AssertionError("a peer does not listen");
            }

            @Override
            public void stopListening() {
            }

            @Override
            public void close() {
            }
        };
        return kit.spawn(PeerEntity.create(nodeId, new PeerServices(nowhere, wallet, node -> announced, this::random,
                openings, zeroFee, 8, 100, clock, awakeWithin, _ -> () -> allAwake, presence::add, channels::needsPeer,
                _ -> permanent, new HtlcDeadlines(ChannelPolicy.DEFAULT, () -> height)::isNear,
                failovers::isUnderWay),
                new Entities(ClusterSharding.get(system)), passivated.ref()::tell));
    }

    Bytes32 random() {
        return UNKNOWN;
    }

    void connected() {
        connected(connection);
    }

    void connected(TestProbe<ConnectionCommand> connection) {
        peer.tell(new PeerCommand.Connected(connection.ref(), Features.EMPTY,
                new Command.PeerFeatures(true, true, true, true),
                new PeerCommand.Address("127.0.0.1", 9735 + connections.incrementAndGet()), true));
    }

    void awaitChannels(int count) {
        TestProbe<PeerCommand.Status> status = kit.createTestProbe();
        status.awaitAssert(() -> {
            peer.tell(new PeerCommand.Query(status.ref()));
            assertThat(status.receiveMessage().channels()).isEqualTo(count);
            return null;
        });
    }
}
