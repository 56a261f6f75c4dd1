package lnhub.ops.service.wallet;

import static lnhub.ops.walletrpc.AddressType.TAPROOT_PUBKEY;
import static lnhub.ops.walletrpc.AddressType.WITNESS_PUBKEY_HASH;

import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import lnhub.actors.api.SendCoins;
import lnhub.actors.api.TransactionApi.SendMany;
import lnhub.actors.api.WalletApi;
import lnhub.actors.api.WalletApi.Coin;
import lnhub.actors.api.WalletApi.Span;
import lnhub.actors.api.WalletBalance;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.lnrpc.AddressType;
import lnhub.ops.lnrpc.EstimateFeeResponse;
import lnhub.ops.lnrpc.GetTransactionsRequest;
import lnhub.ops.lnrpc.OutPoint;
import lnhub.ops.lnrpc.SendCoinsRequest;
import lnhub.ops.lnrpc.SendManyRequest;
import lnhub.ops.lnrpc.TransactionDetails;
import lnhub.ops.lnrpc.Utxo;
import lnhub.ops.lnrpc.WalletBalanceRequest;
import lnhub.ops.lnrpc.WalletBalanceResponse;
import lnhub.ops.walletrpc.Account;
import lnhub.ops.walletrpc.AccountWithAddresses;
import lnhub.ops.walletrpc.AddressProperty;
import lnhub.ops.walletrpc.ListAccountsRequest;
import lnhub.ops.walletrpc.ListAccountsResponse;
import lnhub.ops.walletrpc.ListAddressesResponse;
import lnhub.ops.walletrpc.ListSweepsRequest;
import lnhub.ops.walletrpc.ListSweepsResponse;
import lnhub.ops.walletrpc.ListUnspentRequest;
import lnhub.protocol.transactions.Taproot;

/** The node's money on chain in lnd's messages. */
public final class WalletMessages {
    /** As lnd names the account that there always is. */
    private static final String ACCOUNT = "default";
    private static final int UNCONFIRMED = -1;

    private WalletMessages() {
    }

    static void checkAccount(String account) {
        if (!account.isEmpty() && !account.equals(ACCOUNT)) {
            throw Requests.invalid("account must be empty or \"" + ACCOUNT + "\": the wallet has only that one");
        }
    }

    static ListAddressesResponse addresses(List<WalletApi.Address> all) {
        ListAddressesResponse.Builder response = ListAddressesResponse.newBuilder();
        Stream.of(WITNESS_PUBKEY_HASH, TAPROOT_PUBKEY).forEach(type -> response.addAccountWithAddresses(
                AccountWithAddresses.newBuilder().setName(ACCOUNT).setAddressType(type).addAllAddresses(all.stream()
                        .filter(each -> each.taproot() == (type == TAPROOT_PUBKEY))
                        .map(each -> AddressProperty.newBuilder().setAddress(each.address())
                                .setIsInternal(each.internal()).setBalance(each.balanceSat()).build()).toList())));
        return response.build();
    }

    /** One for each type of address: clients look here before they ask for a taproot address. */
    static ListAccountsResponse accounts(ListAccountsRequest request) {
        var response = ListAccountsResponse.newBuilder();
        if (request.getName().isEmpty() || request.getName().equals(ACCOUNT)) {
            Stream.of(WITNESS_PUBKEY_HASH, TAPROOT_PUBKEY)
                    .filter(type -> request.getAddressTypeValue() == 0 || request.getAddressType() == type)
                    .forEach(type -> response.addAccounts(Account.newBuilder().setName(ACCOUNT).setAddressType(type)));
        }
        return response.build();
    }

    // --- coins ---

    static Predicate<Coin> confirmations(ListUnspentRequest request) {
        boolean any = request.getMinConfs() != 0 || request.getMaxConfs() != 0;
        if (request.getUnconfirmedOnly() && any) {
            throw Requests.invalid("min_confs and max_confs must be zero if unconfirmed_only is true");
        }
        return confirmations(request.getMinConfs(), request.getMaxConfs() == 0 && !request.getUnconfirmedOnly()
                ? Integer.MAX_VALUE : request.getMaxConfs());
    }

    static Predicate<Coin> confirmations(int least, int most) {
        if (least < 0 || least > most) {
            throw Requests.invalid("min_confs must be 0 to max_confs, got " + least + " and " + most);
        }
        return coin -> coin.confirmations() >= least && coin.confirmations() <= most;
    }

    static List<Utxo> coins(List<Coin> coins) {
        return coins.stream().map(coin -> Utxo.newBuilder().setAddressType(Taproot.isScript(coin.scriptPubkey())
                        ? AddressType.TAPROOT_PUBKEY : AddressType.WITNESS_PUBKEY_HASH)
                .setAddress(coin.address()).setAmountSat(coin.amountSat()).setPkScript(coin.scriptPubkey().toHex())
                .setOutpoint(outPoint(coin.outPoint())).setConfirmations(coin.confirmations()).build()).toList();
    }

    public static OutPoint outPoint(lnhub.protocol.transactions.OutPoint point) {
        return OutPoint.newBuilder().setTxidBytes(Messages.bytes(point.txid())).setTxidStr(Messages.txid(point.txid()))
                .setOutputIndex(point.index()).build();
    }

    static EstimateFeeResponse cost(WalletApi.Cost cost) {
        long perVbyte = cost.perKw() * 4L / 1000;
        return EstimateFeeResponse.newBuilder().setFeeSat(cost.feeSat()).setFeerateSatPerByte(perVbyte)
                .setSatPerVbyte(perVbyte)
                .addAllInputs(cost.coins().stream().map(WalletMessages::outPoint).toList()).build();
    }

    // --- transactions ---

    /** Clients that count back from now may come to a height before the first block. */
    static Span span(GetTransactionsRequest request) {
        checkAccount(request.getAccount());
        int first = Math.max(0, request.getStartHeight());
        int last = request.getEndHeight() == 0 ? UNCONFIRMED : request.getEndHeight();
        if (last < UNCONFIRMED) {
            throw Requests.invalid("end_height must be 0 or more, or -1 for all up to now, got " + last);
        }
        long limit = Integer.toUnsignedLong(request.getMaxTransactions());
        boolean all = last == UNCONFIRMED;
        return new Span(all ? first : Math.min(first, last), all ? Integer.MAX_VALUE : Math.max(first, last), all,
                false, Integer.toUnsignedLong(request.getIndexOffset()),
                limit == 0 || limit > WalletApi.MAX_TRANSACTIONS ? WalletApi.MAX_TRANSACTIONS : (int) limit);
    }

    /** An end of 0 or -1 means the tip, which no start is above. */
    static boolean isReversed(GetTransactionsRequest request) {
        return request.getEndHeight() > 0 && request.getStartHeight() > request.getEndHeight();
    }

    static Span span(ListSweepsRequest request) {
        Requests.within("start_height", request.getStartHeight(), UNCONFIRMED, Integer.MAX_VALUE);
        boolean onlyUnconfirmed = request.getStartHeight() == UNCONFIRMED;
        return new Span(onlyUnconfirmed ? Integer.MAX_VALUE : request.getStartHeight(), Integer.MAX_VALUE, true, true,
                0, WalletApi.MAX_TRANSACTIONS);
    }

    /** The newest first, as lnd has it. @param offset that was asked for */
    static TransactionDetails transactions(List<WalletApi.Transaction> transactions, long offset) {
        var details = TransactionDetails.newBuilder();
        transactions.reversed().forEach(tx -> details.addTransactions(TransactionMessages.transaction(tx)));
        if (!transactions.isEmpty()) {
            details.setFirstIndex(offset).setLastIndex(offset + transactions.size() - 1);
        }
        return details.build();
    }

    static ListSweepsResponse sweeps(List<WalletApi.Transaction> sweeps, boolean verbose) {
        return verbose ? ListSweepsResponse.newBuilder().setTransactionDetails(transactions(sweeps, 0)).build()
                : ListSweepsResponse.newBuilder().setTransactionIds(ListSweepsResponse.TransactionIDs.newBuilder()
                        .addAllTransactionIds(sweeps.stream().map(tx -> Messages.txid(tx.txid())).toList())).build();
    }

    static void checkBalanceAccount(WalletBalanceRequest request) {
        String account = request.getAccount();
        if (!account.isEmpty() && !account.equals("default")) {
            throw Requests.invalid("account must be empty or \"default\": the wallet has only that one");
        }
        Requests.within("min_confs", request.getMinConfs(), 0, 1);
    }

    public static WalletBalanceResponse balance(WalletBalance balance) {
        return WalletBalanceResponse.newBuilder()
                .setTotalBalance(balance.confirmedSat() + balance.unconfirmedSat())
                .setConfirmedBalance(balance.confirmedSat())
                .setUnconfirmedBalance(balance.unconfirmedSat())
                .setLockedBalance(balance.lockedSat())
                .setReservedBalanceAnchorChan(balance.feeReserveSat())
                .build();
    }

    /** @param requestId may be empty @param feeWithin the chain's estimate for a number of blocks */
    static SendCoins sendCoins(SendCoinsRequest request, String requestId, IntUnaryOperator feeWithin) {
        Requests.refuse(request, "coin_selection_strategy");
        OptionalInt feerate = Requests.feeratePerKw(request.getSatPerVbyte(), request.getSatPerByte(),
                request.getTargetConf(), feeWithin);
        if (request.getAddr().isEmpty()) {
            throw Requests.invalid("addr must be the address to pay to");
        }
        if (request.getSendAll() == (request.getAmount() != 0)) {
            throw Requests.invalid("either amount or send_all must be set, and not both");
        }
        return new SendCoins(request.getAddr(), Requests.checkSat("amount", request.getAmount()),
                request.getSendAll(), feerate, requestId, CoinWishes.choice(
                        request.getMinConfs(), request.getSpendUnconfirmed(), request.getOutpointsList()));
    }

    /** @param requestId may be empty @param feeWithin the chain's estimate for a number of blocks */
    static SendMany sendMany(SendManyRequest request, String requestId, IntUnaryOperator feeWithin) {
        Requests.refuse(request, "coin_selection_strategy");
        if (request.getAddrToAmountCount() == 0) {
            throw Requests.invalid("AddrToAmount must say whom to pay");
        }
        request.getAddrToAmountMap().values().forEach(sat -> Requests.checkSat("AddrToAmount", sat));
        return new SendMany(request.getAddrToAmountMap(), Requests.feeratePerKw(request.getSatPerVbyte(),
                request.getSatPerByte(), request.getTargetConf(), feeWithin),
                CoinWishes.leastConfirmations(request.getMinConfs(), request.getSpendUnconfirmed()), requestId);
    }
}
