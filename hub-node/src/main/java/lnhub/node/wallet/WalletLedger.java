package lnhub.node.wallet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import lnhub.actors.chain.Block;
import lnhub.node.bitcoind.BitcoinRules;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeeCoins;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * The wallet's transactions and what follows from them: which outputs are ours and which of those are spent. It forgets
 * what is spent so deep in the chain that no reorganisation reaches it.
 */
final class WalletLedger {
    private static final int FORGET_AFTER = 2_016;

    private final WalletKeys keys;
    private final Listener listener;
    private final Map<Bytes32, Entry> entries = new LinkedHashMap<>();
    private final Map<OutPoint, OwnOutput> outputs = new HashMap<>();
    private final Map<OutPoint, Bytes32> spenders = new HashMap<>();
    /** Payments of ours that stay listed though no mempool has them, with the coins of ours that they spend. */
    private final Map<Bytes32, List<OutPoint>> stillListed = new HashMap<>();

    /** @param height of its block, 0 while it is in none */
    private record Entry(ChainTransaction tx, int height) {
    }

    /** @param height of its block, 0 while it is in none */
    record OwnOutput(OutPoint outPoint, ChainTransaction.Output output, WalletKeys.Path path, int height,
            boolean coinbase) {

        long amountSat() {
            return output.amountSat();
        }

        boolean isSpendable(int tipHeight) {
            return height > 0 && (!coinbase || tipHeight + 1 - height >= BitcoinRules.COINBASE_MATURITY);
        }
    }

    /** Told of each transaction that concerns the wallet, and again when it gets into a block or out of it. */
    interface Listener {
        Listener NOBODY = new Listener() { };

        /** What comes now is in this block. */
        default void reading(Block block) {
        }

        /** @param height of its block, 0 while it is in none @param own which outputs are ours, spent or not */
        default void put(ChainTransaction tx, int height, Function<OutPoint, Optional<OwnOutput>> own) {
        }

        /** It will never be in a block. */
        default void gone(Bytes32 txid) {
        }
    }

    WalletLedger(WalletKeys keys, Listener listener) {
        this.keys = keys;
        this.listener = listener;
    }

    boolean has(Bytes32 txid) {
        return entries.containsKey(txid);
    }

    Optional<Bytes> raw(Bytes32 txid) {
        return Optional.ofNullable(entries.get(txid)).map(entry -> entry.tx.raw());
    }

    boolean isConfirmed(Bytes32 txid) {
        return has(txid) && entries.get(txid).height > 0;
    }

    /** Whether a block has an output of ours, spent or not. */
    boolean isMined(OutPoint coin) {
        return own(coin).filter(output -> output.height > 0).isPresent();
    }

    /** The height of the block in which an output of ours is spent, if it is in one. */
    Optional<Integer> spentAt(OutPoint outPoint) {
        return Optional.ofNullable(spenders.get(outPoint)).map(entries::get).map(Entry::height)
                .filter(height -> height > 0);
    }

    /** An output of ours that is known, spent or not. */
    Optional<OwnOutput> own(OutPoint outPoint) {
        return Optional.ofNullable(outputs.get(outPoint));
    }

    /** The same of an output that nothing but this transaction shows. */
    Optional<OwnOutput> ownIn(ChainTransaction tx, OutPoint outPoint) {
        if (!outPoint.txid().equals(tx.txid()) || outPoint.index() < 0 || outPoint.index() >= tx.outputs().size()) {
            return Optional.empty();
        }
        ChainTransaction.Output output = tx.outputs().get(outPoint.index());
        return keys.path(output.scriptPubkey()).map(path -> new OwnOutput(outPoint, output, path, 0, false));
    }

    /** What was there, in blocks alone, when the chain had this height. */
    List<OwnOutput> confirmedAt(int tipHeight) {
        return outputs.values().stream().filter(output -> output.height > 0 && output.height <= tipHeight
                && spentAt(output.outPoint).filter(spent -> spent <= tipHeight).isEmpty()).toList();
    }

    /** A coin of a block that will not be read again. */
    void restore(WalletState.Coin coin) {
        WalletKeys.Path path = keys.path(coin.output().scriptPubkey()).orElseThrow(
                () -> new IllegalArgumentException("the coin " + coin.outPoint() + " is paid to no key of the wallet"));
        outputs.put(coin.outPoint(),
                new OwnOutput(coin.outPoint(), coin.output(), path, coin.height(), coin.coinbase()));
    }

    List<OwnOutput> unspent() {
        return outputs.values().stream().filter(output -> !spenders.containsKey(output.outPoint)).toList();
    }

    /** Coins in blocks that a transaction spends which is in none, each with the id of that. */
    Map<OutPoint, Bytes32> spentUnconfirmed() {
        Map<OutPoint, Bytes32> spent = new HashMap<>(spenders);
        spent.entrySet().removeIf(spend -> isConfirmed(spend.getValue())
                || own(spend.getKey()).filter(coin -> coin.height > 0).isEmpty());
        return spent;
    }

    /** What is in no block, spends coins in one but none of these, and is given up or pays the wallet alone. */
    List<ChainTransaction> idle(Set<OutPoint> without, Predicate<ChainTransaction> givenUp) {
        return spentUnconfirmed().values().stream().distinct().map(txid -> entries.get(txid).tx)
                .filter(tx -> tx.inputs().stream().noneMatch(input -> without.contains(input.outPoint()))
                        && (givenUp.test(tx) || paysUsAlone(tx)))
                .toList();
    }

    /** Of all that is in no block and spends coins in one. */
    List<StuckChange.Change> change() {
        return spentUnconfirmed().values().stream().distinct()
                .flatMap(txid -> StuckChange.Change.of(entries.get(txid).tx, outputs::containsKey).stream()).toList();
    }

    /** Coins in blocks, but for these, that the claim with this purpose spends while it is in none. */
    List<FeeInput> payingFor(Bytes32 purpose, Set<OutPoint> without) {
        return spentUnconfirmed().entrySet().stream().filter(spend -> !without.contains(spend.getKey())
                && FeeCoins.isFor(purpose, entries.get(spend.getValue()).tx))
                .map(spend -> FeeCoinSelection.of(spend.getKey(), outputs.get(spend.getKey()).amountSat())).toList();
    }

    void confirmed(ChainTransaction tx, int height) {
        if (concernsUs(tx)) {
            for (ChainTransaction.Input input : tx.inputs()) {
                Bytes32 other = spenders.get(input.outPoint());
                if (other != null && !other.equals(tx.txid())) {
                    refute(other);
                }
            }
            stillListed.remove(tx.txid());
            put(new Entry(tx, height));
        }
    }

    /** A later conflicting one replaces an earlier one, as in the mempool; never one that is in a block. */
    void unconfirmed(ChainTransaction tx) {
        if (has(tx.txid()) && !spendsWhatCameLater(tx) || !concernsUs(tx)
                || tx.inputs().stream().anyMatch(input -> spentAt(input.outPoint()).isPresent())) {
            return;
        }
        tx.inputs().stream().map(input -> spenders.get(input.outPoint())).filter(Objects::nonNull)
                .filter(other -> !other.equals(tx.txid())).distinct().toList().forEach(this::forget);
        put(new Entry(tx, 0));
        // At once: else its coin would seem to be spent by nobody that we know, and it to be gone again.
        entries.values().stream().filter(entry -> entry.height == 0 && spendsWhatCameLater(entry.tx)).toList()
                .forEach(this::put);
    }

    /** A payment that is kept is shown again with each block, also while the mempool lacks the parent of its coin. */
    private boolean spendsWhatCameLater(ChainTransaction tx) {
        return !isConfirmed(tx.txid()) && tx.inputs().stream().map(ChainTransaction.Input::outPoint)
                .anyMatch(coin -> outputs.containsKey(coin) && !spenders.containsKey(coin));
    }

    void disconnected(ChainTransaction tx) {
        if (has(tx.txid())) {
            if (tx.isCoinbase()) {
                refute(tx.txid());
            } else {
                put(new Entry(tx, 0));
            }
        }
    }

    private boolean concernsUs(ChainTransaction tx) {
        return tx.inputs().stream().anyMatch(input -> outputs.containsKey(input.outPoint()))
                || tx.outputs().stream().anyMatch(output -> keys.path(output.scriptPubkey()).isPresent());
    }

    private void put(Entry entry) {
        ChainTransaction tx = entry.tx;
        entries.put(tx.txid(), entry);
        for (ChainTransaction.Input input : tx.inputs()) {
            if (outputs.containsKey(input.outPoint())) {
                spenders.put(input.outPoint(), tx.txid());
            }
        }
        for (int i = 0; i < tx.outputs().size(); i++) {
            ChainTransaction.Output output = tx.outputs().get(i);
            OutPoint outPoint = tx.outPoint(i);
            keys.path(output.scriptPubkey()).ifPresent(path -> {
                outputs.put(outPoint, new OwnOutput(outPoint, output, path, entry.height, tx.isCoinbase()));
                keys.advance(path.branch(), path.index() + 1);
                if (entry.height > 0 && path.branch() == WalletKeys.Branch.INTERNAL) {
                    keys.changeFrom(path.index() + 1);
                }
            });
        }
        // Without its coins a payment would be listed as a receipt of its change.
        if (stillListed.getOrDefault(tx.txid(), List.of()).stream().allMatch(outputs::containsKey)) {
            listener.put(tx, entry.height, this::own);
        }
    }

    /** The mempool has thrown it out. A payment stays listed: its payee may publish it again. */
    void thrownOut(Bytes32 txid) {
        if (stillListed.containsKey(txid) || has(txid) && !paysUsAlone(entries.get(txid).tx)
                && entries.get(txid).tx.inputs().stream().allMatch(input -> outputs.containsKey(input.outPoint()))) {
            giveUp(txid);
        } else {
            forget(txid);
        }
    }

    /** Unless a block has it. It may come back, and with it a payment that spends its outputs. */
    void forget(Bytes32 txid) {
        if (isConfirmed(txid)) {
            return;
        }
        remove(txid, child -> {
            if (paysUsAlone(entries.get(child).tx)) {
                forget(child);
            } else {
                giveUp(child);
            }
        });
    }

    /** The chain excludes it, and all that spend its outputs. */
    private void refute(Bytes32 txid) {
        remove(txid, this::refute);
    }

    private void remove(Bytes32 txid, Consumer<Bytes32> children) {
        if (has(txid)) {
            drop(entries.remove(txid), children);
            listener.gone(txid);
        }
    }

    private boolean paysUsAlone(ChainTransaction tx) {
        return tx.outputs().stream().allMatch(output -> keys.path(output.scriptPubkey()).isPresent());
    }

    /**
     * Its coins are free, but it stays listed, or its payer would pay again: an input that waits for lower fees further
     * up looks like one that is gone for good. So it is with all that spend its outputs.
     */
    void giveUp(Bytes32 txid) {
        if (has(txid) && !isConfirmed(txid)) {
            stillListed.putIfAbsent(txid, entries.get(txid).tx.inputs().stream().map(ChainTransaction.Input::outPoint)
                    .filter(outputs::containsKey).toList());
            drop(entries.remove(txid), this::giveUp);
        }
    }

    private void drop(Entry entry, Consumer<Bytes32> children) {
        Bytes32 txid = entry.tx.txid();
        entry.tx.inputs().forEach(input -> spenders.remove(input.outPoint(), txid));
        for (int i = 0; i < entry.tx.outputs().size(); i++) {
            Bytes32 child = spenders.get(entry.tx.outPoint(i));
            if (child != null) {
                children.accept(child);
            }
            outputs.remove(entry.tx.outPoint(i));
        }
    }

    /** Drops what no longer matters: transactions all of whose outputs to us were spent long ago. */
    void prune(int tipHeight) {
        List<OutPoint> old = new ArrayList<>();
        spenders.forEach((outPoint, spender) -> {
            int height = entries.get(spender).height;
            if (height > 0 && tipHeight - height > FORGET_AFTER) {
                old.add(outPoint);
            }
        });
        for (OutPoint outPoint : old) {
            spenders.remove(outPoint);
            outputs.remove(outPoint);
        }
        entries.values().removeIf(entry -> entry.height > 0 && tipHeight - entry.height > FORGET_AFTER
                && entry.tx.inputs().stream().noneMatch(input -> outputs.containsKey(input.outPoint()))
                && hasNoOutput(entry.tx));
    }

    private boolean hasNoOutput(ChainTransaction tx) {
        for (int i = 0; i < tx.outputs().size(); i++) {
            if (outputs.containsKey(tx.outPoint(i))) {
                return false;
            }
        }
        return true;
    }
}
