package lnhub.actors.payment;

import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.Optional;
import lnhub.actors.entity.OperatorList;

/**
 * What the operator's list has of one payment. The payment is remembered until that is all, so that the list never
 * misses one after a crash.
 */
final class Listing {
    /** How soon a list that could not be written is told again. */
    private static final Duration AGAIN = Duration.ofSeconds(5);

    private final OperatorList<PaymentView> list;
    private final ActorContext<PaymentCommand> context;
    private final TimerScheduler<PaymentCommand> timers;
    private long told;
    private long stored;

    Listing(OperatorList<PaymentView> list, ActorContext<PaymentCommand> context,
            TimerScheduler<PaymentCommand> timers) {
        this.list = list;
        this.context = context;
        this.timers = timers;
    }

    /** Whether the list has all there is. If it was not told yet it is now, and {@code Listed} follows. */
    boolean isComplete(Optional<PaymentView> payment) {
        long revision = payment.map(PaymentView::revision).orElse(0L);
        if (told < revision) {
            told = revision;
            context.pipeToSelf(list.put(payment.orElseThrow()), (done, failure) ->
                    new PaymentCommand.Listed(failure == null ? revision : 0));
        }
        return stored >= revision;
    }

    /** @param revision 0 when it could not be written: then it is told again after a while. @return whether it was */
    boolean stored(long revision) {
        if (revision == 0) {
            told = 0;
            timers.startSingleTimer(new PaymentCommand.Wake(), AGAIN);
            return false;
        }
        stored = Math.max(stored, revision);
        return true;
    }
}
