package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.StatusRuntimeException;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import lnhub.actors.api.NodeApi;
import lnhub.actors.api.NodePortrait;
import lnhub.actors.api.OpeningApi.Wishes;
import lnhub.ops.FakeNode;
import lnhub.ops.lnrpc.ListChannelsRequest;
import lnhub.ops.lnrpc.Op;
import lnhub.ops.lnrpc.OpenChannelRequest;
import lnhub.ops.lnrpc.OutPoint;
import lnhub.ops.lnrpc.PendingChannelsRequest;
import lnhub.ops.lnrpc.SendCoinsRequest;
import lnhub.ops.peersrpc.NodeAnnouncementUpdateRequest;
import lnhub.ops.peersrpc.PeersGrpc;
import lnhub.ops.peersrpc.UpdateAction;
import lnhub.ops.peersrpc.UpdateAddressAction;
import lnhub.ops.peersrpc.UpdateFeatureAction;
import lnhub.protocol.transactions.CoinChoice;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What operators say beyond the usual when they open channels, pay on chain, or want to be known otherwise. */
@Timeout(60)
class OperatorWishesTest extends ApiFixture {
    private static final OpenChannelRequest OPEN = OpenChannelRequest.newBuilder()
            .setNodePubkey(Messages.bytes(FakeNode.PEER)).setLocalFundingAmount(100_000).build();
    private static final SendCoinsRequest PAY =
            SendCoinsRequest.newBuilder().setAddr("bcrt1q").setAmount(5).build();

    private PeersGrpc.PeersBlockingStub peers;

    @BeforeEach
    void connect() {
        peers = PeersGrpc.newBlockingStub(channel).withDeadlineAfter(50, TimeUnit.SECONDS);
    }

    private static void assertRefused(ThrowingCallable call, String why) {
        assertThatThrownBy(call).isInstanceOf(StatusRuntimeException.class).hasMessageContaining(why);
    }

    @Test
    void aChannelIsOpenedWithFeesAndAMemoOrAllThereIs() {
        lightning.openChannelSync(OPEN.toBuilder().setUseBaseFee(true).setUseFeeRate(true).setFeeRate(250)
                .setMemo("for tea").setMinConfs(1).build());
        assertThat(node.last(Wishes.class))
                .isEqualTo(new Wishes(false, OptionalLong.of(0), OptionalLong.of(250), "for tea"));
        lightning.openChannel(OPEN.toBuilder().setLocalFundingAmount(0).setFundMax(true).setSpendUnconfirmed(true)
                .build()).forEachRemaining(update -> { });
        assertThat(node.last(Wishes.class).all()).isTrue();
        assertRefused(() -> lightning.openChannelSync(OPEN.toBuilder().setFundMax(true).build()), "and not both");
        assertRefused(() -> lightning.openChannelSync(OPEN.toBuilder().setBaseFee(5).build()), "use_base_fee");
    }

    @Test
    void memosAreShownBesideChannels() {
        assertThat(lightning.listChannels(ListChannelsRequest.getDefaultInstance()).getChannels(0).getMemo())
                .isEqualTo("for tea");
        assertThat(lightning.pendingChannels(PendingChannelsRequest.getDefaultInstance()).getPendingOpenChannels(0)
                .getChannel().getMemo()).isEqualTo("for tea");
    }

    /** The node refuses to pay without estimates only where no rate is named, and one of last week is none. */
    @Test
    void aNumberOfBlocksNamesNoRateWhileThereAreNoEstimates() {
        node.lacksEstimates = true;
        lightning.sendCoins(PAY.toBuilder().setTargetConf(5).build());
        assertThat(node.last(NodeApi.SendCoins.class).feeratePerKw()).isEmpty();
        lightning.openChannelSync(OPEN.toBuilder().setTargetConf(5).build());
        assertThat(node.last(NodeApi.OpenChannel.class).feeratePerKw()).isEmpty();
    }

    @Test
    void coinsAreChosen() {
        lightning.sendCoins(PAY.toBuilder().setTargetConf(5).setMinConfs(1).build());
        assertThat(node.last(NodeApi.SendCoins.class).feeratePerKw()).hasValue(500);
        assertThat(node.last(NodeApi.SendCoins.class).coins()).isEqualTo(CoinChoice.ANY);
        OutPoint coin = OutPoint.newBuilder().setTxidStr(FakeNode.FUNDING_TEXT).setOutputIndex(1).build();
        CoinChoice chosen = new CoinChoice(List.of(FakeNode.FUNDING), 1);
        lightning.sendCoins(PAY.toBuilder().addOutpoints(coin).build());
        assertThat(node.last(NodeApi.SendCoins.class).coins()).isEqualTo(chosen);
        lightning.openChannelSync(OPEN.toBuilder().addOutpoints(coin).build());
        assertThat(node.last(Wishes.class).coins()).isEqualTo(chosen);
        assertRefused(() -> lightning.sendCoins(PAY.toBuilder().addOutpoints(coin).addOutpoints(coin).build()),
                "selected outpoints contain duplicate values");
        assertRefused(() -> lightning.sendCoins(PAY.toBuilder().addOutpoints(OutPoint.getDefaultInstance()).build()),
                "outpoints.txid_str must be 32 bytes");
        assertRefused(() -> lightning.sendCoins(PAY.toBuilder().addAllOutpoints(Collections.nCopies(501, coin))
                .build()), "the number of outpoints must be 0 to 500");
        lightning.sendCoins(PAY.toBuilder().setMinConfs(3).build());
        assertThat(node.last(NodeApi.SendCoins.class).coins()).isEqualTo(new CoinChoice(List.of(), 3));
        lightning.openChannelSync(OPEN.toBuilder().addOutpoints(coin).setMinConfs(3).build());
        assertThat(node.last(Wishes.class).coins()).isEqualTo(new CoinChoice(chosen.coins(), 3));
        assertRefused(() -> lightning.sendCoins(PAY.toBuilder().setMinConfs(-1).build()), "must be a non-negative");
        assertRefused(() -> lightning.sendCoins(PAY.toBuilder().setMinConfs(1).setSpendUnconfirmed(true).build()),
                "SpendUnconfirmed set to true with MinConfs > 0");
    }

    private static UpdateAddressAction.Builder address(UpdateAction action, String address) {
        return UpdateAddressAction.newBuilder().setAction(action).setAddress(address);
    }

    @Test
    void theNodeIsKnownOtherwise() {
        List<Op> ops = peers.updateNodeAnnouncement(NodeAnnouncementUpdateRequest.newBuilder().setAlias("new")
                .setColor("#000005").addAddressUpdates(address(UpdateAction.ADD, "2001:db8::1"))
                .addAddressUpdates(address(UpdateAction.REMOVE, "192.0.2.1")).build()).getOpsList();
        assertThat(ops).extracting(Op::getEntity).containsExactly("addresses", "color", "alias");
        assertThat(ops.getFirst().getActionsList())
                .containsExactly("192.0.2.1:9735 removed", "[2001:db8::1]:9735 added");
        assertThat(node.portrait().now()).isEqualTo(new NodePortrait("new", 5, List.of("[2001:db8::1]:9735")));
        assertRefused(() -> peers.updateNodeAnnouncement(NodeAnnouncementUpdateRequest.newBuilder().setAlias("new")
                .build()), "unable to detect any new values");
        assertRefused(() -> peers.updateNodeAnnouncement(NodeAnnouncementUpdateRequest.newBuilder().setColor("red")
                .build()), "color must be #rrggbb");
        assertRefused(() -> peers.updateNodeAnnouncement(NodeAnnouncementUpdateRequest.newBuilder()
                .addFeatureUpdates(UpdateFeatureAction.getDefaultInstance()).build()), "feature_updates");
        assertRefused(() -> peers.updateNodeAnnouncement(NodeAnnouncementUpdateRequest.newBuilder()
                .addAddressUpdates(address(UpdateAction.ADD, "a:1")).addAddressUpdates(address(UpdateAction.REMOVE,
                        "a:1")).build()), "removing AND adding");
    }
}
