package lnhub.ops.service.page;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.actors.api.Refused;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.forward.HtlcEvent;
import lnhub.actors.forward.Reputations;
import lnhub.actors.rpc.ChannelLives.Life;
import lnhub.actors.rpc.ChannelView;
import lnhub.ops.api.Requests;
import lnhub.ops.hubrpc.PageChannel;
import lnhub.ops.hubrpc.PageChannelStory;
import lnhub.ops.hubrpc.PageHtlc;
import lnhub.ops.hubrpc.PageOnChain;
import lnhub.ops.hubrpc.PagePolicy;
import lnhub.ops.hubrpc.PageRefusal;
import lnhub.ops.hubrpc.StoryRequest;
import lnhub.ops.hubrpc.StoryResponse;
import lnhub.ops.page.Earned;
import lnhub.ops.page.LiveForwards.Refusal;
import lnhub.ops.page.RefusalWords;
import lnhub.ops.service.channels.ChannelMessages;
import lnhub.ops.service.fees.FeeMessages;
import lnhub.ops.service.page.PageChannels.Row;
import lnhub.persistence.tables.BookSums;
import lnhub.persistence.tables.FeeHistory;
import lnhub.protocol.books.Account;
import lnhub.protocol.channel.Balances.InFlight;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.routing.graph.Direction;

/**
 * What the page tells of a channel, or of a peer with all its channels.
 *
 * @param rows all with one peer
 */
record PageStories(PageSources sources, List<Row> rows, PageChain chain) {
    private static final int MOST_CHANNELS = 50;
    private static final int MOST_HTLCS = 50;
    private static final int MOST_REFUSALS = 20;
    private static final int MOST_WAITING = 50;

    /** Which channels are asked for. */
    static Predicate<Row> wanted(StoryRequest request) {
        if (!request.getPubKey().isEmpty()) {
            String peer = Requests.publicKey("pub_key", request.getPubKey()).toHex();
            return row -> row.message().getPubKey().equals(peer);
        }
        return request.getChannelPoint().isEmpty()
                ? row -> ids(row).anyMatch(new ShortChannelId(request.getChanId())::equals)
                : row -> row.message().getChannelPoint().equals(request.getChannelPoint());
    }

    private static Stream<ShortChannelId> ids(Row row) {
        return Stream.concat(row.message().getFormerChanIdsList().stream(), Stream.of(row.message().getChanId()))
                .filter(id -> id != 0).map(ShortChannelId::new);
    }

    /** @param old whether the rows are */
    CompletionStage<StoryResponse> tell(List<Refusal> refusals, LocalDate today, boolean old) {
        List<Row> shown = rows.stream().sorted(Comparator.comparing((Row row) -> row.message().getState())
                .thenComparingLong(row -> -row.message().getFeeMsat()).thenComparing(Row::ref)).toList();
        if (shown.isEmpty()) {
            throw new Refused(Refused.Code.NOT_FOUND, "There is no such channel.");
        }
        // Any peer can name another channel's output in an opening.
        PageChannel first = shown.getFirst().message();
        List<Row> told = shown.stream().filter(row -> row.message().getPubKey().equals(first.getPubKey()))
                .limit(MOST_CHANNELS).toList();
        Set<ShortChannelId> ids = told.stream().flatMap(PageStories::ids).collect(Collectors.toSet());
        CompletableFuture<Optional<List<BookSums.Day>>> days = soon(sources.books().days().of(told.stream()
                .map(row -> Account.of(row.ref())).collect(Collectors.toSet()), today.minusDays(Earned.DAYS - 1),
                today));
        CompletableFuture<Optional<List<FeeHistory.Sample>>> samples = soon(told.size() > 1
                || told.getFirst().open().isEmpty() ? CompletableFuture.completedFuture(List.of())
                : sources.fees().samples().apply(new ShortChannelId(first.getChanId())));
        CompletableFuture<Optional<Life>> life = soon(told.size() > 1 ? CompletableFuture.completedFuture(Life.UNKNOWN)
                : sources.lives().of().apply(told.getFirst().ref()));
        PublicKey peer = PublicKey.fromHex(first.getPubKey());
        Reputations reputations = sources.node().reputations();
        return CompletableFuture.allOf(days, samples, life).thenApply(_ -> StoryResponse.newBuilder()
                .setPubKey(peer.toHex()).setPeerAlias(first.getPeerAlias()).setBlockHeight(chain.height())
                .setReputationMsat(reputations.msat(peer)).setRefusedForwards(reputations.refused(peer))
                .setOld(old || days.join().isEmpty() || life.join().isEmpty())
                .addAllChannels(told.stream().map(this::channel).toList())
                .addAllHistory(told.size() > 1 ? List.of() : history(told.getFirst(), life.join()))
                .addAllDays(days.join().map(known -> PageMessages.days(known, today)).orElse(List.of()))
                .addAllFeeSamples(FeeMessages.samples(samples.join().orElse(List.of())))
                .addAllRefusals(refusals.reversed().stream().filter(refusal -> concerns(refusal, ids))
                        .limit(MOST_REFUSALS).map(PageStories::refusal).toList()).build());
    }

    /** The rest is told even while the database is away. */
    private static <T> CompletableFuture<Optional<T>> soon(CompletionStage<T> answer) {
        return answer.thenApply(Optional::of).exceptionally(_ -> Optional.empty()).toCompletableFuture()
                .completeOnTimeout(Optional.empty(), PageService.PATIENCE_MS, TimeUnit.MILLISECONDS);
    }

    private List<PageOnChain> history(Row row, Optional<Life> life) {
        return Stream.concat(
                life.stream().flatMap(known -> new PageHistory(row.message(), known, chain.height()).lines().stream()),
                Stream.concat(row.open().stream().flatMap(chain::of), row.pending().stream().flatMap(chain::of))
                        .limit(MOST_WAITING)).toList();
    }

    private PageChannelStory channel(Row row) {
        var message = PageChannelStory.newBuilder().setChannel(row.message())
                .setChannelPoint(row.message().getChannelPoint()).setBrought(row.message().getForwardsIn())
                .setOpenedHeight(ids(row).findFirst().map(ShortChannelId::blockHeight).orElse(0));
        row.open().ifPresent(open -> open(open, message));
        return message.build();
    }

    private void open(ChannelView channel, PageChannelStory.Builder message) {
        ShownChannel shown = channel.shown();
        message.setCommitmentType(ChannelMessages.commitmentType(channel.params().format()).name())
                .setSent(channel.balances().sentMsat() / 1000).setReceived(channel.balances().receivedMsat() / 1000)
                .setConnectedPercent(shown.seenForNanos() == 0 ? 100
                        : (int) (100 * shown.connectedFor().toMillis() / Math.max(1, shown.seenFor().toMillis())))
                .addAllHtlcs(channel.balances().htlcs().stream().sorted(Comparator.comparingLong(InFlight::cltvExpiry))
                        .limit(MOST_HTLCS).map(PageStories::htlc).toList());
        sources.graph().edge().apply(channel.channelPoint()).ifPresent(known -> {
            int peer = known.nodes().getFirst().equals(channel.params().remoteNodeId()) ? 0 : 1;
            known.updates().get(1 - peer).map(PageStories::policy).ifPresent(message::setOurs);
            known.updates().get(peer).map(PageStories::policy).ifPresent(message::setTheirs);
        });
    }

    private static PageHtlc htlc(InFlight htlc) {
        return PageHtlc.newBuilder().setIncoming(htlc.incoming()).setId(htlc.id()).setAmount(htlc.amountMsat() / 1000)
                .setExpiryHeight((int) htlc.cltvExpiry()).build();
    }

    private static PagePolicy policy(ChannelUpdate policy) {
        return PagePolicy.newBuilder().setBaseMsat(policy.feeBaseMsat()).setRatePpm(policy.feeProportionalMillionths())
                .setDisabled(Direction.isDisabled(policy)).build();
    }

    private static boolean concerns(Refusal refusal, Set<ShortChannelId> channels) {
        return Stream.concat(refusal.incoming().stream(), refusal.outgoing().stream())
                .map(HtlcEvent.Htlc::channel).anyMatch(channels::contains);
    }

    private static PageRefusal refusal(Refusal refusal) {
        return PageRefusal.newBuilder().setAtMs(refusal.atMs()).setWhy(RefusalWords.of(refusal.code(), refusal.cause()))
                .setAmount(refusal.outgoing().or(refusal::incoming).map(HtlcEvent.Htlc::amountMsat).orElse(0L) / 1000)
                .build();
    }
}
