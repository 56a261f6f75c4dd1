package lnhub.actors.funding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.chain.Unspent;
import lnhub.actors.channel.SpliceLeases;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.splicing.SplicePlan;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.interactivetx.Contribution;
import lnhub.protocol.psbt.Psbt;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** The wallet's part in a splice-in: which UTXOs pay, and the transactions that have them, which the peer must see. */
record SpliceInputs(ApiServices services, PsbtCalls psbts) {
    /** The request travels between processes in one message. */
    private static final int MAX_PREV_TX_BYTES = 200_000;

    /**
     * The UTXOs are chosen as for a transaction that pays a P2WSH this amount and the fee of the funding input. They
     * are leased for some minutes; the channel leases them for good when it signs.
     */
    CompletionStage<Contribution> fund(Funded channel, long amountSat, int feeratePerKw) {
        Bytes32 name = SpliceLeases.name(channel.params().ref());
        Bytes script = channel.funding().output().scriptPubkey();
        Psbt template = PsbtTemplate.paying(
                List.of(new TransactionOutput(amountSat + SplicePlan.sharedInputFeeSat(feeratePerKw), script)));
        return psbts.fund(new PsbtCalls.Fund(new PsbtCalls.Template.Contribution(template.encode()), feeratePerKw,
                1, 0, name, PsbtCalls.USUAL_LEASE_S)).thenCompose(funded -> {
                    List<OutPoint> utxos = funded.outPoints();
                    List<TransactionOutput> change = Psbt.parse(funded.psbt()).transaction().outputs().stream()
                            .filter(output -> !output.scriptPubkey().equals(script))
                            .filter(output -> output.amountSat() >= channel.params().local().dustLimitSat()).toList();
                    return inputs(utxos).thenApply(inputs -> {
                        if (inputs.isEmpty()) {
                            throw Refusals.unavailable("a UTXO of the wallet was spent a moment ago: try again");
                        }
                        return new Contribution(amountSat, inputs, change);
                    }).exceptionallyCompose(failure -> services.chain().wallet().endLease(name, utxos)
                            .handle((_, _) -> null).thenCompose(_ -> CompletableFuture.failedFuture(failure)));
                });
    }

    /** Those of the channel's latest candidate; none if a block has spent one of them. */
    CompletionStage<List<Contribution.WalletInput>> ofLatest(Funded channel) {
        return inputs(channel.splices().attempts().getLast().walletInputs());
    }

    /** Of a request that came to nothing; but not what a candidate of the channel spends. */
    CompletionStage<Void> release(ChannelRef ref, Contribution unused, ChannelState channel) {
        Set<OutPoint> inUse = SpliceLeases.inUse(channel, services.chain().view().height());
        List<OutPoint> free = unused.inputs().stream()
                .map(input -> ChainTransaction.parse(input.prevTx()).outPoint(input.index()))
                .filter(utxo -> !inUse.contains(utxo)).toList();
        return free.isEmpty() ? CompletableFuture.completedStage(null)
                : services.chain().wallet().endLease(SpliceLeases.name(ref), free);
    }

    private CompletionStage<List<Contribution.WalletInput>> inputs(List<OutPoint> utxos) {
        List<Contribution.WalletInput> inputs = new ArrayList<>();
        CompletionStage<?> all = CompletableFuture.completedStage(null);
        for (OutPoint utxo : utxos) {
            all = all.thenCompose(_ -> services.chain().blocks().unspentOutput(utxo)).thenCompose(found ->
                    found.isEmpty() ? CompletableFuture.completedStage(false) : transactionOf(found.get())
                            .thenApply(raw -> inputs.add(new Contribution.WalletInput(raw, utxo.index()))));
        }
        return Refusals.ofWallet(all).thenApply(_ -> {
            if (inputs.stream().mapToInt(input -> input.prevTx().length()).sum() > MAX_PREV_TX_BYTES) {
                throw Refusals.precondition("the splice needs too many UTXOs: run hub wallet consolidate first");
            }
            return inputs.size() == utxos.size() ? List.copyOf(inputs) : List.of();
        });
    }

    /** From the wallet's list, which a pruned bitcoind leaves whole, or else from its block. */
    private CompletionStage<Bytes> transactionOf(Unspent utxo) {
        Bytes32 txid = utxo.outPoint().txid();
        return services.tables().ask(() -> services.tables().transactions().find(txid))
                .thenApply(row -> row.map(WalletTransactions.Row::raw).filter(raw -> !raw.isEmpty()))
                .thenCompose(raw -> raw.isPresent() ? CompletableFuture.completedStage(raw)
                        : inBlock(txid, utxo.height()))
                .thenApply(raw -> raw.filter(found -> found.length() <= Contribution.WalletInput.MAX_PREV_TX_BYTES)
                        .orElseThrow(() -> Refusals.precondition("the transaction " + txid.reversed() + " of a UTXO is"
                                + " too large for the peer, or not to be had: send the UTXO to the wallet first")));
    }

    private CompletionStage<Optional<Bytes>> inBlock(Bytes32 txid, int height) {
        return services.chain().blocks().block(height).thenApply(block -> block.stream()
                .flatMap(found -> found.transactions().stream()).filter(transaction -> transaction.txid().equals(txid))
                .map(ChainTransaction::raw).findFirst());
    }
}
