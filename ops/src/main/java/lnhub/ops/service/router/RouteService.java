package lnhub.ops.service.router;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import lnhub.actors.payment.MissionControl;
import lnhub.actors.payment.RouteHop;
import lnhub.actors.rpc.InvoiceCalls;
import lnhub.actors.rpc.RouteQueries;
import lnhub.actors.rpc.RouteQueries.Query;
import lnhub.actors.rpc.RouteQueries.Restrictions;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.MPPRecord;
import lnhub.ops.lnrpc.QueryRoutesRequest;
import lnhub.ops.lnrpc.QueryRoutesResponse;
import lnhub.ops.lnrpc.Route;
import lnhub.ops.routerrpc.BuildRouteRequest;
import lnhub.ops.routerrpc.BuildRouteResponse;
import lnhub.ops.routerrpc.RouteFeeRequest;
import lnhub.ops.routerrpc.RouteFeeResponse;
import lnhub.ops.routerrpc.RouterGrpc;
import lnhub.protocol.invoice.Invoice;
import lnhub.protocol.invoice.RoutingHint;
import lnhub.protocol.units.ShortChannelId;

/** Finds and builds routes. */
public record RouteService(InvoiceCalls invoices, RouteQueries routes, MissionControl missionControl)
        implements RpcService {
    /** Blocks that may be found while a payment is in flight. */
    private static final int BLOCK_PADDING = 3;

    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(LightningGrpc.getQueryRoutesMethod(), this::queryRoutes);
        rpcs.unary(RouterGrpc.getBuildRouteMethod(), this::buildRoute);
        rpcs.unary(RouterGrpc.getEstimateRouteFeeMethod(), this::estimateRouteFee);
    }

    /** Clients send a route back as they got it, so it has the records for the destination, as in lnd. */
    private CompletionStage<QueryRoutesResponse> queryRoutes(QueryRoutesRequest request) {
        Query query = RouteMessages.query(request);
        CompletionStage<List<RouteHop>> found = !request.getUseMissionControl() ? routes.find(query)
                : missionControl.penaltiesForQuery(query.amountMsat())
                        .thenCompose(penalties -> routes.find(query, penalties));
        return found.thenApply(htlcs -> {
            Route.Builder route = RouteMessages.route(htlcs, routes::capacitySat);
            RouteMessages.lastHop(route).putAllCustomRecords(request.getDestCustomRecordsMap());
            // Without mission control lnd takes every hop for certain.
            return QueryRoutesResponse.newBuilder().addRoutes(route)
                    .setSuccessProb(request.getUseMissionControl() ? missionControl.probability(htlcs) : 1).build();
        });
    }

    private CompletionStage<BuildRouteResponse> buildRoute(BuildRouteRequest request) {
        Requests.refuse(request, "first_hop_custom_records");
        if (request.getAmtMsat() == 0) {
            throw Refusals.invalid("amt_msat must be given: this node does not look for the least amount");
        }
        long amountMsat = Requests.amountMsat("amt_msat", 0, request.getAmtMsat());
        return routes.build(
                request.getHopPubkeysList().stream().map(node -> Requests.publicKey("hop_pubkeys", node)).toList(),
                Optional.of(request.getOutgoingChanId()).filter(channel -> channel != 0).map(ShortChannelId::new),
                amountMsat, RouteMessages.finalDelta(request.getFinalCltvDelta())).thenApply(htlcs -> {
                    Route.Builder route = RouteMessages.route(htlcs, routes::capacitySat);
                    if (!request.getPaymentAddr().isEmpty()) {
                        RouteMessages.lastHop(route).setMppRecord(MPPRecord.newBuilder()
                                .setPaymentAddr(request.getPaymentAddr()).setTotalAmtMsat(amountMsat));
                    }
                    return BuildRouteResponse.newBuilder().setRoute(route).build();
                });
    }

    /** By the graph alone, without a probe. A fee as high as the amount is fine. */
    private CompletionStage<RouteFeeResponse> estimateRouteFee(RouteFeeRequest request) {
        if (request.getDest().isEmpty() == request.getPaymentRequest().isEmpty()) {
            throw Refusals.invalid("specify either a destination or an invoice");
        }
        Restrictions leaving = Restrictions.leavingBy(
                request.getOutgoingChanIdsList().stream().map(ShortChannelId::new).toList());
        return routes.find(request.getPaymentRequest().isEmpty() ? toNode(request, leaving)
                : toInvoice(invoices.decode(request.getPaymentRequest()), leaving)).thenApply(htlcs ->
                        RouteFeeResponse.newBuilder().setTimeLockDelay(htlcs.getFirst().cltvExpiry() + BLOCK_PADDING)
                                .setRoutingFeeMsat(htlcs.getFirst().amountMsat() - htlcs.getLast().amountMsat())
                                .build());
    }

    private static Query toNode(RouteFeeRequest request, Restrictions leaving) {
        Requests.refuse(request);
        if (request.getAmtSat() <= 0) {
            throw Refusals.invalid("amt_sat must be greater than 0");
        }
        long amountMsat = Requests.amountMsat("amt_sat", request.getAmtSat(), 0);
        return new Query(Requests.publicKey("dest", request.getDest()), amountMsat,
                RouteMessages.DEFAULT_FINAL_CLTV_DELTA, amountMsat, List.of(), leaving);
    }

    private static Query toInvoice(Invoice invoice, Restrictions leaving) {
        long amountMsat = invoice.amountMsat().orElse(0);
        if (amountMsat == 0) {
            throw Refusals.invalid("payment_request must have an amount");
        }
        return new Query(invoice.payee(), amountMsat,
                (int) Math.min(invoice.minFinalCltvExpiryDelta(), Integer.MAX_VALUE), amountMsat,
                invoice.routingHints().stream().map(RoutingHint::hops).toList(), leaving);
    }
}
