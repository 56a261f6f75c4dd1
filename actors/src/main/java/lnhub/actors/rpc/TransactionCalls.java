package lnhub.actors.rpc;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.StageFailure;
import lnhub.actors.api.Refused;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.PaymentName;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Wallet;
import lnhub.actors.funding.FundingAddresses;
import lnhub.actors.funding.UnpublishedFunding;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.AwakeChannels;
import lnhub.actors.services.ChosenFeerate;
import lnhub.actors.services.Errand;
import lnhub.actors.services.Refusals;
import lnhub.actors.services.SendAllFee;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Sends, publishes and labels transactions. Where lnd's clients read a refusal, its words are lnd's. */
public record TransactionCalls(ApiServices services, FundingAddresses addresses) {
    /** 4,000 sat/vB: more is a typing error. */
    private static final int MAX_FEERATE_PER_KW = 1_000_000;
    /** No output of this size is dust, whatever its script (BOLT 3, "Dust Limits"). */
    private static final long LEAST_SAT = 546;

    /**
     * @param amountSat    ignored when {@code all}
     * @param feeratePerKw empty: as the chain estimates
     * @param requestId    the caller's name for this payment, so that repeating it finds the first; may be empty
     */
    public record SendCoins(String address, long amountSat, boolean all, OptionalInt feeratePerKw, String requestId,
            CoinChoice coins) {
    }

    /**
     * What was paid for this request already is found also when nothing new could be paid. Whoever has named none is
     * asked for all the same: a wallet that still reads the chain would pay when it has, perhaps hours after the payer
     * was told that nobody knows, and has asked again.
     */
    public CompletionStage<Bytes32> sendCoins(SendCoins request) {
        return Errand.of(errand -> sendCoins(request, errand));
    }

    private CompletionStage<Bytes32> sendCoins(SendCoins request, Errand<?> errand) {
        Bytes script = Refusals.read("address", request.address(), services.chain().wallet()::scriptOf);
        boolean named = !request.requestId().isEmpty();
        Bytes32 name = PaymentName.of(named ? request.requestId() : UUID.randomUUID().toString(),
                script.toHex() + " " + (request.all() ? "all" : request.amountSat()));
        CompletionStage<Optional<Wallet.FundedTransaction>> before = services.chain().wallet().sent(name, script);
        return (named ? certain(request.requestId(), before) : before.exceptionallyCompose(TransactionCalls::notAsked))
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
        int feerate = feerate(request.feeratePerKw(), services.chain().view());
        if (request.all()) {
            SendAllFee fee = new SendAllFee(script.length(), LEAST_SAT, request.coins());
            return Refusals.ofWallet(fee.checkedBalance(services.chain().wallet(), feerate)).thenCompose(balance ->
                    certain(request.requestId(), sendAll(name, script, Math.max(LEAST_SAT, balance.confirmedSat()),
                            feerate, request.coins(), errand)));
        }
        Refusals.within("the amount in satoshi", request.amountSat(), 1, UnsignedTransaction.MAX_MONEY_SAT);
        return certain(request.requestId(), services.chain().wallet().send(
                name, script, request.amountSat(), feerate, request.coins()).thenApply(Wallet.FundedTransaction::txid));
    }

    /** The chosen feerate, or else the chain's estimate. */
    static int feerate(OptionalInt chosenPerKw, ChainView view) {
        ChosenFeerate.checkKnown(chosenPerKw, view);
        int feerate = chosenPerKw.orElseGet(view::feeratePerKw);
        Refusals.within("the fee rate in sat per 1000 weight units", feerate, FeeRates.FLOOR_PER_KW,
                MAX_FEERATE_PER_KW);
        return feerate;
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

    /**
     * Refused with FAILED_PRECONDITION if the network rejects it, and with DEADLINE_EXCEEDED if that is not known.
     *
     * @param label may be empty
     */
    public CompletionStage<Void> publish(Bytes transaction, String label) {
        Refusals.checkLabel(label);
        ChainTransaction tx = Refusals.read("the transaction", transaction, ChainTransaction::parse);
        CompletionStage<Void> published = new UnpublishedFunding(services).requireSigned(tx, addresses)
                .thenCompose(_ -> certain("", "publish the same transaction again, which does not pay twice, or look"
                        + " for " + tx.txid().reversed(), services.chain().blocks().publish(transaction)))
                .thenCompose(answer -> unlessMined(tx.txid(), answer)).thenAccept(TransactionCalls::requireTaken);
        // It is on its way, with or without its label.
        return label.isEmpty() ? published : published.thenCompose(_ -> services.tables()
                .ask(() -> services.tables().labels().put(tx.txid(), label, true)).handle((_, _) -> null));
    }

    /** bitcoind takes a transaction of a block for a double spend once all its outputs are spent. */
    private CompletionStage<Published> unlessMined(Bytes32 txid, Published answer) {
        if (!(answer instanceof Published.Rejected rejected)
                || rejected.cause() != Published.Cause.INPUTS_MISSING_OR_SPENT) {
            return CompletableFuture.completedFuture(answer);
        }
        return services.tables().ask(() -> services.tables().transactions().find(txid)).thenApply(row ->
                row.filter(known -> known.height() > 0).isPresent() ? new Published.AlreadyConfirmed()
                        : new Published.Rejected(rejected.cause(), rejected.reason() + ". That is also said when a"
                                + " block has it and its outputs are spent: look for " + txid.reversed()
                                + " before you pay again"));
    }

    static void requireTaken(Published answer) {
        if (answer instanceof Published.Rejected rejected) {
            throw Refusals.precondition("the network does not take the transaction: " + rejected.reason());
        }
    }

    public CompletionStage<Void> label(Bytes32 txid, String label, boolean overwrite) {
        Refusals.checkLabel(label);
        Refusals.check(!label.isEmpty(), "cannot label transaction with empty label");
        return services.tables().ask(() -> {
            if (TransactionQueries.listed(services).height(txid).isEmpty()) {
                throw Refusals.notFound("cannot label transaction not known to wallet");
            }
            if (!services.tables().labels().put(txid, label, overwrite)) {
                throw new Refused(Refused.Code.ALREADY_EXISTS, "transaction already labelled");
            }
            return null;
        });
    }

    /** See {@link Wallet#remove}. */
    public CompletionStage<Void> remove(Bytes32 txid) {
        WalletQueries.requireWalletTools(services);
        return services.tables().ask(() -> TransactionQueries.listed(services).height(txid).orElseThrow(() ->
                        Refusals.notFound("the wallet has no transaction " + txid.reversed())))
                .thenCompose(_ -> Refusals.ofWallet(services.chain().wallet().remove(txid)));
    }
}
