package lnhub.ops.service.wallet;

import com.google.protobuf.ByteString;
import java.util.concurrent.CompletionStage;
import lnhub.actors.chain.Wallet;
import lnhub.actors.funding.PsbtCalls;
import lnhub.actors.services.Refusals;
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
public record PsbtService(PsbtCalls psbts, Feerates feerates) implements RpcService {
    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(WalletKitGrpc.getLeaseOutputMethod(), this::leaseOutput);
        rpcs.unary(WalletKitGrpc.getReleaseOutputMethod(), this::releaseOutput);
        rpcs.unary(WalletKitGrpc.getListLeasesMethod(), this::listLeases);
        rpcs.unary(WalletKitGrpc.getFundPsbtMethod(), this::fundPsbt);
        rpcs.unary(WalletKitGrpc.getSignPsbtMethod(), this::signPsbt);
        rpcs.unary(WalletKitGrpc.getFinalizePsbtMethod(), this::finalizePsbt);
    }

    private static Bytes32 id(ByteString id) {
        return Requests.optional32("id", id).orElseThrow(() -> Refusals.invalid("id must be 32 random bytes"));
    }

    private CompletionStage<LeaseOutputResponse> leaseOutput(LeaseOutputRequest request) {
        Requests.refuse(request);
        Bytes32 id = id(request.getId());
        OutPoint utxo = PsbtMessages.outPoint("outpoint", request.getOutpoint());
        long seconds = PsbtMessages.leaseSeconds(request.getExpirationSeconds(), request.getNoExpiry());
        return (request.getNoExpiry() ? psbts.leaseWithoutExpiry(id, utxo) : psbts.lease(id, utxo, seconds))
                .thenApply(until -> LeaseOutputResponse.newBuilder().setExpiration(until)
                        .setNoExpiry(until >= Wallet.NO_EXPIRY).build());
    }

    private CompletionStage<ReleaseOutputResponse> releaseOutput(ReleaseOutputRequest request) {
        Requests.refuse(request);
        OutPoint utxo = PsbtMessages.outPoint("outpoint", request.getOutpoint());
        return psbts.endLease(id(request.getId()), utxo).thenApply(_ -> ReleaseOutputResponse.newBuilder()
                .setStatus("output " + Messages.outPoint(utxo) + " released").build());
    }

    private CompletionStage<ListLeasesResponse> listLeases(ListLeasesRequest request) {
        return psbts.leases().thenApply(leases ->
                ListLeasesResponse.newBuilder().addAllLockedUtxos(PsbtMessages.leases(leases)).build());
    }

    private CompletionStage<FundPsbtResponse> fundPsbt(FundPsbtRequest request) {
        PsbtCalls.Fund fund = PsbtMessages.fund(request, feerates::known);
        return (request.getInputLeaseNoExpiry() ? psbts.fundWithoutExpiry(fund) : psbts.fund(fund))
                .thenApply(funded -> FundPsbtResponse.newBuilder().setFundedPsbt(Messages.bytes(funded.psbt()))
                        .setChangeOutputIndex(funded.change()).addAllLockedUtxos(PsbtMessages.leases(funded.leased()))
                        .build());
    }

    private CompletionStage<SignPsbtResponse> signPsbt(SignPsbtRequest request) {
        Requests.refuse(request);
        return psbts.sign(Bytes.wrap(request.getFundedPsbt().toByteArray())).thenApply(signed ->
                SignPsbtResponse.newBuilder().setSignedPsbt(Messages.bytes(signed.psbt().encode()))
                        .addAllSignedInputs(signed.inputs()).build());
    }

    private CompletionStage<FinalizePsbtResponse> finalizePsbt(FinalizePsbtRequest request) {
        Requests.refuse(request);
        WalletMessages.checkAccount(request.getAccount());
        return psbts.finalizePsbt(Bytes.wrap(request.getFundedPsbt().toByteArray())).thenApply(done ->
                FinalizePsbtResponse.newBuilder().setSignedPsbt(Messages.bytes(done.psbt()))
                        .setRawFinalTx(Messages.bytes(done.transaction())).build());
    }
}
