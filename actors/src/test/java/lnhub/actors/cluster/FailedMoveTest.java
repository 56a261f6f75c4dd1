package lnhub.actors.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Down;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.remote.testkit.Blackhole;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.Subscription;
import lnhub.actors.chain.Tip;
import lnhub.actors.channel.ChannelEntity;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.node.NodeActors;
import lnhub.actors.node.NodeSettings;
import lnhub.actors.payment.PaymentListener;
import lnhub.actors.payment.PaymentOrder;
import lnhub.actors.payment.Payments;
import lnhub.actors.rpc.FakeWallet;
import lnhub.actors.rpc.TestStates;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.ChannelDirectory;
import lnhub.persistence.tables.Ledger;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.TlvStream;
import lnhub.routing.forward.ForwardLimits;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A channel is let go for a move that comes to nothing. Its peer stays away, so nobody speaks to it: it has to come
 * back by itself, or nobody watches its funding.
 */
@Tag("proof")
@Timeout(120)
class FailedMoveTest extends ProcessesFixture {
    private static final ChannelRef REF = ChannelRef.with(TestStates.PEER.toArray(), TestStates.bytes32(1));
    private static final int SHARDS = 64;
    private static final String SHARD = String.valueOf(Integer.parseInt(REF.toHex().substring(60), 16) % SHARDS);
    /** On two processes, see ops/guide/cluster.md. Only then is the channel asked to stop. */
    private static final Duration GIVEN_UP_AFTER = Duration.ofSeconds(7);
    private static final Duration BACK_WITHIN = Duration.ofSeconds(30);
    private static final Duration PAID_WITHIN = Duration.ofSeconds(8);
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Config AKKA = WITH_LINKS.withFallback(ConfigFactory.parseString("""
            akka.loglevel = WARNING
            akka.persistence.journal.plugin = "akka.persistence.journal.inmem"
            akka.persistence.snapshot-store.plugin = "akka.persistence.no-snapshot-store"
            """));

    @TempDir
    private Path folder;
    private HikariDataSource database;
    private Duration tick = Duration.ofMillis(500);

    @BeforeEach
    void openTables() throws SQLException {
        database = JournalConfig.dataSource(JournalConfig.h2(folder), 4);
        Schema.migrate(database);
    }

    @AfterEach
    void closeTables() {
        database.close();
    }

    /** What is left of such a move at its worst: the shard has ended, and counts as being where it was. */
    @Test
    void aChannelWhoseShardWasLetGoForNobodyComesBack() throws Exception {
        ActorSystem<Void> system = undecided();
        NodeActors node = withChannel(system);
        CompletableFuture<Void> again = recovery(node);

        letGo(system, Entities.CHANNEL.name());

        assertThat(again).as("the channel is read from the journal again").succeedsWithin(BACK_WITHIN);
    }

    /** It waits for a peer to come back after a start. No channel has anything to tell it, and its client has left. */
    @Test
    void aPaymentWhoseShardWasLetGoForNobodyEnds() throws Exception {
        withChannel(undecided());
        systems.getFirst().terminate();
        systems.getFirst().getWhenTerminated().toCompletableFuture().join();
        ActorSystem<Void> system = undecided();
        NodeActors node = withChannel(system);
        PaymentOrder order = new PaymentOrder(TestStates.bytes32(3), REF.value(), TestStates.PEER, 1_000_000, 40,
                Optional.of(TestStates.bytes32(4)), Optional.empty(), List.of(), Optional.empty(),
                new PaymentOrder.Limits(100_000, 1_000, PAID_WITHIN.toMillis(), List.of()));
        node.payments().pay(order, (PaymentListener) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {PaymentListener.class}, (proxy, method, arguments) -> null)).run();
        TestClusters.await(() -> isListed(Ledger.State.OPEN) || isListed(Ledger.State.FAILED));

        letGo(system, Payments.KEY.name());

        long until = System.nanoTime() + BACK_WITHIN.toNanos();
        TestClusters.await(() -> isListed(Ledger.State.FAILED) || System.nanoTime() - until > 0);
        assertThat(isListed(Ledger.State.OPEN)).as("in flight, long after its time").isFalse();
    }

    /** Its process has ended right behind funding_signed, before the peer's entity had it, and its shard stays away. */
    @Test
    void aNewChannelThatIsStillAwayIsNotCalledUnknown() throws Exception {
        tick = Duration.ofMillis(2_500); // it is missed only after the 20 s that its peer's entity waits
        ActorSystem<Void> system = undecided();
        NodeActors node = started(system, system);
        TestProbe<ConnectionCommand> connection = TestProbe.create(system);
        node.entities().peer(TestStates.PEER).tell(new PeerCommand.Connected(connection.ref(), Features.EMPTY,
                new Command.PeerFeatures(true, true, true, true), new PeerCommand.Address("127.0.0.1", 9735), true));
        connection.expectMessageClass(ConnectionCommand.Attach.class, MINUTE);
        // Only now: a process that starts wakes all that are listed.
        record(system);
        Bytes32 id = TestStates.params(1).channelId();
        new ChannelDirectory(database).put(new ChannelDirectory.Listing(REF.toHex(), 1, id, TestStates.PEER,
                Optional.empty(), TestStates.CAPACITY_SAT, "AwaitingReady", false));

        node.entities().peer(TestStates.PEER).tell(new PeerCommand.Unrouted(connection.ref(),
                new ChannelReestablish(id, 1, 0, Bytes32.ZEROES, TestStates.PEER, TlvStream.EMPTY)));

        assertThat(connection.receiveMessage(MINUTE.plus(BACK_WITHIN))).as("for an error the peer closes it by force")
                .isNotInstanceOf(ConnectionCommand.Send.class);
    }

    private NodeSettings settings() {
        return new NodeSettings("hub", 0, List.of(), TestStates.bytes32(1), InvoiceNetwork.REGTEST,
                ChannelPolicy.DEFAULT, new RelayPolicy(0, 0, 40, 1, 1_000_000),
                new ForwardLimits(18, ForwardLimits.MAX_HTLC_CLTV), false, tick, Duration.ZERO, MINUTE, MINUTE,
                Clock.systemUTC());
    }

    private boolean isListed(Ledger.State state) throws SQLException {
        return !new Ledger(database, Ledger.Kind.PAYMENT)
                .page(new Ledger.Query(Set.of(state), 0, false, 0, Ledger.NEVER, 1)).isEmpty();
    }

    private static void letGo(ActorSystem<Void> system, String kind) throws ReflectiveOperationException {
        akka.cluster.sharding.ClusterSharding.get(system).shardRegion(kind)
                .tell(Class.forName("akka.cluster.sharding.ShardCoordinator$Internal$HandOff")
                        .getConstructor(String.class).newInstance(SHARD), akka.actor.ActorRef.noSender());
    }

    /** The shard is given back to where it was. Whether it has quite ended there by then is a matter of chance. */
    @Tag("proof")
    @Test
    void aChannelComesBackWhenTheProcessThatItWasToMoveToIsLost() throws Exception {
        ActorSystem<Void> stays = undecided();
        ActorSystem<Void> newcomer = undecided();
        while (thatStaysInstead(newcomer).isEmpty()) {
            newcomer = undecided();
        }
        loseAmidTheMove(stays, newcomer);
    }

    /** A process that has only one shard keeps it. */
    private static OptionalInt thatStaysInstead(ActorSystem<Void> newcomer) {
        int goes = Integer.parseInt(SHARD);
        return IntStream.range(0, SHARDS).filter(other -> other != goes && new Placement(
                List.of("its host", address(newcomer).toString()), List.of(Map.of(goes, "its host", other, "its host")))
                .moves().containsKey(goes)).findFirst();
    }

    private void loseAmidTheMove(ActorSystem<Void> stays, ActorSystem<Void> newcomer) throws Exception {
        NodeActors node = withChannel(stays);
        Bytes32 other = Bytes32.fromHex("%064x".formatted(thatStaysInstead(newcomer).orElseThrow()));
        node.entities().channel(new ChannelRef(other))
                .ask(ChannelCommand.Query::new, MINUTE).toCompletableFuture().join();
        started(newcomer, stays);
        Settled.in(newcomer).after(Duration.ofSeconds(3), () -> true);
        TestClusters.await(() -> Settled.in(stays).addresses().size() == 1);
        CompletableFuture<Void> again = recovery(node);

        link(stays, newcomer, Blackhole.getInstance());
        Settled.in(stays).after(Duration.ZERO, () -> true);
        stays.scheduler().scheduleOnce(GIVEN_UP_AFTER,
                () -> Cluster.get(stays).manager().tell(new Down(address(newcomer))), stays.executionContext());

        assertThat(again).as("the channel is read from the journal again").succeedsWithin(BACK_WITHIN);
    }

    private ActorSystem<Void> undecided() {
        return undecided(AKKA);
    }

    private NodeActors withChannel(ActorSystem<Void> system) throws Exception {
        record(system);
        NodeActors node = started(system, system);
        node.entities().channel(REF).tell(new ChannelCommand.Tick());
        TestClusters.await(() -> new ChannelDirectory(database).get(REF.toHex()).isPresent());
        return node;
    }

    private static CompletableFuture<Void> recovery(NodeActors node) {
        CompletableFuture<Void> again = new CompletableFuture<>();
        node.directory().stateChanges().listen(recovered -> again.complete(null));
        return again;
    }

    private NodeActors started(ActorSystem<Void> system, ActorSystem<Void> eldest) throws SQLException {
        Chain silent = (Chain) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> method.getReturnType() == Subscription.class
                        ? (Subscription) () -> { } : new CompletableFuture<>());
        ChainView view = new ChainView(new Tip(600, Bytes32.ZEROES), new FeeRates(new TreeMap<>(Map.of(6, 1_000)), 253),
                InstantSource.system(), Duration.ofHours(1));
        NodeActors actors = new NodeActors(system, settings(), TestStates.KEYS, TestStates.SIGNERS,
                TestStates.NODE_SIGNER,
                new NodeActors.Outside(silent, view, new FakeWallet(), null, database, new SecureRandom(),
                        ref -> false, blind -> { }, () -> false, (_, _) -> 0));
        join(system, address(eldest)).join();
        return actors;
    }

    private static void record(ActorSystem<Void> system) {
        TestProbe<Boolean> recorded = TestProbe.create(system);
        system.systemActorOf(new EventSourcedBehavior<Boolean, Event.Recorded, Boolean>(
                PersistenceId.ofUniqueId(ChannelEntity.persistenceId(REF))) {
            @Override
            public Boolean emptyState() {
                return false;
            }

            @Override
            public CommandHandler<Boolean, Event.Recorded, Boolean> commandHandler() {
                return (state, command) -> Effect().persist(new Event.Recorded(TestStates.normalEvents(1)))
                        .thenRun(after -> recorded.ref().tell(true)).thenStop();
            }

            @Override
            public EventHandler<Boolean, Event.Recorded> eventHandler() {
                return (state, event) -> true;
            }
        }, "writer", Props.empty()).tell(true);
        recorded.expectMessage(MINUTE, true);
    }
}
