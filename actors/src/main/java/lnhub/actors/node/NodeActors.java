package lnhub.actors.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.ClusterShardingSettings;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.sql.DataSource;
import lnhub.actors.Questions;
import lnhub.actors.Reconciler;
import lnhub.actors.acceptor.Acceptors;
import lnhub.actors.acceptor.Verdict;
import lnhub.actors.backup.ChannelBackups;
import lnhub.actors.backup.ChannelSeal;
import lnhub.actors.backup.SavedSplices;
import lnhub.actors.books.BookCalls;
import lnhub.actors.books.BookUpkeep;
import lnhub.actors.books.Bookkeeper;
import lnhub.actors.books.PartlyCollectedInvoices;
import lnhub.actors.books.PaymentBookings;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.ChainWatcher;
import lnhub.actors.chain.FreeUtxos;
import lnhub.actors.chain.Publisher;
import lnhub.actors.chain.Wallet;
import lnhub.actors.channel.ChannelEntity;
import lnhub.actors.channel.ChannelLifeLog;
import lnhub.actors.channel.ChannelLogs;
import lnhub.actors.channel.ChannelServices;
import lnhub.actors.channel.ChannelSigner;
import lnhub.actors.channel.LocalChannelEntities;
import lnhub.actors.channel.OnionKey;
import lnhub.actors.channel.SpliceLeases;
import lnhub.actors.cluster.Failovers;
import lnhub.actors.cluster.KnownHomes;
import lnhub.actors.cluster.Moves;
import lnhub.actors.cluster.OldestMember;
import lnhub.actors.cluster.PlacedById;
import lnhub.actors.directory.AllMembers;
import lnhub.actors.directory.ClosingListeners;
import lnhub.actors.directory.DirectoryLog;
import lnhub.actors.directory.DirectoryTiming;
import lnhub.actors.directory.HandOver;
import lnhub.actors.directory.SharedDirectory;
import lnhub.actors.directory.Tables;
import lnhub.actors.entity.SecretSource;
import lnhub.actors.fees.FeeActor;
import lnhub.actors.fees.FeeCalls;
import lnhub.actors.fees.FeeServices;
import lnhub.actors.forward.HoldingRelay;
import lnhub.actors.forward.HubRelay;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.forward.NotingRelay;
import lnhub.actors.funding.InterruptedOpenings;
import lnhub.actors.gossip.GossipActor;
import lnhub.actors.gossip.GossipCommand;
import lnhub.actors.gossip.GossipLimits;
import lnhub.actors.gossip.GossipMailbox;
import lnhub.actors.gossip.GossipServices;
import lnhub.actors.gossip.GraphStore;
import lnhub.actors.gossip.GraphView;
import lnhub.actors.invoice.InvoiceIssuer;
import lnhub.actors.invoice.Invoices;
import lnhub.actors.jamming.ReputationUpkeep;
import lnhub.actors.ledger.LedgerBackfill;
import lnhub.actors.ledger.NodeInvoices;
import lnhub.actors.ledger.NodeLedger;
import lnhub.actors.ledger.NodePayments;
import lnhub.actors.ledger.OverduePayments;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.news.Feed;
import lnhub.actors.offer.IssuerReply;
import lnhub.actors.offer.Messenger;
import lnhub.actors.offer.OfferInvoices;
import lnhub.actors.offer.Offers;
import lnhub.actors.offer.OwnPaths;
import lnhub.actors.offer.PathEntrances;
import lnhub.actors.onionmessage.AddressedMessage;
import lnhub.actors.onionmessage.OnionRelay;
import lnhub.actors.payment.GraphRouteFinder;
import lnhub.actors.payment.MissionControl;
import lnhub.actors.payment.PatientFinder;
import lnhub.actors.payment.PaymentNews;
import lnhub.actors.payment.PaymentPorts;
import lnhub.actors.payment.PaymentView;
import lnhub.actors.payment.Payments;
import lnhub.actors.peer.ConnectionActor;
import lnhub.actors.peer.ConnectionServices;
import lnhub.actors.peer.Connections;
import lnhub.actors.peer.HtlcDeadlines;
import lnhub.actors.peer.InitMessages;
import lnhub.actors.peer.Intake;
import lnhub.actors.peer.Openings;
import lnhub.actors.peer.PeerAddress;
import lnhub.actors.peer.PeerConnection;
import lnhub.actors.peer.PeerEntity;
import lnhub.actors.peer.PeerMessages;
import lnhub.actors.peer.PeerServices;
import lnhub.actors.peer.Transport;
import lnhub.actors.peer.ZeroFeeOpenings;
import lnhub.actors.peer.discovery.PeerBootstrap;
import lnhub.actors.peer.discovery.PermanentPeers;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.NodeFacts;
import lnhub.actors.services.NodeFeeds;
import lnhub.actors.services.OwnAnnouncement;
import lnhub.actors.signer.RemotePublicKeys;
import lnhub.actors.signer.RemoteSigner;
import lnhub.actors.signer.Signers;
import lnhub.actors.storage.PeerBackupSeal;
import lnhub.actors.storage.PeerStorageService;
import lnhub.actors.tower.TowerCalls;
import lnhub.actors.tower.TowerDialler;
import lnhub.actors.tower.TowerSettings;
import lnhub.actors.tower.Watchtowers;
import lnhub.actors.wakeup.Awakening;
import lnhub.actors.wakeup.MissingChannels;
import lnhub.actors.wakeup.WakeUpCalls;
import lnhub.actors.wallet.FeeReserveRule;
import lnhub.actors.wallet.WalletShare;
import lnhub.persistence.kryo.AkkaKryoSerializer;
import lnhub.persistence.kryo.Capability;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.kryo.KryoRegistry;
import lnhub.persistence.tables.BookChannels;
import lnhub.persistence.tables.ForwardFailures;
import lnhub.persistence.tables.OwnOffers;
import lnhub.persistence.tables.ReputationTable;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.FundeeTerms;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.signer.HubKeys;
import lnhub.protocol.signer.NodeSigner;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.OpenChannel;
import lnhub.routing.fees.FeeSettings;
import lnhub.routing.gossip.GossipRules;

/**
 * Everything that runs in the actor system of one process is started here, and gets here what it needs of the rest.
 * Whoever gives channels, peers, gossip or the API another service begins here. What has files, sockets or settings
 * comes from outside.
 */
public final class NodeActors {
    private static final int MAX_OPENING_PER_PEER = 8;
    private static final int MAX_CHANNELS_PER_PEER = 1_000;
    /** A peer may take its time to answer each of the two messages that come before the funding is published. */
    private static final Duration OPEN_WITHIN = Duration.ofMinutes(5);
    private static final Duration COUNT_AGAIN = Duration.ofSeconds(10);
    private static final int TICKS_UNTIL_MISSED = 12;
    private static final Duration DIRECTORY_RETRY = Duration.ofSeconds(5);
    private static final DispatcherSelector BLOCKING = DispatcherSelector.fromConfig("hub-blocking-dispatcher");
    private static final DispatcherSelector ASKING = DispatcherSelector.fromConfig("hub-asking-dispatcher");
    private static final DispatcherSelector BOOKS = DispatcherSelector.fromConfig("hub-books-dispatcher");

    private final ActorSystem<?> system;
    private final NodeSettings settings;
    private final HubKeys keys;
    private final Signers signers;
    /** May block. */
    private final Function<ChannelRef, ChannelPublicKeys> publicKeys;
    private final NodeSigner nodeSigner;
    private final PublicKey nodeId;
    private final Awakening awakening;
    private final ClusterSharding sharding;
    private final Entities entities;
    private final Moves moves = new Moves();
    private final Outside outside;
    private final Tables tables;
    private final ClosingListeners closingListeners = new ClosingListeners();
    private final SavedSplices savedSplices = new SavedSplices();
    private final GraphView graph = new GraphView();
    private final NodeChannels directory;
    private final LocalChannelEntities localEntities = new LocalChannelEntities();
    private final WakeUpCalls wakeUpCalls;
    private final AllMembers members;
    private final ChannelSeal seal;
    private final NodeFeeds feeds;
    private final Feed<PaymentView> paymentChanges;
    private final Acceptors acceptors;
    private final SecretSource secrets;
    private final ActorRef<GossipCommand> gossip;
    private final NodeLedger ledger;
    private final MissionControl missionControl;
    private final Invoices invoices;
    private final Payments payments;
    private final OwnAnnouncement announcement;
    private final FeeServices fees;
    private final PermanentPeers permanentPeers;
    private final OnionRelay onionMessages;
    private final OfferInvoices offerInvoices;
    private final PathEntrances entrances;
    private final Offers offers;
    private final ZeroFeeOpenings zeroFee;
    private final Watchtowers watchtowers;
    private final PeerStorageService peerStorage;
    private final AtomicLong connections = new AtomicLong();
    private final Connections peerConnections = new Connections(peer -> !directory().with(peer).isEmpty());

    /**
     * What a process gives its actors.
     *
     * @param database with the node's tables
     * @param lost      see ChannelServices
     * @param blind     see ChainWatcher
     * @param mayBeReplaced see GossipServices
     */
    public record Outside(Chain chain, ChainView view, Wallet wallet, Transport transport, DataSource database,
            SecureRandom random, Predicate<ChannelRef> lost, Consumer<Throwable> blind, BooleanSupplier mayBeReplaced,
            FeeReserveRule feeReserve) {
    }

    /**
     * Entities that are remembered wake up once the system has joined its cluster: all kinds must be known by then.
     * Blocks.
     */
    public NodeActors(ActorSystem<?> system, NodeSettings settings, HubKeys keys, Signers signers,
            NodeSigner nodeSigner, Outside outside) throws SQLException {
        this.system = system;
        this.settings = settings;
        this.keys = keys;
        this.signers = signers;
        this.publicKeys = switch (signers) {
            case Signers.Local local -> local::channel;
            case Signers.Remote(RemoteSigner remote) -> new RemotePublicKeys(remote)::of;
        };
        this.outside = outside;
        this.nodeSigner = nodeSigner;
        this.nodeId = nodeSigner.nodeId();
        this.sharding = ClusterSharding.get(system);
        this.entities = new Entities(sharding);
        this.secrets = SecretSource.of(outside.random());
        this.directory = new NodeChannels(settings.relay());
        directory.stateChanges().listen(ChannelLifeLog::log);
        this.tables = Tables.of(outside.database(), system.dispatchers().lookup(ASKING));
        directory.feeEngineApplies(settings.fees().mode() == FeeSettings.Mode.AUTO);
        directory.rejectHtlc().configure(settings.rejectHtlc());
        tables.followPolicies(directory);
        keepReputations();
        KryoCodec codec = new KryoCodec(AkkaKryoSerializer.registry(system));
        this.seal = new ChannelSeal(codec, keys.secret(ChannelSeal.purpose(settings.chainHash())));
        this.feeds = NodeFeeds.start(system, codec, outside.view(), directory, closingListeners,
                tables.program().isThere());
        this.paymentChanges = Feed.shared(system, "payments", PaymentView.class, codec);
        directory.onPolicy(ref -> entities.channel(ref).tell(new ChannelCommand.PolicyChanged()));
        this.announcement = new OwnAnnouncement(settings.announcement(), feeds.announcements());
        this.gossip = system.systemActorOf(GossipActor.create(gossipServices(codec)), "gossip", GossipMailbox.PROPS);
        new LedgerBackfill(outside.database(), codec).run();
        this.ledger = ledger(codec);
        InvoiceIssuer issuer = new InvoiceIssuer(settings.network(), nodeSigner, secrets);
        Offers.Store ownOffers = new Offers.Store(new OwnOffers(outside.database()), tables.blocking());
        this.offerInvoices = new OfferInvoices(keys.secret("invoices of offers on " + settings.chainHash()), issuer,
                ownOffers);
        this.invoices = Invoices.start(system, issuer,
                this::tell, settings.clock(), new PartlyCollectedInvoices(ledger.invoiced(),
                        new PaymentBookings(outside.database(), codec), tables.blocking()),
                view -> NodeInvoices.publish(view, ledger.invoiced(), feeds.invoices()),
                () -> AkkaKryoSerializer.registry(system).clusterVersion().allows(Capability.INVOICE_RECEIPTS));
        this.missionControl = MissionControl.open(outside.database(), system.dispatchers().lookup(ASKING),
                settings.clock());
        Set<ChannelRef> open = tables.open();
        this.payments = Payments.start(system, new PaymentPorts(nodeId, routeFinder(open), this::tell, secrets,
                settings.clock(), ledger.paid(), PaymentPorts.Settings.DEFAULT, new PaymentNews(this::paymentChanged)));
        shareDirectory();
        this.members = AllMembers.start(system, directory, peerConnections, codec);
        this.fees = new FeeServices(settings.fees(), settings.feeClock(), tables, codec, directory, members::channels,
                graph);
        this.acceptors = Acceptors.start(system, settings.channels(), outside.wallet()::scriptOf);
        MissingChannels missing = new MissingChannels(system, tables, directory);
        this.awakening = new Awakening(system, localEntities.waking(), localEntities::areAllHere, members,
                directory, missing);
        this.permanentPeers = new PermanentPeers(nodeId, tables.permanentPeers());
        this.onionMessages = onionMessages(codec);
        this.entrances = new PathEntrances(nodeId, (pathKey, data) -> RouteBlinding.unblind(nodeSigner, pathKey, data),
                graph::graph, directory, onionMessages::reaches);
        this.offers = new Offers(settings.chainHash(), keys.secret("offers"), offerInvoices,
                new OwnPaths(new Messenger(entrances, onionMessages, secrets), graph::peerUpdate,
                        () -> !announcement.now().addresses().isEmpty(), outside.view()::height),
                ownOffers, settings.clock(), system.executionContext())
                .listening(Feed.shared(system, "replies-of-issuers", IssuerReply.class, codec));
        // A move from lnd on regtest is a rehearsal, and must meet the limits that mainnet has.
        WalletShare share = new WalletShare(directory, settings.channels().claimReserveSat(),
                settings.network() == InvoiceNetwork.REGTEST && !keys.isFromLnd()).among(open.size());
        this.zeroFee = zeroFeeOpenings(share, open.size());
        this.watchtowers = new Watchtowers(new Watchtowers.Node(outside.database(), settings.chainHash(),
                keys.secret("sessions with watchtowers"), signers, () -> outside.wallet().closingScript(), secrets,
                settings.clock(), settings.tick(), () -> OldestMember.isSelf(system)));
        this.peerStorage = NodePeerStorage.start(system, outside, tables,
                new NodePeerStorage.Network(nodeId, graph::graph, this::announced, peerConnections), directory, seal,
                new PeerBackupSeal(codec, keys.secret("backups with peers on " + settings.chainHash())),
                settings.clock());
        startPeers();
        this.wakeUpCalls = new WakeUpCalls(system, outside.database(), outside.chain(), outside.view(), tables,
                localEntities.waking(), localEntities.fallenAsleep(), directory, open);
        startChannels(channelServices());
        // It wakes channels, which must be known to sharding by then.
        startDirectoryLog(missing);
        InterruptedOpenings.release(system, tables, members, outside.wallet(), OPEN_WITHIN);
        SpliceLeases.releaseUnused(system, entities::channel, outside.wallet(), outside.view());
        shareWallet(share);
        Reconciler.every(system, settings.tick(), "store the counts of failed HTLCs", this::storeFailures);
    }

    private void keepReputations() throws SQLException {
        ReputationUpkeep upkeep = new ReputationUpkeep(directory, new ReputationTable(outside.database()),
                settings.clock(), System::nanoTime);
        Reconciler.every(system, ReputationUpkeep.PAUSE, "store the reputations of peers", () -> tables.ask(() -> {
            upkeep.step();
            return null;
        }));
    }

    private CompletionStage<Void> storeFailures() {
        List<ForwardFailures.Count> counts = directory.forwards().takeUnstored();
        return counts.isEmpty() ? CompletableFuture.completedStage(null) : tables.ask(() -> {
            tables.failures().add(counts, settings.clock().millis());
            return null;
        });
    }

    private NodeLedger ledger(KryoCodec codec) {
        return NodeLedger.of(outside.database(), codec, system.dispatchers().lookup(ASKING), settings.clock(),
                hash -> invoices.expire(hash));
    }

    private OnionRelay onionMessages(KryoCodec codec) {
        Feed<AddressedMessage> feed = Feed.shared(system, "onion-messages", AddressedMessage.class, codec);
        OnionRelay relay = new OnionRelay(nodeSigner, directory, feed::tell);
        feed.listen(relay::deliver);
        return relay;
    }

    private void shareDirectory() {
        directory.remote().onArrival(new KnownHomes(system,
                ref -> entities.channel(ref).tell(new ChannelCommand.PolicyChanged()))::arrived);
        system.systemActorOf(SharedDirectory.create(directory, DirectoryTiming.DEFAULT), "shared-directory",
                Props.empty());
    }

    /** @param open channels in the database at the start: the reserve is for those that are not awake yet, too */
    private ZeroFeeOpenings zeroFeeOpenings(WalletShare share, int open) {
        IntSupplier asleep = () -> awakening.areCounted() ? 0 : Math.max(0, open - directory.withAnchors());
        return new ZeroFeeOpenings(() -> features().supports(Features.ZERO_FEE_COMMITMENTS),
                () -> outside.feeReserve().sat(directory, asleep.getAsInt() + 1), share::confirmedSat,
                () -> FreeUtxos.forReserve(outside.wallet()));
    }

    private void shareWallet(WalletShare share) {
        Runnable look = share.follow(outside.view(), outside.wallet(), awakening::areCounted);
        system.scheduler().scheduleWithFixedDelay(Duration.ZERO, COUNT_AGAIN, look, system.executionContext());
    }

    private void paymentChanged(PaymentView payment) {
        missionControl.learn(payment);
        paymentChanges.tell(payment);
    }

    /** What this node offers in init and node_announcement. */
    public Features features() {
        return InitMessages.offered(settings.zeroFeeCommitments());
    }

    private GossipServices gossipServices(KryoCodec codec) throws SQLException {
        Set<ShortChannelId> atStart = tables.shortChannelIds();
        Duration interval = settings.gossipInterval();
        return new GossipServices(nodeSigner,
                GossipRules.standard(settings.chainHash(), nodeId)
                        .withConfirmations(settings.channels().announceDepth()),
                features(), announcement::now, outside.chain(), settings.clock(),
                GossipLimits.standard().with(interval, interval.multipliedBy(10)),
                system.dispatchers().lookup(BLOCKING), graph, id -> directory.idOf(id), outside.mayBeReplaced(),
                id -> atStart.contains(id) || directory.get(id).isPresent(),
                Optional.of(new GraphStore(outside.database(), codec, nodeId)));
    }

    private PatientFinder routeFinder(Set<ChannelRef> open) {
        return new PatientFinder(new GraphRouteFinder(nodeId, graph::graph, directory, graph::peerUpdate,
                outside.view()::height, missionControl::penalties, system.executionContext()), directory, open,
                settings.clock(), () -> outside.view().heard().isAfter(Instant.EPOCH));
    }

    private void startDirectoryLog(MissingChannels missing) {
        Consumer<ChannelRef> wake = ref -> entities.channel(ref).tell(new ChannelCommand.Tick());
        ActorRef<DirectoryLog.Message> log = system.systemActorOf(DirectoryLog.create(tables, outside.chain(),
                outside.view(), closingListeners, publicKeys, wake, DIRECTORY_RETRY,
                AkkaKryoSerializer.registry(system).clusterVersion()), "directory-log", ChannelLogs.DISTINCT);
        directory.stateChanges().listen(change -> log.tell(new DirectoryLog.StateChanged(change)));
        Duration pause = settings.tick().multipliedBy(TICKS_UNTIL_MISSED);
        missing.wake(wake, pause);
        Reconciler.every(system, pause, "wake overdue payments",
                new OverduePayments(ledger.paid(), payments, settings.clock())::wake);
    }

    private ActorRef<ChainWatcher.Message> chainWatcher() {
        return system.systemActorOf(ChainWatcher.create(outside.chain(), outside.view(), localEntities::tell,
                outside.blind()), "chain-watcher", Props.empty());
    }

    private void startPeers() throws SQLException {
        feeds.said().listen(PeerMessages.start(peerConnections, feeds.heard()::tell));
        PeerServices services = new PeerServices(outside.transport(), outside.wallet(), this::announced, secrets::next,
                new Openings(this::judge, outside.wallet()::closingScript, directory,
                        node -> graph.graph().hasCheckedChannel(node), settings.clock(),
                        Runtime.getRuntime().maxMemory()).beside(tables.unconfirmed()),
                zeroFee, MAX_OPENING_PER_PEER, MAX_CHANNELS_PER_PEER, settings.clock(), Awakening.WITHIN,
                awakening::ofPeer, feeds.peers()::tell, directory::needsPeer, permanentPeers::addresses,
                new HtlcDeadlines(settings.channels(), outside.view()::height)::isNear,
                new Failovers(system, settings.clock())::isUnderWay);
        sharding.init(PlacedById.place(system, Entity.of(Entities.PEER, entity ->
                PeerEntity.create(PublicKey.fromHex(entity.getEntityId()), services, entities,
                        self -> entity.getShard().tell(new ClusterSharding.Passivate<>(self)))), moves));
    }

    private CompletionStage<Verdict> judge(PublicKey peer, OpenChannel open) {
        Optional<String> refusal = zeroFee.refusal(open);
        if (refusal.isPresent()) {
            return CompletableFuture.completedStage(new Verdict.Refused(refusal.get()));
        }
        return acceptors.judge(peer, open).thenApply(verdict -> settings.zeroConfPeers().contains(peer)
                ? Verdict.both(verdict, new Verdict.Accepted(FundeeTerms.TRUSTED, Optional.empty())) : verdict);
    }

    /** Without onion addresses, unless there is a proxy for them. */
    private List<PeerCommand.Address> announced(PublicKey peer) {
        return graph.addresses(peer).stream()
                .filter(address -> outside.transport().route(address.host()) != Transport.Route.NONE)
                .map(address -> new PeerCommand.Address(address.host(), address.port())).toList();
    }

    private ChannelServices.Identity identity() {
        OnionKey onionKey = new OnionKey(nodeSigner);
        return switch (signers) {
            case Signers.Local local -> new ChannelServices.Identity(nodeSigner, settings.chainHash(), onionKey,
                    ref -> ChannelSigner.of(local.channel(ref)), Optional.of(local::channel));
            case Signers.Remote(RemoteSigner remote) -> new ChannelServices.Identity(nodeSigner, settings.chainHash(),
                    onionKey, ref -> ChannelSigner.of(remote, ref), Optional.empty());
        };
    }

    private ChannelServices channelServices() {
        return new ChannelServices(identity(),
                new ChannelServices.Settings(settings.channels(), settings.tick(), settings.signDelay(),
                        settings.clock(), () -> Instant.EPOCH.plusNanos(System.nanoTime()), OPEN_WITHIN),
                new ChannelServices.ChainAccess(outside.view(), chainWatcher(),
                        new Publisher(outside.chain(), outside.wallet()), outside.wallet()),
                new ChannelServices.Surroundings(new HoldingRelay(new NotingRelay(new HubRelay(directory,
                        settings.forwardLimits(), new OwnUpdates(directory, graph, nodeSigner)::find,
                        awakening::isOver).unless(outside.chain()::forbidsClaims), directory.forwards()),
                        () -> settings.interceptorRequired() || feeds.held().isWanted(),
                        () -> settings.interceptorRequired() || feeds.expectsInterceptor()),
                        new HubPayees(invoices, offerInvoices, payments, outside.view(), directory), directory,
                        localEntities, gossip, feeds.held()::tell),
                new ChannelServices.Tables(ChannelLogs.forwards(system, outside.database(), this::tell),
                        ChannelLogs.revoked(system, outside.database(), localEntities::tell), outside.lost(),
                        savedSplices, watchtowers));
    }

    private void startChannels(ChannelServices services) {
        sharding.init(PlacedById.place(system, Entity.of(Entities.CHANNEL, entity -> ChannelEntity.create(
                        new ChannelRef(Bytes32.fromHex(entity.getEntityId())), services, entities,
                        self -> entity.getShard().tell(new ClusterSharding.Passivate<>(self))))
                .withStopMessage(new ChannelCommand.Vanish())
                .withSettings(ClusterShardingSettings.create(system).withRememberEntities(true)), moves));
    }

    public Optional<RemoteSigner> remoteSigner() {
        return signers instanceof Signers.Remote(RemoteSigner remote) ? Optional.of(remote) : Optional.empty();
    }

    public void tell(ChannelRef ref, Command command) {
        entities.channel(ref).tell(new ChannelCommand.Tell(command));
    }

    /** What the transport asks for every authenticated connection. */
    public Transport.Inbound accept(PeerConnection connection) {
        return wakeUpCalls.accept(connection, peerConnections.size(), () -> greet(connection));
    }

    private Transport.Inbound greet(PeerConnection connection) {
        ConnectionServices services = new ConnectionServices(features(), settings.chainHash(), gossip,
                settings.heartbeat(), peerConnections, localEntities.waking()::connected, Optional.of(onionMessages),
                Optional.of(peerStorage));
        // Whoever remembers an actor that has ended keeps what it was made with: that must not be the connection.
        AtomicReference<PeerConnection> once = new AtomicReference<>(connection);
        ActorRef<ConnectionCommand> actor = system.systemActorOf(
                Behaviors.setup(context -> ConnectionActor.create(once.getAndSet(null), services, entities)),
                "connection-" + connections.incrementAndGet(), Props.empty());
        return new Intake(connection, peerConnections, actor);
    }

    public PublicKey nodeId() {
        return nodeId;
    }

    /**
     * Before the process joins its cluster, so that no channel has woken up yet. Blocks.
     *
     * @param process its id in the table of processes
     */
    public TowerCalls startWatchtowers(TowerSettings towers, TowerDialler dialler, String process) throws SQLException {
        Feed<PublicKey> changes = Feed.shared(system, "watchtowers", PublicKey.class,
                new KryoCodec(AkkaKryoSerializer.registry(system)));
        changes.listen(tower -> tables.ask(() -> {
            watchtowers.changed(tower);
            return null;
        }));
        system.getWhenTerminated().whenComplete((_, _) -> watchtowers.stop());
        return watchtowers.start(towers, dialler, process,
                new TowerCalls.Access(tables.blocking(), outside.transport()::route, changes::tell));
    }

    /** @param recover whether channels that peers return are restored, instead of giving peers new backups */
    public void exchangeBackups(ChannelBackups backups, boolean recover) {
        peerStorage.start(backups, recover);
    }

    /** The anchor reserve if there were so many channels more. */
    public long feeReserveSat(int moreChannels) {
        return outside.feeReserve().sat(directory, moreChannels);
    }

    /** For the rest see {@link ApiServices}. */
    public ApiServices apiServices(NodeFacts facts, Supplier<Bytes> keptBackup, Supplier<CompletionStage<Void>> stop) {
        return new ApiServices(system, facts, tables,
                new ApiServices.Channels(directory, members, closingListeners, entities::channel, entities::peer,
                        publicKeys, awakening::isOver, acceptors, savedSplices),
                new ApiServices.ChainAccess(outside.chain(), outside.view(), outside.wallet()),
                graph, announcement, feeds, settings.interceptorRequired(), seal, keptBackup, nodeSigner, stop);
    }

    public NodeLedger ledger() {
        return ledger;
    }

    public NodeInvoices nodeInvoices() {
        return new NodeInvoices(invoices, ledger.invoiced(), settings.clock(), outside.view()::likelyHeight);
    }

    public NodePayments nodePayments() {
        return new NodePayments(payments, secrets, ledger.paid(), paymentChanges);
    }

    public PathEntrances entrances() {
        return entrances;
    }

    public MissionControl missionControl() {
        return missionControl;
    }

    public Offers offers() {
        return offers;
    }

    public FeeCalls feeCalls() {
        return new FeeCalls(fees);
    }

    public BookCalls startBooks(ApiServices services) {
        KryoRegistry registry = AkkaKryoSerializer.registry(system);
        Bookkeeper keeper = new Bookkeeper(tables, outside.chain(),
                new PaymentBookings(outside.database(), new KryoCodec(registry)),
                () -> new BookChannels.Now(settings.clock().millis(), outside.view().height()));
        Questions blocking = new Questions(system.dispatchers().lookup(BOOKS));
        BookCalls books = new BookCalls(services, keeper, blocking);
        new BookUpkeep(services, keeper, books, blocking, settings.keepForwards()).start();
        return books;
    }

    /**
     * Once the process has joined its cluster. Every process follows the permanent peers, and the oldest wakes their
     * entities: nothing else does after a start or a failover.
     */
    public void keepPermanentPeers(List<PeerAddress> listed) {
        Reconciler.every(system, settings.tick(), "wake the permanent peers", () -> tables
                .ask(() -> permanentPeers.load(listed)).thenAccept(peers -> {
                    if (OldestMember.isSelf(system)) {
                        peers.forEach(peer -> entities.peer(peer).ask(PeerCommand.Query::new, settings.tick()));
                    }
                }));
    }

    /** Likewise. What a seed names is dialled with the limits of what a stranger announces. */
    public void bootstrapFrom(PeerBootstrap.Seeds seeds) {
        PeerBootstrap bootstrap = new PeerBootstrap(nodeId, seeds, members::connections,
                peer -> !directory.with(peer).isEmpty(),
                peer -> outside.transport().dialAgain(peer.nodeId(), peer.host(), peer.port()));
        Reconciler.every(system, PeerBootstrap.LOOK_EVERY, "find peers", () -> OldestMember.isSelf(system)
                ? bootstrap.look() : CompletableFuture.completedStage(null));
    }

    /** Unless it is off. */
    public void startFeeEngine() {
        if (settings.fees().mode() != FeeSettings.Mode.OFF) {
            system.systemActorOf(FeeActor.create(fees, nodeInvoices(), nodePayments(), secrets, awakening::isOver,
                    settings.tick()), "fees",
                    Props.empty());
        }
    }

    /** The wallet has written this transaction of its own down, or the block that has it. */
    public void walletChanged(Bytes32 txid) {
        feeds.transactions().tell(txid);
    }

    public Invoices invoices() {
        return invoices;
    }

    public Payments payments() {
        return payments;
    }

    public ZeroFeeOpenings zeroFee() {
        return zeroFee;
    }

    public NodeChannels directory() {
        return directory;
    }

    public Entities entities() {
        return entities;
    }

    /** To be called before this process stops, see {@link HandOver}. */
    public void handOver() {
        HandOver.begin(system, directory, peerConnections);
    }

    public HubKeys keys() {
        return keys;
    }
}
