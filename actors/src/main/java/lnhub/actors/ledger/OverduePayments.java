package lnhub.actors.ledger;

import java.time.InstantSource;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import lnhub.actors.payment.PaymentView;
import lnhub.actors.payment.Payments;
import lnhub.persistence.tables.Ledger;

/**
 * Wakes payments that are listed as in flight after their time. Their shard may have been let go for nobody, see
 * {@link lnhub.actors.wakeup.MissingChannels}; and to one that has no HTLC, and whose client has left, nobody speaks.
 */
public record OverduePayments(LedgerList<PaymentView> list, Payments payments, InstantSource clock) {
    private static final Ledger.Query OLDEST_IN_FLIGHT =
            new Ledger.Query(Set.of(Ledger.State.OPEN), 0, false, 0, Ledger.NEVER, Ledger.MAX_LIMIT);

    public CompletionStage<Void> wake() {
        return list.page(OLDEST_IN_FLIGHT, OptionalLong.empty())
                .thenAccept(all -> all.forEach(listed -> wakeIfOverdue(listed.view())));
    }

    private void wakeIfOverdue(PaymentView payment) {
        if (clock.millis() - payment.startedAtMs() >= payment.order().limits().timeoutMs()) {
            payments.wake(payment.order().paymentHash());
        }
    }
}
