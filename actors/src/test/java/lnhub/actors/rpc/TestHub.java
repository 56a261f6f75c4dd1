package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import lnhub.actors.acceptor.Acceptors;
import lnhub.actors.backup.ChannelSeal;
import lnhub.actors.backup.SavedSplices;
import lnhub.actors.chain.ChainView;
import lnhub.actors.channel.ChannelEntity;
import lnhub.actors.channel.OnionKey;
import lnhub.actors.directory.AllMembers;
import lnhub.actors.directory.ClosingListeners;
import lnhub.actors.directory.DirectoryLog;
import lnhub.actors.directory.Tables;
import lnhub.actors.forward.ChannelRecords;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.funding.FundingAddresses;
import lnhub.actors.funding.FundingCalls;
import lnhub.actors.funding.PsbtCalls;
import lnhub.actors.gossip.AnnouncementFields;
import lnhub.actors.gossip.FundingOutputs;
import lnhub.actors.gossip.GraphView;
import lnhub.actors.gossip.PublishedGraph;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.node.NodeRegistry;
import lnhub.actors.peer.Connections;
import lnhub.actors.peer.TestConnection;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.NodeFacts;
import lnhub.actors.services.NodeFeeds;
import lnhub.actors.services.NodeFeeds;
import lnhub.actors.services.OwnAnnouncement;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.kryo.AkkaKryoSerializer;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.ChannelDirectory;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.Features;
import lnhub.routing.forward.RelayPolicy;

/** The API with everything around it that it needs: real tables on H2, probes in place of entities. */
public final class TestHub implements AutoCloseable {
    public static final Instant NOW = Instant.ofEpochSecond(1_700_000_000);
    /** When a channel records, since 1970. */
    public static final long RECORDED_MS = 5_000;
    public static final RelayPolicy DEFAULTS = new RelayPolicy(1_000, 100, 80, 1, Long.MAX_VALUE);

    /** What is written and read for the API, one after the other. */
    private final ExecutorService writing = Executors.newSingleThreadExecutor();
    public final ActorTestKit kit;
    public final TestProbe<PeerCommand> peer;
    public final TestProbe<ChannelCommand> channel;
    public final TestProbe<ChannelRef> woken;
    public final FakeChain chain = new FakeChain();
    public final FakeWallet wallet = new FakeWallet();
    public final ChainView view = new ChainView(FakeChain.tipAt(FakeChain.HEIGHT), FakeChain.RATES,
            InstantSource.system(), Duration.ofHours(1));
    public final AtomicLong nanos = new AtomicLong();
    public final NodeChannels channels = new NodeChannels(DEFAULTS, nanos::get);
    public final Connections connections = new Connections(anybody -> true);
    private final Map<PublicKey, ActorRef<PeerCommand>> peers = new ConcurrentHashMap<>();
    /** Entities of channels that are to be told apart from {@link #channel}. */
    public final Map<ChannelRef, ActorRef<ChannelCommand>> others = new ConcurrentHashMap<>();
    public final ClosingListeners closingListeners = new ClosingListeners();
    public final PublishedGraph graph = new PublishedGraph(new GraphView());
    public final FundingOutputs fundings = graph.view().fundings();
    public volatile boolean awake = true;
    public volatile Bytes keptBackup = Bytes.EMPTY;
    public final HikariDataSource database;
    public final OwnAnnouncement announcement;
    public final NodeFeeds feeds;
    public final Tables tables;
    public final ApiServices services;
    public final NodeQueries nodeQueries;
    public final PeerCalls peerCalls;
    public final ChannelQueries channelQueries;
    public final CloseCalls closeCalls;
    public final GraphQueries graphQueries;
    public final PolicyCalls policies;
    public final HistoryQueries history;
    public final InterceptorCalls interceptor;
    public final BlockQueries blocks;
    public final ChainNotifier chainEvents;
    public final BackupCalls backups;
    public final ProcessFigures figures;
    public final WalletQueries walletQueries;
    public final TransactionQueries transactionQueries;
    public final JointPayment jointPayment;
    public final FeeBumps bumps;
    public final PsbtCalls psbts;
    public final TransactionCalls transactions;
    public final FundingCalls fundingCalls;

    /** @param folder of the database; a second hub on the same folder is the node after a restart */
    public TestHub(Path folder) throws SQLException {
        this(folder, ActorTestKit.create(localSystem()), AllMembers::alone);
    }

    /** With the node's registry, which knows the cluster version. */
    private static ActorSystem<Void> localSystem() {
        return ActorSystem.create(Behaviors.empty(), "api", ActorSystemSetup.create(BootstrapSetup.create(
                ConfigFactory.parseString("akka.actor.provider = local, akka.log-dead-letters = off")
                        .withFallback(ConfigFactory.load())), AkkaKryoSerializer.setup(NodeRegistry.create())));
    }

    /** One of several processes, which share the database. */
    public TestHub(Path folder, ActorTestKit kit, BiFunction<NodeChannels, Connections, AllMembers> processes)
            throws SQLException {
        this.kit = kit;
        this.peer = kit.createTestProbe(PeerCommand.class);
        this.channel = kit.createTestProbe(ChannelCommand.class);
        this.woken = kit.createTestProbe(ChannelRef.class);
        database = JournalConfig.dataSource(JournalConfig.h2(folder), 4);
        Schema.migrate(database);
        tables = Tables.of(database, writing);
        tables.followPolicies(channels);
        feeds = NodeFeeds.start(kit.system(), new KryoCodec(NodeRegistry.create()), view, channels, closingListeners,
                tables.program().isThere());
        announcement = new OwnAnnouncement(new AnnouncementFields("hub", 0x3399ff, List.of()), feeds.announcements());
        NodeFacts facts = new NodeFacts(TestStates.NODE, "0.1", InvoiceNetwork.REGTEST, "regtest",
                Bytes32.fromHex("06226e46111a0b59caaf126043eb5bbf28c34f3a5e332a1fc7b2b73cf188910f"),
                List.of(TestStates.NODE + "@127.0.0.1:9735"), Features.of(Features.STATIC_REMOTEKEY),
                ChannelPolicy.DEFAULT, Clock.fixed(NOW, ZoneOffset.UTC));
        services = new ApiServices(kit.system(), facts, tables,
                new ApiServices.Channels(channels, processes.apply(channels, connections), closingListeners,
                        ref -> others.getOrDefault(ref, channel.ref()),
                        nodeId -> peers.getOrDefault(nodeId, peer.ref()), TestStates::signer, () -> awake,
                        Acceptors.start(kit.system(), ChannelPolicy.DEFAULT, wallet::scriptOf), new SavedSplices()),
                new ApiServices.ChainAccess(chain, view, wallet),
                graph.view(), announcement, feeds, false,
                new ChannelSeal(new KryoCodec(NodeRegistry.create()), TestStates.bytes32(6)), () -> keptBackup,
                TestStates.NODE_SIGNER,
                () -> CompletableFuture.completedFuture(null));
        FundingAddresses addresses = new FundingAddresses();
        nodeQueries = new NodeQueries(services);
        peerCalls = new PeerCalls(services);
        channelQueries = new ChannelQueries(services);
        closeCalls = new CloseCalls(services);
        graphQueries = new GraphQueries(services);
        policies = new PolicyCalls(services);
        history = new HistoryQueries(services);
        interceptor = new InterceptorCalls(services);
        blocks = new BlockQueries(services);
        chainEvents = new ChainNotifier(services);
        backups = new BackupCalls(services);
        figures = new ProcessFigures(services);
        walletQueries = new WalletQueries(services);
        transactionQueries = new TransactionQueries(services);
        bumps = new FeeBumps(services);
        psbts = new PsbtCalls(services);
        transactions = new TransactionCalls(services, addresses);
        jointPayment = new JointPayment(services, psbts, addresses);
        fundingCalls = new FundingCalls(services, psbts, addresses);
    }

    public ActorRef<DirectoryLog.Message> startLog() {
        ActorRef<DirectoryLog.Message> log = kit.system().systemActorOf(DirectoryLog.create(tables, chain, view,
                closingListeners, TestStates::signer, woken.ref()::tell, Duration.ofMillis(20),
                ClusterVersion.latest()), "directory-log", Props.empty());
        channels.stateChanges().listen(change -> log.tell(new DirectoryLog.StateChanged(change)));
        return log;
    }

    /** Until the log has written down what a channel was at this revision, the how manieth that was shown. */
    public void awaitLogged(int n, long revision) {
        woken.awaitAssert(() -> {
            assertThat(tables.directory().get(TestStates.ref(n).toHex()).map(ChannelDirectory.Listing::revision))
                    .hasValue(revision);
            return revision;
        });
    }

    /** The journal has a record of the channel with this number. */
    public void journal(int n, long revision) throws SQLException {
        try (Connection connection = database.getConnection(); PreparedStatement insert =
                connection.prepareStatement("""
                        INSERT INTO "event_journal" ("persistence_id", "sequence_number", "writer", "write_timestamp",
                            "adapter_manifest", "event_payload", "event_ser_id", "event_ser_manifest")
                        VALUES (?, ?, '', 0, '', X'00', 0, '')""")) {
            insert.setString(1, ChannelEntity.persistenceId(TestStates.ref(n)));
            insert.setLong(2, revision);
            insert.executeUpdate();
        }
    }

    /** What the channel's entity does after each event. */
    public ChannelState show(int n, ChannelState after) {
        return show(n, after, true);
    }

    public ChannelState show(int n, ChannelState after, boolean connected) {
        ChannelRef ref = TestStates.ref(n);
        Optional<ChannelState> before = channels.seen(ref).map(NodeChannels.Seen::state);
        long revision = nanos.incrementAndGet();
        channels.update(ref, after, connected, revision);
        channels.stateChanges().tell(ref, before, after, revision);
        return after;
    }

    /** From now on its entity says of itself what it has shown, in place of the probe. */
    public void answerAsShown(int n) {
        ChannelRef ref = TestStates.ref(n);
        others.put(ref, kit.spawn(Behaviors.receiveMessage(message -> {
            ((ChannelCommand.Query) message).replyTo().tell(
                    new ChannelCommand.Snapshot(channels.seen(ref).orElseThrow().state(), true));
            return Behaviors.same();
        })));
    }

    /** What the channel's entity does with each record, here one that a signature is the reason for. */
    public ChannelState record(int n, ChannelState before, Event event, Effect... effects) {
        return record(n, before, new Command.Sign(), event, effects);
    }

    public ChannelState record(int n, ChannelState before, Command cause, Event event, Effect... effects) {
        channels.records().tell(new ChannelRecords.Step(before, cause,
                new Decision.Recorded(Link.DOWN, List.of(event), List.of(effects)),
                new OnionKey(TestStates.NODE_SIGNER), RECORDED_MS));
        return show(n, before.apply(event));
    }

    /** What the peer's entity answers from now on, in place of the probe. @param used the connection that it knows */
    public void know(PublicKey nodeId, Optional<TestConnection> used) {
        PeerCommand.Status status = new PeerCommand.Status(used.isPresent(),
                used.map(connection -> PeerCommand.Address.of(connection.remote())),
                used.map(TestConnection::incoming).orElse(false), Optional.empty(), 3, 0);
        peers.put(nodeId, kit.spawn(Behaviors.receiveMessage(message -> {
            if (message instanceof PeerCommand.Locate locate) {
                locate.replyTo().tell(new PeerCommand.Located(status.address().stream().toList()));
            } else if (message instanceof PeerCommand.Query query) {
                query.replyTo().tell(status);
            } else if (message instanceof PeerCommand.Describe describe) {
                describe.replyTo().tell(new PeerCommand.Details(status, 0, List.of()));
            }
            return Behaviors.same();
        })));
    }

    /** As the API makes a call: a refusal that is thrown fails the stage. */
    public static CompletionStage<?> asked(Supplier<CompletionStage<?>> call) {
        return CompletableFuture.completedStage(null).thenCompose(_ -> call.get());
    }

    public static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    /** Until all is written that was to be by now. */
    public void awaitWritten() throws Exception {
        writing.submit(() -> { }).get();
    }

    @Override
    public void close() {
        kit.shutdownTestKit();
        writing.close();
        database.close();
    }

    /** What a call tells its channel; it succeeds only when that has answered. */
    public ChannelCommand orderOf(CompletionStage<?> call) throws Exception {
        ChannelCommand.Order order = channel.expectMessageClass(ChannelCommand.Order.class);
        assertThat(call).isNotDone();
        order.replyTo().tell(new ChannelCommand.Snapshot(ChannelState.NEW, false));
        get(call);
        return order.order();
    }
}
