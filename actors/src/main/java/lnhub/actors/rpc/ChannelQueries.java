package lnhub.actors.rpc;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import lnhub.actors.api.NodeApi.Aliases;
import lnhub.actors.api.NodeApi.Channel;
import lnhub.actors.api.NodeApi.Htlc;
import lnhub.actors.api.NodeApi.Limits;
import lnhub.actors.api.SpliceApi;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.AwakeChannels;
import lnhub.protocol.channel.Balances;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.commitment.SideParams;
import lnhub.protocol.channel.limits.Reserves;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/** The node's open channels, from the states that their processes show. */
final class ChannelQueries {
    private final ApiServices services;

    ChannelQueries(ApiServices services) {
        this.services = services;
    }

    static boolean isShuttingDown(Normal normal) {
        return normal.funded().localShutdown().isPresent() || normal.funded().remoteShutdown().isPresent();
    }

    CompletionStage<List<Channel>> open() {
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

    static Channel channel(ShownChannel seen, Normal state, Map<ChannelRef, ShortChannelId> places) {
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
}
