package lnhub.ops.service.router;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.ledger.LedgerList.Listed;
import lnhub.actors.ledger.NodeLedger;
import lnhub.actors.ledger.NodePayments;
import lnhub.actors.payment.PaymentStatus;
import lnhub.actors.payment.PaymentView;
import lnhub.actors.payment.RouteHop;
import lnhub.actors.rpc.PaymentCalls;
import lnhub.actors.services.Refusals;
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
import lnhub.ops.lnrpc.Hop;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.ListPaymentsRequest;
import lnhub.ops.lnrpc.ListPaymentsResponse;
import lnhub.ops.lnrpc.Payment;
import lnhub.ops.routerrpc.RouterGrpc;
import lnhub.ops.routerrpc.SendPaymentRequest;
import lnhub.ops.routerrpc.SendToRouteRequest;
import lnhub.ops.routerrpc.TrackPaymentRequest;
import lnhub.ops.routerrpc.TrackPaymentsRequest;

/** The node's own payments. */
public record PaymentService(PaymentCalls calls, NodePayments payments, NodeLedger ledger, OpenStreams streams)
        implements RpcService {
    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(RouterGrpc.getSendPaymentV2Method(), this::sendPaymentV2);
        rpcs.streaming(RouterGrpc.getTrackPaymentV2Method(), this::trackPaymentV2);
        rpcs.streaming(RouterGrpc.getTrackPaymentsMethod(), this::trackPayments);
        rpcs.unary(RouterGrpc.getSendToRouteV2Method(), this::sendToRouteV2);
        rpcs.unary(LightningGrpc.getListPaymentsMethod(), this::listPayments);
        rpcs.unary(LightningGrpc.getDeletePaymentMethod(), this::deletePayment);
        rpcs.unary(LightningGrpc.getDeleteAllPaymentsMethod(), this::deleteAllPayments);
    }

    private void sendPaymentV2(SendPaymentRequest request, StreamObserver<Payment> caller) {
        boolean inFlightUpdates = !request.getNoInflightUpdates();
        AtomicBoolean first = new AtomicBoolean(true);
        Answers.<Listed<PaymentView>, Payment>many(caller, updates -> send(request, updates), payment -> {
            // In lnd a payment is in flight before it fails: some clients cannot read a stream of one message.
            if (first.getAndSet(false) && inFlightUpdates && payment.view().status() == PaymentStatus.FAILED) {
                caller.onNext(PaymentMessages.payment(payment).setStatus(Payment.PaymentStatus.IN_FLIGHT)
                        .clearFailureReason().clearHtlcs().build());
            }
            return update(payment, inFlightUpdates && isReady(caller));
        });
    }

    private Subscription send(SendPaymentRequest request, Updates<Listed<PaymentView>> updates) {
        PaymentCalls.Options options = PaymentMessages.options(request);
        long amountMsat = Requests.amountMsat("amt", request.getAmt(), request.getAmtMsat());
        if (request.getPaymentRequest().isEmpty()) {
            return calls.payNode(PaymentMessages.payee(request, amountMsat), options, updates);
        }
        if (!request.getDest().isEmpty() || !request.getPaymentHash().isEmpty() || request.getFinalCltvDelta() != 0
                || !request.getPaymentAddr().isEmpty() || request.getRouteHintsCount() > 0) {
            throw Refusals.invalid("dest, payment_hash, final_cltv_delta, payment_addr and route_hints cannot appear"
                    + " together with payment_request, which says them all");
        }
        return calls.payInvoice(request.getPaymentRequest(), amountMsat, options, updates);
    }

    private void trackPaymentV2(TrackPaymentRequest request, StreamObserver<Payment> caller) {
        Answers.<Listed<PaymentView>, Payment>many(caller, updates -> {
            Requests.refuse(request);
            return payments.track(Requests.bytes32("payment_hash", request.getPaymentHash()), updates);
        }, payment -> update(payment, !request.getNoInflightUpdates() && isReady(caller)));
    }

    private void trackPayments(TrackPaymentsRequest request, StreamObserver<Payment> caller) {
        streams.<Listed<PaymentView>, Payment>open(caller, updates -> {
            Requests.refuse(request);
            return payments.trackAll(updates);
        }, payment -> update(payment, !request.getNoInflightUpdates()));
    }

    private static Optional<Payment> update(Listed<PaymentView> payment, boolean alsoInFlight) {
        return alsoInFlight || payment.view().isOver() ? Optional.of(PaymentMessages.payment(payment).build())
                : Optional.empty();
    }

    /** An update supersedes the one before: a client that reads slowly misses some, but never the last. */
    private static boolean isReady(StreamObserver<Payment> caller) {
        return ((ServerCallStreamObserver<Payment>) caller).isReady();
    }

    private CompletionStage<HTLCAttempt> sendToRouteV2(SendToRouteRequest request) {
        Requests.refuse(request, "first_hop_custom_records");
        List<RouteHop> route = RouteMessages.htlcs(request.getRoute());
        Hop last = request.getRoute().getHopsList().getLast();
        return calls.payRoute(Requests.bytes32("payment_hash", request.getPaymentHash()),
                RouteMessages.paymentSecret(last, route.getLast().amountMsat()), route,
                PaymentMessages.records(last.getCustomRecordsMap()))
                .thenApply(payment -> PaymentMessages.attempt(payment.attempts().getLast(), payment));
    }

    private CompletionStage<ListPaymentsResponse> listPayments(ListPaymentsRequest request) {
        Requests.refuse(request);
        return ledger.payments(LedgerMessages.query(request)).thenCombine(
                request.getCountTotalPayments() ? ledger.paymentCount() : CompletableFuture.completedStage(0L),
                (page, all) -> PaymentMessages.payments(page, request.getOmitHops()).setTotalNumPayments(all).build());
    }

    private CompletionStage<DeletePaymentResponse> deletePayment(DeletePaymentRequest request) {
        return ledger.deletePayment(Requests.bytes32("payment_hash", request.getPaymentHash()),
                request.getFailedHtlcsOnly())
                .thenApply(_ -> DeletePaymentResponse.newBuilder().setStatus("payment deleted").build());
    }

    /** Nothing is deleted by a request that says nothing, or two things. */
    private CompletionStage<DeleteAllPaymentsResponse> deleteAllPayments(DeleteAllPaymentsRequest request) {
        boolean some = request.getFailedPaymentsOnly() || request.getFailedHtlcsOnly();
        if (!request.getAllPayments() && !some) {
            throw Refusals.invalid("at least one of the options `all_payments`, `failed_payments_only`, or"
                    + " `failed_htlcs_only` must be set to true");
        }
        if (request.getAllPayments() && some) {
            throw Refusals.invalid("`all_payments` cannot be set to true while either `failed_payments_only` or"
                    + " `failed_htlcs_only` is also set to true");
        }
        return ledger.deletePayments(request.getFailedPaymentsOnly(), request.getFailedHtlcsOnly()).thenApply(deleted ->
                DeleteAllPaymentsResponse.newBuilder().setStatus(deleted + " payments deleted, failed_htlcs_only="
                        + request.getFailedHtlcsOnly()).build());
    }
}
