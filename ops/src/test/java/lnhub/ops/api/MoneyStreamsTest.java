package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.StatusRuntimeException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import lnhub.actors.api.HtlcEvent;
import lnhub.actors.api.HtlcEvent.Htlc;
import lnhub.actors.api.HtlcEvent.What;
import lnhub.actors.api.WalletApi.Span;
import lnhub.ops.FakeNews;
import lnhub.ops.FakeNode;
import lnhub.ops.lnrpc.Failure.FailureCode;
import lnhub.ops.lnrpc.GetTransactionsRequest;
import lnhub.ops.lnrpc.Invoice;
import lnhub.ops.lnrpc.InvoiceSubscription;
import lnhub.ops.lnrpc.Transaction;
import lnhub.ops.routerrpc.FailureDetail;
import lnhub.ops.routerrpc.HtlcEvent.EventType;
import lnhub.ops.routerrpc.HtlcInfo;
import lnhub.ops.routerrpc.SubscribeHtlcEventsRequest;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Money on its way, as lnd's tools follow it over gRPC. */
@Timeout(120)
class MoneyStreamsTest extends ApiFixture {
    private static final Htlc IN = new Htlc(FakeNode.SCID, 3, 1_001_000, 740);
    private static final Htlc OUT = new Htlc(ShortChannelId.of(104, 1, 0), 4, 1_000_000, 700);

    private void awaitListener() throws InterruptedException {
        node.news().awaitListeners(1);
    }

    private static HtlcEvent event(Optional<Htlc> in, Optional<Htlc> out, What what) {
        return new HtlcEvent(in, out, what, 1_700_000_000_123L);
    }

    private Iterator<lnhub.ops.routerrpc.HtlcEvent> follow() throws InterruptedException {
        var events = router.subscribeHtlcEvents(SubscribeHtlcEventsRequest.getDefaultInstance());
        assertThat(events.next().hasSubscribedEvent()).isTrue();
        awaitListener();
        return events;
    }

    @Test
    void aForwardIsToldWithBothOfItsSides() throws Exception {
        var events = follow();
        Optional<Htlc> in = Optional.of(IN);
        Optional<Htlc> out = Optional.of(OUT);
        List.of(event(in, out, new What.Offered()), event(in, out, new What.Settled(FakeNode.PREIMAGE)),
                event(in, out, new What.Failed()), event(in, Optional.empty(), new What.Ended(true, false)))
                .forEach(node.news()::tell);
        var forward = events.next();
        assertThat(forward.getEventType()).isEqualTo(EventType.FORWARD);
        assertThat(List.of(forward.getIncomingChannelId(), forward.getIncomingHtlcId(), forward.getOutgoingChannelId(),
                forward.getOutgoingHtlcId(), forward.getTimestampNs())).containsExactly(IN.channel().value(), 3L,
                OUT.channel().value(), 4L, 1_700_000_000_123_000_000L);
        assertThat(forward.getForwardEvent().getInfo()).isEqualTo(HtlcInfo.newBuilder().setIncomingAmtMsat(1_001_000)
                .setIncomingTimelock(740).setOutgoingAmtMsat(1_000_000).setOutgoingTimelock(700).build());
        assertThat(events.next().getSettleEvent().getPreimage()).isEqualTo(Messages.bytes(FakeNode.PREIMAGE));
        assertThat(events.next().hasForwardFailEvent()).isTrue();
        var ended = events.next();
        assertThat(ended.getFinalHtlcEvent().getSettled() && ended.getFinalHtlcEvent().getOffchain()).isTrue();
        assertThat(ended.getEventType()).isEqualTo(EventType.UNKNOWN);
    }

    @Test
    void whatTheNodeSendsReceivesOrRefusesHasOneSide() throws Exception {
        var events = follow();
        node.news().tell(event(Optional.empty(), Optional.of(OUT), new What.Offered()));
        node.news().tell(event(Optional.of(IN), Optional.empty(), new What.Refused(0x4000 | 15)));
        assertThat(events.next().getEventType()).isEqualTo(EventType.SEND);
        var refused = events.next();
        assertThat(refused.getEventType()).isEqualTo(EventType.RECEIVE);
        assertThat(refused.getLinkFailEvent().getWireFailure())
                .isEqualTo(FailureCode.INCORRECT_OR_UNKNOWN_PAYMENT_DETAILS);
        assertThat(refused.getLinkFailEvent().getFailureString()).isEqualTo("incorrect_or_unknown_payment_details");
        assertThat(refused.getLinkFailEvent().getInfo().getIncomingAmtMsat()).isEqualTo(1_001_000);
    }

    /** LNDg raises fees by what a channel could not carry, and counts only this detail. */
    @Test
    void aForwardThatAChannelCannotCarrySaysSo() throws Exception {
        var events = follow();
        node.news().tell(event(Optional.of(IN), Optional.of(OUT),
                new What.Refused(0x1000 | 7, HtlcEvent.Cause.INSUFFICIENT_BALANCE)));
        var refused = events.next().getLinkFailEvent();
        assertThat(refused.getWireFailure()).isEqualTo(FailureCode.TEMPORARY_CHANNEL_FAILURE);
        assertThat(refused.getFailureDetail()).isEqualTo(FailureDetail.INSUFFICIENT_BALANCE);
    }

    @Test
    void transactionsAreFollowedFromNowOn() throws Exception {
        Iterator<Transaction> transactions =
                lightning.subscribeTransactions(GetTransactionsRequest.getDefaultInstance());
        awaitListener();
        node.news().tell(node.wallet().transactions(new Span(0, 9, true, false, 0, 9)).toCompletableFuture().join()
                .getFirst());
        assertThat(transactions.next().getTxHash()).isEqualTo(FakeNode.FUNDING_TEXT);
        Iterator<Transaction> older = lightning.subscribeTransactions(
                GetTransactionsRequest.newBuilder().setStartHeight(7).build());
        assertThatThrownBy(older::hasNext).isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining("INVALID_ARGUMENT: start_height is not supported");
    }

    /** More than may wait unread: whoever tells of them waits until there is room. */
    @Tag("ci")
    @Test
    void invoicesThatWereMissedReachAClientThatReadsSlowly() throws Exception {
        Iterator<Invoice> invoices = lightning.subscribeInvoices(
                InvoiceSubscription.newBuilder().setAddIndex(3).setSettleIndex(2).build());
        awaitListener();
        assertThat(node.news().invoicesKnown).containsExactly(3L, 2L);
        assertThat(node.news().hasWaited.await(60, TimeUnit.SECONDS)).as("who does not read is waited for").isTrue();
        for (int i = 0; i < FakeNews.MISSED_INVOICES; i++) {
            assertThat(invoices.next().getMemo()).isEqualTo("memo");
        }
    }
}
