package lnhub.ops.service.router;

import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.Route;
import lnhub.actors.api.RoutingApi;
import lnhub.actors.rpc.InvoiceCalls;
import lnhub.actors.rpc.RouteQueries;
import lnhub.ops.api.Answers;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.QueryRoutesRequest;
import lnhub.ops.lnrpc.QueryRoutesResponse;
import lnhub.ops.routerrpc.BuildRouteRequest;
import lnhub.ops.routerrpc.BuildRouteResponse;
import lnhub.ops.routerrpc.RouteFeeRequest;
import lnhub.ops.routerrpc.RouteFeeResponse;
import lnhub.ops.routerrpc.RouterGrpc;

/** Finds and builds routes. */
public final class RouteService implements RpcService {
    private final InvoiceCalls invoices;
    private final RouteQueries routes;
    private final RoutingApi routing;

    public RouteService(InvoiceCalls invoices, RouteQueries routes, RoutingApi routing) {
        this.invoices = invoices;
        this.routes = routes;
        this.routing = routing;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(LightningGrpc.getQueryRoutesMethod(), this::queryRoutes);
        rpcs.streaming(RouterGrpc.getBuildRouteMethod(), this::buildRoute);
        rpcs.streaming(RouterGrpc.getEstimateRouteFeeMethod(), this::estimateRouteFee);
    }

    private void queryRoutes(QueryRoutesRequest request, StreamObserver<QueryRoutesResponse> caller) {
        Answers.one(caller, () -> routes.find(PaymentMessages.toQuery(request)),
                routes -> RouteMessages.found(routes, request.getDestCustomRecordsMap()));
    }

    private void buildRoute(BuildRouteRequest request, StreamObserver<BuildRouteResponse> caller) {
        Answers.one(caller, () -> routing.build(RouteMessages.toBuild(request)),
                route -> RouteMessages.built(route, request.getPaymentAddr()));
    }

    /** By the graph alone: no payment is made up to try the route. */
    private void estimateRouteFee(RouteFeeRequest request, StreamObserver<RouteFeeResponse> caller) {
        Answers.one(caller, () -> estimate(request), routes -> RouteMessages.estimated(routes.getFirst()));
    }

    private CompletionStage<List<Route>> estimate(RouteFeeRequest request) {
        if (request.getDest().isEmpty() == request.getPaymentRequest().isEmpty()) {
            throw Requests.invalid("specify either a destination or an invoice");
        }
        return request.getPaymentRequest().isEmpty() ? routes.find(RouteMessages.toEstimate(request))
                : CompletableFuture.completedStage(invoices.decode(request.getPaymentRequest())).thenCompose(invoice ->
                        routes.find(RouteMessages.toEstimate(request, invoice)));
    }
}
