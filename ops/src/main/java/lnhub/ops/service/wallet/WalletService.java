package lnhub.ops.service.wallet;

import java.util.List;
import java.util.concurrent.CompletionStage;
import lnhub.actors.rpc.WalletQueries;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Feerates;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.lnrpc.EstimateFeeRequest;
import lnhub.ops.lnrpc.EstimateFeeResponse;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.ListUnspentRequest;
import lnhub.ops.lnrpc.ListUnspentResponse;
import lnhub.ops.lnrpc.NewAddressRequest;
import lnhub.ops.lnrpc.NewAddressResponse;
import lnhub.ops.lnrpc.Utxo;
import lnhub.ops.lnrpc.WalletBalanceRequest;
import lnhub.ops.lnrpc.WalletBalanceResponse;
import lnhub.ops.walletrpc.AddrRequest;
import lnhub.ops.walletrpc.AddrResponse;
import lnhub.ops.walletrpc.ListAddressesRequest;
import lnhub.ops.walletrpc.ListAddressesResponse;
import lnhub.ops.walletrpc.WalletKitGrpc;

/** The wallet's addresses, balance, UTXOs and fee estimates. */
public record WalletService(WalletQueries wallet, Feerates feerates) implements RpcService {
    /** In blocks. */
    private static final int DEFAULT_TARGET = 6;

    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(LightningGrpc.getNewAddressMethod(), this::newAddress);
        rpcs.unary(WalletKitGrpc.getNextAddrMethod(), this::nextAddr);
        rpcs.unary(LightningGrpc.getWalletBalanceMethod(), this::walletBalance);
        rpcs.unary(LightningGrpc.getEstimateFeeMethod(), this::estimateFee);
        rpcs.unary(LightningGrpc.getListUnspentMethod(), this::listUnspent);
        rpcs.unary(WalletKitGrpc.getListUnspentMethod(), this::listUnspent);
        rpcs.immediate(WalletKitGrpc.getListAccountsMethod(), WalletMessages::listAccounts);
        rpcs.unary(WalletKitGrpc.getListAddressesMethod(), this::listAddresses);
        rpcs.immediate(WalletKitGrpc.getEstimateFeeMethod(), this::estimateFee);
    }

    private CompletionStage<NewAddressResponse> newAddress(NewAddressRequest request) {
        Requests.refuse(request, "account");
        boolean taproot = switch (request.getType()) {
            case WITNESS_PUBKEY_HASH, UNUSED_WITNESS_PUBKEY_HASH -> false;
            case TAPROOT_PUBKEY, UNUSED_TAPROOT_PUBKEY -> true;
            default -> throw Refusals.invalid("type must be WITNESS_PUBKEY_HASH (p2wkh) or TAPROOT_PUBKEY (p2tr), got "
                    + request.getType());
        };
        return wallet.newAddress(taproot)
                .thenApply(address -> NewAddressResponse.newBuilder().setAddress(address).build());
    }

    private CompletionStage<AddrResponse> nextAddr(AddrRequest request) {
        Requests.refuse(request, "change");
        WalletMessages.checkAccount(request.getAccount());
        boolean taproot = switch (request.getType()) {
            case UNKNOWN, WITNESS_PUBKEY_HASH -> false;
            case TAPROOT_PUBKEY -> true;
            default -> throw Refusals.invalid("type must be WITNESS_PUBKEY_HASH or TAPROOT_PUBKEY, got "
                    + request.getType());
        };
        return wallet.newAddress(taproot).thenApply(address -> AddrResponse.newBuilder().setAddr(address).build());
    }

    private CompletionStage<WalletBalanceResponse> walletBalance(WalletBalanceRequest request) {
        WalletMessages.checkAccount(request.getAccount());
        Requests.within("min_confs", request.getMinConfs(), 0, 1);
        return wallet.balance().thenApply(WalletMessages::balance);
    }

    private CompletionStage<EstimateFeeResponse> estimateFee(EstimateFeeRequest request) {
        Requests.refuse(request, "coin_selection_strategy", "inputs");
        int feerate = feerates.known(request.getTargetConf() == 0 ? DEFAULT_TARGET : request.getTargetConf());
        return wallet.estimateFee(request.getAddrToAmountMap(), feerate,
                        CoinWishes.leastConfirmations(request.getMinConfs(), request.getSpendUnconfirmed()))
                .thenApply(estimate -> WalletMessages.feeEstimate(estimate, feerate));
    }

    private lnhub.ops.walletrpc.EstimateFeeResponse estimateFee(lnhub.ops.walletrpc.EstimateFeeRequest request) {
        return lnhub.ops.walletrpc.EstimateFeeResponse.newBuilder().setSatPerKw(feerates.known(request.getConfTarget()))
                .setMinRelayFeeSatPerKw(feerates.minimum()).build();
    }

    private CompletionStage<ListUnspentResponse> listUnspent(ListUnspentRequest request) {
        Requests.refuse(request);
        WalletMessages.checkAccount(request.getAccount());
        return utxos(request.getMinConfs(), request.getMaxConfs())
                .thenApply(utxos -> ListUnspentResponse.newBuilder().addAllUtxos(utxos).build());
    }

    /** Unlike in Lightning's call, a {@code max_confs} of 0 means no limit. */
    private CompletionStage<lnhub.ops.walletrpc.ListUnspentResponse> listUnspent(
            lnhub.ops.walletrpc.ListUnspentRequest request) {
        Requests.refuse(request);
        WalletMessages.checkAccount(request.getAccount());
        if (request.getUnconfirmedOnly() && (request.getMinConfs() != 0 || request.getMaxConfs() != 0)) {
            throw Refusals.invalid("min_confs and max_confs must be zero if unconfirmed_only is true");
        }
        int most = request.getMaxConfs() == 0 && !request.getUnconfirmedOnly() ? Integer.MAX_VALUE
                : request.getMaxConfs();
        return utxos(request.getMinConfs(), most)
                .thenApply(utxos -> lnhub.ops.walletrpc.ListUnspentResponse.newBuilder().addAllUtxos(utxos).build());
    }

    private CompletionStage<List<Utxo>> utxos(int least, int most) {
        if (least < 0 || least > most) {
            throw Refusals.invalid("min_confs must be 0 to max_confs, got " + least + " and " + most);
        }
        return wallet.utxos().thenApply(utxos -> utxos.stream()
                .filter(utxo -> utxo.output().confirmations() >= least && utxo.output().confirmations() <= most)
                .map(WalletMessages::utxo).toList());
    }

    private CompletionStage<ListAddressesResponse> listAddresses(ListAddressesRequest request) {
        WalletMessages.checkAccount(request.getAccountName());
        return wallet.addresses().thenApply(WalletMessages::addresses);
    }
}
