package lnhub.actors.ledger;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.Questions;
import lnhub.actors.api.Refused;
import lnhub.actors.books.PaymentBookings;
import lnhub.actors.payment.Attempt;
import lnhub.actors.payment.PaymentEvent.AttemptFailed;
import lnhub.actors.payment.PaymentView;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.Ledger;
import lnhub.persistence.tables.Ledger.Cut;
import lnhub.persistence.tables.Ledger.Row;
import lnhub.persistence.tables.Ledger.State;
import lnhub.protocol.units.Bytes32;

/**
 * Takes payments off the operator's list, or their failed attempts. Their entities still know them: so what was paid is
 * never paid again. What is under way stays, and so do the entries in the books.
 */
record PaymentCuts(Ledger ledger, PaymentBookings books, KryoCodec codec, Questions blocking) {
    /** With H2 the channels' events wait for each write. */
    private static final int SLICE = 200;

    CompletionStage<Void> one(Bytes32 paymentHash, boolean onlyFailedAttempts) {
        return blocking.ask(() -> {
            Row row = ledger.find(paymentHash).filter(known -> !known.isDeleted())
                    .orElseThrow(() -> new Refused(Refused.Code.NOT_FOUND, "there is no payment with this hash"));
            PaymentView payment = codec.decode(row.record(), PaymentView.class);
            books.bookPayments(List.of(row));
            if (isUnderWay(payment) || ledger.cut(List.of(cut(row, payment, onlyFailedAttempts))) == 0) {
                throw new Refused(Refused.Code.FAILED_PRECONDITION, "payment " + paymentHash
                        + " has in-flight HTLCs and cannot be deleted before they have ended");
            }
            return null;
        });
    }

    /** @return how many payments are gone */
    CompletionStage<Integer> all(boolean onlyFailed, boolean onlyFailedAttempts) {
        CompletableFuture<Integer> gone = new CompletableFuture<>();
        Set<State> states = onlyFailed ? Set.of(State.FAILED) : Set.of(State.SUCCEEDED, State.FAILED);
        return blocking.ask(() -> {
            next(states, onlyFailedAttempts, 0, 0, gone);
            return gone;
        }).thenCompose(begun -> begun);
    }

    /** A slice at a time, so that others get their turn. @param after the number of the last payment that was seen */
    private void next(Set<State> states, boolean onlyFailedAttempts, long after, int before,
            CompletableFuture<Integer> gone) {
        try {
            List<Row> rows = ledger.page(new Ledger.Query(states, after, false, 0, Ledger.NEVER, SLICE));
            books.bookPayments(rows);
            int cut = ledger.cut(rows.stream().flatMap(row -> cut(row, onlyFailedAttempts).stream()).toList());
            int sum = before + (onlyFailedAttempts ? 0 : cut);
            if (rows.size() < SLICE) {
                gone.complete(sum);
            } else {
                blocking.execute(() -> next(states, onlyFailedAttempts, rows.getLast().number(), sum, gone));
            }
        } catch (SQLException | RuntimeException failed) {
            gone.completeExceptionally(failed);
        }
    }

    private Optional<Cut> cut(Row row, boolean onlyFailedAttempts) {
        PaymentView payment = codec.decode(row.record(), PaymentView.class);
        boolean isToBe = !isUnderWay(payment)
                && (!onlyFailedAttempts || payment.attempts().stream().anyMatch(PaymentCuts::hasFailed));
        return isToBe ? Optional.of(cut(row, payment, onlyFailedAttempts)) : Optional.empty();
    }

    private Cut cut(Row row, PaymentView payment, boolean onlyFailedAttempts) {
        return new Cut(row, onlyFailedAttempts ? Optional.of(codec.encode(new PaymentView(payment.revision(),
                payment.order(), payment.startedAtMs(), payment.status(), payment.preimage(), payment.failure(),
                payment.attempts().stream().filter(attempt -> !hasFailed(attempt)).toList()))) : Optional.empty());
    }

    /** Of one that has succeeded there may be parts whose end was not heard yet. */
    static boolean isUnderWay(PaymentView payment) {
        return !payment.isOver() || payment.attempts().stream().anyMatch(attempt -> attempt.end().isEmpty());
    }

    private static boolean hasFailed(Attempt attempt) {
        return attempt.end().filter(AttemptFailed.class::isInstance).isPresent();
    }
}
