package lnhub.node.wallet;

import lnhub.protocol.signer.WalletRequest.KeyPath;
import lnhub.protocol.wallet.Branch;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.actors.chain.Unspent;
import lnhub.node.bitcoind.BitcoinRules;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * The wallet's transactions and what follows from them: which outputs are ours and which of those are spent. It forgets
 * what is spent so deep in the chain that no reorganisation reaches it.
 */
final class WalletLedger {
    private static final int FORGET_AFTER = 2_016;
    /** Of absent payments, and of what strangers have put into the mempool. The oldest give way. */
    static final int MAX_UNMINED = 10_000;
    /** Of all that spends no coin of ours: anybody can pay us a crumb by 400 kB. The largest give way. */
    static final int MAX_RECEIPT_BYTES = 8 << 20;
    private static final int WEIGH_EVERY_BYTES = 1 << 20;

    private final WalletKeys keys;
    private final LedgerListener listener;
    private final Map<Bytes32, Entry> entries = new LinkedHashMap<>();
    /** By all that they spend, ours or not: a transaction may be seen before its coin is. */
    private final Map<OutPoint, Set<Entry>> byInput = new HashMap<>();
    /** Of what is mined or waits, and of blocks that are not read again. */
    private final Map<OutPoint, OwnOutput> outputs = new HashMap<>();
    /** The heights of mined receipts that gave way: a reorganisation may still reach them. */
    private final Map<Bytes32, Integer> gaveWay = new HashMap<>();
    private long unweighedBytes;

    /** Where a transaction is. Only {@link #move} changes it. */
    private enum State {
        MINED,
        /** The mempool has it, or the wallet publishes it. It counts as if it were mined. */
        WAITING,
        /** A payment that does not count but stays listed: its payee can publish it, and its payer would pay again. */
        ABSENT,
        /** Neither known nor listed. */
        GONE
    }

    private static final class Entry {
        final ChainTransaction tx;
        State state = State.ABSENT;
        int height;
        /** It pays others with coins of ours alone. Remembered, since a reorganisation can take the coins away. */
        boolean payment;

        Entry(ChainTransaction tx) {
            this.tx = tx;
        }

        boolean counts() {
            return state == State.MINED || state == State.WAITING;
        }
    }

    /** @param height of its block, 0 while it is in none */
    record OwnOutput(OutPoint outPoint, TransactionOutput output, KeyPath path, int height, boolean coinbase) {

        long amountSat() {
            return output.amountSat();
        }

        Unspent at(int tipHeight) {
            return new Unspent(outPoint, amountSat(), output.scriptPubkey(), height,
                    height == 0 ? 0 : tipHeight - height + 1);
        }

        boolean isSpendable(int tipHeight) {
            return height > 0 && (!coinbase || tipHeight + 1 - height >= BitcoinRules.COINBASE_MATURITY);
        }
    }

    WalletLedger(WalletKeys keys, LedgerListener listener) {
        this.keys = keys;
        this.listener = listener;
    }

    boolean has(Bytes32 txid) {
        return raw(txid).isPresent();
    }

    Optional<Bytes> raw(Bytes32 txid) {
        return entry(txid).filter(Entry::counts).map(entry -> entry.tx.raw());
    }

    boolean isConfirmed(Bytes32 txid) {
        return entry(txid).filter(entry -> entry.state == State.MINED).isPresent();
    }

    boolean isDisplaced(ChainTransaction tx) {
        return rivals(tx).stream().anyMatch(Entry::counts);
    }

    /** Whether a block has an output of ours, spent or not. */
    boolean isMined(OutPoint coin) {
        return own(coin).filter(output -> output.height > 0).isPresent();
    }

    /** The height of the block in which an output of ours is spent, if it is in one. */
    Optional<Integer> spentAt(OutPoint outPoint) {
        return spenders(outPoint).map(entry -> entry.height).filter(height -> height > 0).findAny();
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
        TransactionOutput output = tx.outputs().get(outPoint.index());
        return keys.path(output.scriptPubkey()).map(path -> new OwnOutput(outPoint, output, path, 0, false));
    }

    /** What was there, in blocks alone, when the chain had this height. */
    List<OwnOutput> confirmedAt(int tipHeight) {
        return outputs.values().stream().filter(output -> output.height > 0 && output.height <= tipHeight
                && spentAt(output.outPoint).filter(spent -> spent <= tipHeight).isEmpty()).toList();
    }

    /** A coin of a block that will not be read again. */
    void restore(WalletState.Coin coin) {
        KeyPath path = keys.path(coin.output().scriptPubkey()).orElseThrow(
                () -> new IllegalArgumentException("the coin " + coin.outPoint() + " is paid to no key of the wallet"));
        outputs.put(coin.outPoint(),
                new OwnOutput(coin.outPoint(), coin.output(), path, coin.height(), coin.coinbase()));
    }

    /** What was listed before the start, after the last block that is not read again, is absent until it is seen. */
    void recall(int height) {
        listener.recall(height, (tx, payment) -> {
            if (!hasMinedCoin(tx)) {
                Entry entry = new Entry(tx);
                entry.payment = payment;
                index(entry);
                weigh(tx);
            }
        });
    }

    /**
     * Of an old transaction only its coins are known, and its block is not read again: they would never come back. The
     * list may have missed that block, and bitcoind tells of old transactions when it gets their blocks once more.
     */
    private boolean hasMinedCoin(ChainTransaction tx) {
        return outPoints(tx).anyMatch(this::isMined);
    }

    /** All blocks are read: of what was recalled and is in none of them only payments stay listed. */
    void caughtUp() {
        in(State.ABSENT).forEach(entry -> move(entry, entry.payment ? State.ABSENT : State.GONE, 0));
    }

    List<OwnOutput> unspent() {
        return unspent(txid -> false);
    }

    /** @param lost transactions that do not count, though the wallet publishes them */
    List<OwnOutput> unspent(Predicate<Bytes32> lost) {
        return outputs.values().stream().filter(output -> spenders(output.outPoint)
                .noneMatch(entry -> entry.state == State.MINED || entry.counts() && !lost.test(entry.tx.txid())))
                .toList();
    }

    /** Also what our payments spend while they wait: an old claim may take the place of one. */
    Set<OutPoint> unspentInBlocks() {
        Set<OutPoint> coins = new HashSet<>(spentUnconfirmed().keySet());
        unspent().forEach(coin -> coins.add(coin.outPoint()));
        return coins;
    }

    /** Coins in blocks that a transaction spends which is in none, each with the id of that. */
    Map<OutPoint, Bytes32> spentUnconfirmed() {
        Map<OutPoint, Bytes32> spent = new HashMap<>();
        in(State.WAITING).map(entry -> entry.tx)
                .forEach(tx -> inputs(tx).filter(this::isMined).forEach(coin -> spent.put(coin, tx.txid())));
        return spent;
    }

    void confirmed(ChainTransaction tx, int height) {
        if (concernsUs(tx)) {
            rivals(tx).forEach(this::leave);
            move(entry(tx.txid()).orElseGet(() -> new Entry(tx)), State.MINED, height);
            weigh(tx);
        }
    }

    /** A later conflicting one replaces an earlier one, as in the mempool; never one that is in a block. */
    void unconfirmed(ChainTransaction tx) {
        if (!has(tx.txid()) && concernsUs(tx) && !hasMinedCoin(tx)
                && (entries.containsKey(tx.txid()) || !listener.isMined(tx.txid()))
                && rivals(tx).stream().noneMatch(rival -> rival.state == State.MINED)) {
            rivals(tx).forEach(this::leave);
            move(entry(tx.txid()).orElseGet(() -> new Entry(tx)), State.WAITING, 0);
            weigh(tx);
        }
    }

    void disconnected(ChainTransaction tx) {
        entry(tx.txid()).or(() -> Optional.ofNullable(gaveWay.remove(tx.txid())).map(height -> new Entry(tx)))
                .ifPresent(entry -> move(entry, tx.isCoinbase() ? State.GONE : State.WAITING, 0));
    }

    /** Of a mined one that gives way the coins stay, as of an old one. One that waits comes again with its block. */
    private void weigh(ChainTransaction added) {
        unweighedBytes += added.raw().length();
        if (unweighedBytes < WEIGH_EVERY_BYTES) {
            return;
        }
        unweighedBytes = 0;
        List<Entry> receipts = entries.values().stream()
                .filter(entry -> !entry.payment && inputs(entry.tx).noneMatch(outputs::containsKey))
                .sorted(Comparator.comparingInt(entry -> entry.tx.raw().length())).toList();
        long bytes = 0;
        for (Entry receipt : receipts) {
            bytes += receipt.tx.raw().length();
            if (bytes > MAX_RECEIPT_BYTES) {
                gaveWay.compute(receipt.tx.txid(), (txid, was) -> receipt.state == State.MINED ? receipt.height : null);
                leave(receipt);
                unindex(receipt);
            }
        }
    }

    /** No mempool has it, and the wallet does not publish it. */
    void thrownOut(Bytes32 txid) {
        entry(txid).ifPresent(this::leave);
    }

    /** Nobody else has it, so even a payment leaves the list. */
    void forget(Bytes32 txid) {
        entry(txid).filter(entry -> entry.state == State.WAITING).ifPresent(entry -> move(entry, State.GONE, 0));
    }

    /** Takes an unconfirmed one off the list, with its descendants. @param kept as for {@link #prune} */
    void remove(Bytes32 txid, Predicate<Bytes32> kept) {
        entry(txid).ifPresentOrElse(entry -> {
            leave(entry);
            strike(entry, kept);
        }, () -> listener.gone(txid));
    }

    /**
     * Drops what no longer matters: payments that a buried rival excludes, and what was mined long ago with its coins.
     *
     * @param kept whether the wallet still publishes a transaction, which would then come back as a stranger's
     */
    void prune(int tipHeight, Predicate<Bytes32> kept) {
        in(State.ABSENT).filter(entry -> inputs(entry.tx).flatMap(coin -> spentAt(coin).stream())
                .anyMatch(height -> tipHeight - height + 1 >= ReservedCoins.BURIED))
                .forEach(beaten -> strike(beaten, kept));
        in(State.MINED).filter(entry -> tipHeight - entry.height > FORGET_AFTER).forEach(old -> {
            inputs(old.tx).forEach(outputs::remove);
            unindex(old);
        });
        gaveWay.values().removeIf(height -> tipHeight - height > FORGET_AFTER);
        in(State.WAITING).filter(entry -> inputs(entry.tx).noneMatch(outputs::containsKey)).skip(MAX_UNMINED)
                .forEach(this::leave);
        in(State.ABSENT).skip(MAX_UNMINED).forEach(this::unindex);
    }

    private void leave(Entry entry) {
        if (entry.state == State.WAITING) {
            move(entry, entry.payment ? State.ABSENT : State.GONE, 0);
        }
    }

    /** With all that spend its outputs. It goes last, so that those which are still kept are found later. */
    private void strike(Entry entry, Predicate<Bytes32> kept) {
        children(entry).forEach(child -> strike(child, kept));
        if (children(entry).isEmpty() && !kept.test(entry.tx.txid())) {
            move(entry, State.GONE, 0);
        }
    }

    /** The one transition: outputs, descendants and the list follow from the new state. */
    private void move(Entry entry, State to, int height) {
        entry.state = to;
        entry.height = height;
        index(entry);
        if (entry.counts()) {
            outPoints(entry.tx).forEach(outPoint -> receive(entry, outPoint));
            children(entry).stream().filter(child -> child.state == State.WAITING).forEach(this::list);
        } else {
            children(entry).forEach(this::leave);
            outPoints(entry.tx).forEach(outputs::remove);
        }
        if (to == State.GONE) {
            unindex(entry);
            listener.gone(entry.tx.txid());
        } else {
            list(entry);
        }
    }

    private void receive(Entry entry, OutPoint outPoint) {
        ownIn(entry.tx, outPoint).ifPresent(own -> {
            outputs.put(outPoint, new OwnOutput(outPoint, own.output, own.path, entry.height, entry.tx.isCoinbase()));
            keys.advance(Branch.of(own.path), own.path.index() + 1);
            if (entry.height > 0 && Branch.of(own.path) == Branch.INTERNAL) {
                keys.changeFrom(own.path.index() + 1);
            }
        });
    }

    /** Without its coins a payment would be listed as a receipt of its change. */
    private void list(Entry entry) {
        boolean allOurs = inputs(entry.tx).allMatch(outputs::containsKey);
        entry.payment |= allOurs && !paysUsAlone(entry.tx);
        if (entry.state == State.MINED || entry.counts() && (allOurs || !entry.payment)) {
            listener.put(entry.tx, entry.height, this::own);
        } else {
            listener.unmined(entry.tx.txid());
        }
    }

    private void index(Entry entry) {
        entries.put(entry.tx.txid(), entry);
        inputs(entry.tx).forEach(coin -> byInput.computeIfAbsent(coin, first -> new LinkedHashSet<>()).add(entry));
    }

    private void unindex(Entry entry) {
        entries.remove(entry.tx.txid());
        inputs(entry.tx).forEach(coin -> byInput.computeIfPresent(coin,
                (same, all) -> all.remove(entry) && all.isEmpty() ? null : all));
    }

    private Optional<Entry> entry(Bytes32 txid) {
        return Optional.ofNullable(entries.get(txid));
    }

    /** The newest first. A copy: they may be moved meanwhile. */
    private Stream<Entry> in(State state) {
        return entries.values().stream().filter(entry -> entry.state == state).toList().reversed().stream();
    }

    private Stream<Entry> spenders(OutPoint outPoint) {
        return byInput.getOrDefault(outPoint, Set.of()).stream();
    }

    private List<Entry> children(Entry parent) {
        return outPoints(parent.tx).flatMap(this::spenders).distinct().toList();
    }

    private List<Entry> rivals(ChainTransaction tx) {
        return inputs(tx).filter(outputs::containsKey).flatMap(this::spenders)
                .filter(other -> !other.tx.txid().equals(tx.txid())).distinct().toList();
    }

    private boolean concernsUs(ChainTransaction tx) {
        return entries.containsKey(tx.txid()) || inputs(tx).anyMatch(outputs::containsKey)
                || tx.outputs().stream().anyMatch(output -> keys.path(output.scriptPubkey()).isPresent());
    }

    private boolean paysUsAlone(ChainTransaction tx) {
        return tx.outputs().stream().allMatch(output -> keys.path(output.scriptPubkey()).isPresent());
    }

    private static Stream<OutPoint> inputs(ChainTransaction tx) {
        return tx.inputs().stream().map(ChainTransaction.Input::outPoint);
    }

    private static Stream<OutPoint> outPoints(ChainTransaction tx) {
        return IntStream.range(0, tx.outputs().size()).mapToObj(tx::outPoint);
    }
}
