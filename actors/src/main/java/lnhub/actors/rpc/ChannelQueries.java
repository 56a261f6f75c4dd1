package lnhub.actors.rpc;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import lnhub.actors.api.Alias;
import lnhub.actors.api.Aliases;
import lnhub.actors.api.Channel;
import lnhub.actors.api.ChannelEvent;
import lnhub.actors.api.CloseKind;
import lnhub.actors.api.ClosedChannel;
import lnhub.actors.api.Htlc;
import lnhub.actors.api.Limits;
import lnhub.actors.api.SpliceApi;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.directory.ClosingTransactions;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.news.ChannelNews;
import lnhub.actors.news.Source;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.AwakeChannels;
import lnhub.protocol.channel.Balances;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.commitment.SideParams;
import lnhub.protocol.channel.limits.Reserves;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/** The node's open channels, from the states that their processes show. */
public final class ChannelQueries {
    private final ApiServices services;

    public ChannelQueries(ApiServices services) {
        this.services = services;
    }

    static boolean isShuttingDown(Normal normal) {
        return normal.funded().localShutdown().isPresent() || normal.funded().remoteShutdown().isPresent();
    }

    public CompletionStage<List<Channel>> open() {
        return new AwakeChannels(services).soon().thenApply(all -> {
            Map<ChannelRef, ShortChannelId> places = places(all);
            return all.stream().flatMap(seen -> seen.state() instanceof Normal normal && !isShuttingDown(normal)
                    ? Stream.of(channel(seen, normal, places)) : Stream.empty()).toList();
        });
    }

    private static Map<ChannelRef, ShortChannelId> places(List<ShownChannel> all) {
        Map<ChannelRef, ShortChannelId> places = new HashMap<>();
        all.forEach(seen -> {
            if (seen.state() instanceof Live live) {
                live.funded().routingId().ifPresent(place -> places.put(seen.ref(), place));
            }
        });
        return places;
    }

    public static Channel channel(ShownChannel seen, Normal state, Map<ChannelRef, ShortChannelId> places) {
        ChannelParams params = state.funded().params();
        Balances balances = Balances.of(state);
        return new Channel(state.funded().funding().outPoint(), state.funded().routingId(), params.remoteNodeId(),
                seen.connected(),
                params.announced(), params.funder(), state.funded().funding().capacitySat(), balances.localMsat(),
                balances.remoteMsat(), balances.commitFeeSat(), params.format(), balances.commitWeight(),
                balances.feeratePerKw(), balances.sentMsat(), balances.receivedMsat(), balances.commitmentNumber(),
                balances.htlcs().stream().map(htlc -> htlc(htlc, places)).toList(),
                limits(params.local(), params.remote(), Reserves.localSat(state.funded().commitments())),
                limits(params.remote(), params.local(), Reserves.enforcedSat(state.funded().commitments())),
                balances.pushedMsat(), seen.seenFor(), seen.connectedFor(), aliases(state.funded()),
                new SpliceApi.Shown(candidates(state.funded()), state.funded().splices().former()));
    }

    private static List<SpliceApi.Candidate> candidates(Funded funded) {
        Funding.Spliced now = funded.funding().splicedSat();
        return funded.splices().unlocked().stream().flatMap(splice -> splice.attempts().stream()
                .filter(SpliceAttempt::isSigned).map(attempt -> new SpliceApi.Candidate(attempt.funding().outPoint(),
                        attempt.funding().capacitySat(), attempt.funding().splicedSat().localSat() - now.localSat(),
                        attempt.funding().splicedSat().remoteSat() - now.remoteSat(), attempt.feeSat(),
                        attempt.feeratePerKw(), attempt.initiator(),
                        splice.isConfirmed(attempt.txid()) ? splice.confirmed().orElseThrow().height() : 0))).toList();
    }

    private static Aliases aliases(Funded funded) {
        ChannelParams params = funded.params();
        return new Aliases(Optional.of(params.alias()).filter(_ -> !params.announced() || params.zeroConf()),
                funded.remoteAlias(), params.zeroConf(), funded.shortChannelId().filter(_ -> params.zeroConf()));
    }

    private static Htlc htlc(Balances.InFlight htlc, Map<ChannelRef, ShortChannelId> places) {
        return new Htlc(htlc.incoming(), htlc.id(), htlc.amountMsat(), htlc.paymentHash(), (int) htlc.cltvExpiry(),
                htlc.lockedIn(), htlc.other().map(places::get));
    }

    /** What binds one side is what the other has asked for, but for the dust limit, which shapes its own commitment. */
    private static Limits limits(SideParams own, SideParams other, long reserveSat) {
        return new Limits(other.toSelfDelay(), reserveSat, own.dustLimitSat(),
                other.maxHtlcValueInFlightMsat() < 0 ? Long.MAX_VALUE : other.maxHtlcValueInFlightMsat(),
                other.htlcMinimumMsat(), other.maxAcceptedHtlcs());
    }

    public Subscription events(Updates<ChannelEvent> updates) {
        // lnd has no event for a candidate of a splice.
        Source<ChannelNews> shown = listener -> services.news().channels().listen(news -> {
            if (!(news instanceof ChannelNews.Splicing)) {
                listener.accept(news);
            }
        });
        return shown.map(this::event).listen(updates::next)::run;
    }

    private ChannelEvent event(ChannelNews news) {
        return switch (news) {
            case ChannelNews.Pending pending -> new ChannelEvent.Pending(pending.funding());
            case ChannelNews.Opened opened -> new ChannelEvent.Opened(channel(opened.channel(),
                    (Normal) opened.channel().state(), Map.of()));
            case ChannelNews.Active active -> new ChannelEvent.Active(active.funding(), active.active());
            case ChannelNews.Closed closed -> new ChannelEvent.Closed(closed(closed.channel()));
            case ChannelNews.Resolved over -> new ChannelEvent.Resolved(over.funding(), over.funded());
            case ChannelNews.Splicing _ -> throw new IllegalArgumentException("a candidate of a splice is no event");
        };
    }

    /** As {@link lnhub.actors.directory.DirectoryLog} will write it down, but that what is not claimed yet is not settled. */
    private ClosedChannel closed(ShownChannel shown) {
        OnChain state = (OnChain) shown.state();
        ChannelParams params = state.funded().params();
        CloseKind kind = ClosingTransactions.expected(state).orElseThrow();
        ClosingTransactions.Spender spender = ClosingTransactions.spender(state).orElseThrow();
        return new ClosedChannel(state.funded().funding().outPoint(), state.funded().routingId(), params.remoteNodeId(),
                state.funded().funding().capacitySat(), spender.transaction().txid(), spender.height(),
                kind != CloseKind.COOPERATIVE ? 0
                        : ClosingTransactions.settledSat(spender.transaction(), state.funded().deliveryScript()),
                kind, params.funder(), state.funded().localShutdownFirst(), services.facts().chainHash(), List.of());
    }

    public List<Alias> aliases() {
        return services.channels().all().all().stream()
                .filter(channel -> !channel.params().announced() || channel.params().zeroConf())
                .map(channel -> new Alias(channel.shortChannelId(), channel.params().alias())).toList();
    }

    public CompletionStage<Map<Bytes32, String>> memos(List<Bytes32> fundingTxids) {
        return services.tables().ask(() -> services.tables().labels().of(fundingTxids));
    }
}
