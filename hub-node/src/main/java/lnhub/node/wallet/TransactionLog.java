package lnhub.node.wallet;

import lnhub.protocol.wallet.Branch;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import lnhub.actors.BriefFailure;
import lnhub.actors.chain.Block;
import lnhub.node.wallet.WalletLedger.OwnOutput;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the transactions of a {@link SeedWallet} down for people to read. The wallet does without: what could not be
 * written is tried again with the next block, and comes again when it is opened within some hours.
 */
public final class TransactionLog implements LedgerListener {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionLog.class);
    private static final int MAX_UNWRITTEN = 1_000;

    private final WalletTransactions table;
    private final InstantSource clock;
    private final Consumer<Bytes32> changed;
    private final Runnable requireHeld;
    /** In their order: a later one may undo an earlier one. */
    private final Deque<Write> unwritten = new ArrayDeque<>();
    /** Whether the first of them has failed: it may be committed all the same, and nobody was told. */
    private boolean inDoubt;
    /** The one that is being read. */
    private Optional<Block> block = Optional.empty();

    private interface Write {
        void run() throws SQLException;
    }

    private TransactionLog(WalletTransactions table, InstantSource clock, Consumer<Bytes32> changed,
            Runnable requireHeld) {
        this.table = table;
        this.clock = clock;
        this.changed = changed;
        this.requireHeld = requireHeld;
    }

    /** @param changed told of each that is new, or in another block than before; does not block */
    public static TransactionLog open(WalletTransactions table, InstantSource clock, Consumer<Bytes32> changed)
            throws SQLException {
        table.begin();
        return new TransactionLog(table, clock, changed, () -> { });
    }

    /** One that asks before each write whether the wallet is still ours: a successor does not write a row twice. */
    TransactionLog whileHeld(WalletStore store) {
        return new TransactionLog(table, clock, changed, store::requireHeld);
    }

    @Override
    public void reading(Block next) {
        block = Optional.of(next);
        catchUp();
    }

    @Override
    public void put(ChainTransaction tx, int height, Function<OutPoint, Optional<OwnOutput>> own) {
        BitSet ourInputs = new BitSet();
        BitSet ourOutputs = new BitSet();
        long spentSat = 0;
        long receivedSat = 0;
        boolean closing = false;
        for (int i = 0; i < tx.inputs().size(); i++) {
            Optional<OwnOutput> coin = own.apply(tx.inputs().get(i).outPoint());
            ourInputs.set(i, coin.isPresent());
            spentSat += coin.map(OwnOutput::amountSat).orElse(0L);
        }
        for (int i = 0; i < tx.outputs().size(); i++) {
            Optional<OwnOutput> coin = own.apply(tx.outPoint(i));
            ourOutputs.set(i, coin.isPresent());
            receivedSat += coin.map(OwnOutput::amountSat).orElse(0L);
            closing |= coin.filter(output -> Branch.of(output.path()) == Branch.CLOSING).isPresent();
        }
        long paidSat = tx.outputs().stream().mapToLong(TransactionOutput::amountSat).sum();
        boolean allOurs = ourInputs.cardinality() == tx.inputs().size();
        Optional<Block> in = block.filter(read -> read.height() == height);
        WalletTransactions.Row row = new WalletTransactions.Row(tx.txid(), height,
                in.map(Block::hash).orElse(Bytes32.ZEROES),
                in.map(Block::timeSeconds).orElseGet(() -> clock.instant().getEpochSecond()),
                receivedSat - spentSat, allOurs ? spentSat - paidSat : 0, closing && !allOurs, ourInputs, ourOutputs,
                tx.raw());
        write(() -> {
            if (!isKnownBetter(row) && (table.put(row) || inDoubt)) {
                changed.accept(row.txid());
            }
        });
    }

    /** After a crash bitcoind may give blocks again that are so old that the coins which they spend are forgotten. */
    private boolean isKnownBetter(WalletTransactions.Row row) throws SQLException {
        return row.height() > 0 && table.find(row.txid()).filter(listed -> listed.blockHash().equals(row.blockHash())
                && listed.ourInputs().cardinality() > row.ourInputs().cardinality()).isPresent();
    }

    @Override
    public void unmined(Bytes32 txid) {
        write(() -> {
            WalletTransactions.Row row = table.find(txid).filter(listed -> listed.height() > 0).orElse(null);
            if (row != null) {
                table.put(new WalletTransactions.Row(txid, WalletTransactions.UNCONFIRMED, Bytes32.ZEROES, row.timeS(),
                        row.amountSat(), row.feeSat(), row.claim(), row.ourInputs(), row.ourOutputs(), row.raw()));
            }
            if (row != null || inDoubt) {
                changed.accept(txid);
            }
        });
    }

    @Override
    public void recall(int height, BiConsumer<ChainTransaction, Boolean> each) {
        attempt(() -> table.page(height + 1, Integer.MAX_VALUE, true, 0, WalletTransactions.MAX_LIMIT).stream()
                .filter(row -> row.raw().length() > 0).forEach(row -> {
                    ChainTransaction tx = ChainTransaction.parse(row.raw());
                    each.accept(tx, row.ourInputs().cardinality() == tx.inputs().size()
                            && row.ourOutputs().cardinality() < tx.outputs().size());
                }));
    }

    @Override
    public boolean isMined(Bytes32 txid) {
        try {
            return table.find(txid).filter(listed -> listed.height() > 0).isPresent();
        } catch (SQLException | RuntimeException failed) {
            LOG.warn("the list of the wallet's transactions cannot be read: {}", new BriefFailure(failed));
            return false;
        }
    }

    @Override
    public void gone(Bytes32 txid) {
        write(() -> table.remove(txid));
    }

    private void write(Write write) {
        if (unwritten.size() == MAX_UNWRITTEN) {
            unwritten.remove();
        }
        unwritten.add(write);
        catchUp();
    }

    private void catchUp() {
        while (!unwritten.isEmpty() && attempt(unwritten.element())) {
            unwritten.remove();
            inDoubt = false;
        }
        inDoubt = !unwritten.isEmpty();
    }

    /** @return false when another attempt may help: not where the data are refused (SQL's classes 22 and 23) */
    private boolean attempt(Write write) {
        try {
            requireHeld.run();
            write.run();
            return true;
        } catch (SQLException | RuntimeException failed) {
            LOG.warn("the list of the wallet's transactions may be out of date: {}", new BriefFailure(failed));
            return failed instanceof SQLException sql && String.valueOf(sql.getSQLState()).matches("2[23].*");
        }
    }
}
