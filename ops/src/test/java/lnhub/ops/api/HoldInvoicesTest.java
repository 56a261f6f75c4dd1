package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.time.Duration;
import lnhub.actors.api.NodeApi.AddInvoice;
import lnhub.ops.FakeNode;
import lnhub.ops.invoicesrpc.AddHoldInvoiceRequest;
import lnhub.ops.invoicesrpc.CancelInvoiceMsg;
import lnhub.ops.invoicesrpc.SettleInvoiceMsg;
import lnhub.ops.lnrpc.HopHint;
import lnhub.ops.lnrpc.RouteHint;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

/** Hold invoices over real gRPC. */
class HoldInvoicesTest extends ApiFixture {
    private static final ByteString HASH = ByteString.copyFrom(FakeNode.HASH.toArray());

    /** As ln-service asks, which sends every field. */
    @Test
    void oneIsMadeForAHash() {
        AddHoldInvoiceRequest request = AddHoldInvoiceRequest.newBuilder().setHash(HASH).setValueMsat(5_001)
                .setMemo("swap").setExpiry(60).setCltvExpiry(144).setFallbackAddr("").build();
        assertThat(invoices.addHoldInvoice(request)).satisfies(made -> {
            assertThat(made.getPaymentRequest()).isEqualTo("lnbcrt1");
            assertThat(made.getAddIndex()).isEqualTo(4);
            assertThat(made.getPaymentAddr().toByteArray()).isEqualTo(FakeNode.SECRET.toArray());
        });
        assertThat(node.last(Bytes32.class)).isEqualTo(FakeNode.HASH);
        assertThat(node.last(AddInvoice.class)).satisfies(asked -> {
            assertThat(asked.amountMsat()).isEqualTo(5_001);
            assertThat(asked.preimage()).isEmpty();
            assertThat(asked.expiry()).isEqualTo(Duration.ofMinutes(1));
            assertThat(asked.finalCltvExpiryDelta()).hasValue(144);
        });
        assertThatThrownBy(() -> invoices.addHoldInvoice(request.toBuilder().clearHash().build()))
                .hasMessage("INVALID_ARGUMENT: hash must be 32 bytes, got 0");
        assertThatThrownBy(() -> invoices.addHoldInvoice(request.toBuilder().setValue(5).build()))
                .hasMessageContaining("mutually exclusive");
        assertThatThrownBy(() -> invoices.addHoldInvoice(request.toBuilder()
                .addRouteHints(RouteHint.newBuilder().addHopHints(HopHint.getDefaultInstance())).build()))
                .hasMessageContaining("node_id must be a compressed public key");
    }

    /** ln-service tells these refusals apart by lnd's words. */
    @Test
    void whatCannotBeSettledIsRefusedInLndsWords() {
        assertThatThrownBy(() -> invoices.settleInvoice(SettleInvoiceMsg.newBuilder()
                .setPreimage(ByteString.copyFrom(FakeNode.PREIMAGE.toArray())).build()))
                .hasMessage("FAILED_PRECONDITION: invoice still open");
        assertThatThrownBy(() -> invoices.settleInvoice(SettleInvoiceMsg.newBuilder().setPreimage(HASH).build()))
                .hasMessage("NOT_FOUND: unable to locate invoice");
        assertThatThrownBy(() -> invoices.settleInvoice(SettleInvoiceMsg.getDefaultInstance()))
                .hasMessage("INVALID_ARGUMENT: preimage must be 32 bytes, got 0");
    }

    @Test
    void oneIsCanceledByItsHash() {
        assertThat(invoices.cancelInvoice(CancelInvoiceMsg.newBuilder().setPaymentHash(HASH).build())
                .getSerializedSize()).isZero();
        assertThatThrownBy(() -> invoices.cancelInvoice(CancelInvoiceMsg.newBuilder()
                .setPaymentHash(ByteString.copyFrom(new byte[32])).build())).hasMessageStartingWith("NOT_FOUND");
        assertThatThrownBy(() -> invoices.cancelInvoice(CancelInvoiceMsg.getDefaultInstance()))
                .hasMessage("INVALID_ARGUMENT: payment_hash must be 32 bytes, got 0");
    }
}
