package lnhub.actors.rpc;

import java.util.Optional;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Updates;
import lnhub.actors.ledger.LedgerList.Listed;
import lnhub.actors.payment.PaymentStatus;
import lnhub.actors.payment.PaymentView;

/**
 * A payment that cannot begin now may have been made before, by a client that has lost the answer. A refusal would make
 * it pay again in another way, so it follows the payment that there is, unless that has failed.
 */
final class RefusedPayment implements Updates<Listed<PaymentView>> {
    private final Optional<String> paymentRequest;
    private final Updates<Listed<PaymentView>> payer;
    private final Refused refusal;
    private boolean underWay;
    private boolean refused;

    RefusedPayment(Optional<String> paymentRequest, Refused refusal, Updates<Listed<PaymentView>> payer) {
        this.paymentRequest = paymentRequest;
        this.payer = payer;
        this.refusal = refusal;
    }

    @Override
    public void next(Listed<PaymentView> payment) {
        if (refused) {
            return;
        }
        if (!underWay && (payment.view().status() == PaymentStatus.FAILED || isOfAnother(payment.view()))) {
            refused = true;
            payer.failed(refusal);
            return;
        }
        underWay = true;
        payer.next(payment);
    }

    /** Anybody can make an invoice with a hash that he has seen, and would be shown the preimage. */
    private boolean isOfAnother(PaymentView payment) {
        return payment.order().paymentRequest().filter(paid -> !paid.equalsIgnoreCase(paymentRequest.orElse("")))
                .isPresent();
    }

    @Override
    public void completed() {
        if (!refused) {
            payer.completed();
        }
    }

    @Override
    public void failed(Throwable cause) {
        if (!refused) {
            payer.failed(cause instanceof Refused none && none.code() == Refused.Code.NOT_FOUND ? refusal : cause);
        }
    }
}
