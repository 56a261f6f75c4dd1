package lnhub.ops.service.wallet;

import static lnhub.ops.walletrpc.AddressType.TAPROOT_PUBKEY;
import static lnhub.ops.walletrpc.AddressType.WITNESS_PUBKEY_HASH;

import java.util.List;
import java.util.stream.Stream;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.WalletBalance;
import lnhub.actors.rpc.WalletQueries;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Messages;
import lnhub.ops.lnrpc.AddressType;
import lnhub.ops.lnrpc.EstimateFeeResponse;
import lnhub.ops.lnrpc.OutPoint;
import lnhub.ops.lnrpc.Utxo;
import lnhub.ops.lnrpc.WalletAccountBalance;
import lnhub.ops.lnrpc.WalletBalanceResponse;
import lnhub.ops.walletrpc.Account;
import lnhub.ops.walletrpc.AccountWithAddresses;
import lnhub.ops.walletrpc.AddressProperty;
import lnhub.ops.walletrpc.ListAccountsRequest;
import lnhub.ops.walletrpc.ListAccountsResponse;
import lnhub.ops.walletrpc.ListAddressesResponse;
import lnhub.protocol.transactions.Taproot;

/** The wallet's accounts, balance and UTXOs in lnd's messages. */
public final class WalletMessages {
    /** As lnd names the account that there always is. */
    private static final String ACCOUNT = "default";

    private WalletMessages() {
    }

    static void checkAccount(String account) {
        if (!account.isEmpty() && !account.equals(ACCOUNT)) {
            throw Refusals.invalid("account must be empty or \"" + ACCOUNT + "\": the wallet has only that one");
        }
    }

    static ListAddressesResponse addresses(List<WalletQueries.Address> all) {
        ListAddressesResponse.Builder response = ListAddressesResponse.newBuilder();
        Stream.of(WITNESS_PUBKEY_HASH, TAPROOT_PUBKEY).forEach(type -> response.addAccountWithAddresses(
                AccountWithAddresses.newBuilder().setName(ACCOUNT).setAddressType(type).addAllAddresses(all.stream()
                        .filter(each -> each.taproot() == (type == TAPROOT_PUBKEY))
                        .map(each -> AddressProperty.newBuilder().setAddress(each.address())
                                .setIsInternal(each.internal()).setBalance(each.balanceSat()).build()).toList())));
        return response.build();
    }

    /** One for each type of address: clients look here before they ask for a taproot address. */
    static ListAccountsResponse listAccounts(ListAccountsRequest request) {
        var response = ListAccountsResponse.newBuilder();
        if (request.getName().isEmpty() || request.getName().equals(ACCOUNT)) {
            Stream.of(WITNESS_PUBKEY_HASH, TAPROOT_PUBKEY)
                    .filter(type -> request.getAddressTypeValue() == 0 || request.getAddressType() == type)
                    .forEach(type -> response.addAccounts(Account.newBuilder().setName(ACCOUNT).setAddressType(type)));
        }
        return response.build();
    }

    static WalletBalanceResponse balance(WalletBalance balance) {
        return WalletBalanceResponse.newBuilder()
                .setTotalBalance(balance.confirmedSat() + balance.unconfirmedSat())
                .setConfirmedBalance(balance.confirmedSat())
                .setUnconfirmedBalance(balance.unconfirmedSat())
                .setLockedBalance(balance.lockedSat())
                .setReservedBalanceAnchorChan(balance.feeReserveSat())
                .putAccountBalance(ACCOUNT, WalletAccountBalance.newBuilder()
                        .setConfirmedBalance(balance.confirmedSat())
                        .setUnconfirmedBalance(balance.unconfirmedSat()).build())
                .build();
    }

    static Utxo utxo(Wallet.Coin coin) {
        Unspent utxo = coin.output();
        return Utxo.newBuilder().setAddressType(Taproot.isScript(utxo.scriptPubkey()) ? AddressType.TAPROOT_PUBKEY
                        : AddressType.WITNESS_PUBKEY_HASH)
                .setAddress(coin.address()).setAmountSat(utxo.amountSat()).setPkScript(utxo.scriptPubkey().toHex())
                .setOutpoint(outPoint(utxo.outPoint())).setConfirmations(utxo.confirmations()).build();
    }

    public static OutPoint outPoint(lnhub.protocol.transactions.OutPoint point) {
        return OutPoint.newBuilder().setTxidBytes(Messages.bytes(point.txid())).setTxidStr(Messages.txid(point.txid()))
                .setOutputIndex(point.index()).build();
    }

    static EstimateFeeResponse feeEstimate(WalletQueries.FeeEstimate estimate, int feeratePerKw) {
        long perVbyte = feeratePerKw * 4L / 1000;
        return EstimateFeeResponse.newBuilder().setFeeSat(estimate.feeSat()).setFeerateSatPerByte(perVbyte)
                .setSatPerVbyte(perVbyte)
                .addAllInputs(estimate.inputs().stream().map(utxo -> outPoint(utxo.outPoint())).toList()).build();
    }
}
