package lnhub.ops.service.invoices;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import lnhub.actors.rpc.TestStates;
import lnhub.ops.lnrpc.BlindedHop;
import lnhub.ops.lnrpc.BlindedPaymentPath;
import lnhub.protocol.blinding.BlindedPath;
import lnhub.protocol.blinding.PaymentPath;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.invoice.Invoice;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.Features;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Invoices in lnd's messages. */
class InvoiceMessagesTest {
    private static final PublicKey PEER = TestStates.PEER;
    private static final PaymentPath PATH = new PaymentPath(BlindedPath.of(new RouteBlinding.BlindedRoute(PEER,
            TestStates.NODE, List.of(new RouteBlinding.BlindedHop(PEER, Bytes.fromHex("abcd"))))),
            new PaymentPath.Terms(1, 2, 3, 4, 5));

    @Test
    void aPathThatBeginsAtAChannelShowsItsDirectionAndId() {
        BlindedPath path = new BlindedPath(new BlindedPath.Introduction.ChannelEnd(new ShortChannelId(42), 1), PEER,
                PATH.path().hops());

        assertThat(InvoiceMessages.blindedPath(path).getIntroductionNode())
                .isEqualTo(ByteString.fromHex("01000000000000002a"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aDecodedInvoiceShowsItsBlindedPaths(int paths) {
        Invoice invoice = new Invoice(InvoiceNetwork.REGTEST, OptionalLong.of(1), 0, TestStates.bytes32(1),
                Bytes32.ZEROES, Optional.of(""), Optional.empty(), 60, 18, List.of(), List.of(), Features.EMPTY,
                Optional.empty(), PEER, Collections.nCopies(paths, PATH));
        ByteString peer = ByteString.copyFrom(TestStates.PEER.toArray());
        BlindedPaymentPath.Builder shown = BlindedPaymentPath.newBuilder().setBaseFeeMsat(1).setProportionalFeeRate(2)
                .setTotalCltvDelta(3).setHtlcMinMsat(4).setHtlcMaxMsat(5);
        shown.getBlindedPathBuilder().setIntroductionNode(peer)
                .setBlindingPoint(ByteString.copyFrom(TestStates.NODE.toArray())).addBlindedHops(
                        BlindedHop.newBuilder().setBlindedNode(peer).setEncryptedData(ByteString.fromHex("abcd")));
        assertThat(InvoiceMessages.decoded(invoice).getBlindedPathsList())
                .isEqualTo(Collections.nCopies(paths, shown.build()));
    }
}
