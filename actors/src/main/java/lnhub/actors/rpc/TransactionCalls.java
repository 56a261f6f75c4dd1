package lnhub.actors.rpc;

import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import lnhub.actors.StageFailure;
import lnhub.actors.api.PsbtApi;
import lnhub.actors.api.Refused;
import lnhub.actors.api.TransactionApi;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.FreeUtxos;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.SpendingLimits;
import lnhub.actors.chain.Unmined;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.funding.FundingAddresses;
import lnhub.actors.funding.UnpublishedFunding;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.ChosenFeerate;
import lnhub.actors.services.Refusals;
import lnhub.persistence.tables.TransactionLabels;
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

/** Single transactions on chain. Where lnd's clients look at the words of a refusal, they are lnd's. */
public final class TransactionCalls implements TransactionApi {
    private static final int MAX_TARGET = 1_008;
    /** As for payments of the wallet: more is a slip of the hand. */
    private static final int MAX_FEERATE_PER_KW = 1_000_000;

    private final ApiServices services;
    private final WalletQueries wallet;
    private final JointPayment joint;
    private final FundingAddresses addresses;
    /** Ends when the fee that was asked for last is raised, or is not: only then the mempool shows what is paid. */
    private final AtomicReference<CompletionStage<Void>> raising =
            new AtomicReference<>(CompletableFuture.completedFuture(null));

    public TransactionCalls(ApiServices services, WalletQueries wallet, PsbtApi psbts, FundingAddresses addresses) {
        this.addresses = addresses;
        this.services = services;
        this.wallet = wallet;
        this.joint = new JointPayment(services, psbts, addresses);
    }

    @Override
    public CompletionStage<Void> publish(Bytes transaction, String label) {
        Refusals.checkLabel(label);
        ChainTransaction tx = Refusals.read("the transaction", transaction, ChainTransaction::parse);
        CompletionStage<Void> published = new UnpublishedFunding(services).requireSigned(tx, addresses)
                .thenCompose(so ->
                WalletCalls.certain("", "publish the same transaction again, which does not pay twice, or look for "
                        + tx.txid().reversed(), services.chain().blocks().publish(transaction)))
                .thenCompose(answer -> unlessMined(tx.txid(), answer)).thenAccept(TransactionCalls::requireTaken);
        // It is on its way, with or without its label.
        return label.isEmpty() ? published : published.thenCompose(taken ->
                write(tx.txid(), label, true).handle((done, failure) -> null));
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

    private static void requireTaken(Published answer) {
        if (answer instanceof Published.Rejected rejected) {
            throw Refusals.precondition("the network does not take the transaction: " + rejected.reason());
        }
    }

    private CompletionStage<Boolean> write(Bytes32 txid, String label, boolean overwrite) {
        TransactionLabels labels = services.tables().labels();
        return services.tables().ask(() -> labels.put(txid, label, overwrite));
    }

    @Override
    public CompletionStage<Void> label(Bytes32 txid, String label, boolean overwrite) {
        Refusals.checkLabel(label);
        Refusals.check(!label.isEmpty(), "cannot label transaction with empty label");
        return row(txid).thenCompose(known -> {
            if (known.isEmpty()) {
                throw Refusals.notFound("cannot label transaction not known to wallet");
            }
            return write(txid, label, overwrite);
        }).thenAccept(written -> {
            if (!written) {
                throw new Refused(Refused.Code.ALREADY_EXISTS, "transaction already labelled");
            }
        });
    }

    private CompletionStage<Optional<WalletTransactions.Row>> row(Bytes32 txid) {
        return wallet.requireList().thenCompose(listed ->
                services.tables().ask(() -> services.tables().transactions().find(txid)));
    }

    @Override
    public CompletionStage<Bytes32> sendMany(SendMany request) {
        return joint.send(request);
    }

    @Override
    public CompletionStage<Bytes> sendOutputs(SendOutputs request) {
        return joint.send(request);
    }

    @Override
    public CompletionStage<Bytes32> raiseFee(RaiseFee request) {
        Refusals.within("the number of blocks", request.blocks().orElse(1), 1, MAX_TARGET);
        ChosenFeerate.checkKnown(request.feeratePerKw(), services.chain().view());
        int feerate = request.feeratePerKw().orElseGet(() -> request.blocks().isPresent()
                ? services.chain().view().feerateWithin(request.blocks().getAsInt())
                : services.chain().view().feeratePerKw());
        Refusals.within("the fee rate in sat per 1000 weight units", feerate, FeeRates.FLOOR_PER_KW,
                MAX_FEERATE_PER_KW);
        CompletableFuture<Void> over = new CompletableFuture<>();
        CompletionStage<Bytes32> raised = raising.getAndSet(over).thenCompose(before -> raiseFee(request, feerate));
        // Not in this call, which would go as deep as there are requests.
        raised.whenCompleteAsync((txid, failure) -> over.complete(null));
        // Who stops waiting does not end the turn.
        return raised.thenApply(txid -> txid);
    }

    private CompletionStage<Bytes32> raiseFee(RaiseFee request, int feerate) {
        return Refusals.ofWallet(services.chain().wallet().utxos().thenCompose(coins -> {
            Unspent coin = coins.stream().filter(each -> !each.locked()).map(Wallet.Coin::output)
                    .filter(output -> output.outPoint().equals(request.coin())).findFirst()
                    .orElseThrow(() -> Refusals.notFound("the passed output does not belong to the wallet"));
            if (coin.confirmations() > 0) {
                throw Refusals.precondition("the transaction is in a block already");
            }
            return parent(coin).thenCompose(listed -> {
                WalletTransactions.Row parent = listed.orElseThrow(() ->
                        Refusals.unavailable("the transaction is not listed yet: try again in some seconds"));
                CompletionStage<Optional<Unmined>> waiting = requireNoChild(parent, feerate)
                        .thenCompose(none -> services.chain().blocks().unmined(coin.outPoint().txid()));
                return waiting.thenCompose(found ->
                        raise(parent, found.map(known -> known.worst(feerate)).orElseGet(() -> dropped(parent)), coin,
                                feerate, request.mostSat().orElse(coin.amountSat() / 2)));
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

    @Override
    public CompletionStage<Void> hastenClose(OutPoint channel, int feeratePerKw, long mostSat) {
        Refusals.within("the fee rate in sat per 1000 weight units", feeratePerKw, FeeRates.FLOOR_PER_KW,
                MAX_FEERATE_PER_KW);
        Refusals.check(mostSat > 0, "budget must say what it may cost, in satoshi");
        // The UTXOs first: one that a child spends meanwhile is then in the channel's state.
        return Refusals.ofWallet(services.chain().wallet().utxos()).thenCompose(coins ->
                hasten(channel, new Command.Hasten(feeratePerKw, mostSat), FreeUtxos.of(coins)));
    }

    private CompletionStage<Void> hasten(OutPoint channel, Command.Hasten haste, FreeUtxos free) {
        return services.channels().members().find(channel).thenCompose(found -> {
            ShownChannel closing = found.filter(TransactionCalls::waitsForABlock).orElseThrow(() ->
                    Refusals.precondition("no transaction of this channel waits for a block that we could pay for"));
            if (closing.state() instanceof OnChain forced) {
                forced.transaction().ifPresent(commitment -> requireReach(forced, CommitmentCpfp.of(forced, commitment),
                        CommitmentCpfp.utxos(forced, free.forClaims()), haste));
            }
            CompletionStage<?> possible = closing.state() instanceof Closing agreed ? requireChild(agreed, haste)
                    : CompletableFuture.completedFuture(null);
            return possible.thenCompose(yes -> services.order(closing.ref(), new ChannelCommand.Tell(haste)));
        });
    }

    /** A child that cannot reach the feerate would spend its whole budget, and leave the commitment waiting. */
    private static void requireReach(OnChain forced, CommitmentCpfp cpfp, List<FeeInput> utxos, Command.Hasten haste) {
        boolean walletReaches = cpfp.highestPerKw(utxos, Long.MAX_VALUE) >= haste.feeratePerKw();
        cpfp.stakeSat(forced).ifPresent(stakeSat -> {
            if (walletReaches && cpfp.highestPerKw(utxos, stakeSat - 1) < haste.feeratePerKw()) {
                throw Refusals.precondition("nothing was paid, since the fee would be at least as much as the "
                        + stakeSat + " sat that the close brings us: "
                        + SpendingLimits.highest(cpfp.highestPerKw(utxos, stakeSat - 1)));
            }
        });
        requireReach(haste, cpfp.highestPerKw(utxos, haste.budgetSat()),
                walletReaches ? "allow more (budget)"
                        : "the wallet's confirmed UTXOs pay for no more within the limit on inputs, so deposit more, or"
                                + " merge small ones with \"hub wallet consolidate\"");
    }

    private static void requireReach(Command.Hasten haste, long highestPerKw, String remedy) {
        if (highestPerKw < haste.feeratePerKw()) {
            throw Refusals.precondition("nothing was paid, since a child cannot reach that feerate within "
                    + haste.budgetSat() + " sat: " + SpendingLimits.highest(highestPerKw) + "; " + remedy);
        }
    }

    /** The channel does not know whose its close address is: the wallet does when it signs. */
    private CompletionStage<Bytes> requireChild(Closing agreed, Command.Hasten haste) {
        Bytes child = new CloseCpfp(agreed)
                .hastyChild(haste, (int) FeePolicy.lowestPerKw(services.chain().view()::feerateWithin))
                .orElseThrow(() -> Refusals.precondition("the close pays that fee rate already, or " + haste.budgetSat()
                        + " sat out of our share do not pay for more: choose a higher rate, or allow more (budget)"));
        ChainTransaction close = ChainTransaction.parse(agreed.transaction());
        requireReach(haste, ChildTransaction.highestPerKw(
                close.outputs().get(ChainTransaction.parse(child).inputs().getFirst().outPoint().index()),
                new ClaimRequest.Unconfirmed(weight(agreed.transaction()), agreed.feeSat(close)), haste.budgetSat()),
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

    private CompletionStage<Bytes32> raise(WalletTransactions.Row parent, ClaimRequest.Unconfirmed unpaid, Unspent coin,
            int feerate, long mostSat) {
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
                unpaid, feerate, mostSat).orElseThrow(() ->
                        Refusals.precondition("it would cost more than " + mostSat + " sat, or leave nothing of the"
                                + " coin: choose a lower fee rate, or allow more (budget); "
                                + SpendingLimits.highest(ChildTransaction.highestPerKw(
                                        new TransactionOutput(coin.amountSat(), coin.scriptPubkey()), unpaid,
                                        mostSat))));
        // Not by what the parent shows: a payment that was refused meanwhile is forgotten, and its change with it.
        return services.chain().wallet().signFeeInputs(child, Optional.empty()).thenCompose(signed ->
                WalletCalls.certain("", "look for the child " + ChainTransaction.parse(signed).txid().reversed(),
                        services.chain().blocks().publishPackage(List.of(parent.raw(), signed))).thenApply(answer -> {
                    requireTaken(answer);
                    return ChainTransaction.parse(signed).txid();
                }));
    }
}
