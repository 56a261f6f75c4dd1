package lnhub.protocol.channel.kit;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.TestChain;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.sweep.MempoolTx;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.Truc;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** A chain in memory: Bitcoin's scripts and locks for real, a mempool with replacement by fee, blocks without proof. */
public final class SimLedger implements TestLedger {
    /** @param after the outputs that are unspent after it */
    private record MinedBlock(Bytes32 hash, List<SimMempool.Entry> transactions, TestChain after) {
    }

    private final int base;
    private final TestChain genesis = new TestChain();
    private final List<MinedBlock> blocks = new ArrayList<>();
    private final SimMempool mempool = new SimMempool();
    /** Which branch is being built: blocks of different branches have different hashes. */
    private int branch;
    private int paid;
    /** Below it no block has room, though the mempool has. */
    public long fullBelowPerKw;
    /** No block takes these, though the mempool has them: the miners know of a rival. */
    public Predicate<ChainTransaction> keptOut = _ -> false;
    private Set<Bytes32> pins = Set.of();
    /** Run after each block, and each time that blocks are undone. */
    final List<Runnable> followers = new ArrayList<>();
    private final Set<Bytes32> everConfirmed = new HashSet<>();

    /** @param height of the first block, which holds everything that is paid out */
    public SimLedger(int height) {
        this.base = height;
        this.blocks.add(new MinedBlock(hash(height, 0), List.of(), genesis));
    }

    private static Bytes32 hash(int height, int branch) {
        return Hashes.sha256(ByteBuffer.allocate(8).putInt(height).putInt(branch).array());
    }

    @Override
    public int height() {
        return base + blocks.size() - 1;
    }

    @Override
    public Bytes32 hash(int height) {
        return blocks.get(height - base).hash();
    }

    @Override
    public List<OutPoint> pay(Bytes scriptPubkey, long amountSat, int count) {
        return Stream.generate(() -> pay(scriptPubkey, amountSat)).limit(count).toList();
    }

    private OutPoint pay(Bytes scriptPubkey, long amountSat) {
        OutPoint outPoint = new OutPoint(Hashes.sha256(ByteBuffer.allocate(4).putInt(++paid).array()), 1);
        add(outPoint, scriptPubkey, amountSat);
        return outPoint;
    }

    /** An output that was confirmed long ago. */
    public void add(OutPoint outPoint, Bytes scriptPubkey, long amountSat) {
        everConfirmed.add(outPoint.txid());
        blocks.forEach(block -> block.after().add(outPoint, new TransactionOutput(amountSat, scriptPubkey), 1));
    }

    private TestChain tip() {
        return blocks.getLast().after();
    }

    List<ChainTransaction> transactions(int height) {
        return blocks.get(height - base).transactions().stream().map(SimMempool.Entry::parsed).toList();
    }

    /** If a block has it unspent, or the mempool has its transaction. */
    Optional<TransactionOutput> output(OutPoint outPoint) {
        return tip().output(outPoint).or(() -> mempool.entries().stream()
                .filter(entry -> entry.txid().equals(outPoint.txid())).findFirst()
                .map(entry -> entry.parsed().outputs().get(outPoint.index())));
    }

    /** In this branch or another. */
    boolean wasConfirmed(OutPoint outPoint) {
        return everConfirmed.contains(outPoint.txid());
    }

    /** Of a package that is refused the parent may stay, if it pays enough alone. */
    @Override
    public Optional<String> publish(List<Bytes> transactions) {
        if (transactions.size() == 1 || isKnown(ChainTransaction.parse(transactions.getFirst()).txid())) {
            return publish(transactions.getLast());
        }
        return publish(transactions.getFirst()).isEmpty() ? publish(transactions.getLast())
                : publishTogether(transactions.getFirst(), transactions.getLast());
    }

    private Optional<String> publish(Bytes transaction) {
        if (isKnown(ChainTransaction.parse(transaction).txid())) {
            return Optional.empty();
        }
        try {
            return mempool.add(checked(transaction, view(transaction)));
        } catch (RuntimeException invalid) {
            return Optional.of(String.valueOf(invalid.getMessage()));
        }
    }

    private Optional<String> publishTogether(Bytes parent, Bytes child) {
        try {
            TestChain view = view(parent, child);
            SimMempool.Entry checked = checked(parent, view);
            view.apply(parent, height() + 1);
            return mempool.add(checked, checked(child, view));
        } catch (RuntimeException invalid) {
            return Optional.of(String.valueOf(invalid.getMessage()));
        }
    }

    /**
     * From now on, transactions in the mempool that are so heavy that they pay little for their weight, though much in
     * all: no block takes them.
     */
    public void pin(Set<Bytes32> txids) {
        pins = txids;
        mempool.weighDown(txids);
    }

    public boolean isMempoolEmpty() {
        return mempool.entries().isEmpty();
    }

    public boolean isKnown(Bytes32 txid) {
        return mempool.has(txid) || blocks.stream().flatMap(block -> block.transactions().stream())
                .anyMatch(entry -> entry.txid().equals(txid));
    }

    @Override
    public boolean isUnspent(OutPoint output) {
        return Stream.concat(blocks.stream().map(MinedBlock::transactions), Stream.of(mempool.entries()))
                .flatMap(List::stream).noneMatch(entry -> entry.parsed().inputSpending(output).isPresent());
    }

    @Override
    public List<ChainTransaction> waitingSpends(List<OutPoint> outputs) {
        return mempool.entries().stream().map(SimMempool.Entry::parsed)
                .filter(waiting -> outputs.stream().anyMatch(output -> waiting.inputSpending(output).isPresent()))
                .toList();
    }

    @Override
    public List<MempoolTx> mempool(Set<OutPoint> outputs) {
        return mempool.entries().stream().map(entry -> new MempoolTx(entry.txid(),
                        entry.parsed().inputs().stream().map(ChainTransaction.Input::outPoint).toList(), entry.feeSat(),
                        entry.weight()))
                .filter(tx -> tx.inputs().stream().anyMatch(outputs::contains)).toList();
    }

    @Override
    public Optional<MempoolTx> commitment(Bytes32 txid) {
        return mempool.entries().stream().filter(entry -> entry.txid().equals(txid)).findFirst().map(entry -> {
            Set<Bytes32> family = mempool.rivals(entry.parsed());
            return new MempoolTx(txid, List.of(), mempool.entries().stream()
                    .filter(each -> family.contains(each.txid())).mapToLong(SimMempool.Entry::feeSat).sum(),
                    entry.weight());
        });
    }

    /** The chain with what is in the mempool and would stay there beside these. */
    private TestChain view(Bytes... transactions) {
        Set<Bytes32> without = new HashSet<>();
        for (Bytes transaction : transactions) {
            without.addAll(mempool.rivals(ChainTransaction.parse(transaction)));
        }
        TestChain view = tip().copy();
        mempool.entries().stream().filter(entry -> !without.contains(entry.txid()))
                .forEach(entry -> view.apply(entry.raw(), height() + 1));
        return view;
    }

    private SimMempool.Entry checked(Bytes transaction, TestChain view) {
        return SimMempool.Entry.of(transaction, view.check(transaction, height() + 1));
    }

    @Override
    public List<Bytes> mine() {
        return mine(() -> false);
    }

    /** @param leftOut asked for each transaction; what spends the outputs of one that is left out is so too */
    public List<Bytes> mine(BooleanSupplier leftOut) {
        TestChain after = tip().copy();
        int height = height() + 1;
        List<SimMempool.Entry> mined = new ArrayList<>();
        List<SimMempool.Entry> left = new ArrayList<>();
        for (SimMempool.Entry entry : mempool.entries()) {
            boolean waits = entry.parsed().inputs().stream().anyMatch(input -> left.stream()
                    .anyMatch(parent -> parent.txid().equals(input.outPoint().txid())));
            // No miner takes a zero-fee commitment that has lost its child.
            long leastPerKw = Math.max(fullBelowPerKw, entry.isTruc() ? 1 : 0);
            boolean cheap = !entry.pays(leastPerKw) && !isPaidFor(entry, leastPerKw);
            boolean pinned = pins.contains(entry.txid()) || keptOut.test(entry.parsed());
            (waits || cheap || pinned || leftOut.getAsBoolean() ? left : mined).add(entry);
        }
        mined.forEach(entry -> after.apply(entry.raw(), height));
        mempool.keep(left);
        blocks.add(new MinedBlock(hash(height, branch), mined, after));
        mined.forEach(entry -> everConfirmed.add(entry.txid()));
        followers.forEach(Runnable::run);
        return mined.stream().map(SimMempool.Entry::raw).toList();
    }

    /** By a child, both together. */
    private boolean isPaidFor(SimMempool.Entry parent, long feeratePerKw) {
        return mempool.entries().stream().anyMatch(child -> child.parsed().inputs().stream()
                .anyMatch(input -> input.outPoint().txid().equals(parent.txid()))
                && (parent.feeSat() + child.feeSat()) * 1000 >= feeratePerKw * (parent.weight() + child.weight()));
    }

    @Override
    public void undo(int count) {
        branch++;
        List<Bytes> again = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            again.addAll(0, blocks.removeLast().transactions().stream().map(SimMempool.Entry::raw).toList());
        }
        followers.forEach(Runnable::run);
        mempool.entries().forEach(entry -> again.add(entry.raw()));
        mempool.keep(List.of());
        // A zero-fee commitment comes back with its child.
        List<Bytes> refused = new ArrayList<>();
        for (Bytes raw : again) {
            if (publish(List.of(raw)).isPresent()) {
                Bytes32 spent = ChainTransaction.parse(raw).inputs().getFirst().outPoint().txid();
                refused.stream().map(ChainTransaction::parse)
                        .filter(parent -> parent.version() == Truc.VERSION && parent.txid().equals(spent))
                        .forEach(parent -> publishTogether(parent.raw(), raw));
                refused.add(raw);
            }
        }
    }

    @Override
    public void forget(Bytes32 txid) {
        mempool.forget(Set.of(txid));
    }

    @Override
    public void crash() {
        mempool.keep(List.of());
        mempool.fillUpTo(0);
    }

    /** The same, and it throws out what pays less, alone and with each of its children. */
    public void evictBelow(int feeratePerKw) {
        spike(feeratePerKw);
        mempool.forget(mempool.entries().stream()
                .filter(entry -> !entry.pays(feeratePerKw) && !isPaidFor(entry, feeratePerKw))
                .map(SimMempool.Entry::txid).collect(Collectors.toSet()));
    }

    @Override
    public void spike(int feeratePerKw) {
        mempool.fillUpTo(feeratePerKw);
    }
}
