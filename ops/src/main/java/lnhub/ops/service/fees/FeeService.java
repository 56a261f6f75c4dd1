package lnhub.ops.service.fees;

import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import lnhub.actors.api.FeeApi;
import lnhub.actors.rpc.AliasQueries;
import lnhub.ops.api.Answers;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.hubrpc.ExplainFeesRequest;
import lnhub.ops.hubrpc.ExplainFeesResponse;
import lnhub.ops.hubrpc.FeesGrpc;
import lnhub.ops.hubrpc.ListFeesRequest;
import lnhub.ops.hubrpc.ListFeesResponse;
import lnhub.ops.hubrpc.PinFeesRequest;
import lnhub.ops.hubrpc.PinFeesResponse;
import lnhub.ops.hubrpc.UndoFeeDecisionRequest;
import lnhub.protocol.units.ShortChannelId;

/** The fee engine. */
public final class FeeService implements RpcService {
    private final AliasQueries aliases;
    private final FeeApi fees;

    public FeeService(AliasQueries aliases, FeeApi fees) {
        this.aliases = aliases;
        this.fees = fees;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(FeesGrpc.getListFeesMethod(), this::listFees);
        rpcs.streaming(FeesGrpc.getExplainFeesMethod(), this::explainFees);
        rpcs.streaming(FeesGrpc.getPinFeesMethod(), this::pinFees);
        rpcs.streaming(FeesGrpc.getUnpinFeesMethod(), this::unpinFees);
        rpcs.streaming(FeesGrpc.getUndoFeeDecisionMethod(), this::undoFeeDecision);
    }

    private void listFees(ListFeesRequest request, StreamObserver<ListFeesResponse> caller) {
        Answers.one(caller, () -> fees.overview(), overview -> FeeMessages.overview(overview, aliases));
    }

    private void explainFees(ExplainFeesRequest request, StreamObserver<ExplainFeesResponse> caller) {
        Answers.one(caller, () -> fees.explain(new ShortChannelId(request.getChanId())),
                explanation -> FeeMessages.explanation(explanation, aliases));
    }

    private void pinFees(PinFeesRequest request, StreamObserver<PinFeesResponse> caller) {
        Answers.one(caller, () -> fees.pin(wanted(request), true), this::changed);
    }

    private void unpinFees(PinFeesRequest request, StreamObserver<PinFeesResponse> caller) {
        Answers.one(caller, () -> fees.pin(wanted(request), false), this::changed);
    }

    private void undoFeeDecision(UndoFeeDecisionRequest request, StreamObserver<PinFeesResponse> caller) {
        Answers.one(caller, () -> fees.undo(new ShortChannelId(request.getChanId())),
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
                .addAllChannels(FeeMessages.channels(channels, aliases::peerAliases)).build();
    }
}
