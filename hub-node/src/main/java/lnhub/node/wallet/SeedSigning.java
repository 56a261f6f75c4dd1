package lnhub.node.wallet;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.ShutdownScript;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;

/** Gets the signatures of a {@link SeedWallet}. No lock is held while the signer is asked. */
record SeedSigning(Chain chain, SeedCoins coins, WalletSigner signer) {

    /** Signs a transaction whose UTXOs are reserved, or frees them. */
    CompletionStage<FundedTransaction> payment(FundedTransaction unsigned) {
        return orRelease(unsigned, sign(unsigned.signedTx(), Optional.empty()).thenApply(unsigned::signed));
    }

    /** The same for a channel's funding, unless the signer would take it for a payment before the peer has signed. */
    CompletionStage<FundedTransaction> funding(FundedTransaction unsigned) {
        return signer.validates() ? CompletableFuture.completedFuture(unsigned) : orRelease(unsigned,
                sign(unsigned.signedTx(), Optional.empty()).thenApply(this::stored).thenApply(unsigned::signed));
    }

    /** Has the signer set aside what an unsigned funding will cost, or frees its UTXOs. */
    CompletionStage<Void> reserve(FundedTransaction funding) {
        ChainTransaction tx = ChainTransaction.parse(funding.signedTx());
        if (!tx.isUnsigned()) {
            return CompletableFuture.completedFuture(null);
        }
        List<TransactionOutput> payments = tx.outputs().stream().filter(output ->
                !ShutdownScript.isP2wsh(output.scriptPubkey())
                        && coins.path(output.scriptPubkey()).isEmpty()).toList();
        return orRelease(funding, signer.reserve(
                new WalletRequest.Reserve(tx.inputs().getFirst().outPoint(), funding.feeSat(), payments)));
    }

    private <T> CompletionStage<T> orRelease(FundedTransaction reserved, CompletionStage<T> attempt) {
        return attempt.whenComplete((_, failure) -> {
            if (failure != null) {
                coins.forget(reserved.txid());
            }
        });
    }

    /**
     * See {@link Wallet#signFeeInputs}. A channel keeps its funding unsigned, and hands it over with each block: the
     * signer is asked only the first time, since it may be away later, or find the inputs spent.
     */
    CompletionStage<Bytes> inputs(Bytes transaction, Optional<ChainTransaction> parent) {
        ChainTransaction tx = ChainTransaction.parse(transaction);
        if (!tx.isUnsigned()) {
            return sign(transaction, parent);
        }
        return coins.signedBefore(tx.txid()).<CompletionStage<Bytes>>map(CompletableFuture::completedFuture)
                .orElseGet(() -> sign(transaction, parent).thenApply(this::stored));
    }

    private Bytes stored(Bytes signed) {
        coins.signed(ChainTransaction.parse(signed));
        return signed;
    }

    private CompletionStage<Bytes> sign(Bytes transaction, Optional<ChainTransaction> parent) {
        return outputs(coins.unknownToSign(ChainTransaction.parse(transaction), parent))
                .thenCompose(others -> signer.sign(transaction, coins.toSign(transaction, parent, others)));
    }

    /** Blocks are asked first: the transaction that this one replaces has spent the outputs in the mempool. */
    private CompletionStage<Map<OutPoint, TransactionOutput>> outputs(List<OutPoint> outPoints) {
        Map<OutPoint, TransactionOutput> found = new ConcurrentHashMap<>();
        return CompletableFuture.allOf(outPoints.stream().map(outPoint -> chain.unspentOutput(outPoint)
                .thenCompose(mined -> mined.isPresent() ? CompletableFuture.completedFuture(mined)
                        : chain.spendableOutput(outPoint))
                .thenAccept(known -> known.ifPresent(output ->
                        found.put(outPoint, new TransactionOutput(output.amountSat(), output.scriptPubkey()))))
                .toCompletableFuture()).toArray(CompletableFuture<?>[]::new)).thenApply(_ -> found);
    }

    CompletionStage<Bytes> message(Bytes script, Bytes message) {
        return signer.sign(new WalletRequest.SignMessage(coins.path(script).orElseThrow(() ->
                new IllegalArgumentException("the address is not one of the wallet")), message));
    }
}
