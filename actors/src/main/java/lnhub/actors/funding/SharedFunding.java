package lnhub.actors.funding;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.UnacceptableTransaction;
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
import lnhub.protocol.units.Bytes32;

/**
 * One transaction of the wallet that pays for several channels: signed, found acceptable to the mempool, and its coins
 * locked. The wallet knows it by its last channel: once nobody has that any more, its coins are free.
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
        return psbts.finalizePsbt(funded.psbt()).thenCompose(signed ->
                services.chain().blocks().refusal(signed.transaction()).thenCompose(refused -> {
                    refused.ifPresent(why -> {
                        throw Refusals.precondition(new UnacceptableTransaction(why).getMessage());
                    });
                    ChainTransaction tx = ChainTransaction.parse(signed.transaction());
                    List<OutPoint> places = channels.stream().map(tx.outputs()::indexOf).map(tx::outPoint).toList();
                    FundedTransaction made = new FundedTransaction(signed.transaction(), tx.txid(),
                            places.getLast().index(),
                            funded.leasedSat() - tx.outputs().stream().mapToLong(TransactionOutput::amountSat).sum());
                    // What is leased, too, the wallet would still sign for programs.
                    return wallet().keep(name, made).thenCompose(kept -> endLease(name, funded))
                            .thenApply(kept -> new Made(name, made, places));
                }));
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
