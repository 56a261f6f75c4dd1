package lnhub.ops.service.funding;

import com.google.protobuf.ByteString;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.IntUnaryOperator;
import lnhub.actors.api.AcceptorApi;
import lnhub.actors.api.FundingApi;
import lnhub.actors.api.FundingApi.Batch;
import lnhub.actors.api.FundingApi.Outside;
import lnhub.actors.api.FundingApi.Step;
import lnhub.actors.api.OpenChannel;
import lnhub.actors.api.OpenUpdate;
import lnhub.actors.api.OpeningApi;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.ops.api.Answers;
import lnhub.ops.api.Feerates;
import lnhub.ops.api.Messages;
import lnhub.ops.api.OpenStreams;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.lnrpc.BatchOpenChannel;
import lnhub.ops.lnrpc.BatchOpenChannelRequest;
import lnhub.ops.lnrpc.BatchOpenChannelResponse;
import lnhub.ops.lnrpc.ChannelAcceptRequest;
import lnhub.ops.lnrpc.ChannelAcceptResponse;
import lnhub.ops.lnrpc.ChannelPoint;
import lnhub.ops.lnrpc.FundingPsbtFinalize;
import lnhub.ops.lnrpc.FundingShim;
import lnhub.ops.lnrpc.FundingStateStepResp;
import lnhub.ops.lnrpc.FundingTransitionMsg;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.OpenChannelRequest;
import lnhub.ops.lnrpc.OpenStatusUpdate;
import lnhub.ops.lnrpc.PendingUpdate;
import lnhub.ops.lnrpc.PsbtShim;
import lnhub.ops.service.wallet.CoinWishes;
import lnhub.protocol.units.Bytes;

/** Opens channels, and lets a channel acceptor decide on those of peers. */
public final class FundingService implements RpcService {
    private final OpeningApi openings;
    private final FundingApi fundings;
    private final AcceptorApi acceptors;
    private final Feerates feerates;
    private final OpenStreams streams;

    public FundingService(OpeningApi openings, FundingApi fundings, AcceptorApi acceptors, Feerates feerates,
            OpenStreams streams) {
        this.openings = openings;
        this.fundings = fundings;
        this.acceptors = acceptors;
        this.feerates = feerates;
        this.streams = streams;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(LightningGrpc.getOpenChannelSyncMethod(), this::openChannelSync);
        rpcs.streaming(LightningGrpc.getOpenChannelMethod(), this::openChannel);
        rpcs.bidirectional(LightningGrpc.getChannelAcceptorMethod(), this::channelAcceptor);
        rpcs.streaming(LightningGrpc.getBatchOpenChannelMethod(), this::batchOpenChannel);
        rpcs.streaming(LightningGrpc.getFundingStateStepMethod(), this::fundingStateStep);
    }

    /** Answers as soon as the funding is published; the channel goes on opening by itself. */
    private void openChannelSync(OpenChannelRequest request, StreamObserver<ChannelPoint> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request, "funding_shim");
            var funding = new FundingMessages.Funding();
            Subscription opening = FundingMessages.open(openings, feerates, request, funding);
            ((ServerCallStreamObserver<ChannelPoint>) caller).setOnCancelHandler(opening::cancel);
            return funding.whenComplete((done, failure) -> opening.cancel());
        }, Messages::channelPoint);
    }

    private void openChannel(OpenChannelRequest request, StreamObserver<OpenStatusUpdate> caller) {
        Answers.<OpenUpdate, OpenStatusUpdate>many(caller, updates -> open(request, updates),
                update -> Optional.of(named(request, FundingMessages.opening(update))));
    }

    private StreamObserver<ChannelAcceptResponse> channelAcceptor(StreamObserver<ChannelAcceptRequest> caller) {
        return AcceptorCall.begin(acceptors, streams, caller);
    }

    private void batchOpenChannel(BatchOpenChannelRequest request, StreamObserver<BatchOpenChannelResponse> caller) {
        Answers.one(caller, () -> Answers.whileAwaited(
                        fundings.openBatch(batch(request, feerates::current))),
                channels -> BatchOpenChannelResponse.newBuilder()
                        .addAllPendingChannels(channels.stream().map(funding -> PendingUpdate.newBuilder()
                                .setTxid(Messages.bytes(funding.txid())).setOutputIndex(funding.index()).build())
                                .toList()).build());
    }

    /** From the wallet, or as the request says. */
    private Subscription open(OpenChannelRequest request,
            Updates<OpenUpdate> updates) {
        if (!request.hasFundingShim() || request.getFundingShim().equals(FundingShim.getDefaultInstance())) {
            return FundingMessages.open(openings, feerates, request, updates);
        }
        Requests.refuse(request.getFundingShim());
        PsbtShim shim = request.getFundingShim().getPsbtShim();
        Requests.refuse(shim);
        OpenChannel channel = FundingMessages.plain(request, feerates::within);
        return fundings.openUnfunded(channel, new Outside(Requests.bytes32("pending_chan_id",
                shim.getPendingChanId()), bytes(shim.getBasePsbt()), !shim.getNoPublish()), updates);
    }

    /** With the id by which a program goes on with it. */
    static OpenStatusUpdate named(OpenChannelRequest request, OpenStatusUpdate update) {
        return request.getFundingShim().hasPsbtShim() ? update.toBuilder().setPendingChanId(
                request.getFundingShim().getPsbtShim().getPendingChanId()).build() : update;
    }

    private static Optional<Bytes> bytes(ByteString value) {
        return value.isEmpty() ? Optional.empty() : Optional.of(Bytes.wrap(value.toByteArray()));
    }

    private void fundingStateStep(FundingTransitionMsg request, StreamObserver<FundingStateStepResp> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            return switch (request.getTriggerCase()) {
                case SHIM_CANCEL -> step(request.getShimCancel().getPendingChanId(), new Step.Cancel());
                case PSBT_VERIFY -> step(request.getPsbtVerify().getPendingChanId(), new Step.Verify(
                        Bytes.wrap(request.getPsbtVerify().getFundedPsbt().toByteArray()),
                        request.getPsbtVerify().getSkipFinalize()));
                case PSBT_FINALIZE -> step(request.getPsbtFinalize().getPendingChanId(),
                        finalise(request.getPsbtFinalize()));
                case SHIM_REGISTER -> throw Requests.invalid("PSBT shim must only be sent when opening a channel");
                case TRIGGER_NOT_SET -> throw Requests.invalid("one of shim_cancel, psbt_verify and psbt_finalize must"
                        + " be set");
            };
        }, done -> FundingStateStepResp.getDefaultInstance());
    }

    private CompletionStage<Void> step(ByteString id, Step step) {
        return fundings.step(Requests.bytes32("pending_chan_id", id), step);
    }

    private static Step finalise(FundingPsbtFinalize request) {
        Optional<Bytes> psbt = bytes(request.getSignedPsbt());
        Optional<Bytes> transaction = bytes(request.getFinalRawTx());
        if (psbt.isPresent() == transaction.isPresent()) {
            throw Requests.invalid(psbt.isPresent() ? "cannot set both signed PSBT and final raw TX at the same time"
                    : "PSBT or raw transaction to finalize missing");
        }
        return new Step.Finalise(psbt, transaction);
    }

    private static Batch batch(BatchOpenChannelRequest request, IntUnaryOperator feeWithin) {
        Requests.refuse(request, "coin_selection_strategy");
        if (request.getChannelsCount() == 0) {
            throw Requests.invalid("specify at least one channel");
        }
        List<OpenChannel> channels = request.getChannelsList().stream().map(channel -> {
            Requests.refuse(channel);
            return FundingMessages.plain(alone(channel), feeWithin);
        }).toList();
        return new Batch(channels, Requests.feeratePerKw(request.getSatPerVbyte(), 0, request.getTargetConf(),
                feeWithin), CoinWishes.leastConfirmations(request.getMinConfs(), request.getSpendUnconfirmed()),
                request.getLabel());
    }

    /** As if it were asked for by itself. The id that it may have is for steps in between, of which there are none. */
    private static OpenChannelRequest alone(BatchOpenChannel channel) {
        return OpenChannelRequest.newBuilder().setNodePubkey(channel.getNodePubkey())
                .setLocalFundingAmount(channel.getLocalFundingAmount()).setPushSat(channel.getPushSat())
                .setPrivate(channel.getPrivate()).setMinHtlcMsat(channel.getMinHtlcMsat())
                .setRemoteCsvDelay(channel.getRemoteCsvDelay()).setCloseAddress(channel.getCloseAddress())
                .setCommitmentType(channel.getCommitmentType())
                .setRemoteMaxValueInFlightMsat(channel.getRemoteMaxValueInFlightMsat())
                .setRemoteMaxHtlcs(channel.getRemoteMaxHtlcs()).setMaxLocalCsv(channel.getMaxLocalCsv())
                .setZeroConf(channel.getZeroConf()).setScidAlias(channel.getScidAlias())
                .setBaseFee(channel.getBaseFee()).setFeeRate(channel.getFeeRate())
                .setUseBaseFee(channel.getUseBaseFee()).setUseFeeRate(channel.getUseFeeRate())
                .setRemoteChanReserveSat(channel.getRemoteChanReserveSat()).setMemo(channel.getMemo()).build();
    }
}
