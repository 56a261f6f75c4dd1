package lnhub.ops.service.wallet;

import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.rpc.WalletCalls;
import lnhub.actors.rpc.WalletQueries;
import lnhub.ops.api.Answers;
import lnhub.ops.api.Feerates;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.lnrpc.AddressType;
import lnhub.ops.lnrpc.EstimateFeeRequest;
import lnhub.ops.lnrpc.EstimateFeeResponse;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.ListUnspentRequest;
import lnhub.ops.lnrpc.ListUnspentResponse;
import lnhub.ops.lnrpc.NewAddressRequest;
import lnhub.ops.lnrpc.NewAddressResponse;
import lnhub.ops.lnrpc.WalletBalanceRequest;
import lnhub.ops.lnrpc.WalletBalanceResponse;
import lnhub.ops.walletrpc.ListAccountsRequest;
import lnhub.ops.walletrpc.ListAccountsResponse;
import lnhub.ops.walletrpc.ListAddressesRequest;
import lnhub.ops.walletrpc.ListAddressesResponse;
import lnhub.ops.walletrpc.WalletKitGrpc;

/** The wallet's addresses, balance, UTXOs and fee estimates. */
public final class WalletService implements RpcService {
    /** Blocks, for who does not say. */
    private static final int DEFAULT_TARGET = 6;

    private final WalletQueries wallet;
    private final WalletCalls walletCalls;
    private final Feerates feerates;

    public WalletService(WalletQueries wallet, WalletCalls walletCalls, Feerates feerates) {
        this.wallet = wallet;
        this.walletCalls = walletCalls;
        this.feerates = feerates;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(LightningGrpc.getNewAddressMethod(), this::newAddress);
        rpcs.streaming(LightningGrpc.getWalletBalanceMethod(), this::walletBalance);
        rpcs.streaming(LightningGrpc.getEstimateFeeMethod(), this::estimateFee);
        rpcs.streaming(LightningGrpc.getListUnspentMethod(), this::listUnspent);
        rpcs.streaming(WalletKitGrpc.getListUnspentMethod(), this::listUnspent);
        rpcs.streaming(WalletKitGrpc.getListAccountsMethod(), this::listAccounts);
        rpcs.streaming(WalletKitGrpc.getListAddressesMethod(), this::listAddresses);
        rpcs.streaming(WalletKitGrpc.getEstimateFeeMethod(), this::estimateFee);
    }

    private void newAddress(NewAddressRequest request, StreamObserver<NewAddressResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request, "account");
            AddressType type = request.getType();
            if (type == AddressType.NESTED_PUBKEY_HASH || type == AddressType.UNUSED_NESTED_PUBKEY_HASH
                    || type == AddressType.UNRECOGNIZED) {
                throw Requests.invalid("type must be WITNESS_PUBKEY_HASH (p2wkh) or TAPROOT_PUBKEY (p2tr), got "
                        + type);
            }
            return type == AddressType.TAPROOT_PUBKEY || type == AddressType.UNUSED_TAPROOT_PUBKEY
                    ? wallet.newTaprootAddress() : walletCalls.newAddress();
        }, address -> NewAddressResponse.newBuilder().setAddress(address).build());
    }

    private void walletBalance(WalletBalanceRequest request, StreamObserver<WalletBalanceResponse> caller) {
        Answers.one(caller, () -> {
            WalletMessages.checkBalanceAccount(request);
            return walletCalls.balance();
        }, WalletMessages::balance);
    }

    private void estimateFee(EstimateFeeRequest request, StreamObserver<EstimateFeeResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request, "coin_selection_strategy", "inputs");
            int blocks = request.getTargetConf() == 0 ? DEFAULT_TARGET : request.getTargetConf();
            feerates.requireEstimates();
            return wallet.costOf(request.getAddrToAmountMap(), blocks,
                    CoinWishes.leastConfirmations(request.getMinConfs(), request.getSpendUnconfirmed()));
        }, WalletMessages::cost);
    }

    private void listUnspent(ListUnspentRequest request, StreamObserver<ListUnspentResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            WalletMessages.checkAccount(request.getAccount());
            var wanted = WalletMessages.confirmations(request.getMinConfs(), request.getMaxConfs());
            return wallet.unspent().thenApply(coins -> coins.stream().filter(wanted).toList());
        }, coins -> ListUnspentResponse.newBuilder().addAllUtxos(WalletMessages.coins(coins)).build());
    }

    private void listUnspent(lnhub.ops.walletrpc.ListUnspentRequest request,
            StreamObserver<lnhub.ops.walletrpc.ListUnspentResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            WalletMessages.checkAccount(request.getAccount());
            var wanted = WalletMessages.confirmations(request);
            return wallet.unspent().thenApply(coins -> coins.stream().filter(wanted).toList());
        }, coins -> lnhub.ops.walletrpc.ListUnspentResponse.newBuilder().addAllUtxos(WalletMessages.coins(
                coins)).build());
    }

    private void listAccounts(ListAccountsRequest request, StreamObserver<ListAccountsResponse> caller) {
        Answers.one(caller, () -> CompletableFuture.completedStage(WalletMessages.accounts(request)), all -> all);
    }

    private void listAddresses(ListAddressesRequest request, StreamObserver<ListAddressesResponse> caller) {
        Answers.one(caller, () -> {
            WalletMessages.checkAccount(request.getAccountName());
            return wallet.addresses();
        }, WalletMessages::addresses);
    }

    private void estimateFee(lnhub.ops.walletrpc.EstimateFeeRequest request,
            StreamObserver<lnhub.ops.walletrpc.EstimateFeeResponse> caller) {
        Answers.one(caller, () -> {
            feerates.requireEstimates();
            return CompletableFuture.completedStage(wallet.feeWithin(request.getConfTarget()));
        }, estimate -> lnhub.ops.walletrpc.EstimateFeeResponse.newBuilder().setSatPerKw(estimate.perKw())
                .setMinRelayFeeSatPerKw(estimate.leastPerKw()).build());
    }
}
