package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import lnhub.node.sandbox.chain.Mempool;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.BatchOpenChannel;
import lnhub.ops.lnrpc.BatchOpenChannelRequest;
import lnhub.ops.lnrpc.Channel;
import lnhub.ops.lnrpc.ChannelConstraints;
import lnhub.ops.lnrpc.ChannelPoint;
import lnhub.ops.lnrpc.CloseChannelRequest;
import lnhub.ops.lnrpc.FeeReportRequest;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.ListChannelsRequest;
import lnhub.ops.lnrpc.ListUnspentRequest;
import lnhub.ops.lnrpc.Op;
import lnhub.ops.lnrpc.OpenChannelRequest;
import lnhub.ops.lnrpc.OpenStatusUpdate;
import lnhub.ops.lnrpc.OutPoint;
import lnhub.ops.lnrpc.PendingChannelsRequest;
import lnhub.ops.lnrpc.SendCoinsRequest;
import lnhub.ops.lnrpc.Utxo;
import lnhub.ops.peersrpc.NodeAnnouncementUpdateRequest;
import lnhub.ops.peersrpc.PeersGrpc;
import lnhub.ops.peersrpc.UpdateAction;
import lnhub.ops.peersrpc.UpdateAddressAction;
import lnhub.ops.peersrpc.UpdateFeatureAction;
import lnhub.protocol.units.Bytes32;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A real hub opens channels with Alice and Bob, and pays on chain, with the options of lnd's API. */
@Tag("ci")
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FundingApiIT {
    private static final String ELSEWHERE = "bcrt1qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqdku202";

    private final RegtestChain chain = RegtestChain.inMemory(Clock.systemUTC());
    private TestNetwork network;
    private HubNode hub;
    private HubNode alice;
    private HubNode bob;
    private NodeClient client;
    private LightningGrpc.LightningBlockingStub lightning;
    private PeersGrpc.PeersBlockingStub peers;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        chain.estimateFeerates(Map.of(2, 40_000L, 6, 30_000L, 12, 20_000L));
        network = new TestNetwork(folder, chain);
        hub = network.start("hub");
        alice = network.start("alice");
        bob = network.start("bob");
        network.fund(hub, 5);
        network.connect(hub, alice.nodeId(), alice.lightningAddress());
        network.connect(hub, bob.nodeId(), bob.lightningAddress());
        client = hub.client();
        lightning = client.lightning();
        peers = PeersGrpc.newBlockingStub(lightning.getChannel());
    }

    @AfterAll
    void stop() {
        client.close();
        network.close();
    }

    private static OpenChannelRequest.Builder openWith(HubNode peer) {
        return OpenChannelRequest.newBuilder().setNodePubkey(ByteString.copyFrom(peer.nodeId().toArray()))
                .setLocalFundingAmount(1_000_000);
    }

    private static SendCoinsRequest.Builder pay() {
        return SendCoinsRequest.newBuilder().setAddr(ELSEWHERE).setAmount(50_000);
    }

    private List<Utxo> utxos() {
        return lightning.listUnspent(ListUnspentRequest.newBuilder().setMinConfs(100).setMaxConfs(9_999).build())
                .getUtxosList();
    }

    private OutPoint freeUtxo() {
        return utxos().getFirst().getOutpoint();
    }

    private static Bytes32 txid(ByteString txid) {
        return Bytes32.wrap(txid.toByteArray());
    }

    private Channel channel(ChannelPoint point) {
        String name = txid(point.getFundingTxidBytes()).reversed() + ":" + point.getOutputIndex();
        return Await.value("channel " + name, () -> lightning.listChannels(ListChannelsRequest.getDefaultInstance())
                .getChannelsList().stream().filter(each -> each.getChannelPoint().equals(name) && each.getActive())
                .findAny());
    }

    private Mempool.Entry inMempool(Bytes32 txid) {
        return Await.value("transaction " + txid, () -> chain.unconfirmed().stream()
                .filter(entry -> entry.tx().txid.value.toHex().equals(txid.reversed().toHex())).findAny());
    }

    private void assertFeerate(Bytes32 txid, long satPerVbyte) {
        Mempool.Entry entry = inMempool(txid);
        assertThat(Math.round(4.0 * entry.feeSat() / entry.tx().weight())).isEqualTo(satPerVbyte);
    }

    private void assertSpendsOnly(Bytes32 txid, OutPoint utxo) {
        assertThat(inMempool(txid).tx().txIn).extracting(input -> input.outPoint.txid + ":" + input.outPoint.index)
                .containsExactly(utxo.getTxidStr() + ":" + utxo.getOutputIndex());
    }

    @Test
    void aChannelHasItsOwnUtxoFeerateFeesLimitsAndMemo() {
        OutPoint utxo = freeUtxo();
        ChannelPoint point = lightning.openChannelSync(openWith(alice).addOutpoints(utxo).setMinConfs(3)
                .setTargetConf(12).setUseBaseFee(true).setUseFeeRate(true).setFeeRate(250).setMemo("for tea")
                .setRemoteChanReserveSat(50_000).setRemoteMaxValueInFlightMsat(400_000_000).setRemoteMaxHtlcs(30)
                .setMinHtlcMsat(2_000).setMaxLocalCsv(720).build());

        assertSpendsOnly(txid(point.getFundingTxidBytes()), utxo);
        assertFeerate(txid(point.getFundingTxidBytes()), 20);
        assertThat(lightning.pendingChannels(PendingChannelsRequest.getDefaultInstance()).getPendingOpenChannelsList())
                .extracting(pending -> pending.getChannel().getMemo()).contains("for tea");

        network.mine(TestNetwork.DEPTH);
        Channel channel = channel(point);
        assertThat(channel.getMemo()).isEqualTo("for tea");
        assertThat(channel.getRemoteConstraints()).returns(50_000L, ChannelConstraints::getChanReserveSat)
                .returns(400_000_000L, ChannelConstraints::getMaxPendingAmtMsat)
                .returns(30, ChannelConstraints::getMaxAcceptedHtlcs)
                .returns(2_000L, ChannelConstraints::getMinHtlcMsat);
        assertThat(lightning.feeReport(FeeReportRequest.getDefaultInstance()).getChannelFeesList())
                .filteredOn(fees -> fees.getChanId() == channel.getChanId()).singleElement()
                .matches(fees -> fees.getBaseFeeMsat() == 0 && fees.getFeePerMil() == 250);

        assertFeerate(txid(lightning.closeChannel(CloseChannelRequest.newBuilder().setChannelPoint(point)
                .setTargetConf(2).build()).next().getClosePending().getTxid()), 40);
    }

    @Test
    void fundMaxOpensTheLargestChannelAllowed() {
        Iterator<OpenStatusUpdate> updates = lightning.openChannel(openWith(bob).setLocalFundingAmount(0)
                .setFundMax(true).setSpendUnconfirmed(true).build());
        inMempool(txid(updates.next().getChanPending().getTxid()));
        network.mine(TestNetwork.DEPTH);

        assertThat(channel(updates.next().getChanOpen().getChannelPoint()).getCapacity()).isEqualTo(1_000_000_000);
        assertThat(updates.hasNext()).isFalse();
    }

    /** With a new peer, since a batch is refused while another opening with the same one is under way. */
    @Test
    void aBatchFailsIfAPeerAsksForALongerDelayThanItsChannelAllows() {
        HubNode dave = network.start("dave");
        network.connect(hub, dave.nodeId(), dave.lightningAddress());

        assertThatThrownBy(() -> lightning.batchOpenChannel(BatchOpenChannelRequest.newBuilder()
                .addChannels(BatchOpenChannel.newBuilder().setNodePubkey(ByteString.copyFrom(dave.nodeId().toArray()))
                        .setLocalFundingAmount(1_000_000).setMaxLocalCsv(719)).build()))
                .hasMessageContaining("to_self_delay 720 is more than 719");
        network.stop(dave);
    }

    @Test
    void aPaymentHasItsOwnUtxoAndFeerate() {
        OutPoint utxo = freeUtxo();
        Bytes32 txid = Bytes32.fromHex(lightning.sendCoins(pay().addOutpoints(utxo).setTargetConf(12).build())
                .getTxid()).reversed();

        assertSpendsOnly(txid, utxo);
        assertFeerate(txid, 20);
    }

    private static UpdateAddressAction.Builder address(UpdateAction action, String address) {
        return UpdateAddressAction.newBuilder().setAction(action).setAddress(address);
    }

    private static NodeAnnouncementUpdateRequest.Builder announcement() {
        return NodeAnnouncementUpdateRequest.newBuilder();
    }

    /** Of a node without peers, so that nobody learns the addresses. */
    @Test
    void theNodeAnnouncementIsUpdated() {
        HubNode node = network.start("carol");
        try (NodeClient carol = node.client()) {
            PeersGrpc.PeersBlockingStub stub = PeersGrpc.newBlockingStub(carol.lightning().getChannel());
            stub.updateNodeAnnouncement(announcement().addAddressUpdates(address(UpdateAction.ADD, "192.0.2.1"))
                    .build());
            List<Op> ops = stub.updateNodeAnnouncement(announcement().setAlias("new").setColor("#000005")
                    .addAddressUpdates(address(UpdateAction.ADD, "2001:db8::1"))
                    .addAddressUpdates(address(UpdateAction.REMOVE, "192.0.2.1")).build()).getOpsList();

            assertThat(ops).extracting(Op::getEntity).containsExactly("addresses", "color", "alias");
            assertThat(ops.getFirst().getActionsList())
                    .containsExactly("192.0.2.1:9735 removed", "[2001:db8::1]:9735 added");
            assertThat(new Cli(node).ask("getinfo").toString())
                    .contains("\"new\"", "#000005", "[2001:db8::1]:9735").doesNotContain("192.0.2.1");
        }
        network.stop(node);
    }

    private Arguments refused(String error, OpenChannelRequest.Builder request) {
        return arguments(error, (ThrowingCallable) () -> lightning.openChannelSync(request.build()));
    }

    private Arguments refused(String error, SendCoinsRequest.Builder request) {
        return arguments(error, (ThrowingCallable) () -> lightning.sendCoins(request.build()));
    }

    private Arguments refused(String error, NodeAnnouncementUpdateRequest.Builder request) {
        return arguments(error, (ThrowingCallable) () -> peers.updateNodeAnnouncement(request.build()));
    }

    Stream<Arguments> refusals() {
        OutPoint utxo = freeUtxo();
        return Stream.of(
                refused("mutually exclusive", openWith(alice).setTargetConf(5).setSatPerVbyte(3)),
                refused("and not both", openWith(alice).setFundMax(true)),
                refused("must be 10000 to 200000, and is 9999", openWith(alice).setRemoteChanReserveSat(9_999)),
                refused("must be 10000000 to 200000000, and is 50000",
                        openWith(alice).setLocalFundingAmount(0).setFundMax(true).setRemoteChanReserveSat(50_000)),
                refused("must be 1 to 240, and is 483", openWith(alice).setRemoteMaxHtlcs(483)),
                refused("must be 1 to 2016, and is 2017", openWith(alice).setMaxLocalCsv(2_017)),
                refused("and is -1", openWith(alice).setMinHtlcMsat(-1)),
                refused("use_base_fee", openWith(alice).setBaseFee(5)),
                refused("and 999 are needed", openWith(alice).addOutpoints(utxo).setMinConfs(999)),
                refused("and 999 are needed", pay().addOutpoints(utxo).setMinConfs(999)),
                refused("selected outpoints contain duplicate values", pay().addOutpoints(utxo).addOutpoints(utxo)),
                refused("outpoints.txid_str must be 32 bytes", pay().addOutpoints(OutPoint.getDefaultInstance())),
                refused("the number of outpoints must be 0 to 500",
                        pay().addAllOutpoints(Collections.nCopies(501, utxo))),
                refused("must be a non-negative", pay().setMinConfs(-1)),
                refused("SpendUnconfirmed set to true with MinConfs > 0",
                        pay().setMinConfs(1).setSpendUnconfirmed(true)),
                refused("unable to detect any new values", announcement().setAlias("hub")),
                refused("color must be #rrggbb", announcement().setColor("red")),
                refused("feature_updates", announcement().addFeatureUpdates(UpdateFeatureAction.getDefaultInstance())),
                refused("removing AND adding", announcement().addAddressUpdates(address(UpdateAction.ADD, "a:1"))
                        .addAddressUpdates(address(UpdateAction.REMOVE, "a:1"))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("refusals")
    void badRequestsAreRefused(String error, ThrowingCallable call) {
        assertThatThrownBy(call).hasMessageStartingWith("INVALID_ARGUMENT").hasMessageContaining(error);
    }
}
