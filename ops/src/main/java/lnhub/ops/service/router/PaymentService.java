package lnhub.ops.service.router;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import lnhub.actors.api.LedgerApi;
import lnhub.actors.api.PaymentFailure;
import lnhub.actors.api.PaymentStatus;
import lnhub.actors.api.RoutingApi;
import lnhub.actors.api.SendPayment;
import lnhub.actors.api.Updates;
import lnhub.actors.rpc.PaymentCalls;
import lnhub.ops.api.Answers;
import lnhub.ops.api.OpenStreams;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.lnrpc.DeleteAllPaymentsRequest;
import lnhub.ops.lnrpc.DeleteAllPaymentsResponse;
import lnhub.ops.lnrpc.DeletePaymentRequest;
import lnhub.ops.lnrpc.DeletePaymentResponse;
import lnhub.ops.lnrpc.HTLCAttempt;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.ListPaymentsRequest;
import lnhub.ops.lnrpc.ListPaymentsResponse;
import lnhub.ops.lnrpc.Payment;
import lnhub.ops.routerrpc.RouterGrpc;
import lnhub.ops.routerrpc.SendPaymentRequest;
import lnhub.ops.routerrpc.SendToRouteRequest;
import lnhub.ops.routerrpc.TrackPaymentRequest;
import lnhub.ops.routerrpc.TrackPaymentsRequest;
import lnhub.protocol.units.Bytes32;

/** The node's own payments. */
public final class PaymentService implements RpcService {
    private final PaymentCalls payments;
    private final LedgerApi ledger;
    private final RoutingApi routing;
    private final OpenStreams streams;

    public PaymentService(PaymentCalls payments, LedgerApi ledger, RoutingApi routing, OpenStreams streams) {
        this.payments = payments;
        this.ledger = ledger;
        this.routing = routing;
        this.streams = streams;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(RouterGrpc.getSendPaymentV2Method(), this::sendPaymentV2);
        rpcs.streaming(RouterGrpc.getTrackPaymentV2Method(), this::trackPaymentV2);
        rpcs.streaming(RouterGrpc.getTrackPaymentsMethod(), this::trackPayments);
        rpcs.streaming(RouterGrpc.getSendToRouteV2Method(), this::sendToRouteV2);
        rpcs.streaming(LightningGrpc.getListPaymentsMethod(), this::listPayments);
        rpcs.streaming(LightningGrpc.getDeletePaymentMethod(), this::deletePayment);
        rpcs.streaming(LightningGrpc.getDeleteAllPaymentsMethod(), this::deleteAllPayments);
    }

    private void sendPaymentV2(SendPaymentRequest request, StreamObserver<Payment> caller) {
        Answers.many(caller, updates -> {
            SendPayment payment = PaymentMessages.toSend(request);
            return payments.send(payment, request.getNoInflightUpdates() ? updates : new Begun(updates));
        }, wanted(caller, !request.getNoInflightUpdates()));
    }

    private void trackPaymentV2(TrackPaymentRequest request, StreamObserver<Payment> caller) {
        Answers.many(caller, updates -> {
            Requests.refuse(request);
            Bytes32 paymentHash = Requests.bytes32("payment_hash", request.getPaymentHash());
            return payments.track(paymentHash, updates);
        }, wanted(caller, !request.getNoInflightUpdates()));
    }

    private void trackPayments(TrackPaymentsRequest request, StreamObserver<Payment> caller) {
        streams.<lnhub.actors.api.Payment, Payment>open(caller, updates -> {
            Requests.refuse(request);
            return payments.payments(updates);
        }, payment -> isLast(payment) || !request.getNoInflightUpdates()
                ? Optional.of(PaymentMessages.payment(payment)) : Optional.empty());
    }

    private void sendToRouteV2(SendToRouteRequest request, StreamObserver<HTLCAttempt> caller) {
        Answers.one(caller, () -> routing.sendOver(RouteMessages.toSend(request)), RouteMessages::sent);
    }

    /** As lnd has it a payment begins before it fails: some clients cannot read a stream of one message. */
    private static final class Begun implements Updates<lnhub.actors.api.Payment> {
        private final Updates<lnhub.actors.api.Payment> updates;
        private boolean told;

        Begun(Updates<lnhub.actors.api.Payment> updates) {
            this.updates = updates;
        }

        @Override
        public void next(lnhub.actors.api.Payment payment) {
            if (!told && payment.status() == PaymentStatus.FAILED) {
                updates.next(new lnhub.actors.api.Payment(payment.paymentHash(), Optional.empty(),
                        payment.paymentRequest(),
                        payment.amountMsat(), 0, PaymentStatus.IN_FLIGHT, PaymentFailure.NONE,
                        payment.created(), payment.index(), List.of(), payment.paymentSecret(), payment.records()));
            }
            told = true;
            updates.next(payment);
        }

        @Override
        public void completed() {
            updates.completed();
        }

        @Override
        public void failed(Throwable cause) {
            updates.failed(cause);
        }
    }

    private static boolean isLast(lnhub.actors.api.Payment payment) {
        return payment.status() == PaymentStatus.SUCCEEDED || payment.status() == PaymentStatus.FAILED;
    }

    /** An update supersedes the one before: a client that reads slowly misses some, but never the last. */
    private static Function<lnhub.actors.api.Payment, Optional<Payment>> wanted(StreamObserver<Payment> caller,
            boolean inFlightUpdates) {
        var call = (ServerCallStreamObserver<Payment>) caller;
        return payment -> isLast(payment) || inFlightUpdates && call.isReady()
                ? Optional.of(PaymentMessages.payment(payment)) : Optional.empty();
    }

    private void listPayments(ListPaymentsRequest request, StreamObserver<ListPaymentsResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            return ledger.payments(LedgerMessages.pages(request), request.getIncludeIncomplete(),
                    request.getCountTotalPayments());
        }, page -> LedgerMessages.payments(page, request.getOmitHops()));
    }

    private void deletePayment(DeletePaymentRequest request, StreamObserver<DeletePaymentResponse> caller) {
        Answers.one(caller, () -> ledger.deletePayment(
                Requests.bytes32("payment_hash", request.getPaymentHash()), request.getFailedHtlcsOnly()),
                done -> DeletePaymentResponse.newBuilder().setStatus("payment deleted").build());
    }

    private void deleteAllPayments(DeleteAllPaymentsRequest request, StreamObserver<DeleteAllPaymentsResponse> caller) {
        Answers.one(caller, () -> {
            LedgerMessages.check(request);
            return ledger.deletePayments(request.getFailedPaymentsOnly(), request.getFailedHtlcsOnly());
        }, deleted -> DeleteAllPaymentsResponse.newBuilder().setStatus(deleted + " payments deleted, failed_htlcs_only="
                + request.getFailedHtlcsOnly()).build());
    }
}
