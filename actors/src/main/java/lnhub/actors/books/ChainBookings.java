package lnhub.actors.books;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import lnhub.persistence.tables.BookBacklog;
import lnhub.persistence.tables.BookEntries;
import lnhub.persistence.tables.BookMovements;
import lnhub.persistence.tables.BookSource;
import lnhub.persistence.tables.BookTables;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.protocol.books.Entry;
import lnhub.protocol.books.Movement;
import lnhub.protocol.books.TransactionEntries;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** Enters the transactions and the closes that have changed, or takes them back after a reorganisation. Blocks. */
record ChainBookings(WalletTransactions wallet, BookTables books, BlockTimes times) {
    private static final int PAGE = 100;

    /** @return false if some are left */
    boolean catchUp(BooleanSupplier hasTime) throws SQLException {
        do {
            List<BookBacklog.Item> items = books.backlog().first(PAGE);
            if (items.isEmpty() && !books.htlcs().markPaid()) {
                return true;
            }
            List<BookEntries.Posting> postings = new ArrayList<>();
            for (BookBacklog.Item item : items) {
                Bytes32 id = item.source().id32();
                postings.add(new BookEntries.Posting(item.source(), item.source().kind() == BookSource.Kind.CHANNEL
                        ? ofClose(new ChannelRef(id)) : ofTransaction(id), item.guard()));
            }
            books.entries().post(postings);
        } while (hasTime.getAsBoolean());
        return false;
    }

    private List<Entry> ofClose(ChannelRef channel) throws SQLException {
        return books.channels().close(channel)
                .map(close -> close.remainder().entries(channel, close.ended(), close.paid(),
                        close.remainder().height() == 0 ? close.atMs()
                                : times.ms(close.remainder().height()).orElse(close.atMs())))
                .orElse(List.of());
    }

    /** The wallet knows better: a channel hears of its funding only at depth, and keeps that in a reorganisation. */
    boolean isConfirmed(Movement movement) throws SQLException {
        return wallet.height(movement.txid()).orElse(movement.height()) > 0;
    }

    private List<Entry> ofTransaction(Bytes32 txid) throws SQLException {
        List<BookMovements.Dated> dated = books.movements().of(txid);
        List<Movement> movements = dated.stream().map(BookMovements.Dated::movement).toList();
        Optional<WalletTransactions.Row> row = wallet.find(txid);
        if (row.isEmpty()) {
            return dated.stream().filter(each -> each.movement().height() > 0).findFirst()
                    .map(first -> TransactionEntries.of(txid, times.ms(first.movement().height()).orElse(first.atMs()),
                            movements, Optional.empty()))
                    .orElse(List.of());
        }
        if (row.get().height() == WalletTransactions.UNCONFIRMED) {
            return List.of();
        }
        long atMs = row.get().timeS() * 1000;
        Optional<Long> importFeeSat = books.imports().feeSat(txid)
                .filter(_ -> movements.isEmpty() && row.get().ourInputs().isEmpty());
        return importFeeSat.isPresent()
                ? TransactionEntries.ofImport(txid, atMs, row.get().amountSat() * 1000, importFeeSat.get() * 1000)
                : TransactionEntries.of(txid, atMs, movements, Optional.of(side(row.get())));
    }

    private TransactionEntries.InWallet side(WalletTransactions.Row row) throws SQLException {
        List<ChainTransaction.Input> inputs = row.raw().isEmpty() ? List.of()
                : ChainTransaction.parse(row.raw()).inputs();
        List<Movement> parents = new ArrayList<>();
        // Anybody can pay us with thousands of inputs, and such a deposit bumps nothing of ours.
        if (row.claim() || !row.ourInputs().isEmpty()) {
            for (Bytes32 parent : inputs.stream().map(input -> input.outPoint().txid()).distinct().toList()) {
                int height = wallet.height(parent).orElse(0);
                books.movements().of(parent).forEach(each -> parents.add(each.movement().orAt(height)));
            }
        }
        // The fee that is stored for a claim was looked up for lists, and is not the wallet's alone.
        return new TransactionEntries.InWallet(row.height(), row.amountSat() * 1000,
                row.claim() ? 0 : row.feeSat() * 1000, row.claim(), inputs, row.ourInputs(), parents);
    }
}
