package lnhub.ops.api;

import io.grpc.stub.StreamObserver;
import java.util.List;
import lnhub.actors.api.NodeApi;
import lnhub.actors.api.SpliceApi;
import lnhub.ops.hubrpc.BumpSpliceRequest;
import lnhub.ops.hubrpc.SpliceInRequest;
import lnhub.ops.hubrpc.SpliceOutRequest;
import lnhub.ops.hubrpc.SpliceResponse;
import lnhub.ops.hubrpc.SplicesGrpc;
import lnhub.ops.lnrpc.ChannelPoint;
import lnhub.ops.lnrpc.Initiator;
import lnhub.ops.lnrpc.PendingSplice;

/** The calls that splice a channel, and how lists show a pending splice. */
final class SpliceService extends SplicesGrpc.SplicesImplBase {
    private final NodeApi node;

    SpliceService(NodeApi node) {
        this.node = node;
    }

    @Override
    public void spliceIn(SpliceInRequest request, StreamObserver<SpliceResponse> caller) {
        Answers.one(caller, () -> node.splices().in(
                order(request.getChanPoint(), request.getSatPerVbyte(), request.getRequestId()), request.getAmt()),
                SpliceService::response);
    }

    @Override
    public void spliceOut(SpliceOutRequest request, StreamObserver<SpliceResponse> caller) {
        Answers.one(caller, () -> node.splices().out(
                order(request.getChanPoint(), request.getSatPerVbyte(), request.getRequestId()), request.getAmt(),
                Requests.optional(request.getAddr())), SpliceService::response);
    }

    @Override
    public void bumpSplice(BumpSpliceRequest request, StreamObserver<SpliceResponse> caller) {
        Answers.one(caller, () -> node.splices().bump(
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

    static List<PendingSplice> pending(NodeApi.Channel channel) {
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
