package lnhub.actors.rpc;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import lnhub.actors.api.AcceptorApi;
import lnhub.actors.api.BlockApi;
import lnhub.actors.api.BooksApi;
import lnhub.actors.api.ChainEventApi;
import lnhub.actors.api.ChannelBackupApi;
import lnhub.actors.api.ExperienceApi;
import lnhub.actors.api.FeeApi;
import lnhub.actors.api.FiguresApi;
import lnhub.actors.api.FundingApi;
import lnhub.actors.api.HoldInvoiceApi;
import lnhub.actors.api.LedgerApi;
import lnhub.actors.api.NetworkApi;
import lnhub.actors.api.NodeApi;
import lnhub.actors.api.NodeMember;
import lnhub.actors.api.NodeNews;
import lnhub.actors.api.OfferApi;
import lnhub.actors.api.OpeningApi;
import lnhub.actors.api.PluginApi;
import lnhub.actors.api.PortraitApi;
import lnhub.actors.api.PsbtApi;
import lnhub.actors.api.RecentForwardsApi;
import lnhub.actors.api.RoutingApi;
import lnhub.actors.api.SharedKeyApi;
import lnhub.actors.api.SpliceApi;
import lnhub.actors.api.TowerApi;
import lnhub.actors.api.TransactionApi;
import lnhub.actors.api.WalletApi;
import lnhub.actors.cluster.SentMessages;
import lnhub.actors.funding.CloseStream;
import lnhub.actors.funding.FundingAddresses;
import lnhub.actors.funding.FundingCalls;
import lnhub.actors.funding.OpeningCalls;
import lnhub.actors.funding.PsbtCalls;
import lnhub.actors.funding.SpliceCalls;
import lnhub.actors.services.ApiServices;
import lnhub.persistence.journal.CountedJournal;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/** A running node's API. Arguments are checked here and below; whoever calls is not trusted to have done it. */
public final class HubApi implements NodeApi {
    private final ApiServices services;
    private final NodeQueries node;
    private final MemberQueries members;
    private final WalletCalls wallet;
    private final ChannelQueries channels;
    private final PendingChannelQueries pendingChannels;
    private final GraphQueries graph;
    private final RouteQueries routes;
    private final RoutingApi routing;
    private final PolicyCalls policies;
    private final HistoryQueries history;
    private final InvoiceCalls invoices;
    private final PaymentCalls payments;
    private final NetworkCalls network;
    private final WalletQueries coins;
    private final NodeNews news;
    private final ChannelBackupApi backups;
    private final TransactionApi transactions;
    private final PluginApi plugins;
    private final OpeningApi openings;
    private final ChainEventApi chainEvents;
    private final PsbtApi psbts;
    private final FundingApi fundings;
    private final SpliceApi splices;
    private final BooksApi books;
    private final SharedKeyApi sharedKeys;
    private final TowerApi towers;
    private final BlockApi blocks;
    private final FiguresApi figures;
    private final AtomicLong streams = new AtomicLong();

    public HubApi(ApiServices services, BooksApi books, SharedKeyApi sharedKeys, TowerApi towers) {
        this.services = services;
        this.books = books;
        this.sharedKeys = sharedKeys;
        this.towers = towers;
        this.blocks = new BlockQueries(services);
        this.node = new NodeQueries(services);
        this.members = new MemberQueries(services);
        FundingAddresses addresses = new FundingAddresses();
        this.wallet = new WalletCalls(services, addresses);
        this.channels = new ChannelQueries(services);
        this.pendingChannels = new PendingChannelQueries(services);
        this.graph = new GraphQueries(services);
        this.routes = new RouteQueries(services);
        this.routing = new RoutingCalls(services, routes);
        this.policies = new PolicyCalls(services);
        this.history = new HistoryQueries(services);
        this.invoices = new InvoiceCalls(services);
        this.payments = new PaymentCalls(services);
        this.network = new NetworkCalls(services);
        this.coins = new WalletQueries(services);
        this.news = new NewsCalls(services, graph, coins);
        this.backups = new BackupCalls(services);
        this.psbts = new PsbtCalls(services);
        this.transactions = new TransactionCalls(services, coins, psbts, addresses);
        this.plugins = new PluginCalls(services);
        this.openings = new OpeningCalls(services);
        this.chainEvents = new ChainLookout(services);
        this.fundings = new FundingCalls(services, psbts, addresses);
        this.splices = new SpliceCalls(services, psbts);
        this.figures = new ProcessFigures(services);
    }

    @Override
    public NetworkApi network() {
        return network;
    }

    @Override
    public WalletApi wallet() {
        return coins;
    }

    @Override
    public LedgerApi ledger() {
        return services.ledger();
    }

    @Override
    public RoutingApi routing() {
        return routing;
    }

    @Override
    public HoldInvoiceApi holdInvoices() {
        return invoices;
    }

    @Override
    public ChannelBackupApi channelBackups() {
        return backups;
    }

    @Override
    public AcceptorApi acceptors() {
        return services.channels().acceptors();
    }

    @Override
    public ExperienceApi experience() {
        return services.experience();
    }

    @Override
    public RecentForwardsApi recentForwards() {
        return history;
    }

    @Override
    public OfferApi offers() {
        return services.offers();
    }

    @Override
    public FeeApi fees() {
        return services.fees();
    }

    @Override
    public TransactionApi transactions() {
        return transactions;
    }

    @Override
    public NodeNews news() {
        return news;
    }

    @Override
    public PluginApi plugins() {
        return plugins;
    }

    @Override
    public OpeningApi openings() {
        return openings;
    }

    @Override
    public PortraitApi portrait() {
        return services.network().portrait();
    }

    @Override
    public ChainEventApi chainEvents() {
        return chainEvents;
    }

    @Override
    public PsbtApi psbts() {
        return psbts;
    }

    @Override
    public TowerApi towers() {
        return towers;
    }

    @Override
    public SpliceApi splices() {
        return splices;
    }

    @Override
    public BooksApi books() {
        return books;
    }

    @Override
    public BlockApi blocks() {
        return blocks;
    }

    @Override
    public SharedKeyApi sharedKeys() {
        return sharedKeys;
    }

    @Override
    public FundingApi fundings() {
        return fundings;
    }

    @Override
    public FiguresApi figures() {
        return figures;
    }

    /** What is refused at once fails the stage all the same. */
    private static <T> CompletionStage<T> answer(Supplier<CompletionStage<T>> question) {
        try {
            return question.get();
        } catch (RuntimeException refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }

    @Override
    public CompletionStage<Void> ready() {
        // Nobody can ask before the node has recovered, listens and follows the chain.
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<NodeInfo> info() {
        return answer(node::info);
    }

    @Override
    public CompletionStage<Counters> counters() {
        CountedJournal.Written written = CountedJournal.written();
        return CompletableFuture.completedFuture(
                new Counters(written.transactions(), written.events(), written.bytes(), SentMessages.count()));
    }

    @Override
    public CompletionStage<List<NodeMember>> members() {
        return answer(members::list);
    }

    @Override
    public CompletionStage<Void> stop() {
        return answer(services.stop());
    }

    @Override
    public CompletionStage<String> newAddress() {
        return answer(wallet::newAddress);
    }

    @Override
    public CompletionStage<WalletBalance> walletBalance() {
        return answer(wallet::balance);
    }

    @Override
    public CompletionStage<Bytes32> sendCoins(SendCoins request) {
        return answer(() -> wallet.send(request));
    }

    @Override
    public CompletionStage<Void> connect(PublicKey nodeId, String host, int port, Duration timeout, boolean permanent) {
        return answer(() -> node.connect(nodeId, host, port, timeout, permanent));
    }

    @Override
    public CompletionStage<List<Peer>> peers() {
        return answer(node::peers);
    }

    @Override
    public Subscription openChannel(OpenChannel request, Updates<OpenUpdate> updates) {
        return openings.open(request, OpeningApi.Wishes.NONE, updates);
    }

    @Override
    public Subscription closeChannel(CloseChannel request, Updates<CloseUpdate> updates) {
        ActorRef<CloseStream.Message> stream = services.system().systemActorOf(
                CloseStream.create(services, request, updates), "close-stream-" + streams.incrementAndGet(),
                Props.empty());
        return () -> stream.tell(new CloseStream.Cancel());
    }

    @Override
    public CompletionStage<List<Channel>> channels() {
        return answer(channels::open);
    }

    @Override
    public CompletionStage<List<PendingChannel>> pendingChannels() {
        return answer(pendingChannels::pending);
    }

    @Override
    public CompletionStage<List<ClosedChannel>> closedChannels() {
        return answer(pendingChannels::closed);
    }

    @Override
    public CompletionStage<Graph> describeGraph() {
        return answer(graph::describe);
    }

    @Override
    public CompletionStage<List<Route>> queryRoutes(QueryRoutes request) {
        return answer(() -> routes.find(request));
    }

    @Override
    public CompletionStage<FeeReport> feeReport() {
        return answer(policies::report);
    }

    @Override
    public CompletionStage<List<PolicyFailure>> updatePolicy(Optional<OutPoint> channel, PolicyUpdate update) {
        return answer(() -> policies.update(channel, update));
    }

    @Override
    public CompletionStage<ForwardingPage> forwardingHistory(ForwardingQuery query) {
        return answer(() -> history.page(query));
    }

    @Override
    public CompletionStage<Invoice> addInvoice(AddInvoice request) {
        return answer(() -> invoices.add(request));
    }

    @Override
    public CompletionStage<Invoice> lookupInvoice(Bytes32 paymentHash) {
        return answer(() -> invoices.lookup(paymentHash));
    }

    @Override
    public CompletionStage<DecodedInvoice> decodePayReq(String paymentRequest) {
        return answer(() -> CompletableFuture.completedFuture(invoices.decode(paymentRequest)));
    }

    @Override
    public Subscription sendPayment(SendPayment request, Updates<Payment> updates) {
        return payments.send(request, updates);
    }

    @Override
    public Subscription trackPayment(Bytes32 paymentHash, Updates<Payment> updates) {
        return payments.track(paymentHash, updates);
    }
}
