package lnhub.ops.service.router;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.actors.api.DecodedInvoice;
import lnhub.actors.api.Payment;
import lnhub.actors.api.QueryRoutes;
import lnhub.actors.api.RoutingApi.BuildRoute;
import lnhub.actors.api.RoutingApi.GivenRoute;
import lnhub.actors.api.RoutingApi.OneWay;
import lnhub.actors.api.RoutingApi.Pair;
import lnhub.actors.api.RoutingApi.RoutedHtlc;
import lnhub.actors.api.RoutingApi.Wishes;
import lnhub.ops.api.Requests;
import lnhub.ops.lnrpc.HTLCAttempt;
import lnhub.ops.lnrpc.Hop;
import lnhub.ops.lnrpc.MPPRecord;
import lnhub.ops.lnrpc.QueryRoutesRequest;
import lnhub.ops.lnrpc.QueryRoutesResponse;
import lnhub.ops.lnrpc.Route;
import lnhub.ops.routerrpc.BuildRouteRequest;
import lnhub.ops.routerrpc.BuildRouteResponse;
import lnhub.ops.routerrpc.RouteFeeRequest;
import lnhub.ops.routerrpc.RouteFeeResponse;
import lnhub.ops.routerrpc.SendToRouteRequest;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/** Routes that clients find, build and send over, in lnd's messages. */
final class RouteMessages {
    /** As lnd has it. */
    private static final int DEFAULT_FINAL_CLTV_DELTA = 80;
    /** Blocks that may be found while a payment is on its way. */
    private static final int BLOCK_PADDING = 3;

    private RouteMessages() {
    }

    static Wishes wishes(QueryRoutesRequest request) {
        return new Wishes(
                request.getIgnoredNodesList().stream().map(node -> Requests.publicKey("ignored_nodes", node))
                        .collect(Collectors.toSet()),
                request.getIgnoredPairsList().stream().map(pair -> new Pair(
                        Requests.publicKey("ignored_pairs.from", pair.getFrom()),
                        Requests.publicKey("ignored_pairs.to", pair.getTo()))).collect(Collectors.toSet()),
                request.getIgnoredEdgesList().stream().map(edge -> new OneWay(
                        new ShortChannelId(edge.getChannelId()), edge.getDirectionReverse()))
                        .collect(Collectors.toSet()),
                request.getLastHopPubkey().isEmpty() ? Optional.empty()
                        : Optional.of(Requests.publicKey("last_hop_pubkey", request.getLastHopPubkey())),
                Stream.concat(request.getOutgoingChanIdsList().stream(), Stream.of(request.getOutgoingChanId())
                        .filter(channel -> channel != 0)).map(ShortChannelId::new).toList(),
                Requests.optionalInt("cltv_limit", Integer.toUnsignedLong(request.getCltvLimit()), Integer.MAX_VALUE));
    }

    /** Clients send a route back as they got it, so what is for its destination is in there, as lnd has it. */
    static QueryRoutesResponse found(List<lnhub.actors.api.Route> routes, Map<Long, ByteString> records) {
        var response = QueryRoutesResponse.newBuilder();
        for (lnhub.actors.api.Route route : routes) {
            Route.Builder message = PaymentMessages.route(route).toBuilder();
            message.getHopsBuilder(message.getHopsCount() - 1).putAllCustomRecords(records);
            response.addRoutes(message);
        }
        return response.build();
    }

    static BuildRoute toBuild(BuildRouteRequest request) {
        Requests.refuse(request, "first_hop_custom_records");
        if (request.getAmtMsat() == 0) {
            throw Requests.invalid("amt_msat must be given: this node does not look for the least amount");
        }
        return new BuildRoute(Requests.amountMsat("amt_msat", 0, request.getAmtMsat()),
                finalDelta(request.getFinalCltvDelta()), request.getOutgoingChanId() == 0 ? Optional.empty()
                        : Optional.of(new ShortChannelId(request.getOutgoingChanId())),
                request.getHopPubkeysList().stream().map(node -> Requests.publicKey("hop_pubkeys", node)).toList());
    }

    private static int finalDelta(int wanted) {
        return Requests.within("final_cltv_delta", wanted == 0 ? DEFAULT_FINAL_CLTV_DELTA : wanted, 1, 2016);
    }

    /** @param paymentAddress what the destination will know the payment by; may be empty */
    static BuildRouteResponse built(lnhub.actors.api.Route route, ByteString paymentAddress) {
        Route.Builder message = PaymentMessages.route(route).toBuilder();
        if (!paymentAddress.isEmpty()) {
            message.getHopsBuilder(message.getHopsCount() - 1).setMppRecord(MPPRecord.newBuilder()
                    .setPaymentAddr(paymentAddress).setTotalAmtMsat(route.hops().getLast().amountToForwardMsat()));
        }
        return BuildRouteResponse.newBuilder().setRoute(message).build();
    }

    /** A hop says what it sends on: the HTLC that it gets itself is told by the one before, or by the route. */
    static GivenRoute toSend(SendToRouteRequest request) {
        Requests.refuse(request, "first_hop_custom_records");
        Route route = request.getRoute();
        Requests.refuse(route);
        List<RoutedHtlc> htlcs = new ArrayList<>();
        long amountMsat = Requests.amountMsat("route.total_amt_msat", 0, route.getTotalAmtMsat());
        long expiry = Integer.toUnsignedLong(route.getTotalTimeLock());
        for (Hop hop : route.getHopsList()) {
            if (htlcs.size() < route.getHopsCount() - 1) {
                Requests.refuse(hop, "custom_records");
            }
            htlcs.add(new RoutedHtlc(Requests.publicKey("route.hops.pub_key", hop.getPubKey()),
                    new ShortChannelId(hop.getChanId()), amountMsat, expiry));
            amountMsat = hop.getAmtToForwardMsat();
            expiry = Integer.toUnsignedLong(hop.getExpiry());
        }
        if (htlcs.isEmpty()) {
            throw Requests.invalid("route.hops must have at least one hop");
        }
        Hop last = route.getHopsList().getLast();
        Requests.refuse(last);
        return new GivenRoute(Requests.bytes32("payment_hash", request.getPaymentHash()),
                paymentSecret(last, htlcs.getLast().amountMsat()), htlcs,
                PaymentMessages.records(last.getCustomRecordsMap()));
    }

    private static Optional<Bytes32> paymentSecret(Hop last, long amountMsat) {
        if (!last.hasMppRecord()) {
            return Optional.empty();
        }
        MPPRecord record = last.getMppRecord();
        if (record.getTotalAmtMsat() != amountMsat) {
            throw Requests.invalid("mpp_record.total_amt_msat must be what this route brings, " + amountMsat
                    + " msat: payments in parts are made by SendPaymentV2");
        }
        return Requests.optional32("mpp_record.payment_addr", record.getPaymentAddr());
    }

    static HTLCAttempt sent(Payment payment) {
        return PaymentMessages.attempt(payment.attempts().getLast(), payment);
    }

    /** A fee as high as the amount is fine. */
    static QueryRoutes toEstimate(RouteFeeRequest request) {
        Requests.refuse(request);
        if (request.getAmtSat() <= 0) {
            throw Requests.invalid("amt_sat must be greater than 0");
        }
        long amountMsat = Requests.amountMsat("amt_sat", request.getAmtSat(), 0);
        return new QueryRoutes(Requests.publicKey("dest", request.getDest()), amountMsat, DEFAULT_FINAL_CLTV_DELTA,
                amountMsat, List.of(), leaving(request));
    }

    static QueryRoutes toEstimate(RouteFeeRequest request, DecodedInvoice invoice) {
        if (invoice.amountMsat() == 0) {
            throw Requests.invalid("payment_request must have an amount");
        }
        return new QueryRoutes(invoice.destination(), invoice.amountMsat(), invoice.finalCltvExpiryDelta(),
                invoice.amountMsat(), invoice.routeHints(), leaving(request));
    }

    private static Wishes leaving(RouteFeeRequest request) {
        return new Wishes(Wishes.NONE.ignoredNodes(), Wishes.NONE.ignoredPairs(), Wishes.NONE.ignoredChannels(),
                Optional.empty(), request.getOutgoingChanIdsList().stream().map(ShortChannelId::new).toList(),
                OptionalInt.empty());
    }

    static RouteFeeResponse estimated(lnhub.actors.api.Route route) {
        return RouteFeeResponse.newBuilder().setRoutingFeeMsat(route.totalFeesMsat())
                .setTimeLockDelay(route.totalTimeLock() + BLOCK_PADDING).build();
    }
}
