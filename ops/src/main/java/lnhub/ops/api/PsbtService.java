package lnhub.ops.api;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import lnhub.actors.api.NodeApi;
import lnhub.actors.api.PsbtApi;
import lnhub.ops.walletrpc.FinalizePsbtRequest;
import lnhub.ops.walletrpc.FinalizePsbtResponse;
import lnhub.ops.walletrpc.FundPsbtRequest;
import lnhub.ops.walletrpc.FundPsbtResponse;
import lnhub.ops.walletrpc.LeaseOutputRequest;
import lnhub.ops.walletrpc.LeaseOutputResponse;
import lnhub.ops.walletrpc.ListLeasesRequest;
import lnhub.ops.walletrpc.ListLeasesResponse;
import lnhub.ops.walletrpc.ReleaseOutputRequest;
import lnhub.ops.walletrpc.ReleaseOutputResponse;
import lnhub.ops.walletrpc.SignPsbtRequest;
import lnhub.ops.walletrpc.SignPsbtResponse;
import lnhub.ops.walletrpc.WalletKitGrpc;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** The part of the wallet's service that is about transactions which others sign too, and coins for them. */
abstract class PsbtService extends WalletKitGrpc.WalletKitImplBase {
    private final NodeApi node;

    PsbtService(NodeApi node) {
        this.node = node;
    }

    private static Bytes32 id(ByteString id) {
        return Requests.optional32("id", id).orElseThrow(() -> Requests.invalid("id must be 32 random bytes"));
    }

    @Override
    public void leaseOutput(LeaseOutputRequest request, StreamObserver<LeaseOutputResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            long seconds = request.getExpirationSeconds();
            return node.psbts().lease(id(request.getId()), PsbtMessages.outPoint("outpoint", request.getOutpoint()),
                    seconds == 0 ? PsbtApi.USUAL_LEASE_S : seconds);
        }, until -> LeaseOutputResponse.newBuilder().setExpiration(until).build());
    }

    @Override
    public void releaseOutput(ReleaseOutputRequest request, StreamObserver<ReleaseOutputResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            OutPoint coin = PsbtMessages.outPoint("outpoint", request.getOutpoint());
            return node.psbts().endLease(id(request.getId()), coin).thenApply(done -> coin);
        }, coin -> ReleaseOutputResponse.newBuilder()
                .setStatus("output " + Messages.outPoint(coin) + " released").build());
    }

    @Override
    public void listLeases(ListLeasesRequest request, StreamObserver<ListLeasesResponse> caller) {
        Answers.one(caller, () -> node.psbts().leases(), leases -> ListLeasesResponse.newBuilder()
                .addAllLockedUtxos(leases.stream().map(PsbtMessages::lease).toList()).build());
    }

    @Override
    public void fundPsbt(FundPsbtRequest request, StreamObserver<FundPsbtResponse> caller) {
        Answers.one(caller, () -> node.psbts().fund(PsbtMessages.fund(request, Requests.knownFeeWithin(node))),
                PsbtMessages::funded);
    }

    @Override
    public void signPsbt(SignPsbtRequest request, StreamObserver<SignPsbtResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            return node.psbts().sign(Bytes.wrap(request.getFundedPsbt().toByteArray()));
        }, signed -> SignPsbtResponse.newBuilder().setSignedPsbt(Messages.bytes(signed.psbt()))
                .addAllSignedInputs(signed.inputs()).build());
    }

    @Override
    public void finalizePsbt(FinalizePsbtRequest request, StreamObserver<FinalizePsbtResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            WalletMessages.checkAccount(request.getAccount());
            return node.psbts().finalise(Bytes.wrap(request.getFundedPsbt().toByteArray()));
        }, done -> FinalizePsbtResponse.newBuilder().setSignedPsbt(Messages.bytes(done.psbt()))
                .setRawFinalTx(Messages.bytes(done.transaction())).build());
    }
}
