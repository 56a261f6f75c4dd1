package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.List;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.BatchOpenChannel;
import lnhub.ops.lnrpc.BatchOpenChannelRequest;
import lnhub.ops.lnrpc.ChanInfoRequest;
import lnhub.ops.lnrpc.Channel;
import lnhub.ops.lnrpc.ChannelEdge;
import lnhub.ops.lnrpc.ChannelPoint;
import lnhub.ops.lnrpc.HopHint;
import lnhub.ops.lnrpc.Invoice;
import lnhub.ops.lnrpc.ListChannelsRequest;
import lnhub.ops.lnrpc.OpenChannelRequest;
import lnhub.ops.lnrpc.PayReqString;
import lnhub.ops.lnrpc.RoutingPolicy;
import lnhub.ops.routerrpc.ChanStatusAction;
import lnhub.ops.routerrpc.UpdateChanStatusRequest;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A private zero-conf channel with option_scid_alias, which the hub opens to a peer that trusts it. */
@Tag("proof")
@Timeout(600)
class PrivateChannelsIT {
    private static final long CAPACITY_SAT = 2_000_000;

    private TestNetwork network;
    private HubNode hub;
    private HubNode peer;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        network = new TestNetwork(folder);
        hub = network.start("hub");
        peer = network.start(network.configure("peer", "peers.zero-conf = [\"" + hub.nodeId().toHex() + "\"]"));
        network.fund(hub, 1);
        network.connect(hub, peer.nodeId(), peer.lightningAddress());
    }

    @AfterEach
    void stop() {
        network.close();
    }

    private static NodeClient client(HubNode node) {
        return NodeClient.of(node.grpcAddress(), node.dataFolder());
    }

    private void open(boolean inBatch) {
        ByteString key = ByteString.copyFrom(peer.nodeId().toArray());
        try (NodeClient client = client(hub)) {
            if (inBatch) {
                client.lightning().batchOpenChannel(BatchOpenChannelRequest.newBuilder().setSatPerVbyte(2)
                        .addChannels(BatchOpenChannel.newBuilder().setNodePubkey(key).setPrivate(true)
                                .setLocalFundingAmount(CAPACITY_SAT).setScidAlias(true).setZeroConf(true)).build());
            } else {
                client.lightning().openChannelSync(OpenChannelRequest.newBuilder().setSatPerVbyte(2).setNodePubkey(key)
                        .setPrivate(true).setLocalFundingAmount(CAPACITY_SAT).setScidAlias(true).setZeroConf(true)
                        .build());
            }
        }
        network.awaitUsable(hub, 1);
        network.awaitUsable(peer, 1);
    }

    private static Channel channel(HubNode node) {
        try (NodeClient client = client(node)) {
            return client.lightning().listChannels(ListChannelsRequest.getDefaultInstance()).getChannels(0);
        }
    }

    private List<Long> hintsOfThePeer() {
        try (NodeClient client = client(peer)) {
            String invoice = client.lightning().addInvoice(Invoice.newBuilder().setValue(1_000).setPrivate(true)
                    .build()).getPaymentRequest();
            return client.lightning().decodePayReq(PayReqString.newBuilder().setPayReq(invoice).build())
                    .getRouteHintsList().stream().map(hint -> hint.getHopHints(0)).map(HopHint::getChanId).toList();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itIsListedAndHintedByItsAliasesBeforeAndAfterItConfirms(boolean inBatch) {
        open(inBatch);
        Channel ours = channel(hub);
        assertThat(ours.getZeroConf()).isTrue();
        assertThat(ours.getZeroConfConfirmedScid()).isZero();
        assertThat(ours.getAliasScidsList()).containsExactly(channel(peer).getPeerScidAlias());
        assertThat(channel(peer).getAliasScidsList()).containsExactly(ours.getPeerScidAlias());
        Await.until("a hint", () -> hintsOfThePeer().equals(ours.getAliasScidsList()));

        network.mine(TestNetwork.DEPTH);
        Await.until("the real id", () -> channel(hub).getZeroConfConfirmedScid() != 0
                && channel(peer).getZeroConfConfirmedScid() != 0);
        assertThat(channel(hub).getZeroConfConfirmedScid()).isEqualTo(network.place(funding()).value());
        Await.until("a hint", () -> hintsOfThePeer().equals(ours.getAliasScidsList()));
    }

    private OutPoint funding() {
        return hub.assembly().actors().directory().all().iterator().next().funding().outPoint();
    }

    @Test
    void itsStatusOutlastsARestart() {
        open(false);
        for (ChanStatusAction action : List.of(ChanStatusAction.DISABLE, ChanStatusAction.AUTO)) {
            try (NodeClient client = client(hub)) {
                client.router().updateChanStatus(UpdateChanStatusRequest.newBuilder().setAction(action).setChanPoint(
                        ChannelPoint.newBuilder().setOutputIndex(funding().index())
                                .setFundingTxidBytes(ByteString.copyFrom(funding().txid().toArray()))).build());
            }
            network.stop(hub);
            hub = network.start("hub");
            network.awaitUsable(hub, 1);
            Await.until("an update", () -> ownPolicy().getLastUpdate() != 0);
            assertThat(ownPolicy().getDisabled()).isEqualTo(action == ChanStatusAction.DISABLE);
        }
    }

    private RoutingPolicy ownPolicy() {
        try (NodeClient client = client(hub)) {
            ChannelEdge edge = client.lightning().getChanInfo(
                    ChanInfoRequest.newBuilder().setChanId(channel(hub).getChanId()).build());
            return edge.getNode1Pub().equals(hub.nodeId().toHex()) ? edge.getNode1Policy() : edge.getNode2Policy();
        }
    }
}
