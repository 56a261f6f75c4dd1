package lnhub.ops.api;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static lnhub.ops.page.SampleNode.HASH;
import static lnhub.ops.page.SampleNode.PEER;
import static lnhub.ops.page.SampleNode.SCID;
import static lnhub.ops.page.SampleNode.TIME;
import static lnhub.persistence.tables.BookSums.DAY_MS;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.books.BookCalls;
import lnhub.actors.fees.FeeCalls;
import lnhub.actors.forward.HtlcEvent;
import lnhub.actors.forward.Reputations;
import lnhub.actors.rpc.ChannelLives;
import lnhub.actors.rpc.ChannelQueries;
import lnhub.actors.rpc.ChannelView;
import lnhub.actors.rpc.GraphQueries.Edge;
import lnhub.actors.rpc.HistoryQueries.Failures;
import lnhub.actors.rpc.HistoryQueries.Forward;
import lnhub.actors.rpc.PolicyCalls.FeeRates;
import lnhub.ops.TestAccess;
import lnhub.ops.access.ServerAccess;
import lnhub.ops.page.SampleNode;
import lnhub.ops.service.node.MacaroonService;
import lnhub.ops.service.page.PageService;
import lnhub.ops.service.page.PageSources;
import lnhub.persistence.tables.BookSums;
import lnhub.persistence.tables.FeeHistory.Sample;
import lnhub.persistence.tables.ForwardingHistory;
import lnhub.protocol.books.Account;
import lnhub.protocol.books.ChannelLabel;
import lnhub.protocol.books.Totals;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.routing.fees.FeeDecision;
import lnhub.routing.fees.FeeSettings;
import lnhub.routing.fees.Flow;
import lnhub.routing.fees.Inputs;
import lnhub.routing.fees.PeerSignals;
import lnhub.routing.fees.Rule;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.forward.RelayPolicy;

/**
 * Sources for the status page, with any number of open channels and three closed ones. Each has forwarded once a day,
 * and the higher its number, the more it has paid on chain. The fee engine has raised the first one's fee.
 */
public final class SamplePage {
    private static final int CLOSED_CHANNELS = 3;
    private static final long FEE_MSAT = 1_100;

    private final List<ChannelView> channels;
    private final String peerAlias;
    private final List<Updates<HtlcEvent>> subscribers = new CopyOnWriteArrayList<>();

    public SamplePage(int channelCount, String peerAlias) {
        this.channels = IntStream.range(0, channelCount).mapToObj(SampleNode::channel).toList();
        this.peerAlias = peerAlias;
    }

    /** Serves the page's RPCs, and BakeMacaroon for its link. */
    public ApiServer serve(Path folder) throws IOException {
        ServerAccess access = TestAccess.open(folder, "seed", new TestAccess.Ids());
        Rpcs rpcs = Rpcs.of(new MacaroonService(access, TestAccess.PROCESS.upgrades()),
                new PageService(sources(), TestAccess.PROCESS));
        return ApiServer.start(TestAccess.ANY_PORT, TestAccess.ANY_PORT, rpcs.services(), access);
    }

    public void publish(HtlcEvent event) {
        subscribers.forEach(subscriber -> subscriber.next(event));
    }

    public final Reputations reputations = new Reputations();

    public PageSources sources() {
        return new PageSources(new PageSources.Node(now(SampleNode.info(true)), now(SampleNode.MEMBERS),
                now(SampleNode.WALLET), now(new ChannelQueries.LiveChannels(channels, SampleNode.PENDING)),
                now(SampleNode.TOWERS), Optional.empty(), reputations, List::of),
                graph(), forwards(), new PageSources.Books(this::report, SamplePage::totalsSince, SamplePage::days),
                fees(), new PageSources.Lives(_ -> completedFuture(ChannelLives.Life.UNKNOWN), now(Map.of()),
                        now(List.of())));
    }

    private static <T> Supplier<CompletionStage<T>> now(T value) {
        return () -> completedFuture(value);
    }

    private PageSources.Graph graph() {
        ChannelUpdate ours = new ChannelUpdate(Signature.wrap(new byte[Signature.SIZE]), Bytes32.ZEROES, SCID, 1, 1, 0,
                80, 1, 1_000, 100, 990_000_000, Bytes.EMPTY);
        return new PageSources.Graph(ids -> ids.contains(SCID) ? Map.of(SCID, peerAlias) : Map.of(),
                _ -> Optional.of(peerAlias), () -> IntStream.range(0, channels.size()).boxed().collect(Collectors.toMap(
                        n -> channels.get(n).funded().routingId().orElseThrow(),
                        n -> new FeeRates(520 + n, OptionalLong.of(2_000 - n), n % 7 == 6, new InboundFee(0, -n)))),
                funding -> Optional.of(new Edge(SCID, Optional.of(funding), 1_000_000, List.of(SampleNode.ID, PEER),
                        List.of(Optional.of(ours), Optional.empty()))));
    }

    private PageSources.Forwards forwards() {
        Forward latest = new Forward(new ForwardingHistory.Forward(Bytes32.ZEROES, 1, Bytes32.ZEROES, 1_001_100,
                1_000_000, TIME.toEpochMilli()), ShortChannelId.of(104, 1, 0), SCID);
        return new PageSources.Forwards(this::subscribe, _ -> completedFuture(List.of(latest)),
                now(List.of(new Failures(0x1007, HtlcEvent.Cause.INSUFFICIENT_BALANCE, SCID, 12))));
    }

    private Subscription subscribe(Updates<HtlcEvent> subscriber) {
        subscribers.add(subscriber);
        return () -> subscribers.remove(subscriber);
    }

    private static PageSources.Fees fees() {
        long atMs = TIME.toEpochMilli();
        ChannelRef ref = new ChannelRef(HASH);
        RelayPolicy raised = new RelayPolicy(1_000, 520, 80, 1, 250_000_000, new InboundFee(0, -120));
        Flow flow = new Flow(10_000_000, 110_000_000, 44_000);
        var decision = new FeeDecision(ref, PEER, List.of(Rule.SCARCE, Rule.VALVE),
                new Inputs(1_000_000_000, 200_000_000, flow, flow, 300, 250), 400, 120,
                new RelayPolicy(1_000, 400, 80, 1, 1_000_000_000), raised);
        var channel = new FeeCalls.ChannelFees(SCID, PEER, new PeerSignals.Channel(ref, 1_000_000_000, 150_000_000,
                1_000_000_000, raised, PeerSignals.Control.ENGINE),
                Optional.of(new FeeCalls.Decided(atMs, true, decision, Optional.empty())));
        return new PageSources.Fees(now(new FeeCalls.Overview(
                new FeeSettings(FeeSettings.Mode.AUTO, 10, 5_000, true, 10_000_000), atMs,
                List.of(channel), 12_000, List.of())), _ -> completedFuture(List.of(
                        new Sample(HASH, atMs - DAY_MS, 400, 600_000_000, 9, 300_000_000, 129_000),
                        new Sample(HASH, atMs, 520, 200_000_000, 7, 400_000_000, 167_000),
                        new Sample(HASH, atMs + 2 * DAY_MS, 520, 150_000_000, 3, 50_000_000, 29_000))));
    }

    private CompletionStage<BookCalls.Report> report(Optional<LocalDate> from, Optional<LocalDate> to) {
        LocalDate last = to.orElse(LocalDate.now(ZoneOffset.UTC));
        LocalDate first = from.orElse(last.minusDays(999));
        long days = last.toEpochDay() - first.toEpochDay() + 1;
        Map<Account, BookSums.Figures> figures = new HashMap<>();
        Map<Account, BookCalls.Name> names = new HashMap<>();
        for (int number = 0; number < channels.size() + CLOSED_CHANNELS; number++) {
            boolean closed = number >= channels.size();
            ChannelView channel = SampleNode.channel(number);
            Account account = Account.of(channel.params().ref());
            figures.put(account, new BookSums.Figures(totals(days, 1_000L * number), 1e9 * days));
            names.put(account, new BookCalls.Name(new ChannelLabel(PEER, channel.funded().routingId(),
                    channel.channelPoint(), channel.capacitySat()), closed ? "gone" : peerAlias, closed));
        }
        return completedFuture(new BookCalls.Report(first, last, figures, names, List.of()));
    }

    private static CompletionStage<List<Totals>> totalsSince(List<LocalDate> days) {
        long today = LocalDate.now(ZoneOffset.UTC).toEpochDay();
        return completedFuture(
                days.stream().map(day -> totals(Math.min(1_000, today - day.toEpochDay() + 1), 5_000)).toList());
    }

    private static CompletionStage<List<BookSums.Day>> days(Set<Account> accounts, LocalDate from, LocalDate to) {
        return completedFuture(from.datesUntil(to.plusDays(1)).flatMap(date ->
                accounts.stream().map(account -> new BookSums.Day(date, account, totals(1, 0)))).toList());
    }

    private static Totals totals(long days, long chainFeeMsat) {
        return new Totals(0, Totals.Flow.NONE, new Totals.Flow(days, days * 1_000_000, days * FEE_MSAT), 0,
                chainFeeMsat, 0, 0);
    }
}
