package lnhub.actors.rpc;

import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.FreeUtxos;
import lnhub.actors.chain.SpendingLimits;
import lnhub.actors.chain.Unmined;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.closing.CloseCpfp;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ChildTransaction;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.core.Transaction;

/** Bumps wallet transactions and channel closes by CPFP. Where lnd's clients read a refusal, its words are lnd's. */
public final class FeeBumps {
    private final ApiServices services;
    /** Completes with the latest bump. Bumps take turns, since each must see in the mempool what the others pay. */
    private final AtomicReference<CompletionStage<Void>> last =
            new AtomicReference<>(CompletableFuture.completedFuture(null));

    public FeeBumps(ApiServices services) {
        this.services = services;
    }

    /**
     * Spends an unconfirmed UTXO back to the wallet, with a fee for both transactions. Refused if that costs too much,
     * or the parent pays the feerate already.
     *
     * @param feeratePerKw of parent and child together; empty: as the chain estimates
     * @param budgetSat    empty: half of the UTXO
     * @return the child's txid
     */
    public CompletionStage<Bytes32> bumpFee(OutPoint utxo, OptionalInt feeratePerKw, OptionalLong budgetSat) {
        int feerate = TransactionCalls.feerate(feeratePerKw, services.chain().view());
        CompletableFuture<Void> over = new CompletableFuture<>();
        CompletionStage<Bytes32> bumped = last.getAndSet(over).thenCompose(before -> bump(utxo, feerate, budgetSat));
        // Not in this call, which would go as deep as there are requests.
        bumped.whenCompleteAsync((txid, failure) -> over.complete(null));
        // A copy, so that a caller who cancels does not let the next request begin.
        return bumped.thenApply(txid -> txid);
    }

    private CompletionStage<Bytes32> bump(OutPoint utxo, int feerate, OptionalLong budgetSat) {
        return Refusals.ofWallet(services.chain().wallet().utxos().thenCompose(coins -> {
            Unspent coin = coins.stream().filter(each -> !each.locked()).map(Wallet.Coin::output)
                    .filter(output -> output.outPoint().equals(utxo)).findFirst()
                    .orElseThrow(() -> Refusals.notFound("the passed output does not belong to the wallet"));
            if (coin.confirmations() > 0) {
                throw Refusals.precondition("the transaction is in a block already");
            }
            return parent(coin).thenCompose(listed -> {
                WalletTransactions.Row parent = listed.orElseThrow(() ->
                        Refusals.unavailable("the transaction is not listed yet: try again in some seconds"));
                CompletionStage<Optional<Unmined>> waiting = requireNoChild(parent, feerate)
                        .thenCompose(none -> services.chain().blocks().unmined(coin.outPoint().txid()));
                return waiting.thenCompose(found -> publishChild(parent,
                        found.map(known -> known.worst(feerate)).orElseGet(() -> dropped(parent)), coin, feerate,
                        budgetSat.orElse(coin.amountSat() / 2)));
            });
        }));
    }

    /**
     * Miners do not add up what two children pay, so a second one pays for the parent all over again. That is allowed
     * from twice the rate, for which the first may have too little left.
     */
    private CompletionStage<Void> requireNoChild(WalletTransactions.Row parent, int feerate) {
        WalletTransactions table = services.tables().transactions();
        return services.tables().ask(() -> line(parent, table)).thenCompose(line -> descendants(line.values().stream()
                .map(row -> ChainTransaction.parse(row.raw())).toList(), new HashSet<>(line.keySet()))
                .thenCompose(later -> services.tables().ask(() -> {
                    // A sender may have paid us again from his change: a child of that pays for both.
                    List<WalletTransactions.Row> all = new ArrayList<>(line.values());
                    for (Bytes32 txid : later) {
                        table.find(txid).ifPresent(all::add);
                    }
                    return all.stream().flatMap(row -> row.ourOutputs().stream()
                            .mapToObj(index -> new OutPoint(row.txid(), index))).collect(Collectors.toSet());
                })).thenCompose(ours -> requireCheapSpends(ours, line.keySet(), feerate)));
    }

    /** With those of the wallet's transactions that it waits for: they are paid for with it. */
    private static Map<Bytes32, WalletTransactions.Row> line(WalletTransactions.Row last, WalletTransactions table)
            throws SQLException {
        Map<Bytes32, WalletTransactions.Row> line = new HashMap<>();
        Set<Bytes32> asked = new HashSet<>();
        List<WalletTransactions.Row> left = new ArrayList<>(List.of(last));
        while (!left.isEmpty()) {
            WalletTransactions.Row next = left.removeLast();
            line.put(next.txid(), next);
            for (ChainTransaction.Input input : ChainTransaction.parse(next.raw()).inputs()) {
                if (asked.add(input.outPoint().txid())) {
                    table.find(input.outPoint().txid()).filter(row -> row.height() == 0).ifPresent(left::add);
                }
            }
        }
        return line;
    }

    /** @return what is known, with all in the mempool that descends from these */
    private CompletionStage<Set<Bytes32>> descendants(List<ChainTransaction> parents, Set<Bytes32> known) {
        return parents.isEmpty() ? CompletableFuture.completedFuture(known)
                : services.chain().blocks().unconfirmedSpends(outputs(parents)).thenCompose(spends ->
                        descendants(spends.stream().filter(tx -> known.add(tx.txid())).toList(), known));
    }

    private static Set<OutPoint> outputs(List<ChainTransaction> all) {
        return all.stream().flatMap(tx -> IntStream.range(0, tx.outputs().size()).mapToObj(tx::outPoint))
                .collect(Collectors.toSet());
    }

    /** Their descendants too: a fee that was raised again is paid by the child's child. */
    private CompletionStage<Void> requireCheapSpends(Set<OutPoint> outputs, Set<Bytes32> line, int feerate) {
        if (outputs.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return services.chain().blocks().unconfirmedSpends(outputs).thenCompose(spends -> {
            List<ChainTransaction> children = spends.stream().filter(tx -> !line.contains(tx.txid())).toList();
            return requireCheapSpends(outputs(children), line, feerate).thenCompose(none -> CompletableFuture.allOf(
                    children.stream().map(child -> requireCheap(child.txid(), feerate).toCompletableFuture())
                            .toArray(CompletableFuture<?>[]::new)));
        });
    }

    private CompletionStage<Void> requireCheap(Bytes32 child, int feerate) {
        return services.chain().blocks().unmined(child).thenAccept(found -> {
            if (found.map(known -> known.worst(feerate))
                    .filter(paid -> 2 * paid.feeSat() * 1000 > feerate * paid.weight()).isPresent()) {
                throw Refusals.precondition("transaction " + child.reversed() + " pays for it already: raise the fee"
                        + " of that one, or choose at least twice its rate");
            }
        });
    }

    private CompletionStage<Optional<WalletTransactions.Row>> parent(Unspent coin) {
        WalletTransactions table = services.tables().transactions();
        return services.tables().ask(() -> {
            if (!table.areListed()) {
                throw Refusals.precondition("the wallet is bitcoind's, and the node cannot raise its fees. Spend the"
                        + " coin with a PSBT (hub wallet psbt finalize), and never bitcoin-cli bumpfee: that"
                        + " replaces the transaction, and what a funding pays to its channel is lost");
            }
            return table.find(coin.outPoint().txid());
        });
    }

    /**
     * Has a channel bump its unconfirmed commitment or mutual close now, ahead of its deadlines. A restart forgets the
     * request.
     */
    public CompletionStage<Void> bumpClose(OutPoint channel, int feeratePerKw, long budgetSat) {
        TransactionCalls.feerate(OptionalInt.of(feeratePerKw), services.chain().view());
        Refusals.check(budgetSat > 0, "budget must say what it may cost, in satoshi");
        // The UTXOs first: one that a child spends meanwhile is then in the channel's state.
        return Refusals.ofWallet(services.chain().wallet().utxos()).thenCompose(coins ->
                bumpClose(channel, new Command.Hasten(feeratePerKw, budgetSat), FreeUtxos.of(coins)));
    }

    private CompletionStage<Void> bumpClose(OutPoint channel, Command.Hasten bump, FreeUtxos free) {
        return services.channels().members().find(channel).thenCompose(found -> {
            ShownChannel closing = found.filter(FeeBumps::waitsForABlock).orElseThrow(() ->
                    Refusals.precondition("no transaction of this channel waits for a block that we could pay for"));
            if (closing.state() instanceof OnChain forced) {
                forced.transaction().ifPresent(commitment -> requireReach(forced, CommitmentCpfp.of(forced, commitment),
                        CommitmentCpfp.utxos(forced, free.forClaims()), bump));
            }
            CompletionStage<?> possible = closing.state() instanceof Closing agreed ? requireChild(agreed, bump)
                    : CompletableFuture.completedFuture(null);
            return possible.thenCompose(yes -> services.order(closing.ref(), new ChannelCommand.Tell(bump)));
        });
    }

    /** A child that cannot reach the feerate would spend its whole budget, and leave the commitment waiting. */
    private static void requireReach(OnChain forced, CommitmentCpfp cpfp, List<FeeInput> utxos, Command.Hasten bump) {
        boolean walletReaches = cpfp.highestPerKw(utxos, Long.MAX_VALUE) >= bump.feeratePerKw();
        cpfp.stakeSat(forced).ifPresent(stakeSat -> {
            if (walletReaches && cpfp.highestPerKw(utxos, stakeSat - 1) < bump.feeratePerKw()) {
                throw Refusals.precondition("nothing was paid, since the fee would be at least as much as the "
                        + stakeSat + " sat that the close brings us: "
                        + SpendingLimits.highest(cpfp.highestPerKw(utxos, stakeSat - 1)));
            }
        });
        requireReach(bump, cpfp.highestPerKw(utxos, bump.budgetSat()),
                walletReaches ? "allow more (budget)"
                        : "the wallet's confirmed UTXOs pay for no more within the limit on inputs, so deposit more, or"
                                + " merge small ones with \"hub wallet consolidate\"");
    }

    private static void requireReach(Command.Hasten bump, long highestPerKw, String remedy) {
        if (highestPerKw < bump.feeratePerKw()) {
            throw Refusals.precondition("nothing was paid, since a child cannot reach that feerate within "
                    + bump.budgetSat() + " sat: " + SpendingLimits.highest(highestPerKw) + "; " + remedy);
        }
    }

    /** The channel does not know whose its close address is: the wallet does when it signs. */
    private CompletionStage<Bytes> requireChild(Closing agreed, Command.Hasten bump) {
        Bytes child = new CloseCpfp(agreed)
                .hastyChild(bump, (int) FeePolicy.lowestPerKw(services.chain().view()::feerateWithin))
                .orElseThrow(() -> Refusals.precondition("the close pays that fee rate already, or " + bump.budgetSat()
                        + " sat out of our share do not pay for more: choose a higher rate, or allow more (budget)"));
        ChainTransaction close = ChainTransaction.parse(agreed.transaction());
        requireReach(bump, ChildTransaction.highestPerKw(
                close.outputs().get(ChainTransaction.parse(child).inputs().getFirst().outPoint().index()),
                new ClaimRequest.Unconfirmed(weight(agreed.transaction()), agreed.feeSat(close)), bump.budgetSat()),
                "the child pays out of our share, as far as you allow (budget)");
        return services.chain().wallet().signFeeInputs(child, Optional.of(agreed.transaction()))
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        StageFailure.cause(failure) instanceof IllegalArgumentException
                                ? Refusals.precondition("the close pays a close_address outside the wallet: only who"
                                        + " has the key of that can hasten it, by spending "
                                        + name(ChainTransaction.parse(child).inputs().getFirst().outPoint()))
                                : Refusals.ofWallet(StageFailure.cause(failure))));
    }

    private static String name(OutPoint output) {
        return output.txid().reversed() + ":" + output.index();
    }

    private static boolean waitsForABlock(ShownChannel channel) {
        return switch (channel.state()) {
            case OnChain forced -> forced.spentBy().isEmpty() && forced.funded().params().format().allowsCpfp();
            case Closing agreed -> agreed.paysCloseScript();
            default -> false;
        };
    }

    /** One that pays too little is dropped by the mempool: of somebody else's it is not known any more what it pays. */
    private static ClaimRequest.Unconfirmed dropped(WalletTransactions.Row row) {
        if (row.feeSat() == 0) {
            throw Refusals.precondition("the mempool does not have the transaction at the moment, and only who has made"
                    + " it knows what it pays");
        }
        return new ClaimRequest.Unconfirmed(weight(row.raw()), row.feeSat());
    }

    static int weight(Bytes transaction) {
        return Transaction.read(ByteBuffer.wrap(transaction.toArray())).getWeight();
    }

    private CompletionStage<Bytes32> publishChild(WalletTransactions.Row parent, ClaimRequest.Unconfirmed unpaid,
            Unspent coin, int feerate, long budgetSat) {
        if (parent.claim()) {
            // It would have to pay for the child, too, when it replaces the transaction: maybe too late.
            throw Refusals.precondition("the transaction closes a channel or takes what one has left: the node raises"
                    + " the fees of those by itself");
        }
        if (unpaid.feeSat() * 1000 >= feerate * unpaid.weight()) {
            throw Refusals.precondition("the transaction pays " + unpaid.feeSat() + " sat, which is no less than "
                    + feerate + " sat per 1000 weight units");
        }
        Bytes child = ChildTransaction.of(ChainTransaction.parse(parent.raw()), coin.outPoint().index(),
                unpaid, feerate, budgetSat).orElseThrow(() ->
                        Refusals.precondition("it would cost more than " + budgetSat + " sat, or leave nothing of the"
                                + " coin: choose a lower fee rate, or allow more (budget); "
                                + SpendingLimits.highest(ChildTransaction.highestPerKw(
                                        new TransactionOutput(coin.amountSat(), coin.scriptPubkey()), unpaid,
                                        budgetSat))));
        // Not by what the parent shows: a payment that was refused meanwhile is forgotten, and its change with it.
        return services.chain().wallet().signFeeInputs(child, Optional.empty()).thenCompose(signed ->
                TransactionCalls.certain("", "look for the child " + ChainTransaction.parse(signed).txid().reversed(),
                        services.chain().blocks().publishPackage(List.of(parent.raw(), signed))).thenApply(answer -> {
                    TransactionCalls.requireTaken(answer);
                    return ChainTransaction.parse(signed).txid();
                }));
    }
}
