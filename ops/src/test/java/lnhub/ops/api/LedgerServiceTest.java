package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import lnhub.actors.api.LedgerApi;
import lnhub.ops.FakeNode;
import lnhub.ops.invoicesrpc.LookupInvoiceMsg;
import lnhub.ops.invoicesrpc.LookupModifier;
import lnhub.ops.lnrpc.DeleteAllPaymentsRequest;
import lnhub.ops.lnrpc.DeletePaymentRequest;
import lnhub.ops.lnrpc.ForwardingHistoryRequest;
import lnhub.ops.lnrpc.InvoiceHTLC;
import lnhub.ops.lnrpc.InvoiceHTLCState;
import lnhub.ops.lnrpc.ListChannelsRequest;
import lnhub.ops.lnrpc.ListInvoiceRequest;
import lnhub.ops.lnrpc.ListPaymentsRequest;
import lnhub.ops.lnrpc.ListPaymentsResponse;
import lnhub.ops.lnrpc.PaymentHash;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

/** The lists of payments and invoices over real gRPC. */
class LedgerServiceTest extends ApiFixture {
    private LedgerApi.Pages asked() {
        return node.last(LedgerApi.Pages.class);
    }

    /** As ln-service pages, whose limits and offsets are numbers of any size. */
    @Test
    void paymentsArePagedAsLndPagesThem() {
        ListPaymentsResponse page = lightning.listPayments(ListPaymentsRequest.newBuilder().setReversed(true)
                .setIndexOffset(50).setMaxPayments(1L << 40).setCreationDateStart(100).setCreationDateEnd(200)
                .setCountTotalPayments(true).build());
        assertThat(asked()).isEqualTo(new LedgerApi.Pages(50, true, Optional.of(Instant.ofEpochSecond(100)),
                Optional.of(Instant.ofEpochSecond(201)), LedgerApi.MAX_PAGE));
        assertThat(page.getFirstIndexOffset()).isEqualTo(9);
        assertThat(page.getLastIndexOffset()).isEqualTo(9);
        assertThat(page.getTotalNumPayments()).isEqualTo(77);
        assertThat(page.getPayments(0).getHtlcs(0).getRoute().getHopsCount()).isEqualTo(1);
        assertThat(lightning.listPayments(ListPaymentsRequest.newBuilder().setOmitHops(true).build()).getPayments(0)
                .getHtlcs(0).getRoute()).satisfies(route -> {
                    assertThat(route.getHopsCount()).isZero();
                    assertThat(route.getTotalFeesMsat()).isEqualTo(1_100);
                });
        assertThat(asked().limit()).isEqualTo(100);
    }

    @Test
    void aSpanThatEndsBeforeItBeginsIsRefused() {
        assertThatThrownBy(() -> lightning.listPayments(ListPaymentsRequest.newBuilder().setCreationDateStart(5)
                .setCreationDateEnd(5).build())).hasMessageContaining("INVALID_ARGUMENT: creation_date_start (5) must");
        assertThatThrownBy(() -> lightning.listInvoices(ListInvoiceRequest.newBuilder().setCreationDateStart(1L << 40)
                .build())).hasMessageContaining("must be seconds since 1970");
    }

    @Test
    void invoicesArePagedByTheirAddIndex() {
        var page = lightning.listInvoices(ListInvoiceRequest.newBuilder().setNumMaxInvoices(3).build());
        assertThat(page.getFirstIndexOffset()).isEqualTo(4);
        assertThat(page.getInvoices(0).getSettleIndex()).isEqualTo(2);
        assertThat(asked()).isEqualTo(new LedgerApi.Pages(0, false, Optional.empty(), Optional.empty(), 3));
        assertThat(lightning.listInvoices(ListInvoiceRequest.newBuilder().setPendingOnly(true).build())
                .getLastIndexOffset()).isZero();
    }

    @Test
    void aLongListEndsAtTheLimitThatTheManualStates() throws IOException {
        lightning.listInvoices(ListInvoiceRequest.newBuilder().setNumMaxInvoices(30_000).build());
        assertThat(Files.readString(Path.of("guide/api.md")))
                .contains(String.format(Locale.US, "exceeds %,d invoices or payments", asked().limit()));
    }

    private static ByteString bytes(Bytes32 value) {
        return ByteString.copyFrom(value.toArray());
    }

    @Test
    void anInvoiceIsFoundByItsHashAndByItsAddress() {
        assertThat(invoices.lookupInvoiceV2(LookupInvoiceMsg.newBuilder().setPaymentHash(bytes(FakeNode.HASH)).build())
                .getMemo()).isEqualTo("memo");
        assertThat(invoices.lookupInvoiceV2(LookupInvoiceMsg.newBuilder().setPaymentAddr(bytes(FakeNode.SECRET))
                .setLookupModifier(LookupModifier.HTLC_SET_BLANK).build()).getMemo()).isEqualTo("memo");
        assertThatThrownBy(() -> invoices.lookupInvoiceV2(LookupInvoiceMsg.newBuilder()
                .setPaymentAddr(bytes(FakeNode.HASH)).build())).hasMessageStartingWith("NOT_FOUND");
        assertThatThrownBy(() -> invoices.lookupInvoiceV2(LookupInvoiceMsg.getDefaultInstance()))
                .hasMessageContaining("payment_hash or payment_addr must say");
        assertThatThrownBy(() -> invoices.lookupInvoiceV2(LookupInvoiceMsg.newBuilder().setSetId(bytes(FakeNode.HASH))
                .build())).hasMessageContaining("set_id is not supported");
    }

    /** ln-service reads them as payments. */
    @Test
    void anInvoiceTellsWhatHasPaidIt() {
        InvoiceHTLC htlc = lightning.lookupInvoice(PaymentHash.newBuilder().setRHash(bytes(FakeNode.HASH)).build())
                .getHtlcs(0);
        assertThat(htlc).isEqualTo(InvoiceHTLC.newBuilder().setChanId(FakeNode.SCID.value()).setHtlcIndex(7)
                .setAmtMsat(1_000_000).setMppTotalAmtMsat(1_000_000).setAcceptHeight(110).setExpiryHeight(190)
                .setAcceptTime(1_700_000_000).setResolveTime(1_700_000_001).setState(InvoiceHTLCState.SETTLED)
                .putCustomRecords(65_537, ByteString.copyFrom(new byte[] {(byte) 0xca, (byte) 0xfe})).build());
        assertThat(lightning.listInvoices(ListInvoiceRequest.getDefaultInstance()).getInvoices(0).getHtlcs(0))
                .isEqualTo(htlc);
    }

    @Test
    void paymentsAreDeletedByLndsRules() {
        assertThat(lightning.deletePayment(DeletePaymentRequest.newBuilder().setPaymentHash(bytes(FakeNode.HASH))
                .build()).getStatus()).isEqualTo("payment deleted");
        assertThat(node.last(String.class)).isEqualTo("delete false");
        assertThatThrownBy(() -> lightning.deletePayment(DeletePaymentRequest.newBuilder()
                .setPaymentHash(bytes(FakeNode.SECRET)).build())).hasMessageStartingWith("NOT_FOUND");
        assertThatThrownBy(() -> lightning.deletePayment(DeletePaymentRequest.getDefaultInstance()))
                .hasMessage("INVALID_ARGUMENT: payment_hash must be 32 bytes, got 0");
        assertThat(lightning.deleteAllPayments(DeleteAllPaymentsRequest.newBuilder().setFailedPaymentsOnly(true)
                .build()).getStatus()).isEqualTo("3 payments deleted, failed_htlcs_only=false");
        assertThat(node.last(String.class)).isEqualTo("delete all true false");
        assertThatThrownBy(() -> lightning.deleteAllPayments(DeleteAllPaymentsRequest.getDefaultInstance()))
                .hasMessageContaining("must be set to true");
        assertThatThrownBy(() -> lightning.deleteAllPayments(DeleteAllPaymentsRequest.newBuilder()
                .setAllPayments(true).setFailedHtlcsOnly(true).build())).hasMessageContaining("cannot be set to true");
    }

    @Test
    void peersAreNamedForThoseWhoAsk() {
        assertThat(lightning.listChannels(ListChannelsRequest.newBuilder().setPeerAliasLookup(true).build())
                .getChannels(0).getPeerAlias()).isEqualTo("peer");
        assertThat(lightning.listChannels(ListChannelsRequest.getDefaultInstance()).getChannels(0).getPeerAlias())
                .isEmpty();
        var forwards = lightning.forwardingHistory(ForwardingHistoryRequest.newBuilder().setPeerAliasLookup(true)
                .build());
        assertThat(forwards.getForwardingEvents(0).getPeerAliasIn()).isEqualTo("peer");
        assertThat(forwards.getForwardingEvents(0).getPeerAliasOut()).isEmpty();
        assertThat(forwards.getLastOffsetIndex()).isEqualTo(1);
    }
}
