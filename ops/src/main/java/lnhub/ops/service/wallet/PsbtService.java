package lnhub.ops.service.wallet;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import lnhub.actors.api.PsbtApi;
import lnhub.ops.api.Answers;
import lnhub.ops.api.Feerates;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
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

/** PSBTs, and leases of the UTXOs that pay for them. */
public final class PsbtService implements RpcService {
    private final PsbtApi psbts;
    private final Feerates feerates;

    public PsbtService(PsbtApi psbts, Feerates feerates) {
        this.psbts = psbts;
        this.feerates = feerates;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(WalletKitGrpc.getLeaseOutputMethod(), this::leaseOutput);
        rpcs.streaming(WalletKitGrpc.getReleaseOutputMethod(), this::releaseOutput);
        rpcs.streaming(WalletKitGrpc.getListLeasesMethod(), this::listLeases);
        rpcs.streaming(WalletKitGrpc.getFundPsbtMethod(), this::fundPsbt);
        rpcs.streaming(WalletKitGrpc.getSignPsbtMethod(), this::signPsbt);
        rpcs.streaming(WalletKitGrpc.getFinalizePsbtMethod(), this::finalizePsbt);
    }

    private static Bytes32 id(ByteString id) {
        return Requests.optional32("id", id).orElseThrow(() -> Requests.invalid("id must be 32 random bytes"));
    }

    private void leaseOutput(LeaseOutputRequest request, StreamObserver<LeaseOutputResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            long seconds = request.getExpirationSeconds();
            return psbts.lease(id(request.getId()), PsbtMessages.outPoint("outpoint", request.getOutpoint()),
                    seconds == 0 ? PsbtApi.USUAL_LEASE_S : seconds);
        }, until -> LeaseOutputResponse.newBuilder().setExpiration(until).build());
    }

    private void releaseOutput(ReleaseOutputRequest request, StreamObserver<ReleaseOutputResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            OutPoint coin = PsbtMessages.outPoint("outpoint", request.getOutpoint());
            return psbts.endLease(id(request.getId()), coin).thenApply(done -> coin);
        }, coin -> ReleaseOutputResponse.newBuilder()
                .setStatus("output " + Messages.outPoint(coin) + " released").build());
    }

    private void listLeases(ListLeasesRequest request, StreamObserver<ListLeasesResponse> caller) {
        Answers.one(caller, () -> psbts.leases(), leases -> ListLeasesResponse.newBuilder()
                .addAllLockedUtxos(leases.stream().map(PsbtMessages::lease).toList()).build());
    }

    private void fundPsbt(FundPsbtRequest request, StreamObserver<FundPsbtResponse> caller) {
        Answers.one(caller, () -> psbts.fund(PsbtMessages.fund(request, feerates::known)),
                PsbtMessages::funded);
    }

    private void signPsbt(SignPsbtRequest request, StreamObserver<SignPsbtResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            return psbts.sign(Bytes.wrap(request.getFundedPsbt().toByteArray()));
        }, signed -> SignPsbtResponse.newBuilder().setSignedPsbt(Messages.bytes(signed.psbt()))
                .addAllSignedInputs(signed.inputs()).build());
    }

    private void finalizePsbt(FinalizePsbtRequest request, StreamObserver<FinalizePsbtResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            WalletMessages.checkAccount(request.getAccount());
            return psbts.finalise(Bytes.wrap(request.getFundedPsbt().toByteArray()));
        }, done -> FinalizePsbtResponse.newBuilder().setSignedPsbt(Messages.bytes(done.psbt()))
                .setRawFinalTx(Messages.bytes(done.transaction())).build());
    }
}
