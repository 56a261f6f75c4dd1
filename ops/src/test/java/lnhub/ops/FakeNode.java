package lnhub.ops;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import lnhub.actors.api.BlockApi;
import lnhub.actors.api.BooksApi;
import lnhub.actors.api.ChainEventApi;
import lnhub.actors.api.ChannelBackupApi;
import lnhub.actors.api.ExperienceApi;
import lnhub.actors.api.FeeApi;
import lnhub.actors.api.FundingApi;
import lnhub.actors.api.HoldInvoiceApi;
import lnhub.actors.api.HtlcEvent;
import lnhub.actors.api.LedgerApi;
import lnhub.actors.api.NetworkApi;
import lnhub.actors.api.NodeApi;
import lnhub.actors.api.NodeMember;
import lnhub.actors.api.OfferApi;
import lnhub.actors.api.OpeningApi;
import lnhub.actors.api.PortraitApi;
import lnhub.actors.api.PsbtApi;
import lnhub.actors.api.RecentForwardsApi;
import lnhub.actors.api.RoutingApi;
import lnhub.actors.api.SharedKeyApi;
import lnhub.actors.api.SpliceApi;
import lnhub.actors.api.TowerApi;
import lnhub.actors.api.TransactionApi;
import lnhub.actors.api.WalletApi;
import lnhub.protocol.channel.CurrentCommitments;
import lnhub.protocol.channel.enforcement.PendingClaim;
import lnhub.protocol.channel.fsm.Channel;
import lnhub.protocol.claims.PublishedClaim;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.Features;

/** A node with one channel that answers from memory, and remembers what it was asked. */
public final class FakeNode implements NodeApi {
    public static final PublicKey ID = PublicKey.fromHex("02" + "11".repeat(32));
    public static final PublicKey PEER = PublicKey.fromHex("03" + "22".repeat(32));
    public static final Bytes32 HASH = Bytes32.fromHex("aa".repeat(32));
    private static final RoutingApi.InboundFee DISCOUNT = new RoutingApi.InboundFee(-50, -60);
    public static final Bytes32 PREIMAGE = Bytes32.fromHex("bb".repeat(32));
    public static final Bytes32 SECRET = Bytes32.fromHex("cc".repeat(32));
    /** As BOLT 2 sends it; people write it backwards: ef...01. */
    public static final OutPoint FUNDING = new OutPoint(Bytes32.fromHex("01" + "00".repeat(30) + "ef"), 1);
    public static final String FUNDING_TEXT = "ef" + "00".repeat(30) + "01";
    public static final ShortChannelId SCID = ShortChannelId.of(103, 1, 1);
    public static final Instant TIME = Instant.ofEpochSecond(1_700_000_000, 5);

    public final List<Object> asked = new ArrayList<>();
    private final FakeNews news = new FakeNews();
    private final FakeAcceptors acceptors = new FakeAcceptors();
    private final FakePlugins plugins = new FakePlugins(this);
    private final FakePortrait portrait = new FakePortrait();
    public volatile FundingApi fundings = new FakeFundings(this);
    private final FakeFigures figures = new FakeFigures();
    public final CompletableFuture<Void> ready = new CompletableFuture<>();
    public final CountDownLatch cancelled = new CountDownLatch(1);
    public volatile Optional<Refused> refusal = Optional.empty();
    /** What the peer calls itself. */
    public volatile String peerAlias = "peer";
    /** In satoshi per 1000 weight units. */
    public volatile int mempoolMinimum = 253;
    public volatile boolean lacksEstimates;
    public volatile int channelCount = 1;
    public volatile PaymentStatus paymentEnds = PaymentStatus.SUCCEEDED;

    private <T> CompletionStage<T> answer(T value) {
        return refusal.<CompletionStage<T>>map(CompletableFuture::failedFuture)
                .orElseGet(() -> CompletableFuture.completedFuture(value));
    }

    synchronized <T> CompletionStage<T> answer(Object question, T value) {
        asked.add(question);
        return answer(value);
    }

    @Override
    public NetworkApi network() {
        return new FakeNetwork(this);
    }

    @Override
    public LedgerApi ledger() {
        return new FakeLedger(this);
    }

    @Override
    public HoldInvoiceApi holdInvoices() {
        return new FakeHolds(this);
    }

    @Override
    public ChannelBackupApi channelBackups() {
        return new FakeBackups(this);
    }

    @Override
    public FakeAcceptors acceptors() {
        return acceptors;
    }

    @Override
    public ExperienceApi experience() {
        return new FakeExperience(this);
    }

    @Override
    public TransactionApi transactions() {
        return new FakeTransactions(this);
    }

    /** A forward came by a channel that is gone, and went by the one that there is. */
    @Override
    public RecentForwardsApi recentForwards() {
        return new RecentForwardsApi() {
            @Override
            public CompletionStage<List<Forward>> latest(int forwards) {
                return answer(List.of(new Forward(ShortChannelId.of(104, 1, 0), SCID, 1, 1_001_100, 1_000_000, TIME)));
            }

            @Override
            public CompletionStage<List<Failures>> failures() {
                return answer(List.of(new Failures(0x1007, HtlcEvent.Cause.INSUFFICIENT_BALANCE, SCID, 12)));
            }
        };
    }

    @Override
    public BooksApi books() {
        return new FakeBooks(this);
    }

    @Override
    public BlockApi blocks() {
        throw new UnsupportedOperationException("blocks are tested with a real node");
    }

    @Override
    public TowerApi towers() {
        return new FakeTowers();
    }

    @Override
    public SharedKeyApi sharedKeys() {
        throw new UnsupportedOperationException("shared keys are tested with a real node");
    }

    @Override
    public SpliceApi splices() {
        throw new UnsupportedOperationException("splices are tested with real nodes");
    }

    @Override
    public OfferApi offers() {
        throw new UnsupportedOperationException("offers are tested with real nodes");
    }

    @Override
    public FeeApi fees() {
        return new FakeFees(this);
    }

    @Override
    public PsbtApi psbts() {
        return new FakePsbts(this);
    }

    @Override
    public FundingApi fundings() {
        return fundings;
    }

    @Override
    public FakePlugins plugins() {
        return plugins;
    }

    @Override
    public PortraitApi portrait() {
        return portrait;
    }

    @Override
    public ChainEventApi chainEvents() {
        return new FakeChainEvents(this);
    }

    @Override
    public OpeningApi openings() {
        return new FakeOpenings(this);
    }

    @Override
    public FakeFigures figures() {
        return figures;
    }

    @Override
    public WalletApi wallet() {
        return new FakeCoins(this);
    }

    @Override
    public FakeNews news() {
        return news;
    }

    @Override
    public RoutingApi routing() {
        return new RoutingApi() {
            @Override
            public CompletionStage<Route> build(BuildRoute request) {
                return answer(request, new Route(1_000_000, 0, 190,
                        List.of(new Hop(SCID, PEER, 1_000_000, 1_000_000, 0, 190))));
            }

            @Override
            public CompletionStage<Payment> sendOver(GivenRoute route) {
                return answer(route, payment(paymentEnds));
            }

            @Override
            public CompletionStage<Void> announce(OutPoint channel, boolean disabled, boolean mustBeActive) {
                return answer(channel + " " + disabled + " " + mustBeActive, null);
            }
        };
    }

    @Override
    public CompletionStage<Void> ready() {
        return ready;
    }

    @Override
    public CompletionStage<NodeInfo> info() {
        return answer(new NodeInfo(ID, "fake \u0007", 0x3399ff, "0.1.0", "regtest", 110, HASH, TIME, true, false, 1, 2,
                3, 4, List.of(ID + "@127.0.0.1:9735"), Features.of(9, 14)));
    }

    @Override
    public CompletionStage<Counters> counters() {
        return answer(new Counters(5, 6, 7, 8));
    }

    @Override
    public CompletionStage<List<NodeMember>> members() {
        return answer(List.of(
                new NodeMember("10.0.0.1:25520", NodeMember.State.UP, true,
                        Optional.of(new NodeMember.Hosted(40, 8, 1_200)), Optional.of(
                        new NodeMember.Load(300, 1.25, 300L << 20, 1_024L << 20, 3))),
                new NodeMember("10.0.0.2:25520", NodeMember.State.UNREACHABLE, false,
                        Optional.empty(), Optional.empty())));
    }

    @Override
    public CompletionStage<Void> stop() {
        return answer("stop", null);
    }

    @Override
    public CompletionStage<String> newAddress() {
        return answer("bcrt1qfake");
    }

    @Override
    public CompletionStage<WalletBalance> walletBalance() {
        return answer(new WalletBalance(70, 20, 10, 5, 1_875));
    }

    @Override
    public CompletionStage<Bytes32> sendCoins(SendCoins request) {
        return answer(request, FUNDING.txid());
    }

    @Override
    public CompletionStage<Void> connect(PublicKey nodeId, String host, int port, Duration timeout, boolean permanent) {
        return answer(nodeId + "@" + host + ":" + port + (permanent ? " permanently" : ""), null);
    }

    @Override
    public CompletionStage<List<Peer>> peers() {
        return answer(List.of(new Peer(PEER, "127.0.0.1", 9736, true, 1, 2, 3, 4, Duration.ofMillis(5), 6,
                Features.of(12))));
    }

    @Override
    public Subscription openChannel(OpenChannel request, Updates<OpenUpdate> updates) {
        asked.add(request);
        updates.next(new OpenUpdate.Pending(FUNDING));
        updates.next(new OpenUpdate.Opened(FUNDING));
        updates.completed();
        return () -> { };
    }

    @Override
    public Subscription closeChannel(CloseChannel request, Updates<CloseUpdate> updates) {
        asked.add(request);
        if (!request.channelPoint().equals(FUNDING)) {
            updates.failed(new Refused(Refused.Code.NOT_FOUND, "no channel has this funding"));
            return () -> { };
        }
        if (request.noWait()) {
            updates.next(new CloseUpdate.Begun(2));
        }
        updates.next(new CloseUpdate.Pending(FUNDING.txid()));
        updates.next(new CloseUpdate.Closed(FUNDING.txid()));
        updates.completed();
        return () -> { };
    }

    @Override
    public CompletionStage<List<Channel>> channels() {
        return answer(IntStream.range(0, channelCount).mapToObj(FakeNode::channel).toList());
    }

    /** The first is the node's usual one. Number 999 has eleven digits, and each fifth is offline. */
    public static Channel channel(int number) {
        Limits limits = new Limits(144, 10_000, 354, 1_000_000_000, 1, 483);
        long moreMsat = number * (number == 999 ? 88_888_888_000L : 8_888_000L);
        return new Channel(new OutPoint(FUNDING.txid(), FUNDING.index() + number),
                Optional.of(ShortChannelId.of(SCID.blockHeight() + 877 * number, 1, 1)), PEER, number % 5 != 4, true,
                true, 1_000_000 + 2 * moreMsat / 1000, 600_000_001 + moreMsat, 399_000_000 + moreMsat, 2_810,
                CommitmentFormat.ANCHORS, 1_124, 2_500, 5_000, 6_000, 7,
                List.of(new Htlc(false, 3, 999_999, HASH, 200, true, Optional.of(SCID))), limits, limits, 0,
                Duration.ofSeconds(9), Duration.ofSeconds(8));
    }

    @Override
    public CompletionStage<List<PendingChannel>> pendingChannels() {
        return answer(List.of(pending(PendingState.OPENING), pending(PendingState.WAITING_CLOSE),
                pending(PendingState.FORCE_CLOSING)));
    }

    private static PendingChannel pending(PendingState state) {
        return new PendingChannel(state, FUNDING, PEER, 50_000, 40_000_000, 10_000_000, 500, 500, true, true,
                CommitmentFormat.STATIC_REMOTE_KEY, 2_810, 1_124, 2_500, Optional.of(FUNDING.txid()),
                Optional.of(Bytes.fromHex("0200")), 2, 30_000, 7_000,
                250, List.of(new PendingHtlc(true, 5_000, FUNDING, 260, 2)), List.of(
                        new PendingClaim(FUNDING, 5_000, 260, Optional.empty(), Optional.empty(), false),
                        new PendingClaim(FUNDING, 6_000, 100, Optional.of(270), Optional.empty(), false),
                        new PendingClaim(FUNDING, 7_000, 200, Optional.of(280), Optional.of(new PublishedClaim(
                                FUNDING.txid(), Bytes.EMPTY, List.of(FUNDING), List.of(), 900, 253, 199)), false)),
                Optional.of(new CurrentCommitments(new CurrentCommitments.Summary(FUNDING.txid(), 2_810),
                        new CurrentCommitments.Summary(Bytes32.ZEROES, 2_820), Optional.empty())));
    }

    @Override
    public CompletionStage<List<ClosedChannel>> closedChannels() {
        return answer(List.of(new ClosedChannel(FUNDING, Optional.of(SCID), PEER, 50_000, FUNDING.txid(), 120, 39_000,
                CloseKind.COOPERATIVE, true, Optional.empty(), Bytes32.ZEROES, List.of())));
    }

    @Override
    public CompletionStage<Graph> describeGraph() {
        Policy policy = new Policy(80, 1, 990_000_000, 1_000, 100, DISCOUNT, false, TIME);
        return answer(new Graph(
                List.of(new GraphNode(ID, "fake", 1, TIME, List.of("127.0.0.1:9735"), Features.EMPTY)),
                List.of(new GraphEdge(SCID, Optional.of(FUNDING), ID, PEER, 1_000_000, Optional.of(policy),
                        Optional.empty()))));
    }

    @Override
    public CompletionStage<List<Route>> queryRoutes(QueryRoutes request) {
        return answer(request, List.of(route()));
    }

    private static Route route() {
        return new Route(1_001_100, 1_100, 230, List.of(new Hop(SCID, PEER, 1_000_000, 1_000_000, 1_100, 190)));
    }

    @Override
    public CompletionStage<FeeReport> feeReport() {
        return answer(new FeeReport(List.of(new ChannelFee(FUNDING, Optional.of(SCID), 1_000, 100, DISCOUNT)),
                5_000, 6_000, 7_000));
    }

    @Override
    public CompletionStage<List<PolicyFailure>> updatePolicy(Optional<OutPoint> channel, PolicyUpdate update) {
        return answer(update, channel.isEmpty() ? List.of() : List.of(new PolicyFailure(FUNDING, "not announced")));
    }

    @Override
    public CompletionStage<ForwardingPage> forwardingHistory(ForwardingQuery query) {
        return answer(query, new ForwardingPage(List.of(new Forward(SCID, ShortChannelId.of(104, 1, 0), 1,
                1_001_100, 1_000_000, TIME)), Map.of()));
    }

    @Override
    public CompletionStage<Invoice> addInvoice(AddInvoice request) {
        return answer(request, invoice());
    }

    static Invoice invoice() {
        return new Invoice(HASH, Optional.of(PREIMAGE), SECRET, 1_000_000, "memo", Optional.empty(), "lnbcrt1", TIME,
                Duration.ofHours(1), 18, InvoiceState.SETTLED, 1_000_000, Optional.of(TIME), 4, 2, Features.of(14),
                List.of(new LedgerApi.InvoiceHtlc(SCID, 7, 1_000_000, 1_000_000, InvoiceState.SETTLED, 110, TIME,
                        Optional.of(TIME.plusSeconds(1)), 190, Map.of(65_537L, Bytes.fromHex("cafe")))),
                List.of(), Optional.empty());
    }

    @Override
    public CompletionStage<Invoice> lookupInvoice(Bytes32 paymentHash) {
        return paymentHash.equals(HASH) ? answer(invoice()) : CompletableFuture.failedFuture(
                new Refused(Refused.Code.NOT_FOUND, "no invoice has this payment hash"));
    }

    @Override
    public CompletionStage<DecodedInvoice> decodePayReq(String paymentRequest) {
        if (!paymentRequest.startsWith("lnbcrt")) {
            throw new Refused(Refused.Code.INVALID_ARGUMENT, "not an invoice for regtest");
        }
        return answer(paymentRequest, new DecodedInvoice(PEER, HASH, 2_000_000, TIME, Duration.ofHours(1), "memo",
                Optional.empty(), Optional.empty(), 18,
                List.of(List.of(new RouteHint(ID, SCID, 1_000, 100, 80))), Optional.of(SECRET), Features.of(9)));
    }

    @Override
    public Subscription sendPayment(SendPayment request, Updates<Payment> updates) {
        asked.add(request);
        updates.next(payment(PaymentStatus.IN_FLIGHT));
        if (paymentEnds == PaymentStatus.IN_FLIGHT) {
            return cancelled::countDown;
        }
        updates.next(payment(paymentEnds));
        updates.completed();
        return () -> { };
    }

    public static Payment payment(PaymentStatus status) {
        boolean failed = status == PaymentStatus.FAILED;
        Attempt attempt = new Attempt(1, failed ? AttemptStatus.FAILED : AttemptStatus.SUCCEEDED, route(), TIME,
                Optional.of(TIME), failed ? Optional.of(new AttemptFailure(0x1007, 1)) : Optional.empty());
        return new Payment(HASH, status == PaymentStatus.SUCCEEDED ? Optional.of(PREIMAGE) : Optional.empty(),
                Optional.of("lnbcrt1"), 1_000_000, 1_100, status, failed ? PaymentFailure.NO_ROUTE
                : PaymentFailure.NONE, TIME, 9, status == PaymentStatus.IN_FLIGHT ? List.of() : List.of(attempt),
                Optional.empty(), Map.of());
    }

    @Override
    public Subscription trackPayment(Bytes32 paymentHash, Updates<Payment> updates) {
        updates.next(payment(PaymentStatus.SUCCEEDED));
        updates.completed();
        return () -> { };
    }

    /** The last question that was one of this type. */
    public <T> T last(Class<T> type) {
        return asked.reversed().stream().filter(type::isInstance).map(type::cast).findFirst().orElseThrow();
    }
}
