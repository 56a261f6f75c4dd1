package lnhub.ops.service.page;

import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.actors.api.Refused;
import lnhub.actors.chain.WalletBalance;
import lnhub.actors.directory.NodeMember;
import lnhub.actors.rpc.ChannelQueries.LiveChannels;
import lnhub.actors.rpc.HistoryQueries.Failures;
import lnhub.actors.rpc.HistoryQueries.Forward;
import lnhub.actors.rpc.NodeInfo;
import lnhub.actors.services.Refusals;
import lnhub.actors.tower.TowerCalls;
import lnhub.ops.api.ProcessControl;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.hubrpc.ChannelTableRequest;
import lnhub.ops.hubrpc.ChannelTableResponse;
import lnhub.ops.hubrpc.OverviewRequest;
import lnhub.ops.hubrpc.OverviewResponse;
import lnhub.ops.hubrpc.PageDay;
import lnhub.ops.hubrpc.PageFeeEngine;
import lnhub.ops.hubrpc.PageGrpc;
import lnhub.ops.hubrpc.StoryRequest;
import lnhub.ops.hubrpc.StoryResponse;
import lnhub.ops.page.Checkup;
import lnhub.ops.page.CloseCheckup;
import lnhub.ops.page.Earned;
import lnhub.ops.page.Finding;
import lnhub.ops.page.Kept;
import lnhub.ops.page.LiveForwards;
import lnhub.ops.page.PeerNames;
import lnhub.ops.service.books.BookMessages;
import lnhub.persistence.tables.ChannelClosings.Closing;
import lnhub.protocol.books.Account;
import lnhub.protocol.books.Totals;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/**
 * What the page shows that the hub serves itself. All who look get one answer, made at most once a second; what the
 * node cannot tell now is shown as it was, or left out.
 */
public final class PageService implements RpcService {
    /** Less than a process needs that does not answer: what it has to say is shown the next time. */
    static final long PATIENCE_MS = 1_500;
    private static final long ALL_MS = 4_000;
    private static final List<Integer> PROFIT_DAYS = List.of(1, 30, 365);
    private static final List<Integer> TABLE_DAYS = List.of(Earned.DAYS, 30, 365, 0);

    private final PageSources sources;
    private final InstantSource clock = InstantSource.system();
    private final Checkup checkup;
    private final LiveForwards live;
    private final Kept<NodeInfo> info;
    private final Kept<List<NodeMember>> members;
    private final Kept<WalletBalance> wallet;
    private final Kept<LiveChannels> channels;
    private final Kept<List<Closing>> breaches;
    private final Kept<Map<ChannelRef, List<ShortChannelId>>> formerIds;
    /** By the number of days, 0 for all time. */
    private final Map<Integer, Kept<Earned>> earned;
    private final Kept<Profits> profits;
    private final Kept<List<Forward>> forwards;
    private final Kept<List<Failures>> failed;
    private final Kept<PageFeeEngine> feeEngine;
    private final Kept<TowerCalls.Stats> towers;
    /** Those of an overview, by the names that the page knows. */
    private final Map<String, Kept<?>> parts;
    private final Kept<OverviewResponse> overview;

    /** The node's totals of {@link #PROFIT_DAYS} and of all time, and its last days. */
    private record Profits(List<Totals> totals, List<PageDay> days) {
    }

    public PageService(PageSources sources, ProcessControl process) {
        this.sources = sources;
        this.checkup = new Checkup(System::nanoTime, process.misreadSettings(), process.databaseChecks(),
                sources.node().signer(), sources.node().reputations(), clock);
        this.live = new LiveForwards(sources.forwards().htlcEvents(), clock);
        this.info = Kept.light(sources.node().info(), System::nanoTime);
        this.members = Kept.light(sources.node().members(), System::nanoTime);
        this.wallet = Kept.light(sources.node().wallet(), System::nanoTime);
        this.channels = Kept.heavy(sources.node().channels(), System::nanoTime);
        this.breaches = Kept.heavy(sources.lives().breaches(), System::nanoTime);
        this.formerIds = Kept.heavy(sources.lives().formerIds(), System::nanoTime);
        this.earned = TABLE_DAYS.stream().collect(Collectors.toMap(days -> days, days -> Kept.heavy(() -> sources
                .books().report().apply(Optional.of(firstOf(days)).filter(_ -> days > 0), Optional.empty())
                .thenApply(Earned::new), System::nanoTime)));
        this.profits = Kept.heavy(this::profits, System::nanoTime);
        this.forwards = Kept.light(() -> sources.forwards().latest().apply(PageRouting.FORWARDS), System::nanoTime);
        this.failed = Kept.heavy(sources.forwards().failures(), System::nanoTime);
        this.feeEngine = Kept.heavy(() -> sources.fees().overview().get()
                .thenApply(new PageRouting(sources.graph())::feeEngine), System::nanoTime);
        this.towers = Kept.heavy(sources.node().towers(), System::nanoTime);
        this.parts = new TreeMap<>(Map.of("node", info, "processes", members, "wallet", wallet, "channels", channels,
                "profits", profits, "earnings", earned.get(Earned.DAYS), "forwards", forwards, "failures", failed,
                "fee engine", feeEngine, "watchtowers", towers));
        this.overview = Kept.light(this::look, System::nanoTime);
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(PageGrpc.getOverviewMethod(), this::overview);
        rpcs.unary(PageGrpc.getChannelTableMethod(), this::channelTable);
        rpcs.unary(PageGrpc.getStoryMethod(), this::story);
    }

    private CompletionStage<OverviewResponse> overview(OverviewRequest request) {
        return overview.get(ALL_MS).thenApply(made -> made.filter(_ -> !overview.isOld())
                .orElseThrow(this::notYet));
    }

    private Refused notYet() {
        return new Refused(Refused.Code.UNAVAILABLE, Stream.concat(overview.failure().stream(), failures().stream())
                .findFirst().orElse("the node has not answered yet: try again"));
    }

    private CompletionStage<OverviewResponse> look() {
        LiveForwards.Seen seen = live.look();
        CompletableFuture<Optional<NodeInfo>> self = info.get(PATIENCE_MS);
        CompletableFuture<Optional<List<NodeMember>>> processes = members.get(PATIENCE_MS);
        CompletableFuture<Optional<WalletBalance>> balance = wallet.get(PATIENCE_MS);
        CompletableFuture<Optional<LiveChannels>> all = channels.get(PATIENCE_MS);
        CompletableFuture<Optional<List<Closing>>> punished = breaches.get(PATIENCE_MS);
        CompletableFuture<Optional<Profits>> profit = profits.get(PATIENCE_MS);
        CompletableFuture<Optional<Earned>> fees = earned.get(Earned.DAYS).get(PATIENCE_MS);
        CompletableFuture<Optional<List<Forward>>> latest = forwards.get(PATIENCE_MS);
        CompletableFuture<Optional<List<Failures>>> lost = failed.get(PATIENCE_MS);
        CompletableFuture<Optional<PageFeeEngine>> engine = feeEngine.get(PATIENCE_MS);
        CompletableFuture<Optional<TowerCalls.Stats>> backlog = towers.get(PATIENCE_MS);
        return CompletableFuture.allOf(self, processes, balance, all, punished, profit, fees, latest, lost, engine,
                        backlog)
                .thenApply(done -> {
                    var facts = new Checkup.Facts(self.join(), processes.join().orElse(List.of()),
                            all.join().map(LiveChannels::open), all.join().map(LiveChannels::pending).orElse(List.of()),
                            balance.join(), failures(), backlog.join());
                    PageChannels rows = PageChannels.of(fees.join().orElse(Earned.NOTHING), sources.graph());
                    PageRouting routing = new PageRouting(sources.graph());
                    List<String> old = parts.keySet().stream().filter(name -> parts.get(name).isOld()).toList();
                    OverviewResponse.Builder message = PageMessages.overview(facts,
                                    findings(facts, punished.join().orElse(List.of()), rows.names(), old), seen, rows)
                            .setAtMs(clock.millis()).addAllOld(old)
                            .addAllForwards(routing.forwards(latest.join().orElse(List.of())))
                            .addAllRefusals(routing.failures(lost.join().orElse(List.of()), true))
                            .addAllFailures(routing.failures(lost.join().orElse(List.of()), false));
                    profit.join().ifPresent(known -> message.addAllDays(known.days())
                            .addAllProfits(known.totals().stream().map(BookMessages::totals).toList()));
                    engine.join().ifPresent(message::setFeeEngine);
                    return message.build();
                });
    }

    private List<Finding> findings(Checkup.Facts facts, List<Closing> punished, PeerNames names, List<String> old) {
        return Stream.of(CloseCheckup.findings(facts.pending(), punished, names), checkup.findings(facts),
                        sources.node().deadProcesses().get().stream().map(Checkup::deadProcess).toList(),
                        old.isEmpty() ? List.<Finding>of() : List.of(new Finding(false,
                                "These are not current: " + String.join(", ", old) + ".",
                                "If that lasts, check the database and the hub's log.", "Some figures are old.")))
                .flatMap(List::stream).sorted(Comparator.comparing(Finding::needed).reversed()).toList();
    }

    /** Of so many days that end with today. */
    private LocalDate firstOf(int days) {
        return LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).minusDays(days - 1);
    }

    private CompletionStage<Profits> profits() {
        LocalDate today = firstOf(1);
        return sources.books().totalsSince().apply(Stream.concat(PROFIT_DAYS.stream().map(this::firstOf),
                Stream.of(LocalDate.EPOCH)).toList()).thenCompose(totals -> sources.books().days()
                .of(Set.of(Account.NODE), firstOf(Earned.DAYS), today)
                .thenApply(days -> new Profits(totals, PageMessages.days(days, today))));
    }

    private List<String> failures() {
        return parts.values().stream().flatMap(part -> part.failure().stream()).toList();
    }

    /** Without the books, as during an upgrade, it has the channels that have not ended. */
    private CompletionStage<List<PageChannels.Row>> rows(int days) {
        CompletableFuture<Optional<Earned>> figures = earned.get(days).get(ALL_MS);
        CompletableFuture<Optional<Map<ChannelRef, List<ShortChannelId>>>> former = formerIds.get(PATIENCE_MS);
        return CompletableFuture.allOf(figures, former).thenCombine(channels.get(ALL_MS), (_, all) ->
                PageChannels.of(figures.join().orElse(Earned.NOTHING), sources.graph())
                        .all(all.orElseThrow(this::notYet), former.join().orElse(Map.of())));
    }

    private boolean areRowsOld(int days) {
        return channels.isOld() || earned.get(days).isOld();
    }

    private CompletionStage<ChannelTableResponse> channelTable(ChannelTableRequest request) {
        Refusals.check(earned.containsKey(request.getDays()), "days must be one of " + TABLE_DAYS);
        return rows(request.getDays()).thenApply(rows -> PageTable.page(rows.stream().map(PageChannels.Row::message)
                .toList(), request).setOld(areRowsOld(request.getDays())).build());
    }

    private CompletionStage<StoryResponse> story(StoryRequest request) {
        Predicate<PageChannels.Row> wanted = PageStories.wanted(request);
        return info.get(PATIENCE_MS).thenCombine(rows(Earned.DAYS), (self, rows) -> new PageStories(sources,
                        rows.stream().filter(wanted).toList(),
                        new PageChain(self, new PeerNames(sources.graph().alias(), Earned.NOTHING))))
                .thenCompose(stories -> stories.tell(live.look().refusals(), firstOf(1), areRowsOld(Earned.DAYS)));
    }
}
