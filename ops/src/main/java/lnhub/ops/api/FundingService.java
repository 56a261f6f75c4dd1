package lnhub.ops.api;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.IntUnaryOperator;
import lnhub.actors.api.FundingApi.Batch;
import lnhub.actors.api.FundingApi.Outside;
import lnhub.actors.api.FundingApi.Step;
import lnhub.actors.api.NodeApi;
import lnhub.actors.api.NodeApi.OpenChannel;
import lnhub.ops.lnrpc.BatchOpenChannel;
import lnhub.ops.lnrpc.BatchOpenChannelRequest;
import lnhub.ops.lnrpc.BatchOpenChannelResponse;
import lnhub.ops.lnrpc.FundingPsbtFinalize;
import lnhub.ops.lnrpc.FundingShim;
import lnhub.ops.lnrpc.FundingStateStepResp;
import lnhub.ops.lnrpc.FundingTransitionMsg;
import lnhub.ops.lnrpc.OpenChannelRequest;
import lnhub.ops.lnrpc.OpenStatusUpdate;
import lnhub.ops.lnrpc.PendingUpdate;
import lnhub.ops.lnrpc.PsbtShim;
import lnhub.protocol.units.Bytes;

/** The part of lnd's main service that is about channels without a funding transaction of their own. */
abstract class FundingService extends PluginService {
    private final NodeApi node;

    FundingService(NodeApi node, OpenStreams streams) {
        super(node, streams);
        this.node = node;
    }

    @Override
    public void batchOpenChannel(BatchOpenChannelRequest request, StreamObserver<BatchOpenChannelResponse> caller) {
        Answers.one(caller, () -> Answers.whileAwaited(
                        node.fundings().openBatch(batch(request, Requests.currentFeeWithin(node)))),
                channels -> BatchOpenChannelResponse.newBuilder()
                        .addAllPendingChannels(channels.stream().map(funding -> PendingUpdate.newBuilder()
                                .setTxid(Messages.bytes(funding.txid())).setOutputIndex(funding.index()).build())
                                .toList()).build());
    }

    /** From the wallet, or as the request says. */
    static NodeApi.Subscription open(NodeApi node, OpenChannelRequest request,
            NodeApi.Updates<NodeApi.OpenUpdate> updates) {
        if (!request.hasFundingShim() || request.getFundingShim().equals(FundingShim.getDefaultInstance())) {
            return ChannelRequests.open(node, request, updates);
        }
        Requests.refuse(request.getFundingShim());
        PsbtShim shim = request.getFundingShim().getPsbtShim();
        Requests.refuse(shim);
        OpenChannel channel = ChannelRequests.plain(request, Requests.feeWithin(node));
        return node.fundings().openUnfunded(channel, new Outside(Requests.bytes32("pending_chan_id",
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

    @Override
    public void fundingStateStep(FundingTransitionMsg request, StreamObserver<FundingStateStepResp> caller) {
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
        return node.fundings().step(Requests.bytes32("pending_chan_id", id), step);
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
            return ChannelRequests.plain(alone(channel), feeWithin);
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
