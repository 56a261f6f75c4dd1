package lnhub.ops.api;

import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.NodeApi;
import lnhub.actors.services.Refusals;
import lnhub.ops.lnrpc.Transaction;
import lnhub.ops.signrpc.KeyDescriptor;
import lnhub.ops.signrpc.KeyLocator;
import lnhub.ops.walletrpc.EstimateFeeRequest;
import lnhub.ops.walletrpc.EstimateFeeResponse;
import lnhub.ops.walletrpc.GetTransactionRequest;
import lnhub.ops.walletrpc.ListAccountsRequest;
import lnhub.ops.walletrpc.ListAccountsResponse;
import lnhub.ops.walletrpc.ListAddressesRequest;
import lnhub.ops.walletrpc.ListAddressesResponse;
import lnhub.ops.walletrpc.ListSweepsRequest;
import lnhub.ops.walletrpc.ListSweepsResponse;
import lnhub.ops.walletrpc.ListUnspentRequest;
import lnhub.ops.walletrpc.ListUnspentResponse;
import lnhub.ops.walletrpc.PendingSweepsRequest;
import lnhub.ops.walletrpc.PendingSweepsResponse;
import lnhub.protocol.units.Bytes32;

/** The node's money on chain, as far as lnd's main service does not have it. */
final class WalletKitService extends TransactionService {
    private final NodeApi node;

    WalletKitService(NodeApi node) {
        super(node);
        this.node = node;
    }

    @Override
    public void listUnspent(ListUnspentRequest request, StreamObserver<ListUnspentResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            WalletMessages.checkAccount(request.getAccount());
            var wanted = WalletMessages.confirmations(request);
            return node.wallet().unspent().thenApply(coins -> coins.stream().filter(wanted).toList());
        }, coins -> ListUnspentResponse.newBuilder().addAllUtxos(WalletMessages.coins(coins)).build());
    }

    /** Clients ask by it who a node is; no other key leaves the node. */
    @Override
    public void deriveKey(KeyLocator request, StreamObserver<KeyDescriptor> caller) {
        Answers.one(caller, () -> {
            SignerService.requireIdentity(request);
            return node.info();
        }, info -> KeyDescriptor.newBuilder().setRawKeyBytes(Messages.bytes(info.nodeId())).setKeyLoc(request).build());
    }

    @Override
    public void listAccounts(ListAccountsRequest request, StreamObserver<ListAccountsResponse> caller) {
        Answers.one(caller, () -> CompletableFuture.completedStage(WalletMessages.accounts(request)), all -> all);
    }

    @Override
    public void listAddresses(ListAddressesRequest request, StreamObserver<ListAddressesResponse> caller) {
        Answers.one(caller, () -> {
            WalletMessages.checkAccount(request.getAccountName());
            return node.wallet().addresses();
        }, WalletMessages::addresses);
    }

    @Override
    public void getTransaction(GetTransactionRequest request, StreamObserver<Transaction> caller) {
        Answers.one(caller, () -> {
            Refusals.check(request.getTxid().matches("[0-9a-fA-F]{64}"), "txid must be 64 hexadecimal digits");
            return node.wallet().find(Bytes32.fromHex(request.getTxid()).reversed());
        }, TransactionMessages::transaction);
    }

    @Override
    public void estimateFee(EstimateFeeRequest request, StreamObserver<EstimateFeeResponse> caller) {
        Answers.one(caller, () -> {
            Requests.requireEstimates(node);
            return CompletableFuture.completedStage(node.wallet().feeWithin(request.getConfTarget()));
        }, estimate -> EstimateFeeResponse.newBuilder().setSatPerKw(estimate.perKw())
                .setMinRelayFeeSatPerKw(estimate.leastPerKw()).build());
    }

    @Override
    public void pendingSweeps(PendingSweepsRequest request, StreamObserver<PendingSweepsResponse> caller) {
        Answers.one(caller, node::pendingChannels, WalletMessages::pendingSweeps);
    }

    @Override
    public void listSweeps(ListSweepsRequest request, StreamObserver<ListSweepsResponse> caller) {
        Answers.one(caller, () -> sweeps(request), sweeps -> sweeps);
    }

    private CompletionStage<ListSweepsResponse> sweeps(ListSweepsRequest request) {
        return node.wallet().transactions(WalletMessages.span(request))
                .thenApply(sweeps -> WalletMessages.sweeps(sweeps, request.getVerbose()));
    }
}
