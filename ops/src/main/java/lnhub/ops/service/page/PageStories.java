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
import lnhub.actors.rpc.ChannelView;
import lnhub.actors.rpc.GraphQueries.Edge;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.hubrpc.PageChannelStory;
import lnhub.ops.hubrpc.PageHtlc;
import lnhub.ops.hubrpc.PagePolicy;
import lnhub.ops.hubrpc.PageRefusal;
import lnhub.ops.hubrpc.StoryRequest;
import lnhub.ops.hubrpc.StoryResponse;
import lnhub.ops.page.Earned;
import lnhub.ops.page.LiveForwards.Refusal;
import lnhub.ops.page.RefusalWords;
import lnhub.ops.service.channels.ChannelMessages;
import lnhub.ops.service.fees.FeeMessages;
import lnhub.persistence.tables.BookSums;
import lnhub.persistence.tables.FeeHistory;
import lnhub.protocol.channel.Balances.InFlight;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.routing.graph.Direction;

/**
 * What the page tells of a channel, or of a peer with all its channels.
 *
 * @param channels all with one peer
 */
record PageStories(PageSources sources, List<ChannelView> channels, int height) {
    private static final int MOST_CHANNELS = 50;
    private static final int MOST_HTLCS = 50;
    private static final int MOST_REFUSALS = 20;

    /** Which channels are asked for. */
    static Predicate<ChannelView> wanted(StoryRequest request) {
        if (request.getPubKey().isEmpty()) {
            ShortChannelId id = new ShortChannelId(request.getChanId());
            return channel -> channel.funded().routingId().equals(Optional.of(id));
        }
        PublicKey peer = Requests.publicKey("pub_key", request.getPubKey());
        return channel -> channel.params().remoteNodeId().equals(peer);
    }

    CompletionStage<StoryResponse> tell(Earned earned, List<Refusal> refusals, LocalDate today) {
        if (channels.isEmpty()) {
            throw new Refused(Refused.Code.NOT_FOUND, "No such channel is open.");
        }
        Set<ShortChannelId> ids = channels.stream().flatMap(channel -> channel.ids().stream())
                .collect(Collectors.toSet());
        PageChannels rows = PageChannels.of(channels, earned, sources.graph());
        List<ChannelView> shown = PageChannels.mostEarned(channels, earned, MOST_CHANNELS);
        List<PageChannelStory> told = shown.stream()
                .map(channel -> channel(channel, sources.graph().edge().apply(channel.channelPoint()), rows)).toList();
        CompletableFuture<List<BookSums.Day>> days = orNone(sources.books().days().of(shown.stream()
                .flatMap(channel -> earned.account(channel).stream()).collect(Collectors.toSet()),
                today.minusDays(Earned.DAYS - 1), today));
        PublicKey peer = channels.getFirst().params().remoteNodeId();
        Reputations reputations = sources.node().reputations();
        return days.thenCombine(samples(), (_, samples) -> StoryResponse.newBuilder()
                        .setPubKey(peer.toHex()).setReputationMsat(reputations.msat(peer))
                        .setRefusedForwards(reputations.refused(peer))
                        .setPeerAlias(rows.aliases().values().stream().findFirst().orElse("")).setBlockHeight(height)
                        .addAllChannels(told)
                        .addAllDays(PageMessages.days(days.join(), today))
                        .addAllFeeSamples(FeeMessages.samples(samples))
                        .addAllRefusals(refusals.reversed().stream().filter(refusal -> concerns(refusal, ids))
                                .limit(MOST_REFUSALS).map(PageStories::refusal).toList()).build());
    }

    private CompletionStage<List<FeeHistory.Sample>> samples() {
        return orNone(channels.getFirst().funded().routingId().filter(_ -> channels.size() == 1)
                .map(sources.fees().samples()).orElse(CompletableFuture.completedFuture(List.of())));
    }

    /** The rest is told even while the database is away. */
    private static <T> CompletableFuture<List<T>> orNone(CompletionStage<List<T>> rows) {
        return rows.exceptionally(_ -> List.of()).toCompletableFuture()
                .completeOnTimeout(List.of(), PageService.PATIENCE_MS, TimeUnit.MILLISECONDS);
    }

    private static PageChannelStory channel(ChannelView channel, Optional<Edge> edge, PageChannels rows) {
        ShownChannel shown = channel.shown();
        var message = PageChannelStory.newBuilder().setChannel(rows.open(channel))
                .setChannelPoint(Messages.outPoint(channel.channelPoint()))
                .setCommitmentType(ChannelMessages.commitmentType(channel.params().format()).name())
                .setOpenedHeight(channel.ids().stream().findFirst().map(ShortChannelId::blockHeight).orElse(0))
                .setSent(channel.balances().sentMsat() / 1000).setReceived(channel.balances().receivedMsat() / 1000)
                .setBrought(rows.earned().of(channel).totals().in().forwards())
                .setConnectedPercent(shown.seenForNanos() == 0 ? 100
                        : (int) (100 * shown.connectedFor().toMillis() / Math.max(1, shown.seenFor().toMillis())))
                .addAllHtlcs(channel.balances().htlcs().stream().sorted(Comparator.comparingLong(InFlight::cltvExpiry))
                        .limit(MOST_HTLCS).map(PageStories::htlc).toList());
        edge.ifPresent(known -> {
            int peer = known.nodes().getFirst().equals(channel.params().remoteNodeId()) ? 0 : 1;
            known.updates().get(1 - peer).map(PageStories::policy).ifPresent(message::setOurs);
            known.updates().get(peer).map(PageStories::policy).ifPresent(message::setTheirs);
        });
        return message.build();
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
