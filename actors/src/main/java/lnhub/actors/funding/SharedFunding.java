package lnhub.actors.funding;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.UnacceptableTransaction;
import lnhub.actors.chain.UnsignedFundings;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.psbt.Psbt;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * One transaction of the wallet that pays for several channels: found acceptable to the mempool, its coins locked, and
 * signed unless the wallet signs at publication. The wallet knows it by its last channel: once nobody has that any
 * more, its coins are free.
 */
record SharedFunding(ApiServices services, PsbtCalls psbts) {
    private static final int VERSION = 2;

    /** @param channels their outputs, in the order in which they were asked for */
    record Made(Bytes32 name, FundedTransaction transaction, List<OutPoint> channels) {
    }

    private Wallet wallet() {
        return services.chain().wallet();
    }

    CompletionStage<Made> make(List<TransactionOutput> channels, int feeratePerKw, int leastConfirmations) {
        Bytes32 name = Hashes.sha256(UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8));
        Psbt template = Psbt.of(new UnsignedTransaction(VERSION, List.of(), channels, 0));
        PsbtCalls.Fund wanted = new PsbtCalls.Fund(new PsbtCalls.Template.Whole(template.encode()), feeratePerKw,
                leastConfirmations, 0, name, PsbtCalls.USUAL_LEASE_S);
        return ExpectedChannels.count(services, channels.size(), () -> psbts.fund(wanted)).thenCompose(funded ->
                sign(name, funded, channels).exceptionallyCompose(failure -> {
                    endLease(name, funded);
                    return CompletableFuture.failedFuture(StageFailure.cause(failure));
                }));
    }

    private CompletionStage<Made> sign(Bytes32 name, PsbtCalls.Funded funded, List<TransactionOutput> channels) {
        CompletionStage<Bytes> transaction = wallet().signsAtPublication()
                ? CompletableFuture.completedStage(Psbt.parse(funded.psbt()).transaction().encode())
                : psbts.finalizePsbt(funded.psbt()).thenApply(PsbtCalls.Finalized::transaction);
        return transaction.thenApply(ChainTransaction::parse).thenCompose(tx -> {
            List<OutPoint> places = channels.stream().map(tx.outputs()::indexOf).map(tx::outPoint).toList();
            return requireAcceptable(tx).thenCompose(_ -> keep(name, tx, places.getLast().index(), funded.leased()))
                    .thenApply(made -> new Made(name, made, places));
        });
    }

    /** Fails with a refusal when the mempool would not take it. */
    CompletionStage<Void> requireAcceptable(ChainTransaction tx) {
        return UnsignedFundings.refusal(services.chain().blocks(), tx.raw()).thenAccept(refused ->
                refused.ifPresent(why -> {
                    throw Refusals.precondition(new UnacceptableTransaction(why).getMessage());
                }));
    }

    /** Locks the UTXOs of a client's unsigned funding, which must all be the wallet's and leased under one name. */
    CompletionStage<FundedTransaction> keepLeased(ChainTransaction tx, int channelOutput) {
        return psbts.leases().thenCompose(all -> {
            List<PsbtCalls.Leased> inputs =
                    all.stream().filter(each -> tx.inputSpending(each.utxo().outPoint()).isPresent()).toList();
            if (inputs.size() != tx.inputs().size()) {
                throw Refusals.precondition("the PSBT is not signed, and not all its inputs are leased UTXOs of the"
                        + " wallet");
            }
            return keep(inputs.getFirst().lease().name(), tx, channelOutput, inputs);
        });
    }

    private CompletionStage<FundedTransaction> keep(Bytes32 name, ChainTransaction tx, int channelOutput,
            List<PsbtCalls.Leased> inputs) {
        long inputSat = inputs.stream().mapToLong(each -> each.utxo().amountSat()).sum();
        var made = new FundedTransaction(tx.raw(), tx.txid(), channelOutput, inputSat - tx.unsigned().outputSat());
        // What is leased, too, the wallet would still sign for programs.
        return wallet().keep(name, made)
                .thenCompose(_ -> wallet().endLease(name, inputs.stream().map(each -> each.utxo().outPoint()).toList()))
                .thenApply(_ -> made);
    }

    /** Whether it still waits for the signer, though all peers may have signed. */
    CompletionStage<Boolean> isWithheld(Made made) {
        return !UnsignedFundings.isUnsigned(made.transaction.signedTx()) ? CompletableFuture.completedStage(false)
                : wallet().unseen().thenApply(unseen ->
                        unseen.stream().anyMatch(each -> each.txid().equals(made.transaction.txid())));
    }

    private CompletionStage<Void> endLease(Bytes32 name, PsbtCalls.Funded funded) {
        return wallet().endLease(name, funded.outPoints());
    }

    /** It will never be published: nobody but the caller has it. */
    void release(Made made) {
        List<OutPoint> coins = ChainTransaction.parse(made.transaction.signedTx()).inputs().stream()
                .map(ChainTransaction.Input::outPoint).toList();
        wallet().release(made.transaction.txid()).thenCompose(free -> wallet().endLease(made.name, coins));
    }
}
