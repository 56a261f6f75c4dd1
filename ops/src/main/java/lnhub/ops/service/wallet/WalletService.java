package lnhub.ops.service.wallet;

import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.IntToLongFunction;
import lnhub.actors.rpc.WalletQueries;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Feerates;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.lnrpc.EstimateFeeRequest;
import lnhub.ops.lnrpc.EstimateFeeResponse;
import lnhub.ops.lnrpc.GetRecoveryInfoRequest;
import lnhub.ops.lnrpc.GetRecoveryInfoResponse;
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
import lnhub.ops.walletrpc.RequiredReserveRequest;
import lnhub.ops.walletrpc.RequiredReserveResponse;
import lnhub.ops.walletrpc.SignMessageWithAddrRequest;
import lnhub.ops.walletrpc.SignMessageWithAddrResponse;
import lnhub.ops.walletrpc.VerifyMessageWithAddrRequest;
import lnhub.ops.walletrpc.VerifyMessageWithAddrResponse;
import lnhub.ops.walletrpc.WalletKitGrpc;
import lnhub.protocol.transactions.AddressSignature;
import lnhub.protocol.units.Bytes;

/**
 * The wallet's addresses, balance, UTXOs and fee estimates.
 *
 * @param reserveSat the anchor reserve, given a number of additional channels
 */
public record WalletService(WalletQueries wallet, Feerates feerates, IntToLongFunction reserveSat)
        implements RpcService {
    /** In blocks. */
    private static final int DEFAULT_TARGET = 6;
    private static final int MAX_ADDITIONAL_CHANNELS = 1_000_000;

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
        rpcs.unary(LightningGrpc.getGetRecoveryInfoMethod(), this::getRecoveryInfo);
        rpcs.immediate(WalletKitGrpc.getRequiredReserveMethod(), this::requiredReserve);
        rpcs.unary(WalletKitGrpc.getSignMessageWithAddrMethod(), this::signMessageWithAddr);
        rpcs.immediate(WalletKitGrpc.getVerifyMessageWithAddrMethod(), this::verifyMessageWithAddr);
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

    private CompletionStage<GetRecoveryInfoResponse> getRecoveryInfo(GetRecoveryInfoRequest request) {
        return wallet.recoveryProgress().thenApply(progress -> GetRecoveryInfoResponse.newBuilder()
                .setRecoveryMode(progress.isPresent()).setRecoveryFinished(progress.orElse(0.0) == 1)
                .setProgress(progress.orElse(0.0)).build());
    }

    private RequiredReserveResponse requiredReserve(RequiredReserveRequest request) {
        Requests.refuse(request);
        int more = Requests.within("additional_public_channels",
                Integer.toUnsignedLong(request.getAdditionalPublicChannels()), 0, MAX_ADDITIONAL_CHANNELS);
        return RequiredReserveResponse.newBuilder().setRequiredReserve(reserveSat.applyAsLong(more)).build();
    }

    private CompletionStage<SignMessageWithAddrResponse> signMessageWithAddr(SignMessageWithAddrRequest request) {
        Requests.refuse(request);
        return wallet.signMessage(request.getAddr(), Bytes.wrap(request.getMsg().toByteArray())).thenApply(signature ->
                SignMessageWithAddrResponse.newBuilder()
                        .setSignature(Base64.getEncoder().encodeToString(signature.toArray())).build());
    }

    private VerifyMessageWithAddrResponse verifyMessageWithAddr(VerifyMessageWithAddrRequest request) {
        Requests.refuse(request);
        Bytes script = wallet.script(request.getAddr());
        AddressSignature.Signer signer = Refusals.read("signature", request.getSignature(), base64 ->
                AddressSignature.recover(Bytes.wrap(request.getMsg().toByteArray()),
                        Bytes.wrap(Base64.getDecoder().decode(base64)), script));
        return VerifyMessageWithAddrResponse.newBuilder().setValid(signer.ownsAddress())
                .setPubkey(Messages.bytes(signer.key())).build();
    }
}
