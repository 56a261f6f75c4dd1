package lnhub.ops.api;

import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import lnhub.actors.api.FeeApi;
import lnhub.actors.api.NodeApi;
import lnhub.ops.hubrpc.ExplainFeesRequest;
import lnhub.ops.hubrpc.ExplainFeesResponse;
import lnhub.ops.hubrpc.FeesGrpc;
import lnhub.ops.hubrpc.ListFeesRequest;
import lnhub.ops.hubrpc.ListFeesResponse;
import lnhub.ops.hubrpc.PinFeesRequest;
import lnhub.ops.hubrpc.PinFeesResponse;
import lnhub.ops.hubrpc.UndoFeeDecisionRequest;
import lnhub.protocol.units.ShortChannelId;

/** The fee engine's calls. */
final class FeeService extends FeesGrpc.FeesImplBase {
    private final NodeApi node;

    FeeService(NodeApi node) {
        this.node = node;
    }

    @Override
    public void listFees(ListFeesRequest request, StreamObserver<ListFeesResponse> caller) {
        Answers.one(caller, () -> node.fees().overview(), overview -> FeeMessages.overview(overview, node.network()));
    }

    @Override
    public void explainFees(ExplainFeesRequest request, StreamObserver<ExplainFeesResponse> caller) {
        Answers.one(caller, () -> node.fees().explain(new ShortChannelId(request.getChanId())),
                explanation -> FeeMessages.explanation(explanation, node.network()));
    }

    @Override
    public void pinFees(PinFeesRequest request, StreamObserver<PinFeesResponse> caller) {
        Answers.one(caller, () -> node.fees().pin(wanted(request), true), this::changed);
    }

    @Override
    public void unpinFees(PinFeesRequest request, StreamObserver<PinFeesResponse> caller) {
        Answers.one(caller, () -> node.fees().pin(wanted(request), false), this::changed);
    }

    @Override
    public void undoFeeDecision(UndoFeeDecisionRequest request, StreamObserver<PinFeesResponse> caller) {
        Answers.one(caller, () -> node.fees().undo(new ShortChannelId(request.getChanId())),
                channel -> changed(List.of(channel)));
    }

    private static Optional<ShortChannelId> wanted(PinFeesRequest request) {
        if (request.getAll() == (request.getChanId() != 0)) {
            throw Requests.invalid("give either chan_id or all");
        }
        return request.getAll() ? Optional.empty() : Optional.of(new ShortChannelId(request.getChanId()));
    }

    private PinFeesResponse changed(List<FeeApi.ChannelFees> channels) {
        return PinFeesResponse.newBuilder()
                .addAllChannels(FeeMessages.channels(channels, node.network()::peerAliases)).build();
    }
}
