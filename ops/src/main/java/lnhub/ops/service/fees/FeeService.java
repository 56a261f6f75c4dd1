package lnhub.ops.service.fees;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import lnhub.actors.fees.FeeCalls;
import lnhub.actors.rpc.AliasQueries;
import lnhub.actors.services.Refusals;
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
public record FeeService(AliasQueries aliases, FeeCalls fees) implements RpcService {
    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(FeesGrpc.getListFeesMethod(), this::listFees);
        rpcs.unary(FeesGrpc.getExplainFeesMethod(), this::explainFees);
        rpcs.unary(FeesGrpc.getPinFeesMethod(), this::pinFees);
        rpcs.unary(FeesGrpc.getUnpinFeesMethod(), this::unpinFees);
        rpcs.unary(FeesGrpc.getUndoFeeDecisionMethod(), this::undoFeeDecision);
    }

    private CompletionStage<ListFeesResponse> listFees(ListFeesRequest request) {
        return fees.overview().thenApply(overview -> FeeMessages.overview(overview, aliases));
    }

    private CompletionStage<ExplainFeesResponse> explainFees(ExplainFeesRequest request) {
        return fees.explain(new ShortChannelId(request.getChanId()))
                .thenApply(explanation -> FeeMessages.explanation(explanation, aliases));
    }

    private CompletionStage<PinFeesResponse> pinFees(PinFeesRequest request) {
        return fees.pin(wanted(request), true).thenApply(this::changed);
    }

    private CompletionStage<PinFeesResponse> unpinFees(PinFeesRequest request) {
        return fees.pin(wanted(request), false).thenApply(this::changed);
    }

    private CompletionStage<PinFeesResponse> undoFeeDecision(UndoFeeDecisionRequest request) {
        return fees.undo(new ShortChannelId(request.getChanId())).thenApply(channel -> changed(List.of(channel)));
    }

    private static Optional<ShortChannelId> wanted(PinFeesRequest request) {
        if (request.getAll() == (request.getChanId() != 0)) {
            throw Refusals.invalid("give either chan_id or all");
        }
        return request.getAll() ? Optional.empty() : Optional.of(new ShortChannelId(request.getChanId()));
    }

    private PinFeesResponse changed(List<FeeCalls.ChannelFees> channels) {
        return PinFeesResponse.newBuilder()
                .addAllChannels(FeeMessages.channels(channels, aliases::peerAliases)).build();
    }
}
