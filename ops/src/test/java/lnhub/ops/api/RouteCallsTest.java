package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.actors.api.NodeApi;
import lnhub.actors.api.NodeApi.Refused;
import lnhub.actors.api.RoutingApi;
import lnhub.ops.FakeNode;
import lnhub.ops.lnrpc.ChannelPoint;
import lnhub.ops.lnrpc.EdgeLocator;
import lnhub.ops.lnrpc.HTLCAttempt;
import lnhub.ops.lnrpc.Hop;
import lnhub.ops.lnrpc.MPPRecord;
import lnhub.ops.lnrpc.NodePair;
import lnhub.ops.lnrpc.QueryRoutesRequest;
import lnhub.ops.lnrpc.Route;
import lnhub.ops.routerrpc.BuildRouteRequest;
import lnhub.ops.routerrpc.ChanStatusAction;
import lnhub.ops.routerrpc.RouteFeeRequest;
import lnhub.ops.routerrpc.SendToRouteRequest;
import lnhub.ops.routerrpc.UpdateChanStatusRequest;
import org.junit.jupiter.api.Test;

/** Routes that clients ask for, build and send over. */
class RouteCallsTest extends ApiFixture {
    private static final ByteString PEER = ByteString.copyFrom(FakeNode.PEER.toArray());
    private static final long KEYSEND = 5_482_373_484L;
    private static final ByteString SELF = ByteString.copyFrom(FakeNode.ID.toArray());

    @Test
    void whatARouteShouldBeLikeReachesTheNode() {
        lightning.queryRoutes(QueryRoutesRequest.newBuilder()
                .setPubKey(FakeNode.ID.toHex()).setAmt(5).setLastHopPubkey(PEER).setCltvLimit(500)
                .addIgnoredNodes(PEER).addIgnoredPairs(NodePair.newBuilder().setFrom(SELF).setTo(PEER))
                .addIgnoredEdges(EdgeLocator.newBuilder().setChannelId(FakeNode.SCID.value())
                        .setDirectionReverse(true))
                .addOutgoingChanIds(FakeNode.SCID.value()).build());
        RoutingApi.Wishes wishes = node.last(NodeApi.QueryRoutes.class).wishes();
        assertThat(wishes.lastHop()).contains(FakeNode.PEER);
        assertThat(wishes.cltvLimit()).hasValue(500);
        assertThat(wishes.ignoredNodes()).containsExactly(FakeNode.PEER);
        assertThat(wishes.ignoredPairs()).containsExactly(new RoutingApi.Pair(FakeNode.ID, FakeNode.PEER));
        assertThat(wishes.ignoredChannels()).containsExactly(new RoutingApi.OneWay(FakeNode.SCID, true));
        assertThat(wishes.outgoingChannels()).containsExactly(FakeNode.SCID);
    }

    /** regolancer was built for lnd 0.15, rebalance-lnd and older lncli send the same. */
    @Test
    void theFirstChannelMayBeNamedInTheFormerWay() {
        lightning.queryRoutes(QueryRoutesRequest.newBuilder()
                .setPubKey(FakeNode.ID.toHex()).setAmt(5).setOutgoingChanId(FakeNode.SCID.value()).build());
        assertThat(node.last(NodeApi.QueryRoutes.class).wishes().outgoingChannels()).containsExactly(FakeNode.SCID);
    }

    @Test
    void aRouteIsBuiltForAnInvoice() {
        var built = router.buildRoute(BuildRouteRequest.newBuilder().setAmtMsat(1_000_000).addHopPubkeys(PEER)
                .setOutgoingChanId(FakeNode.SCID.value()).setPaymentAddr(Messages.bytes(FakeNode.SECRET)).build());
        assertThat(built.getRoute().getHops(0).getMppRecord().getPaymentAddr())
                .isEqualTo(Messages.bytes(FakeNode.SECRET));
        assertThat(built.getRoute().getHops(0).getMppRecord().getTotalAmtMsat()).isEqualTo(1_000_000);
        assertThat(node.last(RoutingApi.BuildRoute.class)).isEqualTo(new RoutingApi.BuildRoute(1_000_000, 80,
                Optional.of(FakeNode.SCID), List.of(FakeNode.PEER)));
        assertStatus(() -> router.buildRoute(BuildRouteRequest.getDefaultInstance()), Status.Code.INVALID_ARGUMENT,
                "amt_msat must be given");
    }

    private static SendToRouteRequest.Builder send(long totalMsat) {
        return SendToRouteRequest.newBuilder().setPaymentHash(Messages.bytes(FakeNode.HASH)).setRoute(
                Route.newBuilder().setTotalAmtMsat(1_001_000).setTotalTimeLock(230)
                        .addHops(Hop.newBuilder().setPubKey(FakeNode.PEER.toHex()).setChanId(FakeNode.SCID.value())
                                .setAmtToForwardMsat(1_000_000).setFeeMsat(1_000).setExpiry(150).setTlvPayload(true))
                        .addHops(Hop.newBuilder().setPubKey(FakeNode.ID.toHex()).setChanId(5)
                                .setAmtToForwardMsat(1_000_000).setExpiry(150).setMppRecord(MPPRecord.newBuilder()
                                        .setTotalAmtMsat(totalMsat).setPaymentAddr(
                                                Messages.bytes(FakeNode.SECRET)))));
    }

    @Test
    void aPaymentGoesOverTheRouteThatIsGiven() {
        HTLCAttempt attempt = router.sendToRouteV2(send(1_000_000).build());
        assertThat(attempt.getStatus()).isEqualTo(HTLCAttempt.HTLCStatus.SUCCEEDED);
        assertThat(attempt.getPreimage()).isEqualTo(Messages.bytes(FakeNode.PREIMAGE));
        var given = node.last(RoutingApi.GivenRoute.class);
        assertThat(given.paymentSecret()).contains(FakeNode.SECRET);
        assertThat(given.htlcs()).extracting(RoutingApi.RoutedHtlc::amountMsat).containsExactly(1_001_000L, 1_000_000L);
        assertThat(given.htlcs()).extracting(RoutingApi.RoutedHtlc::cltvExpiry).containsExactly(230L, 150L);
        assertStatus(() -> router.sendToRouteV2(send(3_000_000).build()), Status.Code.INVALID_ARGUMENT, "in parts");
        assertStatus(() -> router.sendToRouteV2(SendToRouteRequest.getDefaultInstance()),
                Status.Code.INVALID_ARGUMENT, "at least one hop");
        node.refusal = Optional.of(new Refused(Refused.Code.ALREADY_EXISTS, "in flight"));
        assertStatus(() -> router.sendToRouteV2(send(1_000_000).build()), Status.Code.ALREADY_EXISTS, "in flight");
    }

    /** "bos send" asks for a route with what the destination is to get, and sends it as it comes. */
    @Test
    void whatIsForTheDestinationGoesWithTheRoute() {
        ByteString preimage = Messages.bytes(FakeNode.PREIMAGE);
        Route found = lightning.queryRoutes(QueryRoutesRequest.newBuilder().setPubKey(FakeNode.ID.toHex()).setAmt(5)
                .putDestCustomRecords(KEYSEND, preimage).build()).getRoutes(0);
        assertThat(found.getHopsList().getLast().getCustomRecordsMap()).containsExactly(Map.entry(KEYSEND, preimage));
        router.sendToRouteV2(SendToRouteRequest.newBuilder().setPaymentHash(Messages.bytes(FakeNode.HASH))
                .setRoute(found).build());
        assertThat(node.last(RoutingApi.GivenRoute.class).records())
                .containsExactly(Map.entry(KEYSEND, FakeNode.PREIMAGE.toBytes()));
        SendToRouteRequest.Builder onTheWay = send(1_000_000);
        onTheWay.getRouteBuilder().getHopsBuilder(0).putCustomRecords(KEYSEND, preimage);
        assertStatus(() -> router.sendToRouteV2(onTheWay.build()), Status.Code.INVALID_ARGUMENT,
                "custom_records is not supported");
    }

    @Test
    void aFeeIsEstimatedForANodeOrAnInvoice() {
        var estimated = router.estimateRouteFee(RouteFeeRequest.newBuilder().setDest(PEER).setAmtSat(7).build());
        assertThat(estimated.getRoutingFeeMsat()).isEqualTo(1_100);
        assertThat(estimated.getTimeLockDelay()).isEqualTo(233);
        assertThat(node.last(NodeApi.QueryRoutes.class).amountMsat()).isEqualTo(7_000);
        router.estimateRouteFee(RouteFeeRequest.newBuilder().setPaymentRequest("lnbcrt1").build());
        assertThat(node.last(NodeApi.QueryRoutes.class).amountMsat()).isEqualTo(2_000_000);
        assertStatus(() -> router.estimateRouteFee(RouteFeeRequest.getDefaultInstance()),
                Status.Code.INVALID_ARGUMENT, "either a destination or an invoice");
    }

    @Test
    void aChannelIsLeftOutOfRoutes() {
        ChannelPoint point = Messages.channelPoint(FakeNode.FUNDING);
        router.updateChanStatus(UpdateChanStatusRequest.newBuilder().setChanPoint(point)
                .setAction(ChanStatusAction.DISABLE).build());
        assertThat(node.last(String.class)).isEqualTo(FakeNode.FUNDING + " true false");
        router.updateChanStatus(UpdateChanStatusRequest.newBuilder().setChanPoint(point).build());
        assertThat(node.last(String.class)).isEqualTo(FakeNode.FUNDING + " false true");
        assertStatus(() -> router.updateChanStatus(UpdateChanStatusRequest.getDefaultInstance()),
                Status.Code.INVALID_ARGUMENT, "must name a funding transaction");
    }
}
