package lnhub.ops.api;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import lnhub.actors.api.NodeApi;
import lnhub.actors.api.NodeApi.PaymentStatus;
import lnhub.actors.api.NodeApi.SendPayment;
import lnhub.actors.api.NodeApi.Updates;
import lnhub.ops.lnrpc.HTLCAttempt;
import lnhub.ops.lnrpc.Payment;
import lnhub.ops.routerrpc.BuildRouteRequest;
import lnhub.ops.routerrpc.BuildRouteResponse;
import lnhub.ops.routerrpc.ChanStatusAction;
import lnhub.ops.routerrpc.DeleteForwardingHistoryRequest;
import lnhub.ops.routerrpc.DeleteForwardingHistoryResponse;
import lnhub.ops.routerrpc.ForwardHtlcInterceptRequest;
import lnhub.ops.routerrpc.ForwardHtlcInterceptResponse;
import lnhub.ops.routerrpc.HtlcEvent;
import lnhub.ops.routerrpc.RouteFeeRequest;
import lnhub.ops.routerrpc.RouteFeeResponse;
import lnhub.ops.routerrpc.SendPaymentRequest;
import lnhub.ops.routerrpc.SendToRouteRequest;
import lnhub.ops.routerrpc.SubscribeHtlcEventsRequest;
import lnhub.ops.routerrpc.TrackPaymentRequest;
import lnhub.ops.routerrpc.TrackPaymentsRequest;
import lnhub.ops.routerrpc.UpdateChanStatusRequest;
import lnhub.ops.routerrpc.UpdateChanStatusResponse;
import lnhub.protocol.units.Bytes32;

/** Payments of the node's own. */
final class RouterService extends MissionControlService {
    private final NodeApi node;
    private final OpenStreams streams;

    RouterService(NodeApi node, OpenStreams streams) {
        super(node);
        this.node = node;
        this.streams = streams;
    }

    @Override
    public void sendPaymentV2(SendPaymentRequest request, StreamObserver<Payment> caller) {
        Answers.many(caller, updates -> {
            SendPayment payment = PaymentMessages.toSend(request);
            return node.sendPayment(payment, request.getNoInflightUpdates() ? updates : new Begun(updates));
        }, wanted(caller, !request.getNoInflightUpdates()));
    }

    @Override
    public void trackPaymentV2(TrackPaymentRequest request, StreamObserver<Payment> caller) {
        Answers.many(caller, updates -> {
            Requests.refuse(request);
            Bytes32 paymentHash = Requests.bytes32("payment_hash", request.getPaymentHash());
            return node.trackPayment(paymentHash, updates);
        }, wanted(caller, !request.getNoInflightUpdates()));
    }

    @Override
    public void trackPayments(TrackPaymentsRequest request, StreamObserver<Payment> caller) {
        streams.<NodeApi.Payment, Payment>open(caller, updates -> {
            Requests.refuse(request);
            return node.news().payments(updates);
        }, payment -> isLast(payment) || !request.getNoInflightUpdates()
                ? Optional.of(PaymentMessages.payment(payment)) : Optional.empty());
    }

    @Override
    public void subscribeHtlcEvents(SubscribeHtlcEventsRequest request, StreamObserver<HtlcEvent> caller) {
        streams.<lnhub.actors.api.HtlcEvent, HtlcEvent>open(caller, updates -> {
            Requests.refuse(request);
            return node.news().htlcs(updates);
        }, event -> Optional.of(HtlcMessages.event(event)));
    }

    @Override
    public StreamObserver<ForwardHtlcInterceptResponse> htlcInterceptor(
            StreamObserver<ForwardHtlcInterceptRequest> caller) {
        return Interception.begin(node, streams, caller);
    }

    @Override
    public void buildRoute(BuildRouteRequest request, StreamObserver<BuildRouteResponse> caller) {
        Answers.one(caller, () -> node.routing().build(RouteMessages.toBuild(request)),
                route -> RouteMessages.built(route, request.getPaymentAddr()));
    }

    @Override
    public void sendToRouteV2(SendToRouteRequest request, StreamObserver<HTLCAttempt> caller) {
        Answers.one(caller, () -> node.routing().sendOver(RouteMessages.toSend(request)), RouteMessages::sent);
    }

    /** By the graph alone: no payment is made up to try the route. */
    @Override
    public void estimateRouteFee(RouteFeeRequest request, StreamObserver<RouteFeeResponse> caller) {
        Answers.one(caller, () -> estimate(request), routes -> RouteMessages.estimated(routes.getFirst()));
    }

    private CompletionStage<List<NodeApi.Route>> estimate(RouteFeeRequest request) {
        if (request.getDest().isEmpty() == request.getPaymentRequest().isEmpty()) {
            throw Requests.invalid("specify either a destination or an invoice");
        }
        return request.getPaymentRequest().isEmpty() ? node.queryRoutes(RouteMessages.toEstimate(request))
                : node.decodePayReq(request.getPaymentRequest()).thenCompose(invoice ->
                        node.queryRoutes(RouteMessages.toEstimate(request, invoice)));
    }

    @Override
    public void updateChanStatus(UpdateChanStatusRequest request, StreamObserver<UpdateChanStatusResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            ChanStatusAction action = request.getAction();
            if (action == ChanStatusAction.UNRECOGNIZED) {
                throw Requests.invalid("action must be ENABLE, DISABLE or AUTO, got " + request.getActionValue());
            }
            return node.routing().announce(Requests.outPoint(request.getChanPoint()),
                    action == ChanStatusAction.DISABLE, action == ChanStatusAction.ENABLE);
        }, done -> UpdateChanStatusResponse.getDefaultInstance());
    }

    /** As lnd has it a payment begins before it fails: some clients cannot read a stream of one message. */
    private static final class Begun implements Updates<NodeApi.Payment> {
        private final Updates<NodeApi.Payment> updates;
        private boolean told;

        Begun(Updates<NodeApi.Payment> updates) {
            this.updates = updates;
        }

        @Override
        public void next(NodeApi.Payment payment) {
            if (!told && payment.status() == PaymentStatus.FAILED) {
                updates.next(new NodeApi.Payment(payment.paymentHash(), Optional.empty(), payment.paymentRequest(),
                        payment.amountMsat(), 0, PaymentStatus.IN_FLIGHT, NodeApi.PaymentFailure.NONE,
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

    private static boolean isLast(NodeApi.Payment payment) {
        return payment.status() == PaymentStatus.SUCCEEDED || payment.status() == PaymentStatus.FAILED;
    }

    /** An update supersedes the one before: a client that reads slowly misses some, but never the last. */
    private static Function<NodeApi.Payment, Optional<Payment>> wanted(StreamObserver<Payment> caller,
            boolean inFlightUpdates) {
        var call = (ServerCallStreamObserver<Payment>) caller;
        return payment -> isLast(payment) || inFlightUpdates && call.isReady()
                ? Optional.of(PaymentMessages.payment(payment)) : Optional.empty();
    }

    @Override
    public void deleteForwardingHistory(DeleteForwardingHistoryRequest request,
            StreamObserver<DeleteForwardingHistoryResponse> caller) {
        Answers.one(caller, () -> BooksService.deleteForwards(node, request), deleted -> deleted);
    }
}
