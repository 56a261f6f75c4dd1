package lnhub.actors.rpc;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.Payment;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.services.PaymentApi;
import lnhub.protocol.units.Bytes32;

/**
 * Whoever sends over a route that cannot be used now may have done so when it could, and lost the answer. He is told of
 * the payment that there is, in lnd's words, unless that has failed: for other errors clients pay again, or refund.
 */
final class UnusableRoute implements Updates<Payment> {
    private final CompletableFuture<Payment> answer = new CompletableFuture<>();
    private final Refused refusal;

    private UnusableRoute(Refused refusal) {
        this.refusal = refusal;
    }

    /** @param refusal what is wrong with the route. @return fails in any case */
    static CompletionStage<Payment> refuse(PaymentApi payments, Bytes32 paymentHash, Refused refusal) {
        UnusableRoute asker = new UnusableRoute(refusal);
        Subscription following = payments.track(paymentHash, asker);
        return asker.answer.whenComplete((none, why) -> following.cancel());
    }

    @Override
    public void next(Payment payment) {
        answer.completeExceptionally(switch (payment.status()) {
            case INITIATED, IN_FLIGHT -> new Refused(Refused.Code.ALREADY_EXISTS, "payment is in transition");
            case SUCCEEDED -> new Refused(Refused.Code.ALREADY_EXISTS, "invoice is already paid");
            case FAILED -> refusal;
        });
    }

    @Override
    public void completed() {
        answer.completeExceptionally(refusal);
    }

    @Override
    public void failed(Throwable cause) {
        answer.completeExceptionally(
                cause instanceof Refused none && none.code() == Refused.Code.NOT_FOUND ? refusal : cause);
    }
}
