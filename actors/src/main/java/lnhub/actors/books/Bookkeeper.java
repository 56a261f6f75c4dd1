package lnhub.actors.books;

import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import lnhub.actors.chain.Chain;
import lnhub.actors.directory.Tables;
import lnhub.persistence.tables.BookBacklog;
import lnhub.persistence.tables.BookChannels;
import lnhub.persistence.tables.BookSums;
import lnhub.persistence.tables.ForwardingHistory;

/** Brings the books up to date, in steps that keep the database only briefly. Any process may, at any time. Blocks. */
public final class Bookkeeper {
    private static final int SUMMED_AT_ONCE = 20_000;
    /** Writers of the history wait for each deletion. */
    private static final int DELETED_AT_ONCE = 2_000;

    private final Tables tables;
    private final PaymentBookings payments;
    private final ChainBookings chain;
    private final Supplier<BookChannels.Now> now;
    /** Two threads would only do the same work. */
    private final ReentrantLock working = new ReentrantLock(true);

    public Bookkeeper(Tables tables, Chain blocks, PaymentBookings payments, Supplier<BookChannels.Now> now) {
        this.tables = tables;
        this.payments = payments;
        this.chain = new ChainBookings(tables.transactions(), tables.books(), new BlockTimes(blocks));
        this.now = now;
    }

    BookChannels.Now now() {
        return now.get();
    }

    ChainBookings chain() {
        return chain;
    }

    /**
     * @param within no further step begins after it, but each kind of work does one
     * @return false if work is left
     */
    public boolean catchUp(Duration within) throws SQLException {
        working.lock();
        try {
            long untilNanos = System.nanoTime() + within.toNanos();
            BooleanSupplier hasTime = () -> System.nanoTime() - untilNanos < 0;
            BookBacklog.State state = tables.books().backlog().state();
            if (!state.begun()) {
                new EarlierReleases(tables).begin(state.upgraded(), now());
            }
            // Closes come last, as they look up which of their HTLCs the others have paid.
            return sumForwards(hasTime) & payments.catchUp(hasTime) & chain.catchUp(hasTime);
        } finally {
            working.unlock();
        }
    }

    private boolean sumForwards(BooleanSupplier hasTime) throws SQLException {
        ForwardingHistory history = tables.history();
        long nowMs = now().ms();
        do {
            long fromMs = tables.books().sums().summedToMs();
            if (history.timeAfter(fromMs, 0).filter(first -> first < nowMs).isEmpty()) {
                return true;
            }
            long readToMs = history.readTo(nowMs).readToMs();
            long firstMs = history.timeAfter(fromMs, 0).orElse(nowMs);
            long dayEndMs = BookSums.midnightMs(BookSums.date(firstMs).plusDays(1));
            long fullMs = Math.max(firstMs + 1, history.timeAfter(firstMs, SUMMED_AT_ONCE).orElse(nowMs));
            long toMs = Math.min(Math.min(fullMs, dayEndMs), Math.min(nowMs, readToMs));
            if (toMs <= firstMs) {
                return true;
            }
            tables.books().sums().addForwards(fromMs, toMs, history.flows(firstMs, toMs));
            if (toMs == nowMs) {
                return true;
            }
        } while (hasTime.getAsBoolean());
        return false;
    }

    /** Only after {@link #catchUp} has left nothing: a close must have found its forwards. @return the same */
    public boolean deleteOldForwards(Duration within) throws SQLException {
        long untilNanos = System.nanoTime() + within.toNanos();
        while (tables.books().retention().deleteSome(DELETED_AT_ONCE)) {
            if (System.nanoTime() - untilNanos >= 0) {
                return false;
            }
        }
        return true;
    }
}
