package lnhub.actors.rpc;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.Payment;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Route;
import lnhub.actors.api.RoutingApi;
import lnhub.actors.api.Updates;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.PaymentApi;
import lnhub.actors.services.Refusals;

/** Routes that the operator finds himself, and what the network is told of the node's channels. */
public final class RoutingCalls implements RoutingApi {
    private static final int MAX_HOPS = 20;
    /** No node forwards what expires later (BOLT 4, "max_htlc_cltv Selection"). */
    private static final int MAX_CLTV_EXPIRY_DELTA = 2_016;
    /** From the request to the first HTLC, which leaves at once. */
    private static final long BEGUN_WITHIN_MS = 60_000;

    private final ApiServices services;
    private final RouteQueries queries;

    public RoutingCalls(ApiServices services, RouteQueries queries) {
        this.services = services;
        this.queries = queries;
    }

    @Override
    public CompletionStage<Route> build(BuildRoute request) {
        Refusals.within("the amount in millisatoshi", request.amountMsat(), 1, RouteQueries.MAX_AMOUNT_MSAT);
        Refusals.within("the final cltv_expiry_delta", request.finalCltvExpiryDelta(), 0,
                RouteQueries.MAX_FINAL_DELTA);
        Refusals.within("the number of nodes", request.nodes().size(), 1, MAX_HOPS);
        Refusals.check(!request.nodes().subList(0, request.nodes().size() - 1).contains(services.facts().nodeId()),
                "this node can only be the last one of a route that it begins");
        return services.tables().ask(() -> queries.route(RouteBuilder.build(services, request),
                request.finalCltvExpiryDelta()));
    }

    @Override
    public CompletionStage<Payment> sendOver(GivenRoute route) {
        List<RoutedHtlc> htlcs = route.htlcs();
        Refusals.within("the number of hops", htlcs.size(), 1, MAX_HOPS);
        RoutedHtlc last = htlcs.getLast();
        Refusals.within("the amount in millisatoshi", last.amountMsat(), 1, RouteQueries.MAX_AMOUNT_MSAT);
        Refusals.within("the amount of the first HTLC in millisatoshi", htlcs.getFirst().amountMsat(),
                last.amountMsat(), RouteQueries.MAX_AMOUNT_MSAT);
        Refusals.customTypes(route.records().keySet());
        NodeChannel first;
        try {
            first = firstChannel(htlcs.getFirst());
        } catch (Refused notNow) {
            return UnusableRoute.refuse(services.payments(), route.paymentHash(), notNow);
        }
        // No other route fits these limits: should this one fail, none is looked for.
        PaymentApi.Order order = new PaymentApi.Order(route.paymentHash(), last.nodeId(), last.amountMsat(),
                MAX_CLTV_EXPIRY_DELTA, route.paymentSecret(), Optional.empty(), List.of(), Optional.empty(),
                htlcs.getFirst().amountMsat() - last.amountMsat(), 1, BEGUN_WITHIN_MS, List.of(), 1, Optional.empty(),
                route.records(), Long.MAX_VALUE, List.of());
        Ending ending = new Ending();
        services.payments().payOver(order, first.ref(), htlcs, ending);
        return ending.thenApply(payment -> {
            if (payment.attempts().isEmpty()) {
                throw Refusals.precondition("the payment has failed before it began: " + payment.failure());
            }
            return payment;
        });
    }

    /** @throws Refused for what may have been different a while ago */
    private NodeChannel firstChannel(RoutedHtlc htlc) {
        int height = services.chain().view().height();
        Refusals.within("the total time lock", htlc.cltvExpiry(), height + 1, height + MAX_CLTV_EXPIRY_DELTA);
        return services.channels().all().get(htlc.shortChannelId())
                .filter(channel -> channel.usable() && channel.peer().equals(htlc.nodeId()))
                .orElseThrow(() -> Refusals.precondition("channel " + htlc.shortChannelId() + " to "
                        + htlc.nodeId() + " is not there, or cannot be used now"));
    }

    /** Completes with the last state of a payment. */
    private static final class Ending extends CompletableFuture<Payment> implements Updates<Payment> {
        private volatile Payment last;

        @Override
        public void next(Payment payment) {
            last = payment;
        }

        @Override
        public void completed() {
            complete(last);
        }

        @Override
        public void failed(Throwable cause) {
            completeExceptionally(cause);
        }
    }
}
