package lnhub.actors.payment;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.actors.entity.SecretSource;
import lnhub.actors.payment.PaymentEvent.AttemptFailed;
import lnhub.actors.payment.PaymentEvent.AttemptStarted;
import lnhub.actors.payment.PaymentEvent.PaymentStarted;
import lnhub.protocol.blinding.BlindedPayloadCodec;
import lnhub.protocol.blinding.BlindedTail;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.onion.BuiltOnion;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.FailureOnion;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.onion.OnionBuilder;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.routing.path.DirectedChannel;

/** The onion of an attempt (BOLT 4): the same order and attempt always give the same one. */
final class AttemptOnion {
    private AttemptOnion() {
    }

    static Bytes32 sessionKey(SecretSource secrets) {
        Bytes32 key = secrets.next();
        while (!Secp256k1.isValid(PrivateKey.wrap(key.toArray()))) {
            key = secrets.next();
        }
        return key;
    }

    /** @throws IllegalArgumentException when the route does not fit into an onion or has an invalid node id */
    static Offer offer(PaymentStarted run, AttemptStarted attempt) {
        PaymentOrder order = run.order();
        RouteHop first = attempt.hops().getFirst();
        return new Offer(new Origin.Local(order.paymentHash(), attempt.number()), 0, first.amountMsat(),
                order.paymentHash(), first.cltvExpiry(), build(order, attempt).onion(), run.untilMs(), 0);
    }

    /** Whether an onion has room for the route, with the order's records and blinded path. */
    static boolean fits(PaymentOrder order, List<RouteHop> hops) {
        return OnionBuilder.fits(payloads(order, hops));
    }

    /** A blinded path's hops take the place of the payee (BOLT 4, "Route Blinding"). */
    private static BuiltOnion build(PaymentOrder order, AttemptStarted attempt) {
        List<RouteHop> hops = attempt.hops();
        List<PublicKey> nodeIds = new ArrayList<>(hops.stream().map(RouteHop::nodeId).toList());
        order.tailOf(hops).ifPresent(tail -> {
            nodeIds.removeLast();
            tail.route().hops().stream().skip(1).forEach(hop -> nodeIds.add(hop.blindedNodeId()));
        });
        PrivateKey sessionKey = PrivateKey.wrap(attempt.sessionKey().toArray());
        return OnionBuilder.build(sessionKey, nodeIds, payloads(order, hops), order.paymentHash());
    }

    /** A blinded path's payloads take the place of the introduction node's and the payee's. */
    private static List<Bytes> payloads(PaymentOrder order, List<RouteHop> hops) {
        List<Bytes> payloads = new ArrayList<>(hops.stream().skip(1).map(next -> forward(next).encode()).toList());
        RouteHop last = hops.getLast();
        order.tailOf(hops).map(BlindedTail::route).ifPresentOrElse(path -> {
            payloads.removeLast();
            payloads.addAll(BlindedPayloadCodec.write(path.hops(), Optional.of(path.firstPathKey()), last.amountMsat(),
                    last.cltvExpiry(), order.amountMsat()));
        }, () -> payloads.add(last(order, last).encode()));
        return payloads;
    }

    /** Who has failed, counted in the hops of the attempt: all of a blinded path but the payee is its first node. */
    private static int source(PaymentOrder order, List<RouteHop> hops, int hopIndex) {
        int introduction = hops.size() - 2;
        return order.tailOf(hops).filter(_ -> hopIndex >= introduction)
                .map(tail -> hopIndex - introduction == tail.route().hops().size() - 1 ? hops.size() : hops.size() - 1)
                .orElse(hopIndex + 1);
    }

    private static HopPayload forward(RouteHop next) {
        return new HopPayload.Forward(next.shortChannelId(), next.amountMsat(), next.cltvExpiry());
    }

    /** total_msat is what all parts bring together (BOLT 4, "Basic Multi-Part Payments"). */
    private static HopPayload last(PaymentOrder order, RouteHop hop) {
        return new HopPayload.Final(hop.amountMsat(), hop.cltvExpiry(), order.paymentSecret(), order.amountMsat(),
                order.paymentMetadata(), order.records());
    }

    /** What a settlement other than a preimage says. */
    static AttemptFailed read(PaymentOrder order, AttemptStarted attempt, Settlement settlement, long atMs) {
        return switch (settlement) {
            case Settlement.Fulfilled paid -> throw new IllegalArgumentException("the attempt did not fail");
            case Settlement.Failed failed -> FailureOnion.unwrap(build(order, attempt).sharedSecrets(), failed.reason())
                    .map(read -> failed(attempt, source(order, attempt.hops(), read.hopIndex()),
                            read.failure().code(), atMs))
                    .orElseGet(() -> failed(attempt, AttemptFailed.UNREADABLE, AttemptFailed.UNREADABLE, atMs));
            // A node reports what the next one could not read (BOLT 2, "Removing an HTLC"); here it is this one.
            case Settlement.FailedMalformed malformed -> failed(attempt, 0, malformed.failureCode(), atMs);
            case Settlement.Rejected rejected ->
                    failed(attempt, 0, FailureMessage.decode(rejected.failure()).code(), atMs);
        };
    }

    /** With the channel_update of a node that did not forward the attempt. A blinded path has no such channel. */
    static FailureUpdates withUpdate(FailureUpdates known, PaymentOrder order, AttemptStarted attempt,
            Settlement settlement) {
        if (!(settlement instanceof Settlement.Failed failed)) {
            return known;
        }
        List<RouteHop> hops = attempt.hops();
        int forwarders = hops.size() - (order.tailOf(hops).isPresent() ? 2 : 1);
        return FailureOnion.unwrap(build(order, attempt).sharedSecrets(), failed.reason())
                .filter(read -> read.hopIndex() < forwarders)
                .map(read -> known.with(new DirectedChannel(hops.get(read.hopIndex() + 1).shortChannelId(),
                        hops.get(read.hopIndex()).nodeId()), read.failure()))
                .orElse(known);
    }

    private static AttemptFailed failed(AttemptStarted attempt, int source, int code, long atMs) {
        return new AttemptFailed(attempt.number(), source, code, atMs);
    }
}
