package lnhub.actors.ledger;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import lnhub.actors.api.AttemptFailure;
import lnhub.actors.api.AttemptStatus;
import lnhub.actors.api.Hop;
import lnhub.actors.api.Payment;
import lnhub.actors.api.PaymentStatus;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Route;
import lnhub.actors.api.RoutingApi.RoutedHtlc;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.entity.SecretSource;
import lnhub.actors.payment.Attempt;
import lnhub.actors.payment.PaymentEvent;
import lnhub.actors.payment.PaymentFailure;
import lnhub.actors.payment.PaymentListener;
import lnhub.actors.payment.PaymentOrder;
import lnhub.actors.payment.PaymentView;
import lnhub.actors.payment.Payments;
import lnhub.actors.payment.RouteFinder;
import lnhub.actors.payment.RouteHop;
import lnhub.actors.services.PaymentApi;
import lnhub.actors.services.Refusals;
import lnhub.protocol.blinding.BlindedTail;
import lnhub.protocol.blinding.PaymentPath;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** The node's payments in the words of its API. @param tails where a blinded path begins for us, if that is known */
public record NodePayments(Payments payments, SecretSource secrets, LedgerList<PaymentView> list,
        Function<PaymentPath, Optional<BlindedTail>> tails) implements PaymentApi {

    @Override
    public Subscription pay(Order order, Updates<Payment> updates) {
        return payments.pay(wanted(order), listener(updates))::run;
    }

    @Override
    public Subscription payOver(Order order, ChannelRef channel, List<RoutedHtlc> route,
            Updates<Payment> updates) {
        List<RouteHop> hops = route.stream().map(htlc -> new RouteHop(htlc.nodeId(), htlc.shortChannelId(),
                htlc.amountMsat(), htlc.cltvExpiry())).toList();
        return payments.payOver(wanted(order), new RouteFinder.Path(channel, hops), listener(updates))::run;
    }

    private PaymentOrder wanted(Order order) {
        List<BlindedTail> blinded = order.blindedPaths().stream().flatMap(path -> tails.apply(path).stream()).toList();
        Refusals.check(blinded.isEmpty() == order.blindedPaths().isEmpty(),
                "the invoice's blinded paths begin at channels that this node does not know, or end at this node");
        return new PaymentOrder(secrets.next(), order.paymentHash(), order.destination(),
                order.amountMsat(), order.finalCltvExpiryDelta(), order.paymentSecret(), order.paymentMetadata(),
                order.hints(), order.paymentRequest(), new PaymentOrder.Limits(order.maxFeeMsat(),
                        order.maxCltvExpiryDelta(), order.timeoutMs(), order.outgoingChannels(), order.maxParts(),
                        order.lastHop(), order.maxPartMsat()), order.records(), blinded);
    }

    @Override
    public Subscription track(Bytes32 paymentHash, Updates<Payment> updates) {
        return payments.track(paymentHash, listener(updates))::run;
    }

    private PaymentListener listener(Updates<Payment> updates) {
        IndexedPayments indexed = new IndexedPayments(list::number, updates::next);
        return new PaymentListener() {
            @Override
            public void next(PaymentView view) {
                indexed.accept(view);
            }

            @Override
            public void completed() {
                indexed.then(updates::completed);
            }

            @Override
            public void refused(Refusal reason) {
                indexed.then(() -> updates.failed(refusal(reason)));
            }
        };
    }

    /** By lnd's words, to the letter, clients know what has not failed: for other errors they pay again, or refund. */
    static Refused refusal(PaymentListener.Refusal reason) {
        return switch (reason) {
            case IN_FLIGHT -> new Refused(Refused.Code.ALREADY_EXISTS, "payment is in transition");
            case PAID -> new Refused(Refused.Code.ALREADY_EXISTS, "invoice is already paid");
            case NOT_FOUND -> new Refused(Refused.Code.NOT_FOUND, "payment isn't initiated");
        };
    }

    /** @param number in the ledger, 0 when that is not known */
    static Payment payment(PaymentView view, long number) {
        PaymentOrder order = view.order();
        return new Payment(order.paymentHash(), view.preimage(), order.paymentRequest(), order.amountMsat(),
                view.feeMsat(), switch (view.status()) {
                    case IN_FLIGHT -> PaymentStatus.IN_FLIGHT;
                    case SUCCEEDED -> PaymentStatus.SUCCEEDED;
                    case FAILED -> PaymentStatus.FAILED;
                }, view.failure().map(NodePayments::failure).orElse(lnhub.actors.api.PaymentFailure.NONE),
                Instant.ofEpochMilli(view.startedAtMs()), number,
                view.attempts().stream().map(attempt -> attempt(attempt, order)).toList(), order.paymentSecret(),
                order.records());
    }

    private static lnhub.actors.api.PaymentFailure failure(PaymentFailure failure) {
        return switch (failure) {
            case TIMEOUT -> lnhub.actors.api.PaymentFailure.TIMEOUT;
            case NO_ROUTE -> lnhub.actors.api.PaymentFailure.NO_ROUTE;
            case ERROR -> lnhub.actors.api.PaymentFailure.ERROR;
            case INCORRECT_PAYMENT_DETAILS -> lnhub.actors.api.PaymentFailure.INCORRECT_PAYMENT_DETAILS;
            case INSUFFICIENT_BALANCE -> lnhub.actors.api.PaymentFailure.INSUFFICIENT_BALANCE;
        };
    }

    private static lnhub.actors.api.Attempt attempt(Attempt attempt, PaymentOrder order) {
        PaymentEvent.AttemptStarted start = attempt.start();
        Route route = route(start);
        Instant started = Instant.ofEpochMilli(start.atMs());
        if (attempt.end().isEmpty()) {
            return new lnhub.actors.api.Attempt(start.number(), AttemptStatus.IN_FLIGHT, route, started,
                    Optional.empty(),
                    Optional.empty());
        }
        return switch (attempt.end().get()) {
            case PaymentEvent.AttemptFailed failed -> new lnhub.actors.api.Attempt(start.number(), AttemptStatus.FAILED,
                    route,
                    started, Optional.of(Instant.ofEpochMilli(failed.atMs())),
                    Optional.of(new AttemptFailure(failed.code(), failed.source())));
            case PaymentEvent.PaymentSucceeded paid -> new lnhub.actors.api.Attempt(start.number(),
                    AttemptStatus.SUCCEEDED,
                    route, started, Optional.of(Instant.ofEpochMilli(paid.atMs())), Optional.empty());
        };
    }

    /** A hop's amount to forward is what its next HTLC carries; the last one keeps what it gets. */
    private static Route route(PaymentEvent.AttemptStarted start) {
        List<RouteHop> hops = start.hops();
        List<Hop> shown = new ArrayList<>(hops.size());
        for (int i = 0; i < hops.size(); i++) {
            RouteHop hop = hops.get(i);
            RouteHop sent = hops.get(Math.min(i + 1, hops.size() - 1));
            shown.add(new Hop(hop.shortChannelId(), hop.nodeId(), 0, sent.amountMsat(),
                    hop.amountMsat() - sent.amountMsat(), (int) sent.cltvExpiry()));
        }
        return new Route(hops.getFirst().amountMsat(), start.feeMsat(),
                (int) hops.getFirst().cltvExpiry(), shown);
    }
}
