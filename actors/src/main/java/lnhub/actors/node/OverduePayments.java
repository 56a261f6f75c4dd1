package lnhub.actors.node;

import akka.actor.typed.ActorSystem;
import java.time.Duration;
import java.time.InstantSource;
import java.util.OptionalLong;
import java.util.Set;
import lnhub.actors.StageFailure;
import lnhub.actors.payment.PaymentView;
import lnhub.actors.payment.Payments;
import lnhub.persistence.tables.Ledger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wakes payments that are listed as in flight after their time. Their shard may have been let go for nobody, see
 * {@link lnhub.actors.api.MissingChannels}; and to one that has no HTLC, and whose client has left, nobody speaks.
 */
record OverduePayments(ActorSystem<?> system, LedgerList<PaymentView> list, Payments payments, InstantSource clock) {
    private static final Logger LOG = LoggerFactory.getLogger(OverduePayments.class);
    private static final Ledger.Query OLDEST_IN_FLIGHT =
            new Ledger.Query(Set.of(Ledger.State.OPEN), 0, false, 0, Ledger.NEVER, Ledger.MAX_LIMIT);

    /** As long as the system lives. */
    void wakeEvery(Duration pause) {
        system.scheduler().scheduleOnce(pause, () -> list.page(OLDEST_IN_FLIGHT, OptionalLong.empty())
                .thenAccept(all -> all.forEach(listed -> wakeIfOverdue(listed.view())))
                .exceptionally(failure -> {
                    LOG.debug("which payments are overdue is not known now: {}",
                            StageFailure.cause(failure).getMessage());
                    return null;
                }).thenRun(() -> wakeEvery(pause)), system.executionContext());
    }

    private void wakeIfOverdue(PaymentView payment) {
        if (clock.millis() - payment.startedAtMs() >= payment.order().limits().timeoutMs()) {
            payments.wake(payment.order().paymentHash());
        }
    }
}
