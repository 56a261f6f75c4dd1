package lnhub.actors.rpc;

import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.entity.SecretSource;
import lnhub.actors.ledger.LedgerList.Listed;
import lnhub.actors.ledger.NodePayments;
import lnhub.actors.payment.PaymentOrder;
import lnhub.actors.payment.PaymentView;
import lnhub.actors.payment.RouteFinder;
import lnhub.actors.payment.RouteHop;
import lnhub.protocol.units.Bytes32;

/** Takes orders and does nothing about them. */
final class RecordingPayments extends NodePayments {
    final List<PaymentOrder> orders = new CopyOnWriteArrayList<>();
    final List<List<RouteHop>> routes = new CopyOnWriteArrayList<>();
    volatile Updates<Listed<PaymentView>> updates;

    RecordingPayments() {
        super(null, SecretSource.of(new SecureRandom()), null, null);
    }

    @Override
    public Subscription pay(PaymentOrder order, Updates<Listed<PaymentView>> to) {
        orders.add(order);
        return track(order.paymentHash(), to);
    }

    @Override
    public Subscription payOver(PaymentOrder order, RouteFinder.Path path, Updates<Listed<PaymentView>> to) {
        routes.add(path.hops());
        return pay(order, to);
    }

    @Override
    public Subscription track(Bytes32 paymentHash, Updates<Listed<PaymentView>> to) {
        updates = to;
        return () -> { };
    }
}
