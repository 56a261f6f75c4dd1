package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import lnhub.actors.api.NodeApi;
import lnhub.ops.FakeNode;
import lnhub.ops.lnrpc.AddressType;
import lnhub.ops.lnrpc.ChannelPoint;
import lnhub.ops.lnrpc.CloseChannelRequest;
import lnhub.ops.lnrpc.GetInfoRequest;
import lnhub.ops.lnrpc.Invoice;
import lnhub.ops.lnrpc.InvoiceSubscription;
import lnhub.ops.lnrpc.NewAddressRequest;
import lnhub.ops.lnrpc.PendingChannelsRequest;
import lnhub.ops.routerrpc.SendPaymentRequest;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the tools of lnd send without being asked, and cannot do without. */
@Timeout(120)
class ClientHabitsTest extends ApiFixture {
    /** LNbits makes every invoice so. */
    @Test
    void thePreimageMayComeWithItsHash() {
        lightning.addInvoice(Invoice.newBuilder().setValue(5).setRHash(ByteString.copyFrom(
                        Hashes.sha256(FakeNode.PREIMAGE.toArray()).toArray()))
                .setRPreimage(ByteString.copyFrom(FakeNode.PREIMAGE.toArray())).build());
        assertThat(node.last(NodeApi.AddInvoice.class).preimage()).contains(FakeNode.PREIMAGE);
    }

    /** Else the library of bos and ThunderHub throws away the whole page: "ExpectedPaymentRequestForInvoice". */
    @Test
    void aPaymentThatNobodyAskedForSaysSo() throws Exception {
        Iterator<Invoice> invoices = lightning.subscribeInvoices(InvoiceSubscription.getDefaultInstance());
        node.news().awaitListeners(1);
        node.news().tell(new NodeApi.Invoice(FakeNode.HASH, Optional.of(FakeNode.PREIMAGE), Bytes32.ZEROES, 1_000,
                "", Optional.empty(), "", Instant.ofEpochSecond(9), Duration.ZERO, 18,
                NodeApi.InvoiceState.SETTLED, 1_000, Optional.of(Instant.ofEpochSecond(9)), 1, 1, Features.EMPTY,
                List.of(), List.of(), Optional.empty()));
        assertThat(invoices.next().getIsKeysend()).isTrue();
    }

    /** BTCPay, LNbits and RTL do not say into how many. */
    @Test
    void paymentsMayBeSplitUnlessSaidOtherwise() {
        router.sendPaymentV2(SendPaymentRequest.newBuilder().setPaymentRequest("lnbcrt1")
                .setFeeLimitSat(10).build()).hasNext();
        assertThat(node.last(NodeApi.SendPayment.class).maxParts()).isEqualTo(16);
    }

    /** "bos remove-peer" lets every closing cost a hundred times what it offers. */
    @Test
    void aClosingMayHaveALimit() {
        lightning.closeChannel(CloseChannelRequest.newBuilder().setChannelPoint(ChannelPoint.newBuilder()
                .setFundingTxidStr(FakeNode.FUNDING_TEXT).setOutputIndex(1)).setSatPerVbyte(3).setMaxFeePerVbyte(300)
                .build()).hasNext();
        assertThat(node.last(NodeApi.CloseChannel.class).highestPerKw()).hasValue(75_000);
    }

    /** charge-lnd, RTL and Zeus read from it what they may ask for. */
    @Test
    void theVersionIsThatOfTheLndWhoseCallsTheseAre() {
        assertThat(lightning.getInfo(GetInfoRequest.getDefaultInstance()).getVersion()).startsWith("0.21.0-beta ");
    }

    @Test
    void whatWebInterfacesAskForByDefaultIsThere() {
        assertThat(lightning.newAddress(NewAddressRequest.newBuilder().setType(AddressType.TAPROOT_PUBKEY).build())
                .getAddress()).isNotEmpty();
        assertThat(lightning.pendingChannels(PendingChannelsRequest.getDefaultInstance()).getWaitingCloseChannels(0)
                .hasCommitments()).isTrue();
    }
}
