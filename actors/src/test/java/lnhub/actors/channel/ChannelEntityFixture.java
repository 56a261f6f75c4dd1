package lnhub.actors.channel;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import lnhub.actors.backup.SavedSplices;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.ChainWatcher;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.Publisher;
import lnhub.actors.chain.Tip;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.gossip.GossipCommand;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.rpc.FakeWallet;
import lnhub.actors.rpc.TestStates;
import lnhub.actors.tower.RevokedStates;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Receipt;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.Relay.Choice;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.signer.LocalNodeSigner;
import lnhub.protocol.tower.RevokedState;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** One channel's entity, recovered from a journal in memory, with probes for what is around it. */
public abstract class ChannelEntityFixture {
    public static final ChannelRef REF = TestStates.ref(1);
    /** What the chain's estimates say. */
    static final int FEERATE_PER_KW = 1_000;
    static final Duration OPEN_WITHIN = Duration.ofSeconds(1);
    static final Duration SOON = Duration.ofSeconds(10);
    static final NodeSeed SEED = NodeSeed.of(TestStates.bytes32(7).toBytes());

    private ActorSystem<Void> system;
    public ActorTestKit kit;
    public TestProbe<ChainWatcher.Message> chain;
    /** Told of each entity that asks to be ended and forgotten. */
    TestProbe<ActorRef<ChannelCommand>> passivated;
    /** What the entities of peers are told. */
    TestProbe<PeerCommand> peers;
    TestProbe<GossipCommand> gossip;
    Entities entities;
    public final LocalChannelEntities localEntities = new LocalChannelEntities();
    final NodeChannels directory = new NodeChannels(new RelayPolicy(0, 0, 40, 1, 1_000_000));
    public final ChainView view = new ChainView(new Tip(600, Bytes32.ZEROES),
            new FeeRates(new TreeMap<>(Map.of(6, FEERATE_PER_KW)), 253), InstantSource.system(), Duration.ofHours(1));
    Publisher publisher = new Publisher(null, null);
    /** How much later it is for the channel. */
    volatile Duration later = Duration.ZERO;
    /** By how much the wall clock is wrong. */
    volatile Duration ahead = Duration.ZERO;
    /** Run in the channel's thread whenever it asks for the time. */
    volatile Runnable readingTheClock = () -> { };
    /** Run when an incarnation begins, before it reads the journal. */
    volatile Runnable starting = () -> { };
    volatile Function<LocalChannelSigner, ChannelSigner> signing = ChannelSigner::of;
    final OnionKey onionKey = new OnionKey(new LocalNodeSigner(SEED.nodeKey()));
    /** Whose HTLCs the relay was last asked for. */
    volatile Optional<ChannelRef> relayedFrom = Optional.empty();
    /** For each state that is handed to the watchtower client, whether it was replayed. */
    final List<Boolean> handedToTowers = new CopyOnWriteArrayList<>();
    private final RevokedStates towers = new RevokedStates() {
        @Override
        public boolean areWanted() {
            return true;
        }

        @Override
        public void add(RevokedState state, boolean replayed) {
            handedToTowers.add(replayed);
        }
    };
    private final Relay relay = new Relay() {
        @Override
        public Relay from(ChannelRef incoming) {
            relayedFrom = Optional.of(incoming);
            return this;
        }

        @Override
        public Choice choose(Htlc.Received incoming, HopPayload.Forward payload, List<ChannelRef> refused,
                int blockHeight) {
            throw new AssertionError("nothing to forward");
        }
    };

    /** For a journal that is not in memory. */
    Config database() throws Exception {
        return ConfigFactory.empty();
    }

    ClusterVersion clusterVersion() {
        return ClusterVersion.latest();
    }

    @BeforeEach
    void startSystem() throws Exception {
        system = TestClusters.ofOne(database(), clusterVersion());
        kit = ActorTestKit.create(system);
        chain = kit.createTestProbe();
        passivated = kit.createTestProbe();
        peers = kit.createTestProbe();
        gossip = kit.createTestProbe();
        entities = new Entities(ClusterSharding.get(system));
        ClusterSharding.get(system).init(Entity.of(Entities.PEER, entity -> Behaviors.receiveMessage(message -> {
            peers.ref().tell(message);
            return Behaviors.same();
        })));
    }

    @AfterEach
    void stopSystem() {
        ActorTestKit.shutdown(system);
    }

    /** The channel, recovered from what an earlier process has recorded. */
    ActorRef<ChannelCommand> recovered(List<Event> events) {
        journal(events);
        return spawned(REF);
    }

    /** An open channel, recovered, whose transactions go to a chain that never answers. */
    ActorRef<ChannelCommand> openBesideASilentChain() {
        return besideASilentChain(TestStates.normalEvents(1));
    }

    ActorRef<ChannelCommand> besideASilentChain(List<Event> events) {
        Chain silent = (Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> new CompletableFuture<>());
        publisher = new Publisher(silent, null);
        return recovered(events);
    }

    /** A connection begins, and the peer answers the ping that the channel asks for. */
    static void connect(ActorRef<ChannelCommand> channel, TestProbe<ConnectionCommand> connection) {
        channel.tell(new ChannelCommand.PeerConnected(connection.ref(),
                new Command.PeerFeatures(true, true, true, true)));
        channel.tell(new ChannelCommand.PeerIsThere(connection.ref()));
        connection.expectMessage(Duration.ofMinutes(1), new ConnectionCommand.AskPeer(channel));
    }

    /** The watcher comes to where the next incarnation has begun to ask. */
    void watcherHearsOfTheStart() {
        List<ChainWatcher.Message> heard = chain.fishForMessage(Duration.ofMinutes(1), message ->
                message instanceof ChainWatcher.InTurn ? FishingOutcomes.complete()
                        : FishingOutcomes.continueAndIgnore());
        ((ChainWatcher.InTurn) heard.getLast()).action().run();
    }

    ActorRef<ChannelCommand> spawned(ChannelRef ref) {
        return kit.spawn(ChannelEntity.create(ref, services(), entities, passivated.ref()::tell));
    }

    /** A new channel that starts only when it has its order: one without would leave at its first look. */
    ActorRef<ChannelCommand> ordered(ChannelRef ref, TestProbe<ConnectionCommand> connection, ChannelCommand order) {
        CompletableFuture<Void> told = new CompletableFuture<>();
        starting = told::join;
        ActorRef<ChannelCommand> channel = spawned(ref);
        channel.tell(new ChannelCommand.PeerConnected(connection.ref(),
                new Command.PeerFeatures(true, true, true, true)));
        channel.tell(order);
        told.complete(null);
        return channel;
    }

    void journal(List<Event> events) {
        TestProbe<Boolean> written = kit.createTestProbe();
        ActorRef<Boolean> writer = kit.spawn(new EventSourcedBehavior<Boolean, Event.Recorded, Boolean>(
                PersistenceId.ofUniqueId(ChannelEntity.persistenceId(REF))) {
            @Override
            public Boolean emptyState() {
                return false;
            }

            @Override
            public CommandHandler<Boolean, Event.Recorded, Boolean> commandHandler() {
                return (state, command) -> Effect().persist(new Event.Recorded(events))
                        .thenRun(after -> written.ref().tell(after));
            }

            @Override
            public EventHandler<Boolean, Event.Recorded> eventHandler() {
                return (state, event) -> true;
            }
        });
        writer.tell(true);
        written.expectMessage(true);
        kit.stop(writer);
    }

    private LocalChannelSigner signer(ChannelRef ref) {
        starting.run();
        return new LocalChannelSigner(ChannelKeys.derive(SEED, ref.value().toBytes().slice(0, ChannelKeys.PATH_SIZE)));
    }

    private Instant now() {
        readingTheClock.run();
        return Instant.now().plus(later).plus(ahead);
    }

    private ChannelServices services() {
        Payees nobody = new Payees() {
            @Override
            public void resolve(ChannelRef channel, Receipt receipt) {
            }

            @Override
            public void deliver(ChannelRef from, Effect.Deliver delivery) {
            }

            @Override
            public void taken(Origin.Local payment, ChannelRef by) {
            }

            @Override
            public void refused(Origin.Local payment, ChannelRef by, Bytes failure) {
            }

            @Override
            public void settled(Origin.Local payment, ChannelRef by, Settlement outcome) {
            }
        };
        return new ChannelServices(
                new ChannelServices.Identity(new LocalNodeSigner(SEED.nodeKey()), TestStates.bytes32(8), onionKey,
                        ref -> signing.apply(signer(ref)), Optional.of(this::signer)),
                new ChannelServices.Settings(ChannelPolicy.DEFAULT, Duration.ofMillis(100), Duration.ZERO,
                        this::now, () -> Instant.EPOCH.plusNanos(System.nanoTime()).plus(later), OPEN_WITHIN),
                new ChannelServices.ChainAccess(view, chain.ref(), publisher, new FakeWallet()),
                new ChannelServices.Surroundings(relay, nobody, directory, localEntities,
                        gossip.ref(), forward -> { }),
                new ChannelServices.Tables(kit.<ForwardLog.Store>createTestProbe().ref(),
                        kit.<RevokedLog.Message>createTestProbe().ref(), ref -> false, new SavedSplices(),
                        towers));
    }
}
