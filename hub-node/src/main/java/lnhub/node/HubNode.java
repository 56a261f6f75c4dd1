package lnhub.node;

import akka.Done;
import akka.actor.ActorSystem;
import akka.actor.BootstrapSetup;
import akka.actor.CoordinatedShutdown;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.Cluster;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.Wallet;
import lnhub.actors.cluster.Settled;
import lnhub.actors.cluster.Survivors;
import lnhub.actors.node.NodeRegistry;
import lnhub.actors.node.NodeSettings;
import lnhub.actors.node.Rehearsal;
import lnhub.actors.peer.Transport;
import lnhub.actors.rpc.BackupCalls;
import lnhub.actors.services.ApiServices;
import lnhub.actors.tower.TowerCalls;
import lnhub.actors.wallet.SharedWallet;
import lnhub.node.bitcoind.BitcoindChain;
import lnhub.node.bitcoind.BitcoindStartup;
import lnhub.node.bitcoind.LastFeeRates;
import lnhub.node.config.LogLevels;
import lnhub.node.config.Networks;
import lnhub.node.config.NodeConfig;
import lnhub.node.membership.ChainLag;
import lnhub.node.membership.ClusterTransport;
import lnhub.node.membership.DatabaseEpoch;
import lnhub.node.membership.Membership;
import lnhub.node.membership.OlderDatabaseOnce;
import lnhub.node.membership.VersionWatch;
import lnhub.node.transport.Knock;
import lnhub.node.transport.LightningTransport;
import lnhub.node.transport.TransportSettings;
import lnhub.ops.access.DataFiles;
import lnhub.ops.access.ServerAccess;
import lnhub.ops.access.ServerNames;
import lnhub.ops.api.ApiServer;
import lnhub.ops.api.ProcessControl;
import lnhub.ops.page.DatabaseCheck;
import lnhub.ops.rest.HealthServer;
import lnhub.persistence.journal.JournalTrial;
import lnhub.persistence.kryo.AkkaKryoSerializer;
import lnhub.persistence.tables.Compaction;
import lnhub.persistence.tables.DurabilityMonitor;
import lnhub.persistence.tables.Identity;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Release;
import lnhub.persistence.tables.SameLogin;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.HubKeys;
import lnhub.protocol.signer.LocalNodeSigner;
import lnhub.protocol.signer.NodeSigner;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One running node: files, database, chain, sockets, and the actors between them. */
public final class HubNode implements RunningNode {
    private static final Logger LOG = LoggerFactory.getLogger(HubNode.class);
    private static final Duration DATABASE_WITHIN = Duration.ofMinutes(1);
    private static final Duration END_WITHIN = Duration.ofMinutes(2);
    private static final long CHAIN_SECONDS = 30;
    private static final Duration CHAIN_PAUSE = Duration.ofSeconds(2);
    private static final int TABLE_CONNECTIONS = 5;
    private static final int NAME_DIGITS = 12;
    /** Until what a process does first is compiled. */
    private static final Duration SETTLING = Duration.ofSeconds(10);
    public static final String CUT_OFF =
            "the other processes of this node could not reach this one, and go on without it: start it again";
    private static final String NO_DATABASE = "it does not reach the database, and cannot stay one of this node's "
            + "processes without it: start it again once the database answers on this machine";
    private static final String DEAF = "its bitcoind has been silent or behind for ten minutes, or forbids claims, "
            + "unlike that of another process: the others take its channels; start it again once its bitcoind is well";
    private static final String NO_POOL = "one of its pools has had no connection for ten minutes: the others take "
            + "its channels; see the database's max_connections, and start it again";
    private static final String REPLACED = "another process runs this node in place of this one: stop that one before "
            + "you start this one again, or set hub.cluster.enabled = true in both";
    private static final String ACTORS_ENDED =
            "its actors have ended by themselves; the lines above say why: start it again";

    private final Lifetime lifetime = new Lifetime(this::fallSilent, END_WITHIN);
    private PublicKey nodeId;
    private InetSocketAddress lightning;
    private ApiServer api;
    private Path dataFolder;
    private ActorSystem system;
    private ChainLag lag;
    private Supplier<List<DatabaseCheck>> databaseChecks;
    private VersionWatch versions;
    private volatile NodeAssembly assembly;
    private volatile BooleanSupplier ready = () -> false;

    private HubNode() {
    }

    public static CompletionStage<HubNode> start(Config config) {
        return start(config, new CompletableFuture<>());
    }

    /** Starts on a thread of its own: opening files, migrating tables and asking the chain all block. */
    public static CompletionStage<HubNode> start(Config config, CompletionStage<?> signal) {
        CompletableFuture<HubNode> started = new CompletableFuture<>();
        HubNode node = new HubNode();
        // That thread may wait for minutes, and this be a member meanwhile, which the others would take for dead.
        signal.thenRun(node::stop);
        node.terminated().whenComplete((_, _) -> started.completeExceptionally(node.lifetime.whyNotStarted()));
        Thread.ofPlatform().name("start").start(() -> {
            try {
                node.run(NodeConfig.of(config), config);
                started.complete(node);
            } catch (Exception | Error failed) {
                node.lifetime.startFailed(failed);
            }
        });
        return started;
    }

    private void run(NodeConfig config, Config raw) throws Exception {
        Config journal = ClusterTransport.akka(config.cluster()).withFallback(DatabaseStartup.settings(config, raw))
                .resolve();
        if (config.health().isPresent()) {
            own(HealthServer.start(config.health().get(), () -> !lifetime.isStopping() && ready.getAsBoolean()));
        }
        config.warnings().forEach(LOG::warn);
        FirstStart.check(config, journal, DATABASE_WITHIN);
        SecureRandom random = new SecureRandom();
        DataFolder folder = own(DataFolder.open(config.dataFolder()));
        ProcessKeys held = ProcessKeys.open(config, folder, random, this::own);
        HubKeys keys = held.hub();
        Networks network = Networks.of(config.network());
        NodeSigner signer = new LocalNodeSigner(keys.nodeKey());
        nodeId = signer.nodeId();
        ImportedIdentity.requireKeyOfBackup(keys, folder.path(), config.network());
        HikariDataSource tables = own(DatabaseStartup.open(journal, TABLE_CONNECTIONS, DATABASE_WITHIN));
        folder.shutJournal();
        OlderDatabaseOnce older = OlderDatabaseOnce.read(folder.path(), config.journal().olderDatabase());
        DatabaseEpoch.refuseEmpty(folder.path(), tables, older.policy());
        ImportedIdentity imported = ImportedIdentity.check(tables, keys, folder.path(), older.policy());
        prepareTables(tables, network);
        DataFolder.ProcessId process = folder.newProcess();
        Membership membership = membership(config, process, journal);
        DatabaseEpoch epoch = own(DatabaseEpoch.open(folder.path(), tables, older.policy(), this::stop));
        membership.vouchBy(epoch);
        older.databaseAccepted();
        membership.watch(versions);

        LastFeeRates feeRates = new LastFeeRates(folder.path());
        BitcoindChain chain = own(new BitcoindChain(network.chainConfig(config.chain()), feeRates::keep));
        ChainView view = view(chain, feeRates, config);

        imported.markStarted();
        system = actorSystem(journal, process, epoch, config, keys);
        Wallet wallet = own(SharedWallet.start(Adapter.toTyped(system), new NodeWallet(config, folder,
                held.wallet(), held.seedMade(), chain, tables, membership::isListed, this::walletChanged)
                .setup(this::outOfDate)));
        own(this::stopActors);
        whenActorsEnd(() -> stop(config.cluster().enabled() ? whyLeftOut(membership) : ACTORS_ENDED));
        if (config.cluster().enabled()) {
            membership.inCluster(system);
        }
        NodeSettings settings = imported.named(network.settings(config), raw);
        assembly = new NodeAssembly(Adapter.toTyped(system), settings, held, signer, random, chain, view, wallet,
                tables, acceptor -> own(new LightningTransport(signer, acceptor, TransportSettings.DEFAULT, random)
                        .through(config.peers().tor()).yielding(membership::mayBeReplaced)),
                epoch::isLost, this::blind, membership::mayBeReplaced,
                (channels, more) -> NodeWallet.reserveSat(channels, more, config.chain(), network.isMainnet(),
                        view.feerateWithin(FeePolicy.SECURITY_DELAY), settings.channels().maxAcceptedHtlcs()));
        if (!settings.zeroFeeCommitments()) {
            checkRelayForExistingChannels(chain);
        }
        JournalTrial pool = own(new JournalTrial(system));
        leaveWhenUnfit(membership, () -> Duration.between(view.reliableAt(chain), Instant.now()), pool, epoch);
        TowerCalls towers = assembly.startWatchtowers(config.peers().watchtowers(), process.id());
        membership.join(system);
        listen(config, keys, tables, towers, older.policy());
        assembly.actors().keepPermanentPeers(config.peers().permanent());
        config.peers().seeds().ifPresent(assembly.actors()::bootstrapFrom);
        settle(chain, view, pool, random);
        if (!config.cluster().enabled() && versions.committed() < Release.OWN.clusterVersion()) {
            // Last, so that the release before can still be started when this one does not.
            versions.commitNow();
        }
        older.started();
        ready = this::takesPeers;
    }

    /**
     * Once it takes channels. The database and the chain do not count: when they are away for all, a balancer would cut
     * off every peer, and a process that alone lacks them ends.
     */
    private boolean takesPeers() {
        return isOldest()
                || Settled.in(Adapter.toTyped(system)).addresses().contains(Cluster.get(system).selfAddress());
    }

    private boolean isOldest() {
        Cluster cluster = Cluster.get(system);
        return !cluster.state().members().exists(other -> other.isOlderThan(cluster.selfMember()));
    }

    /** Not only once they have: Akka's own end has no limit, and one actor or connection can hold it up. */
    private void whenActorsEnd(Runnable end) {
        system.registerOnTermination(end);
        CoordinatedShutdown.get(system).addTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), "end", () -> {
            end.run();
            return CompletableFuture.completedFuture(Done.getInstance());
        });
    }

    /** Without its journal, or its tables, a process protects its channels as little as without the chain. */
    private void leaveWhenUnfit(Membership membership, Supplier<Duration> unheard, JournalTrial pool,
            DatabaseEpoch epoch) {
        lag = ChainLag.start(system, assembly.view()::height);
        Supplier<Duration> chainSilent = () -> Collections.max(List.of(unheard.get(), lag.lasted()));
        Supplier<Duration> pools = () -> Collections.max(List.of(pool.silent(), epoch.silent()));
        membership.follow(() -> Collections.max(List.of(chainSilent.get(), pools.get())),
                () -> stop(pools.get().compareTo(chainSilent.get()) > 0 ? NO_POOL : DEAF));
    }

    /** Named after the node, since Akka joins only namesakes: another node may have a dead process's address now. */
    private ActorSystem actorSystem(Config journal, DataFolder.ProcessId process, DatabaseEpoch epoch, NodeConfig node,
            HubKeys keys) throws GeneralSecurityException, IOException {
        String name = "hub-" + node.network() + "-" + nodeId.toHex().substring(0, NAME_DIGITS);
        Config config = journal.withValue(Survivors.PROCESS_ID, ConfigValueFactory.fromAnyRef(process.id()));
        return ActorSystem.create(name, ActorSystemSetup.create(BootstrapSetup.create(config),
                AkkaKryoSerializer.setup(NodeRegistry.create(versions.version())), epoch.latest(process.id()),
                ClusterTransport.tls(node.cluster(), keys::secret)));
    }

    /** Only from other processes channels will move here. Who is the first has them all now, and no time to lose. */
    private void settle(Chain chain, ChainView view, JournalTrial pool, SecureRandom random) {
        Settled settled = Settled.in(Adapter.toTyped(system));
        if (isOldest()) {
            settled.after(SETTLING, () -> true); // until then nothing moves away from it either
            return;
        }
        Thread rehearsal = Rehearsal.begin(Adapter.toTyped(system));
        Knock.at(nodeId, lightning, random).exceptionally(failed -> {
            LOG.info("its first connection will be slow: {}", failed.toString());
            return null;
        });
        ChainTrial trial = new ChainTrial(chain, view);
        settled.after(SETTLING, () -> !lag.isBehind() && trial.isPassed() && pool.isPassed() && !rehearsal.isAlive());
    }

    /** Before the process joins its cluster, so that no channel has woken up yet. */
    private void checkRelayForExistingChannels(BitcoindChain chain) {
        ZeroFeeRelayWarning warning = new ZeroFeeRelayWarning(chain::requireZeroFeeRelay, LOG::error);
        assembly.actors().directory().stateChanges().listen(change -> warning.seen(change.after()));
    }

    /** The wallet is opened once the process has joined its cluster: there are actors by then. */
    private void walletChanged(Bytes32 txid) {
        assembly.actors().walletChanged(txid);
    }

    private static ChainView view(BitcoindChain chain, LastFeeRates last, NodeConfig config) throws Exception {
        BitcoindStartup start = new BitcoindStartup(Duration.ofSeconds(CHAIN_SECONDS), CHAIN_PAUSE);
        if (config.channel().zeroFeeCommitments()) {
            start.await(chain::requireZeroFeeRelay);
        }
        return new ChainView(start.await(chain::tip), start.await(chain::feeRates, last::read),
                InstantSource.system(), config.chain().longestOutage()).unheard();
    }

    private Membership membership(NodeConfig config, DataFolder.ProcessId process, Config journal) throws Exception {
        // Who is not heard of there is given up: that must wait for nobody's query. One connection only: while its own
        // heartbeat hangs, a process that starts cannot look, and take the others' hanging ones for silence.
        Processes processes = new Processes(own(DatabaseStartup.open(journal, 1, DATABASE_WITHIN)), Release.OWN,
                Build.text());
        Membership membership = own(new Membership(processes, process.id(), process.past(),
                () -> stop(config.cluster().enabled() ? CUT_OFF : REPLACED)));
        if (!config.cluster().enabled()) {
            membership.alone();
        }
        return membership;
    }

    /** For peers first: payments wait for them, and nobody's for the API. */
    private void listen(NodeConfig config, HubKeys keys, HikariDataSource tables, TowerCalls towers,
            NodeConfig.OlderDatabase older) throws Exception {
        lightning = assembly.transport().listen(config.listen().getAddress().getHostAddress(),
                config.listen().getPort());
        if (config.cluster().enabled()) {
            own(this::handOver);
        }
        ServerAccess access = access(config, keys, tables);
        Path backups = DataFiles.networks(dataFolder).resolve(config.network());
        ApiServices node = assembly.apiServices(config.network(), lightning, new KeptBackup(backups), this::stopAsTold);
        BackupCalls channelBackups = new BackupCalls(node);
        ApiAssembly services = own(new ApiAssembly(assembly.actors(), node, channelBackups, towers, access,
                new ProcessControl(config.warnings(), databaseChecks, new LogLevels(), versions)));
        own(BackupFile.keep(backups, channelBackups));
        assembly.actors().exchangeBackups(channelBackups, older == NodeConfig.OlderDatabase.RECOVER);
        api = own(ApiServer.start(config.api().rpc(), config.api().rest(), services.services(), access));
    }

    private ServerAccess access(NodeConfig config, HubKeys keys, HikariDataSource tables) throws IOException {
        dataFolder = config.dataFolder();
        return own(ServerAccess.open(dataFolder, config.network(),
                ServerNames.of(config.api().names(), config.api().isOpen()), keys::secret,
                new DatabaseKeyIds(tables, config.cluster().enabled()))).plaintextHere(config.api().plaintextHere());
    }

    private void prepareTables(HikariDataSource tables, Networks network) throws SQLException {
        SameLogin.require(tables);
        Identity.claim(tables, nodeId, network.chainHash());
        versions = new VersionWatch(tables);
        DurabilityMonitor durability = own(DurabilityMonitor.start(tables));
        databaseChecks = () -> DatabaseChecks.of(durability.risks(), network.isMainnet());
        own(Compaction.start(tables));
    }

    private <T extends AutoCloseable> T own(T resource) {
        return lifetime.own(resource);
    }

    /**
     * Peers connect again while the others begin to host their channels, so that they do it only once; and this process
     * is there until they have.
     */
    private void handOver() throws Exception {
        Transport transport = assembly.transport();
        transport.stopListening();
        if (!lifetime.isForcedToEnd()) {
            assembly.actors().handOver();
        }
        CoordinatedShutdown.get(system).addTask(CoordinatedShutdown.PhaseClusterShardingShutdownRegion(), "connections",
                () -> CompletableFuture.supplyAsync(() -> {
                    transport.close();
                    return Done.getInstance();
                }, Thread::startVirtualThread));
        stopActors();
    }

    private void stopActors() throws Exception {
        CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.unknownReason()).toCompletableFuture()
                .get(CHAIN_SECONDS, TimeUnit.SECONDS);
    }

    /** For tests that look inside. */
    NodeAssembly assembly() {
        return assembly;
    }

    @Override
    public PublicKey nodeId() {
        return nodeId;
    }

    @Override
    public InetSocketAddress lightningAddress() {
        return lightning;
    }

    @Override
    public InetSocketAddress grpcAddress() {
        return api.address();
    }

    @Override
    public InetSocketAddress restAddress() {
        return api.restAddress();
    }

    @Override
    public Path dataFolder() {
        return dataFolder;
    }

    @Override
    public CompletionStage<Void> stop() {
        lifetime.stop(Optional.empty());
        return terminated();
    }

    private CompletionStage<Void> stopAsTold() {
        if (!lifetime.isStopping()) {
            LOG.warn("the process ends: it was told to over its API, as by \"hub stop\": start it again when you like");
        }
        return stop();
    }

    /** @param why what has happened, and what to do about it, in one line */
    private void stop(String why) {
        lifetime.stop(Optional.of(new IllegalStateException(why)));
    }

    /** Another process may speak for this node now: peers are to hear nothing more from here. */
    private void fallSilent() {
        if (assembly != null) {
            assembly.transport().close();
        }
    }

    /** Peers could take what they like while this node does not see it: whoever supervises it may start it again. */
    private void blind(Throwable why) {
        String blind = "the chain cannot be followed any more, and without that no money is safe: ";
        if (why instanceof ChainException) {
            stop(blind + "start it again with a bitcoind that has the blocks; " + why.getMessage());
        } else {
            lifetime.stop(Optional.of(
                    new IllegalStateException(blind + "start it again, and report what follows", why)));
        }
    }

    /** This process was away for so long that another one keeps the wallet, or there are two clusters of one node. */
    private void outOfDate(Throwable why) {
        stop("another process keeps this node's wallet, or a backup was restored: start this one again");
    }

    @Override
    public CompletionStage<Void> terminated() {
        return lifetime.terminated();
    }

    private static String whyLeftOut(Membership membership) {
        return membership.lacksDatabase() ? NO_DATABASE : CUT_OFF;
    }
}
