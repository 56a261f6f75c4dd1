package lnhub.ops;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicBoolean;
import lnhub.actors.api.HtlcEvent;
import lnhub.actors.api.NodeApi.Invoice;
import lnhub.actors.api.NodeApi.InvoiceState;
import lnhub.actors.api.NodeApi.Payment;
import lnhub.actors.api.NodeApi.Subscription;
import lnhub.actors.api.NodeApi.Updates;
import lnhub.actors.api.NodeNews;
import lnhub.actors.api.WalletApi;
import lnhub.protocol.units.Bytes32;

/** Tells what the test wants, to everybody who listens. */
public final class FakeNews implements NodeNews {
    /** For who knows some already. */
    public static final int MISSED_INVOICES = 5_000;
    private static final int PAGE = 20;

    private final List<Updates<Object>> listeners = new CopyOnWriteArrayList<>();
    public volatile Optional<BestBlock> known = Optional.empty();
    public volatile List<Long> invoicesKnown = List.of();
    /** Open once whoever tells of missed invoices has had to wait for a client to read. */
    public final CountDownLatch hasWaited = new CountDownLatch(1);

    @SuppressWarnings("unchecked") // a test tells only what fits
    private <T> Subscription listen(Updates<T> updates) {
        changed(() -> listeners.add((Updates<Object>) updates));
        return () -> changed(() -> listeners.remove(updates));
    }

    private synchronized void changed(Runnable change) {
        change.run();
        notifyAll();
    }

    /** Until so many listen. */
    public synchronized void awaitListeners(int count) throws InterruptedException {
        while (listeners.size() != count) {
            wait();
        }
    }

    public int listeners() {
        return listeners.size();
    }

    public void tell(Object news) {
        listeners.forEach(updates -> updates.next(news));
    }

    @Override
    public Subscription blocks(Optional<BestBlock> after, Updates<BestBlock> updates) {
        known = after;
        updates.next(new BestBlock(110, FakeNode.HASH));
        return listen(updates);
    }

    @Override
    public Subscription channels(Updates<ChannelEvent> updates) {
        return listen(updates);
    }

    @Override
    public Subscription graph(Updates<GraphChange> updates) {
        return listen(updates);
    }

    @Override
    public Subscription peers(Updates<PeerEvent> updates) {
        return listen(updates);
    }

    @Override
    public Subscription invoices(long added, long settled, Updates<Invoice> updates) {
        invoicesKnown = List.of(added, settled);
        Subscription listening = listen(updates);
        if (added > 0) {
            tellMissed(updates, MISSED_INVOICES);
        }
        return listening;
    }

    private void tellMissed(Updates<Invoice> updates, int left) {
        if (left > 0) {
            for (int i = 0; i < PAGE; i++) {
                updates.next(FakeNode.invoice());
            }
            AtomicBoolean isRead = new AtomicBoolean();
            updates.whenRead(() -> {
                isRead.set(true);
                ForkJoinPool.commonPool().execute(() -> tellMissed(updates, left - PAGE));
            });
            if (!isRead.get()) {
                hasWaited.countDown();
            }
        }
    }

    @Override
    public Subscription htlcs(Updates<HtlcEvent> updates) {
        updates.next(HtlcEvent.SUBSCRIBED);
        return listen(updates);
    }

    @Override
    public Subscription transactions(Updates<WalletApi.Transaction> updates) {
        return listen(updates);
    }

    @Override
    public Subscription invoice(Bytes32 paymentHash, Updates<Invoice> updates) {
        if (!paymentHash.equals(FakeNode.HASH)) {
            return listen(updates);
        }
        updates.next(FakeNode.invoice());
        if (FakeNode.invoice().state() == InvoiceState.SETTLED) {
            updates.completed();
        }
        return () -> { };
    }

    @Override
    public Subscription payments(Updates<Payment> updates) {
        return listen(updates);
    }
}
