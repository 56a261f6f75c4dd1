package lnhub.ops.service.funding;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.acceptor.Acceptors;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.funding.FundingCalls;
import lnhub.actors.funding.FundingStep;
import lnhub.actors.funding.OpenUpdate;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Answers;
import lnhub.ops.api.Feerates;
import lnhub.ops.api.Messages;
import lnhub.ops.api.OpenStreams;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.lnrpc.BatchOpenChannelRequest;
import lnhub.ops.lnrpc.BatchOpenChannelResponse;
import lnhub.ops.lnrpc.ChannelAcceptRequest;
import lnhub.ops.lnrpc.ChannelAcceptResponse;
import lnhub.ops.lnrpc.ChannelPoint;
import lnhub.ops.lnrpc.FundingShim;
import lnhub.ops.lnrpc.FundingStateStepResp;
import lnhub.ops.lnrpc.FundingTransitionMsg;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.OpenChannelRequest;
import lnhub.ops.lnrpc.OpenStatusUpdate;
import lnhub.protocol.transactions.OutPoint;

/** Opens channels, and lets a channel acceptor decide on those of peers. */
public record FundingService(FundingCalls funding, Acceptors acceptors, Feerates feerates, OpenStreams streams)
        implements RpcService {
    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(LightningGrpc.getOpenChannelMethod(), this::openChannel);
        rpcs.unary(LightningGrpc.getOpenChannelSyncMethod(), this::openChannelSync);
        rpcs.unary(LightningGrpc.getBatchOpenChannelMethod(), this::batchOpenChannel);
        rpcs.unary(LightningGrpc.getFundingStateStepMethod(), this::fundingStateStep);
        rpcs.bidirectional(LightningGrpc.getChannelAcceptorMethod(), this::channelAcceptor);
    }

    private void openChannel(OpenChannelRequest request, StreamObserver<OpenStatusUpdate> caller) {
        FundingShim shim = request.getFundingShim();
        Answers.<OpenUpdate, OpenStatusUpdate>many(caller, updates -> shim.equals(FundingShim.getDefaultInstance())
                ? funding.open(FundingMessages.order(request, feerates::current), updates)
                : funding.openUnfunded(FundingMessages.order(request, feerates::within),
                        FundingMessages.psbtShim(shim), updates),
                update -> Optional.of(FundingMessages.update(update, shim)));
    }

    /** Answers as soon as the funding is published; the channel goes on opening by itself. */
    private CompletionStage<ChannelPoint> openChannelSync(OpenChannelRequest request) {
        Requests.refuse(request, "funding_shim");
        Published published = new Published();
        Subscription opening = funding.open(FundingMessages.order(request, feerates::current), published);
        // The call's context ends when it is answered, or when the client leaves.
        Context.current().addListener(_ -> opening.cancel(), Runnable::run);
        return published.thenApply(Messages::channelPoint);
    }

    private CompletionStage<BatchOpenChannelResponse> batchOpenChannel(BatchOpenChannelRequest request) {
        return Answers.whileAwaited(funding.openBatch(FundingMessages.batch(request, feerates::current)))
                .thenApply(channels -> BatchOpenChannelResponse.newBuilder()
                        .addAllPendingChannels(channels.stream().map(FundingMessages::pending).toList()).build());
    }

    private CompletionStage<FundingStateStepResp> fundingStateStep(FundingTransitionMsg request) {
        Requests.refuse(request);
        return switch (request.getTriggerCase()) {
            case SHIM_CANCEL -> step(request.getShimCancel().getPendingChanId(), new FundingStep.Cancel());
            case PSBT_VERIFY ->
                    step(request.getPsbtVerify().getPendingChanId(), FundingMessages.verify(request.getPsbtVerify()));
            case PSBT_FINALIZE -> step(request.getPsbtFinalize().getPendingChanId(),
                    FundingMessages.finalise(request.getPsbtFinalize()));
            case SHIM_REGISTER -> throw Refusals.invalid("PSBT shim must only be sent when opening a channel");
            case TRIGGER_NOT_SET ->
                    throw Refusals.invalid("one of shim_cancel, psbt_verify and psbt_finalize must be set");
        };
    }

    private CompletionStage<FundingStateStepResp> step(ByteString id, FundingStep step) {
        return funding.step(FundingMessages.id(id), step).thenApply(_ -> FundingStateStepResp.getDefaultInstance());
    }

    private StreamObserver<ChannelAcceptResponse> channelAcceptor(StreamObserver<ChannelAcceptRequest> caller) {
        return AcceptorCall.begin(acceptors, streams, caller);
    }

    /** Completes with the funding output once its transaction is published. */
    private static final class Published extends CompletableFuture<OutPoint> implements Updates<OpenUpdate> {
        @Override
        public void next(OpenUpdate update) {
            if (update instanceof OpenUpdate.Pending(OutPoint funding)) {
                complete(funding);
            }
        }

        @Override
        public void completed() {
            completeExceptionally(new IllegalStateException("the opening ended before its funding was published"));
        }

        @Override
        public void failed(Throwable cause) {
            completeExceptionally(cause);
        }
    }
}
