package lnhub.ops.service.channels;

import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.api.ChannelEvent;
import lnhub.actors.api.CloseUpdate;
import lnhub.actors.api.Refused;
import lnhub.actors.rpc.AliasQueries;
import lnhub.actors.rpc.ChannelQueries;
import lnhub.actors.rpc.CloseCalls;
import lnhub.actors.rpc.NodeQueries;
import lnhub.actors.rpc.PendingChannelQueries;
import lnhub.ops.api.Answers;
import lnhub.ops.api.Feerates;
import lnhub.ops.api.Messages;
import lnhub.ops.api.OpenStreams;
import lnhub.ops.api.PeerAliases;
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
import lnhub.protocol.transactions.OutPoint;

/** Lists and closes channels. */
public final class ChannelService implements RpcService {
    private final NodeQueries node;
    private final ChannelQueries channels;
    private final PendingChannelQueries pendingChannels;
    private final CloseCalls closings;
    private final AliasQueries aliases;
    private final Feerates feerates;
    private final OpenStreams streams;

    public ChannelService(NodeQueries node, ChannelQueries channels, PendingChannelQueries pendingChannels,
            CloseCalls closings, AliasQueries aliases, Feerates feerates, OpenStreams streams) {
        this.node = node;
        this.channels = channels;
        this.pendingChannels = pendingChannels;
        this.closings = closings;
        this.aliases = aliases;
        this.feerates = feerates;
        this.streams = streams;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(LightningGrpc.getListChannelsMethod(), this::listChannels);
        rpcs.streaming(LightningGrpc.getPendingChannelsMethod(), this::pendingChannels);
        rpcs.streaming(LightningGrpc.getClosedChannelsMethod(), this::closedChannels);
        rpcs.streaming(LightningGrpc.getChannelBalanceMethod(), this::channelBalance);
        rpcs.streaming(LightningGrpc.getCloseChannelMethod(), this::closeChannel);
        rpcs.streaming(HubGrpc.getChannelBalancesMsatMethod(), this::channelBalancesMsat);
        rpcs.streaming(HubGrpc.getCloseTrustingImportMethod(), this::closeTrustingImport);
        rpcs.streaming(LightningGrpc.getAbandonChannelMethod(), this::abandonChannel);
        rpcs.streaming(LightningGrpc.getListAliasesMethod(), this::listAliases);
        rpcs.streaming(LightningGrpc.getSubscribeChannelEventsMethod(), this::subscribeChannelEvents);
    }

    private void listChannels(ListChannelsRequest request, StreamObserver<ListChannelsResponse> caller) {
        Answers.one(caller, () -> {
            var filter = ChannelMessages.filter(request);
            return channels.open().thenApply(channels -> ChannelMessages.list(channels, filter))
                    .thenCompose(response -> ChannelMemos.in(response, channels));
        }, response -> request.getPeerAliasLookup() ? PeerAliases.in(response, aliases) : response);
    }

    private void pendingChannels(PendingChannelsRequest request, StreamObserver<PendingChannelsResponse> caller) {
        Answers.one(caller, () -> node.info().thenCombine(pendingChannels.pending(),
                (info, pending) -> PendingMessages.pending(pending, info.blockHeight(), request.getIncludeRawTx()))
                .thenCombine(channels.open(), (response, open) -> response.toBuilder().addAllPendingSplices(
                        open.stream().flatMap(channel -> SpliceService.pending(channel).stream()).toList()).build())
                .thenCompose(response -> ChannelMemos.in(response, channels)), response -> response);
    }

    private void closedChannels(ClosedChannelsRequest request, StreamObserver<ClosedChannelsResponse> caller) {
        Answers.one(caller, pendingChannels::closed, channels -> PendingMessages.closed(channels, request));
    }

    private void channelBalance(ChannelBalanceRequest request, StreamObserver<ChannelBalanceResponse> caller) {
        Answers.one(caller, () -> channels.open().thenCombine(pendingChannels.pending(), PendingMessages::balance),
                response -> response);
    }

    private void closeChannel(CloseChannelRequest request, StreamObserver<CloseStatusUpdate> caller) {
        Answers.<CloseUpdate, CloseStatusUpdate>many(caller,
                updates -> closings.close(ChannelMessages.close(request, feerates::known), updates),
                update -> Optional.of(ChannelMessages.closing(update)));
    }

    private void channelBalancesMsat(ChannelBalancesMsatRequest request,
            StreamObserver<ChannelBalancesMsatResponse> caller) {
        Answers.one(caller, channels::open, ChannelMessages::exactBalances);
    }

    private void closeTrustingImport(CloseChannelRequest request, StreamObserver<CloseStatusUpdate> caller) {
        Answers.<CloseUpdate, CloseStatusUpdate>many(caller, updates -> closings.close(
                ChannelMessages.close(request, feerates::known).trustingImport(), updates),
                update -> Optional.of(ChannelMessages.closing(update)));
    }

    /** lnd gives up any channel for who knows what he does. Here there is nothing to lose in one that can be. */
    private void abandonChannel(AbandonChannelRequest request, StreamObserver<AbandonChannelResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            OutPoint funding = Requests.outPoint(request.getChannelPoint());
            if (!request.getIKnowWhatIAmDoing()) {
                throw new Refused(Refused.Code.FAILED_PRECONDITION, request.getPendingFundingShimOnly()
                        ? "channel " + Messages.outPoint(funding) + " is not externally funded or not pending"
                        : "AbandonChannel RPC call only available in dev builds, or with i_know_what_i_am_doing");
            }
            return closings.abandon(funding).thenApply(done -> funding);
        }, funding -> AbandonChannelResponse.newBuilder()
                .setStatus("channel " + Messages.outPoint(funding) + " abandoned").build());
    }

    private void listAliases(ListAliasesRequest request, StreamObserver<ListAliasesResponse> caller) {
        Answers.one(caller, () -> CompletableFuture.completedStage(channels.aliases()), aliases -> {
            var all = ListAliasesResponse.newBuilder();
            aliases.forEach(named -> all.addAliasMaps(AliasMap.newBuilder().setBaseScid(named.channel().value())
                    .addAliases(named.alias().value())));
            return all.build();
        });
    }

    private void subscribeChannelEvents(ChannelEventSubscription request, StreamObserver<ChannelEventUpdate> caller) {
        streams.<ChannelEvent, ChannelEventUpdate>open(caller, channels::events,
                event -> Optional.of(ChannelMessages.event(event)));
    }
}
