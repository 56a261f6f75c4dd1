package lnhub.actors.rpc;

import java.time.Instant;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Updates;
import lnhub.actors.ledger.LedgerList.Listed;
import lnhub.actors.payment.PaymentStatus;
import lnhub.actors.payment.PaymentView;
import lnhub.actors.services.Refusals;

/**
 * Whoever pays an expired invoice may have done so before, and lost the answer. Told that it has expired he asks the
 * payee for another one, and pays twice: so he follows the payment that there is, unless that has failed.
 */
final class ExpiredInvoice implements Updates<Listed<PaymentView>> {
    private final String paymentRequest;
    private final Updates<Listed<PaymentView>> payer;
    private final Refused refusal;
    private boolean underWay;
    private boolean refused;

    /** @param expiresAt seconds since the epoch */
    ExpiredInvoice(String paymentRequest, long expiresAt, Updates<Listed<PaymentView>> payer) {
        this.paymentRequest = paymentRequest;
        this.payer = payer;
        // In lnd's words, which clients look for.
        this.refusal = Refusals.invalid("invoice expired. Valid until " + Instant.ofEpochSecond(expiresAt));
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
        return payment.order().paymentRequest().filter(paid -> !paid.equalsIgnoreCase(paymentRequest)).isPresent();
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
