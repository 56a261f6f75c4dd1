package lnhub.ops.service.router;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.actors.payment.RouteHop;
import lnhub.actors.rpc.RouteHints;
import lnhub.actors.rpc.RouteQueries;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Requests;
import lnhub.ops.lnrpc.FeeLimit;
import lnhub.ops.lnrpc.Hop;
import lnhub.ops.lnrpc.MPPRecord;
import lnhub.ops.lnrpc.QueryRoutesRequest;
import lnhub.ops.lnrpc.Route;
import lnhub.ops.lnrpc.RouteHint;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.invoice.RoutingHint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.path.NodePair;
import lnhub.routing.path.RouteLimits;

/** Routes and route hints in lnd's messages. */
public final class RouteMessages {
    /** As in lnd. LDK takes no keysend with less than 41 blocks. */
    static final int DEFAULT_FINAL_CLTV_DELTA = 80;

    private RouteMessages() {
    }

    static int finalDelta(int wanted) {
        return Requests.within("final_cltv_delta", wanted == 0 ? DEFAULT_FINAL_CLTV_DELTA : wanted, 1, 2016);
    }

    /** For an invoice or a payment, which limit their number and their length. */
    public static List<RoutingHint> routingHints(List<RouteHint> hints) {
        Refusals.within("the number of routing hints", hints.size(), 0, RouteHints.MAX);
        return hints.stream().map(hint -> Refusals.read("routing hint", hops(hint), RoutingHint::new)).toList();
    }

    private static List<RoutingHint.Hop> hops(RouteHint hint) {
        return hint.getHopHintsList().stream().map(hop -> new RoutingHint.Hop(
                Requests.publicKey("node_id", hop.getNodeId()), new ShortChannelId(hop.getChanId()),
                Integer.toUnsignedLong(hop.getFeeBaseMsat()),
                Integer.toUnsignedLong(hop.getFeeProportionalMillionths()),
                Requests.within("cltv_expiry_delta", Integer.toUnsignedLong(hop.getCltvExpiryDelta()), 0, 0xFFFF)))
                .toList();
    }

    static RouteQueries.Query query(QueryRoutesRequest request) {
        Requests.refuse(request, "source_pub_key");
        long amountMsat = Requests.amountMsat("amt", request.getAmt(), request.getAmtMsat());
        return new RouteQueries.Query(Requests.publicKey("pub_key", request.getPubKey()), amountMsat,
                finalDelta(request.getFinalCltvDelta()), feeLimitMsat(request.getFeeLimit(), amountMsat),
                request.getRouteHintsList().stream().map(RouteMessages::hops).toList(), restrictions(request));
    }

    private static long feeLimitMsat(FeeLimit limit, long amountMsat) {
        return switch (limit.getLimitCase()) {
            case FIXED -> Requests.feeLimitMsat(limit.getFixed(), 0);
            case FIXED_MSAT -> Requests.feeLimitMsat(0, limit.getFixedMsat());
            case PERCENT -> amountMsat / 100 * Requests.within("percent", limit.getPercent(), 0, 100);
            case LIMIT_NOT_SET -> RouteLimits.defaultFeeMsat(amountMsat);
        };
    }

    private static RouteQueries.Restrictions restrictions(QueryRoutesRequest request) {
        return new RouteQueries.Restrictions(
                request.getIgnoredNodesList().stream().map(node -> Requests.publicKey("ignored_nodes", node))
                        .collect(Collectors.toSet()),
                request.getIgnoredPairsList().stream().map(pair -> new NodePair(
                        Requests.publicKey("ignored_pairs.from", pair.getFrom()),
                        Requests.publicKey("ignored_pairs.to", pair.getTo()))).collect(Collectors.toSet()),
                request.getIgnoredEdgesList().stream().map(edge -> new RouteQueries.Edge(
                        new ShortChannelId(edge.getChannelId()), edge.getDirectionReverse()))
                        .collect(Collectors.toSet()),
                lastHop(request.getLastHopPubkey()),
                Stream.concat(request.getOutgoingChanIdsList().stream(), Stream.of(request.getOutgoingChanId())
                        .filter(channel -> channel != 0)).map(ShortChannelId::new).toList(),
                Requests.optionalInt("cltv_limit", Integer.toUnsignedLong(request.getCltvLimit()), Integer.MAX_VALUE));
    }

    static Optional<PublicKey> lastHop(ByteString pubkey) {
        return pubkey.isEmpty() ? Optional.empty() : Optional.of(Requests.publicKey("last_hop_pubkey", pubkey));
    }

    /** lnd's hop says what it forwards, which is the next HTLC; the last one keeps its own. */
    static Route.Builder route(List<RouteHop> htlcs, ToLongFunction<ShortChannelId> capacitySat) {
        RouteHop first = htlcs.getFirst();
        long feesMsat = first.amountMsat() - htlcs.getLast().amountMsat();
        var route = Route.newBuilder().setTotalTimeLock((int) first.cltvExpiry())
                .setTotalFees(feesMsat / 1000).setTotalFeesMsat(feesMsat)
                .setTotalAmt(first.amountMsat() / 1000).setTotalAmtMsat(first.amountMsat());
        for (int i = 0; i < htlcs.size(); i++) {
            RouteHop htlc = htlcs.get(i);
            RouteHop next = htlcs.get(Math.min(i + 1, htlcs.size() - 1));
            long feeMsat = htlc.amountMsat() - next.amountMsat();
            route.addHops(Hop.newBuilder().setChanId(htlc.shortChannelId().value()).setPubKey(htlc.nodeId().toHex())
                    .setChanCapacity(capacitySat.applyAsLong(htlc.shortChannelId()))
                    .setAmtToForward(next.amountMsat() / 1000).setAmtToForwardMsat(next.amountMsat())
                    .setFee(feeMsat / 1000).setFeeMsat(feeMsat).setExpiry((int) next.cltvExpiry()).setTlvPayload(true));
        }
        return route;
    }

    static Hop.Builder lastHop(Route.Builder route) {
        return route.getHopsBuilder(route.getHopsCount() - 1);
    }

    /** The inverse of {@link #route}. */
    static List<RouteHop> htlcs(Route route) {
        Requests.refuse(route);
        List<RouteHop> htlcs = new ArrayList<>();
        long amountMsat = Requests.amountMsat("route.total_amt_msat", 0, route.getTotalAmtMsat());
        long expiry = Integer.toUnsignedLong(route.getTotalTimeLock());
        for (Hop hop : route.getHopsList()) {
            if (htlcs.size() < route.getHopsCount() - 1) {
                Requests.refuse(hop, "custom_records");
            }
            htlcs.add(new RouteHop(Requests.publicKey("route.hops.pub_key", hop.getPubKey()),
                    new ShortChannelId(hop.getChanId()), amountMsat, expiry));
            amountMsat = hop.getAmtToForwardMsat();
            expiry = Integer.toUnsignedLong(hop.getExpiry());
        }
        if (htlcs.isEmpty()) {
            throw Refusals.invalid("route.hops must have at least one hop");
        }
        Requests.refuse(route.getHopsList().getLast());
        return htlcs;
    }

    static Optional<Bytes32> paymentSecret(Hop last, long amountMsat) {
        if (!last.hasMppRecord()) {
            return Optional.empty();
        }
        MPPRecord record = last.getMppRecord();
        if (record.getTotalAmtMsat() != amountMsat) {
            throw Refusals.invalid("mpp_record.total_amt_msat must be what this route brings, " + amountMsat
                    + " msat: payments in parts are made by SendPaymentV2");
        }
        return Requests.optional32("mpp_record.payment_addr", record.getPaymentAddr());
    }
}
