package lnhub.actors.rpc;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.StageFailure;
import lnhub.actors.api.Refused;
import lnhub.actors.api.SendCoins;
import lnhub.actors.api.WalletBalance;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.FreeUtxos;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.PaymentName;
import lnhub.actors.chain.Wallet;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.funding.FundingAddresses;
import lnhub.actors.funding.UnpublishedFunding;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.AwakeChannels;
import lnhub.actors.services.ChosenFeerate;
import lnhub.actors.services.Errand;
import lnhub.actors.services.Refusals;
import lnhub.actors.services.SendAllFee;
import lnhub.protocol.sweep.SweepPromise;
import lnhub.protocol.sweep.UtxoWorth;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** The node's own money on chain. */
public final class WalletCalls {
    private static final long MAX_MONEY_SAT = 2_100_000_000_000_000L;
    /** A transaction that pays more per kilo weight unit than this (4,000 sat/vB) is a slip of the hand. */
    private static final int MAX_FEERATE_PER_KW = 1_000_000;
    /** No output of this size is dust, whatever its script (BOLT 3, "Dust Limits"). */
    private static final long LEAST_SAT = 546;

    private final ApiServices services;
    private final FundingAddresses addresses;

    public WalletCalls(ApiServices services, FundingAddresses addresses) {
        this.services = services;
        this.addresses = addresses;
    }

    public CompletionStage<String> newAddress() {
        return WalletQueries.listed(services.chain().wallet().newAddress(), services);
    }

    public CompletionStage<WalletBalance> balance() {
        NodeChannels channels = services.channels().all();
        Wallet wallet = services.chain().wallet();
        return Refusals.ofWallet(wallet.balance().thenCombine(wallet.utxos(), (balance, coins) -> {
            FreeUtxos free = FreeUtxos.of(coins);
            UtxoWorth worth = new UtxoWorth(free.forClaims(),
                    channels.all().stream().allMatch(channel -> channel.params().format().funderPaysFee())
                            ? UtxoWorth.MAX_INPUTS : UtxoWorth.MAX_TRUC_INPUTS);
            // The list of UTXOs also has block rewards that are not mature.
            long promisedPerKw = Math.min(worth.promisedPerKw(channels.withAnchors(), channels.mostSlots()),
                    SweepPromise.feeratePerKw(balance.confirmedSat(), channels.withAnchors(), channels.mostSlots()));
            return new WalletBalance(balance.confirmedSat(), balance.unconfirmedSat(), balance.lockedSat(),
                    balance.feeReserveSat(), promisedPerKw, balance.confirmedSat() - free.forReserveSat(balance));
        }));
    }

    /**
     * What was paid for this request already is found also when nothing new could be paid. Whoever has named none is
     * asked for all the same: a wallet that still reads the chain would pay when it has, perhaps hours after the payer
     * was told that nobody knows, and has asked again.
     */
    public CompletionStage<Bytes32> send(SendCoins request) {
        return Errand.of(errand -> send(request, errand));
    }

    private CompletionStage<Bytes32> send(SendCoins request, Errand<?> errand) {
        Bytes script = Refusals.read("address", request.address(), services.chain().wallet()::scriptOf);
        boolean named = !request.requestId().isEmpty();
        Bytes32 name = PaymentName.of(named ? request.requestId() : UUID.randomUUID().toString(),
                script.toHex() + " " + (request.all() ? "all" : request.amountSat()));
        CompletionStage<Optional<Wallet.FundedTransaction>> before = services.chain().wallet().sent(name, script);
        return (named ? certain(request.requestId(), before) : before.exceptionallyCompose(WalletCalls::notAsked))
                .thenCompose(first -> first.isPresent() ? CompletableFuture.completedFuture(first.get().txid())
                        : new AwakeChannels(services).counted()
                                .thenCompose(all -> new UnpublishedFunding(services).requireNoChannel(
                                        List.of(new TransactionOutput(0, script)), addresses))
                                .thenRun(errand::requireWanted)
                                .thenCompose(wanted -> pay(request, name, script, errand)));
    }

    private static <T> CompletionStage<T> notAsked(Throwable failure) {
        return CompletableFuture.failedFuture(StageFailure.cause(failure) instanceof ChainException silent
                ? Refusals.unavailable("nothing was paid, since the wallet does not answer: " + silent.getMessage())
                : Refusals.ofWallet(StageFailure.cause(failure)));
    }

    private CompletionStage<Bytes32> pay(SendCoins request, Bytes32 name, Bytes script, Errand<?> errand) {
        ChosenFeerate.checkKnown(request.feeratePerKw(), services.chain().view());
        int feerate = request.feeratePerKw().orElseGet(services.chain().view()::feeratePerKw);
        Refusals.within("the fee rate in sat per 1000 weight units", feerate, FeeRates.FLOOR_PER_KW,
                MAX_FEERATE_PER_KW);
        if (request.all()) {
            SendAllFee fee = new SendAllFee(script.length(), LEAST_SAT, request.coins());
            return Refusals.ofWallet(fee.checkedBalance(services.chain().wallet(), feerate)).thenCompose(balance ->
                    certain(request.requestId(), sendAll(name, script, Math.max(LEAST_SAT, balance.confirmedSat()),
                            feerate, request.coins(), errand)));
        }
        Refusals.within("the amount in satoshi", request.amountSat(), 1, MAX_MONEY_SAT);
        return certain(request.requestId(), services.chain().wallet().send(
                name, script, request.amountSat(), feerate, request.coins()).thenApply(Wallet.FundedTransaction::txid));
    }

    /** Clients repeat by themselves what is unavailable: of a payment that may have been made nobody is told that. */
    static <T> CompletionStage<T> certain(String requestId, CompletionStage<T> payment) {
        return certain(requestId, "look at the wallet, which may list it only once a block has it,", payment);
    }

    /** @param look what is left to do for who has named no request */
    static <T> CompletionStage<T> certain(String requestId, String look, CompletionStage<T> payment) {
        return payment.exceptionallyCompose(failure -> {
            Throwable cause = StageFailure.cause(failure);
            return CompletableFuture.failedFuture(cause instanceof ChainException unknown
                    ? new Refused(Refused.Code.DEADLINE_EXCEEDED, "whether the payment was made is not known ("
                            + unknown.getMessage() + "): " + (requestId.isEmpty()
                            ? look + " before you pay again"
                            : "ask again with the request id " + requestId + ", which does not pay twice"))
                    : Refusals.ofWallet(cause));
        });
    }

    /** The wallet says by how much the coins fall short of an amount and its fee: so much less is all of it. */
    private CompletionStage<Bytes32> sendAll(
            Bytes32 name, Bytes script, long amountSat, int feerate, CoinChoice coins, Errand<?> errand) {
        errand.requireWanted();
        return services.chain().wallet().send(name, script, amountSat, feerate, coins)
                .thenApply(Wallet.FundedTransaction::txid).exceptionallyCompose(failure -> {
                    if (!(StageFailure.cause(failure) instanceof InsufficientFunds funds)
                            || funds.neededSat() <= funds.availableSat()) {
                        return CompletableFuture.failedFuture(StageFailure.cause(failure));
                    }
                    long lessSat = amountSat - (funds.neededSat() - funds.availableSat());
                    return lessSat >= LEAST_SAT ? sendAll(name, script, lessSat, feerate, coins, errand)
                            : CompletableFuture.failedFuture(Refusals.precondition("the wallet has "
                                    + funds.availableSat() + " sat to spend, which is not more than the fee"));
                });
    }
}
