package lnhub.ops.service.channels;

import java.util.concurrent.CompletionStage;
import lnhub.actors.funding.SpliceCalls;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.hubrpc.BumpSpliceRequest;
import lnhub.ops.hubrpc.SpliceInRequest;
import lnhub.ops.hubrpc.SpliceOutRequest;
import lnhub.ops.hubrpc.SpliceResponse;
import lnhub.ops.hubrpc.SplicesGrpc;
import lnhub.ops.lnrpc.ChannelPoint;
import lnhub.protocol.transactions.OutPoint;

/** Splices channels. */
public record SpliceService(SpliceCalls splices) implements RpcService {
    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(SplicesGrpc.getSpliceInMethod(), this::spliceIn);
        rpcs.unary(SplicesGrpc.getSpliceOutMethod(), this::spliceOut);
        rpcs.unary(SplicesGrpc.getBumpSpliceMethod(), this::bumpSplice);
    }

    private CompletionStage<SpliceResponse> spliceIn(SpliceInRequest request) {
        return splices.in(order(request.getChanPoint(), request.getSatPerVbyte(), request.getRequestId()),
                request.getAmt()).thenApply(SpliceService::response);
    }

    private CompletionStage<SpliceResponse> spliceOut(SpliceOutRequest request) {
        return splices.out(order(request.getChanPoint(), request.getSatPerVbyte(), request.getRequestId()),
                request.getAmt(), Requests.optional(request.getAddr())).thenApply(SpliceService::response);
    }

    private CompletionStage<SpliceResponse> bumpSplice(BumpSpliceRequest request) {
        return splices.bump(order(request.getChanPoint(), request.getSatPerVbyte(), request.getRequestId()))
                .thenApply(SpliceService::response);
    }

    private static SpliceCalls.Order order(ChannelPoint channel, long satPerVbyte, String requestId) {
        return new SpliceCalls.Order(Requests.outPoint(channel), Requests.feeratePerKw(satPerVbyte, 0), requestId);
    }

    private static SpliceResponse response(SpliceCalls.Result result) {
        OutPoint funding = result.receipt().funding();
        return SpliceResponse.newBuilder().setTxid(Messages.txid(funding.txid()))
                .setChannelPoint(Messages.outPoint(funding)).setCapacity(result.receipt().capacitySat())
                .setFeeSat(result.receipt().feeSat()).addAllWarnings(result.warnings()).build();
    }
}
