package lnhub.actors.rpc;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import lnhub.actors.chain.PaymentName;
import lnhub.actors.chain.UnacceptableTransaction;
import lnhub.actors.chain.Wallet;
import lnhub.actors.funding.FundingAddresses;
import lnhub.actors.funding.PsbtCalls;
import lnhub.actors.funding.PsbtCalls.Fund;
import lnhub.actors.funding.PsbtCalls.Funded;
import lnhub.actors.funding.PsbtCalls.Template;
import lnhub.actors.funding.PsbtTemplate;
import lnhub.actors.funding.UnpublishedFunding;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.ChosenFeerate;
import lnhub.actors.services.Errand;
import lnhub.actors.services.Refusals;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * One transaction that pays several: coins are leased for it, it is signed, and then the wallet has it to publish.
 * Whatever ends before that has paid nothing, and the lease ends by itself.
 */
public final class JointPayment {
    private final ApiServices services;
    private final PsbtCalls psbts;
    private final FundingAddresses addresses;
    /** A request that is repeated waits for the one before: that has the coins, and may yet pay with them. */
    private final Map<Bytes32, CompletionStage<Void>> sending = new ConcurrentHashMap<>();

    /**
     * @param amountsSat         by address
     * @param feeratePerKw       empty: as the chain estimates
     * @param leastConfirmations of the UTXOs that pay
     * @param requestId          the caller's name for this payment, so that repeating it finds the first; may be empty
     */
    public record SendMany(Map<String, Long> amountsSat, OptionalInt feeratePerKw, int leastConfirmations,
            String requestId) {
    }

    public JointPayment(ApiServices services, PsbtCalls psbts, FundingAddresses addresses) {
        this.services = services;
        this.psbts = psbts;
        this.addresses = addresses;
    }

    public CompletionStage<Bytes32> sendMany(SendMany request) {
        return Errand.of(errand -> send(request, errand));
    }

    private CompletionStage<Bytes32> send(SendMany request, Errand<?> errand) {
        List<TransactionOutput> outputs = request.amountsSat().entrySet().stream().map(payment ->
                new TransactionOutput(payment.getValue(),
                Refusals.read("address", payment.getKey(), wallet()::scriptOf)))
                .sorted(Comparator.comparing(TransactionOutput::scriptPubkey)
                .thenComparing(TransactionOutput::amountSat)).toList();
        Bytes script = first(outputs);
        Function<Bytes32, CompletionStage<Bytes32>> payment = name -> send(request.requestId(), name,
                new Template.Payments(List.of(), request.amountsSat()), outputs, request.feeratePerKw(),
                request.leastConfirmations(), errand).thenApply(Wallet.FundedTransaction::txid);
        if (request.requestId().isEmpty()) {
            return payment.apply(unnamed());
        }
        Bytes32 name = PaymentName.of(request.requestId(), outputs.stream()
                .map(output -> output.scriptPubkey().toHex() + " " + output.amountSat())
                .collect(Collectors.joining(" ")));
        CompletableFuture<Void> over = new CompletableFuture<>();
        return Objects.requireNonNullElse(sending.put(name, over), CompletableFuture.completedFuture(null))
                .thenCompose(before -> once(request.requestId(), name, script, () -> payment.apply(name)))
                .whenComplete((txid, failure) -> {
                    sending.remove(name, over);
                    over.complete(null);
                });
    }

    /** Another process may be at the same request: what was paid for it only the wallet knows, also afterwards. */
    private CompletionStage<Bytes32> once(
            String requestId, Bytes32 name, Bytes script, Supplier<CompletionStage<Bytes32>> payment) {
        return sentOr(requestId, name, script, () -> {
            CompletionStage<Bytes32> tried =
                    TransactionCalls.certain(requestId, endLeases(name)).thenCompose(free -> payment.get());
            return tried.handle((txid, failure) -> null)
                    .thenCompose(over -> sentOr(requestId, name, script, () -> tried));
        });
    }

    private CompletionStage<Bytes32> sentOr(
            String requestId, Bytes32 name, Bytes script, Supplier<CompletionStage<Bytes32>> otherwise) {
        return TransactionCalls.certain(requestId, wallet().sent(name, script)).thenCompose(first ->
                first.isPresent() ? CompletableFuture.completedFuture(first.get().txid()) : otherwise.get());
    }

    /** A process that died at the same request may have leased the only coins. */
    private CompletionStage<Void> endLeases(Bytes32 name) {
        return wallet().leases().thenCompose(leases -> wallet().endLease(name,
                leases.stream().filter(lease -> lease.name().equals(name)).map(Wallet.Lease::coin).toList()));
    }

    /** For outputs whose scripts may have no address. @return the signed transaction */
    public CompletionStage<Bytes> sendOutputs(List<TransactionOutput> outputs, OptionalInt feeratePerKw,
            int leastConfirmations) {
        Refusals.check(outputs.stream().noneMatch(output -> output.scriptPubkey().isEmpty()),
                "an output has no script: anybody could take it");
        Bytes psbt = PsbtTemplate.paying(outputs).encode();
        return Errand.of(errand -> send("", unnamed(), new Template.Whole(psbt), outputs, feeratePerKw,
                leastConfirmations, errand).thenApply(Wallet.FundedTransaction::signedTx));
    }

    private static Bytes first(List<TransactionOutput> outputs) {
        Refusals.check(!outputs.isEmpty(), "there is nobody to pay");
        return outputs.getFirst().scriptPubkey();
    }

    private static Bytes32 unnamed() {
        return PaymentName.of(UUID.randomUUID().toString(), "");
    }

    private Wallet wallet() {
        return services.chain().wallet();
    }

    /** @param payees the wallet remembers the payment by the first one */
    private CompletionStage<Wallet.FundedTransaction> send(String requestId, Bytes32 name, Template payments,
            List<TransactionOutput> payees, OptionalInt chosen, int leastConfirmations, Errand<?> errand) {
        Bytes script = first(payees);
        ChosenFeerate.checkKnown(chosen, services.chain().view());
        int feerate = chosen.orElseGet(services.chain().view()::feeratePerKw);
        Fund wanted = new Fund(payments, feerate, leastConfirmations, 0, name, PsbtCalls.USUAL_LEASE_S);
        // Before an address is taken for change: clients repeat what is unavailable, and a recovery has its gap.
        return new UnpublishedFunding(services).requireNoChannel(payees, addresses)
                .thenCompose(elsewhere -> psbts.fund(wanted))
                .thenCompose(funded -> thenFree(name, funded, psbts.finalizePsbt(funded.psbt()).thenCompose(signed ->
                        pay(requestId, name, transaction(signed.transaction(), script, funded), errand))));
    }

    private static Wallet.FundedTransaction transaction(Bytes signed, Bytes script, Funded funded) {
        ChainTransaction tx = ChainTransaction.parse(signed);
        long feeSat = funded.leasedSat() - tx.outputs().stream().mapToLong(TransactionOutput::amountSat).sum();
        return new Wallet.FundedTransaction(signed, tx.txid(),
                tx.outputs().stream().map(TransactionOutput::scriptPubkey).toList().indexOf(script), feeSat);
    }

    private CompletionStage<Wallet.FundedTransaction> pay(
            String requestId, Bytes32 name, Wallet.FundedTransaction payment, Errand<?> errand) {
        // The wallet keeps what the chain has not answered, and its coins: also what no mempool will ever take.
        return Refusals.ofWallet(services.chain().blocks().refusal(payment.signedTx())).thenCompose(refused -> {
            refused.ifPresent(why -> {
                throw Refusals.invalid("nothing was paid, " + new UnacceptableTransaction(why).getMessage());
            });
            errand.requireWanted();
            return TransactionCalls.certain(requestId, "look for transaction " + payment.txid().reversed(),
                    wallet().pay(name, payment).thenApply(paid -> payment));
        });
    }

    /** Coins of a payment that the wallet has stay promised to that. */
    private <T> CompletionStage<T> thenFree(Bytes32 name, Funded funded, CompletionStage<T> payment) {
        return payment.handle((paid, failure) -> null).thenCompose(over -> wallet().endLease(name, funded.outPoints()))
                .handle((done, late) -> null).thenCompose(free -> payment);
    }
}
