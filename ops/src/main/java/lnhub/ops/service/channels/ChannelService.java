package lnhub.ops.service.channels;

import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.actors.api.Refused;
import lnhub.actors.funding.CloseChannel;
import lnhub.actors.funding.CloseUpdate;
import lnhub.actors.news.ChannelNews;
import lnhub.actors.rpc.AliasQueries;
import lnhub.actors.rpc.ChannelQueries;
import lnhub.actors.rpc.ChannelView;
import lnhub.actors.rpc.CloseCalls;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Answers;
import lnhub.ops.api.Feerates;
import lnhub.ops.api.Messages;
import lnhub.ops.api.OpenStreams;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.hubrpc.ChannelBalancesMsatRequest;
import lnhub.ops.hubrpc.ChannelBalancesMsatResponse;
import lnhub.ops.hubrpc.HubGrpc;
import lnhub.ops.lnrpc.AbandonChannelRequest;
import lnhub.ops.lnrpc.AbandonChannelResponse;
import lnhub.ops.lnrpc.AliasMap;
import lnhub.ops.lnrpc.ChannelBalanceRequest;
import lnhub.ops.lnrpc.ChannelBalanceResponse;
import lnhub.ops.lnrpc.ChannelEventSubscription;
import lnhub.ops.lnrpc.ChannelEventUpdate;
import lnhub.ops.lnrpc.CloseChannelRequest;
import lnhub.ops.lnrpc.CloseStatusUpdate;
import lnhub.ops.lnrpc.ClosedChannelsRequest;
import lnhub.ops.lnrpc.ClosedChannelsResponse;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.ListAliasesRequest;
import lnhub.ops.lnrpc.ListAliasesResponse;
import lnhub.ops.lnrpc.ListChannelsRequest;
import lnhub.ops.lnrpc.ListChannelsResponse;
import lnhub.ops.lnrpc.PendingChannelsRequest;
import lnhub.ops.lnrpc.PendingChannelsResponse;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/** Lists, closes and abandons channels. */
public record ChannelService(ChannelQueries channels, CloseCalls closings, AliasQueries aliases, Feerates feerates,
        OpenStreams streams) implements RpcService {
    /** bos allows a hundred times what it offers: that much is no limit. */
    private static final long MAX_SAT_PER_VBYTE = 100_000;

    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(LightningGrpc.getListChannelsMethod(), this::listChannels);
        rpcs.unary(LightningGrpc.getPendingChannelsMethod(), this::pendingChannels);
        rpcs.unary(LightningGrpc.getClosedChannelsMethod(), this::closedChannels);
        rpcs.unary(LightningGrpc.getChannelBalanceMethod(), this::channelBalance);
        rpcs.unary(HubGrpc.getChannelBalancesMsatMethod(), this::channelBalancesMsat);
        rpcs.immediate(LightningGrpc.getListAliasesMethod(), this::listAliases);
        rpcs.streaming(LightningGrpc.getSubscribeChannelEventsMethod(), this::subscribeChannelEvents);
        rpcs.streaming(LightningGrpc.getCloseChannelMethod(), this::closeChannel);
        rpcs.streaming(HubGrpc.getCloseTrustingImportMethod(), this::closeTrustingImport);
        rpcs.unary(LightningGrpc.getAbandonChannelMethod(), this::abandonChannel);
    }

    private CompletionStage<ListChannelsResponse> listChannels(ListChannelsRequest request) {
        Predicate<ChannelView> wanted = filter(request);
        return channels.open().thenApply(all -> all.stream().filter(wanted).toList()).thenCompose(listed ->
                memos(listed.stream().map(ChannelView::funded)).thenApply(memos -> ChannelMessages.list(listed, memos,
                        request.getPeerAliasLookup() ? peerAliases(listed) : Map.of(), channels.facts())));
    }

    private static Predicate<ChannelView> filter(ListChannelsRequest request) {
        if (request.getActiveOnly() && request.getInactiveOnly()
                || request.getPublicOnly() && request.getPrivateOnly()) {
            throw Refusals.invalid("active_only and inactive_only, public_only and private_only exclude each other");
        }
        Optional<PublicKey> peer = request.getPeer().isEmpty()
                ? Optional.empty() : Optional.of(Requests.publicKey("peer", request.getPeer()));
        return channel -> !(channel.active() ? request.getInactiveOnly() : request.getActiveOnly())
                && !(channel.params().announced() ? request.getPrivateOnly() : request.getPublicOnly())
                && peer.map(channel.params().remoteNodeId()::equals).orElse(true);
    }

    private Map<ShortChannelId, String> peerAliases(List<ChannelView> listed) {
        return aliases.peerAliases(listed.stream().flatMap(channel -> channel.funded().routingId().stream())
                .collect(Collectors.toSet()));
    }

    /** Channels are listed without them while the database is away. */
    private CompletionStage<Map<Bytes32, String>> memos(Stream<Funded> listed) {
        return channels.memos(listed.filter(funded -> funded.params().funder()).map(ChannelMessages::openingTxid)
                .toList()).exceptionally(_ -> Map.of());
    }

    private CompletionStage<PendingChannelsResponse> pendingChannels(PendingChannelsRequest request) {
        return channels.live().thenCompose(live ->
                memos(live.pending().stream().map(channel -> channel.state().funded())).thenApply(memos ->
                        new PendingMessages(memos, channels.blockHeight()).list(live, request.getIncludeRawTx())));
    }

    private CompletionStage<ClosedChannelsResponse> closedChannels(ClosedChannelsRequest request) {
        return channels.closed().thenApply(all -> CloseMessages.list(all, request, channels.facts().chainHash()));
    }

    private CompletionStage<ChannelBalanceResponse> channelBalance(ChannelBalanceRequest request) {
        return channels.live().thenApply(ChannelMessages::balance);
    }

    private CompletionStage<ChannelBalancesMsatResponse> channelBalancesMsat(ChannelBalancesMsatRequest request) {
        return channels.open().thenApply(open -> ChannelBalancesMsatResponse.newBuilder()
                .addAllChannels(open.stream().map(ChannelMessages::exactBalance).toList()).build());
    }

    private ListAliasesResponse listAliases(ListAliasesRequest request) {
        return ListAliasesResponse.newBuilder().addAllAliasMaps(channels.aliased().stream().map(channel ->
                AliasMap.newBuilder().setBaseScid(channel.shortChannelId().value())
                        .addAliases(channel.params().alias().value()).build()).toList()).build();
    }

    private void subscribeChannelEvents(ChannelEventSubscription request, StreamObserver<ChannelEventUpdate> caller) {
        streams.<ChannelNews, ChannelEventUpdate>open(caller, channels::events,
                event -> ChannelMessages.event(event, channels.facts()));
    }

    private void closeChannel(CloseChannelRequest request, StreamObserver<CloseStatusUpdate> caller) {
        close(request, false, caller);
    }

    private void closeTrustingImport(CloseChannelRequest request, StreamObserver<CloseStatusUpdate> caller) {
        close(request, true, caller);
    }

    private void close(CloseChannelRequest request, boolean trustImport, StreamObserver<CloseStatusUpdate> caller) {
        Answers.<CloseUpdate, CloseStatusUpdate>many(caller,
                updates -> closings.close(command(request, trustImport), updates),
                update -> Optional.of(CloseMessages.update(update)));
    }

    private CloseChannel command(CloseChannelRequest request, boolean trustImport) {
        Requests.refuse(request);
        if (request.getForce() && !request.getDeliveryAddress().isEmpty()) {
            throw Refusals.invalid("delivery_address and force exclude each other: a commitment transaction pays to"
                    + " the node's wallet");
        }
        return new CloseChannel(Requests.outPoint(request.getChannelPoint()), request.getForce(),
                Requests.feeratePerKw(request.getSatPerVbyte(), request.getSatPerByte(), request.getTargetConf(),
                        feerates::known), Requests.optional(request.getDeliveryAddress()),
                Requests.feeratePerKw(Math.min(request.getMaxFeePerVbyte(), MAX_SAT_PER_VBYTE), 0),
                request.getNoWait(), trustImport);
    }

    /** With i_know_what_i_am_doing lnd abandons any channel. The hub abandons only one with nothing to lose. */
    private CompletionStage<AbandonChannelResponse> abandonChannel(AbandonChannelRequest request) {
        Requests.refuse(request);
        OutPoint funding = Requests.outPoint(request.getChannelPoint());
        if (!request.getIKnowWhatIAmDoing()) {
            throw new Refused(Refused.Code.FAILED_PRECONDITION, request.getPendingFundingShimOnly()
                    ? "channel " + Messages.outPoint(funding) + " is not externally funded or not pending"
                    : "AbandonChannel RPC call only available in dev builds, or with i_know_what_i_am_doing");
        }
        return closings.abandon(funding).thenApply(_ -> AbandonChannelResponse.newBuilder()
                .setStatus("channel " + Messages.outPoint(funding) + " abandoned").build());
    }
}
