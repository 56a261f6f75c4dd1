package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import lnhub.ops.command.NodeClient;
import lnhub.ops.hubrpc.MetricsRequest;
import lnhub.ops.lnrpc.Failure.FailureCode;
import lnhub.ops.lnrpc.GetTransactionsRequest;
import lnhub.ops.lnrpc.Invoice;
import lnhub.ops.lnrpc.InvoiceSubscription;
import lnhub.ops.lnrpc.Payment;
import lnhub.ops.lnrpc.Transaction;
import lnhub.ops.routerrpc.HtlcEvent;
import lnhub.ops.routerrpc.HtlcEvent.EventCase;
import lnhub.ops.routerrpc.HtlcEvent.EventType;
import lnhub.ops.routerrpc.HtlcInfo;
import lnhub.ops.routerrpc.SendPaymentRequest;
import lnhub.ops.routerrpc.SubscribeHtlcEventsRequest;
import lnhub.protocol.invoice.RoutingHint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What an operator hears of payments through a hub, from it and to it. */
@Timeout(900)
class MoneyStreamsIT {
    private static final long AMOUNT_MSAT = 10_000_000;

    private static <T> T next(Iterator<T> stream, Predicate<T> wanted) {
        T next = stream.next();
        while (!wanted.test(next)) {
            next = stream.next();
        }
        return next;
    }

    private static HtlcEvent next(Iterator<HtlcEvent> events, EventType type, EventCase what) {
        return next(events, event -> event.getEventType() == type && event.getEventCase() == what);
    }

    /** Nobody says when a stream of transactions has begun: so there is one more until it has. */
    private static Transaction firstReward(TestNetwork network, HubNode node, Iterator<Transaction> coins)
            throws Exception {
        CompletableFuture<Transaction> told = CompletableFuture.supplyAsync(coins::next, Thread::startVirtualThread);
        while (true) {
            network.fund(node, 1);
            try {
                return told.get(2, TimeUnit.SECONDS);
            } catch (TimeoutException notYet) {
                // The next one is told.
            }
        }
    }

    @Test
    @Timeout(600)
    void everyPaymentIsToldOf(@TempDir Path folder) throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            HubBetween nodes = HubBetween.start(network);
            HubNode alice = nodes.alice();
            HubNode bob = nodes.bob();
            HubNode hub = nodes.hub();
            try (NodeClient ofAlice = HubBetween.client(alice); NodeClient ofBob = HubBetween.client(bob);
                    NodeClient ofHub = HubBetween.client(hub)) {
                Iterator<Transaction> coins = ofAlice.lightning().subscribeTransactions(
                        GetTransactionsRequest.getDefaultInstance());
                assertThat(firstReward(network, alice, coins).getAmount()).isPositive();
                nodes.openChannels(network);
                // Whoever looks late sees it in its block at once.
                assertThat(next(coins, tx -> tx.getAmount() < 0 && !tx.getBlockHash().isEmpty()).getNumConfirmations())
                        .as("the funding").isPositive();

                Iterator<HtlcEvent> events = ofHub.router().subscribeHtlcEvents(
                        SubscribeHtlcEventsRequest.getDefaultInstance());
                assertThat(events.next().hasSubscribedEvent()).isTrue();
                forwarded(alice, bob, hub, events);
                refused(ofAlice, bob, hub, events);
                counted(ofHub);
                TestPayments.requirePaid(alice, hub, AMOUNT_MSAT, List.of());
                assertThat(next(events, EventType.RECEIVE, EventCase.SETTLE_EVENT).getOutgoingChannelId()).isZero();
                TestPayments.requirePaid(hub, bob, AMOUNT_MSAT, List.of());
                assertThat(next(events, EventType.SEND, EventCase.FORWARD_EVENT).getIncomingChannelId()).isZero();
                next(events, EventType.SEND, EventCase.SETTLE_EVENT);

                Iterator<Invoice> missed = ofBob.lightning().subscribeInvoices(
                        InvoiceSubscription.newBuilder().setAddIndex(1).setSettleIndex(1).build());
                assertThat(next(missed, invoice -> invoice.getSettleIndex() > 1).getState())
                        .isEqualTo(Invoice.InvoiceState.SETTLED);
            }
        }
    }

    private static void forwarded(HubNode alice, HubNode bob, HubNode hub, Iterator<HtlcEvent> events) {
        TestPayments.requirePaid(alice, bob, AMOUNT_MSAT, TestPayments.hints(bob, hub.nodeId()));
        HtlcEvent offered = next(events, EventType.FORWARD, EventCase.FORWARD_EVENT);
        HtlcInfo info = offered.getForwardEvent().getInfo();
        assertThat(info.getOutgoingAmtMsat()).isEqualTo(AMOUNT_MSAT);
        assertThat(info.getIncomingAmtMsat() - info.getOutgoingAmtMsat()).as("fee").isEqualTo(2_000);
        assertThat(info.getIncomingTimelock()).isGreaterThan(info.getOutgoingTimelock());
        // The preimage goes on before bob has signed: either channel may be the first to tell of its end.
        Predicate<HtlcEvent> isEnd = event -> event.hasSettleEvent() || event.hasFinalHtlcEvent();
        List<HtlcEvent> ends = List.of(next(events, isEnd), next(events, isEnd));
        HtlcEvent settled = next(ends.iterator(), EventType.FORWARD, EventCase.SETTLE_EVENT);
        assertThat(settled.getIncomingChannelId()).isEqualTo(offered.getIncomingChannelId()).isNotZero();
        assertThat(settled.getOutgoingChannelId()).isEqualTo(offered.getOutgoingChannelId()).isNotZero();
        HtlcEvent ended = next(ends.iterator(), EventType.UNKNOWN, EventCase.FINAL_HTLC_EVENT);
        assertThat(ended.getIncomingHtlcId()).isEqualTo(offered.getIncomingHtlcId());
        assertThat(ended.getFinalHtlcEvent().getSettled()).isTrue();
    }

    /** Until the first scrape no channel is told of by its name. */
    private static void counted(NodeClient hub) {
        assertThat(hub.hub().metrics(MetricsRequest.getDefaultInstance()).getText().lines()).contains(
                "hub_channel_forwards_total{channel=\"other\",direction=\"out\",peer=\"other\"} 1.0",
                "hub_channel_fees_satoshis_total{channel=\"other\",peer=\"other\"} 2.0",
                "hub_failures_total{code=\"fee_insufficient\",fault=\"payer\"} 1.0",
                "hub_forward_duration_seconds_count 1", "hub_channels{state=\"active\"} 2.0");
    }

    /** By the hint the hub forwards for nothing. The fee limit leaves no route once the failure has corrected it. */
    private static void refused(NodeClient alice, HubNode bob, HubNode hub, Iterator<HtlcEvent> events) {
        List<RoutingHint> free = TestPayments.hints(bob, hub.nodeId()).stream().map(hint -> hint.hops().getFirst())
                .map(hop -> new RoutingHint(List.of(new RoutingHint.Hop(hop.nodeId(), hop.shortChannelId(), 0, 0,
                        hop.cltvExpiryDelta())))).toList();
        Iterator<Payment> payment = alice.router().sendPaymentV2(SendPaymentRequest.newBuilder().setFeeLimitMsat(1)
                .setPaymentRequest(TestPayments.invoice(bob, AMOUNT_MSAT, 3_600, free).invoice().paymentRequest())
                .setNoInflightUpdates(true).build());
        assertThat(payment.next().getStatus()).isEqualTo(Payment.PaymentStatus.FAILED);
        HtlcEvent refused = next(events, EventType.FORWARD, EventCase.LINK_FAIL_EVENT);
        assertThat(refused.getLinkFailEvent().getWireFailure()).isEqualTo(FailureCode.FEE_INSUFFICIENT);
        assertThat(refused.getLinkFailEvent().getInfo().getOutgoingAmtMsat()).isEqualTo(AMOUNT_MSAT);
    }
}
