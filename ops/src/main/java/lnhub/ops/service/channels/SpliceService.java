package lnhub.ops.service.channels;

import io.grpc.stub.StreamObserver;
import java.util.List;
import lnhub.actors.api.Channel;
import lnhub.actors.api.SpliceApi;
import lnhub.ops.api.Answers;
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
import lnhub.ops.lnrpc.Initiator;
import lnhub.ops.lnrpc.PendingSplice;

/** Splices channels. */
public final class SpliceService implements RpcService {
    private final SpliceApi splices;

    public SpliceService(SpliceApi splices) {
        this.splices = splices;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(SplicesGrpc.getSpliceInMethod(), this::spliceIn);
        rpcs.streaming(SplicesGrpc.getSpliceOutMethod(), this::spliceOut);
        rpcs.streaming(SplicesGrpc.getBumpSpliceMethod(), this::bumpSplice);
    }

    private void spliceIn(SpliceInRequest request, StreamObserver<SpliceResponse> caller) {
        Answers.one(caller, () -> splices.in(
                order(request.getChanPoint(), request.getSatPerVbyte(), request.getRequestId()), request.getAmt()),
                SpliceService::response);
    }

    private void spliceOut(SpliceOutRequest request, StreamObserver<SpliceResponse> caller) {
        Answers.one(caller, () -> splices.out(
                order(request.getChanPoint(), request.getSatPerVbyte(), request.getRequestId()), request.getAmt(),
                Requests.optional(request.getAddr())), SpliceService::response);
    }

    private void bumpSplice(BumpSpliceRequest request, StreamObserver<SpliceResponse> caller) {
        Answers.one(caller, () -> splices.bump(
                order(request.getChanPoint(), request.getSatPerVbyte(), request.getRequestId())),
                SpliceService::response);
    }

    private static SpliceApi.Order order(ChannelPoint channel, long satPerVbyte, String requestId) {
        return new SpliceApi.Order(Requests.outPoint(channel), Requests.feeratePerKw(satPerVbyte, 0), requestId);
    }

    private static SpliceResponse response(SpliceApi.Result result) {
        return SpliceResponse.newBuilder().setTxid(Messages.txid(result.channelPoint().txid()))
                .setChannelPoint(Messages.outPoint(result.channelPoint())).setCapacity(result.capacitySat())
                .setFeeSat(result.feeSat()).addAllWarnings(result.warnings()).build();
    }

    public static List<PendingSplice> pending(Channel channel) {
        return channel.splices().candidates().stream().map(candidate -> PendingSplice.newBuilder()
                .setRemoteNodePub(channel.remoteNodeId().toHex())
                .setChannelPoint(Messages.outPoint(channel.channelPoint()))
                .setNewChannelPoint(Messages.outPoint(candidate.channelPoint())).setNewCapacity(candidate.capacitySat())
                .setLocalContributionSat(candidate.localSat()).setRemoteContributionSat(candidate.remoteSat())
                .setFeeSat(candidate.feeSat()).setFeePerKw(candidate.feeratePerKw())
                .setInitiator(candidate.initiator() ? Initiator.INITIATOR_LOCAL : Initiator.INITIATOR_REMOTE)
                .setConfirmationHeight(candidate.confirmedHeight()).build()).toList();
    }
}
