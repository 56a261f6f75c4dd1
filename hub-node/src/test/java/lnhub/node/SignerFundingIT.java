package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.Iterator;
import lnhub.node.bitcoind.TestMoney;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.BatchOpenChannel;
import lnhub.ops.lnrpc.BatchOpenChannelRequest;
import lnhub.ops.lnrpc.FundingPsbtFinalize;
import lnhub.ops.lnrpc.FundingPsbtVerify;
import lnhub.ops.lnrpc.FundingShim;
import lnhub.ops.lnrpc.FundingTransitionMsg;
import lnhub.ops.lnrpc.OpenChannelRequest;
import lnhub.ops.lnrpc.OpenStatusUpdate;
import lnhub.ops.lnrpc.PsbtShim;
import lnhub.ops.lnrpc.SendCoinsRequest;
import lnhub.ops.walletrpc.FundPsbtRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A validating signer whose daily budget is far below a channel's capacity still lets the wallet fund channels. */
@Tag("proof")
@Timeout(900)
class SignerFundingIT {
    private static final long CAPACITY_SAT = 2_000_000;
    private static final String SETTINGS = "channel.buried-depth = 3\n";
    private static final ByteString ID = ByteString.copyFromUtf8("1".repeat(32));

    @Test
    void singlyInABatchAndByPsbt(@TempDir Path folder) throws Exception {
        try (TestNetwork network = new TestNetwork(folder);
                SignerOperator signer = new SignerOperator(network, "signer")) {
            Path settings = signer.init(SETTINGS);
            signer.set("daily-budget-sat = 1000");
            signer.start();
            HubNode hub = network.start(settings);
            HubNode alice = network.start(network.configure("alice", SETTINGS));
            network.fund(hub, 1);
            network.connect(hub, alice.nodeId(), alice.lightningAddress());
            ByteString peer = ByteString.copyFrom(alice.nodeId().toArray());
            try (NodeClient client = NodeClient.of(hub.grpcAddress(), hub.dataFolder())) {
                assertThatThrownBy(() -> client.lightning().sendCoins(SendCoinsRequest.newBuilder()
                        .setAddr(TestMoney.ADDRESS).setAmount(CAPACITY_SAT).setSatPerVbyte(2).build()))
                        .hasMessageStartingWith("FAILED_PRECONDITION: the signer refuses (daily-budget)");

                network.open(hub, alice.nodeId(), CAPACITY_SAT, 0);
                signer.mine(TestNetwork.DEPTH);
                network.awaitUsable(hub, 1);

                var channel = BatchOpenChannel.newBuilder().setNodePubkey(peer).setLocalFundingAmount(CAPACITY_SAT);
                client.lightning().batchOpenChannel(BatchOpenChannelRequest.newBuilder().setSatPerVbyte(2)
                        .addChannels(channel).addChannels(channel).build());
                signer.mine(TestNetwork.DEPTH);
                network.awaitUsable(hub, 3);

                openByUnsignedPsbt(client, peer);
                signer.mine(TestNetwork.DEPTH);
                network.awaitUsable(hub, 4);
            }
            assertThat(signer.status().at("/budget/used_sat").asLong(-1)).isZero();
        }
    }

    private static void openByUnsignedPsbt(NodeClient client, ByteString peer) {
        Iterator<OpenStatusUpdate> updates = client.lightning().openChannel(OpenChannelRequest.newBuilder()
                .setNodePubkey(peer).setLocalFundingAmount(CAPACITY_SAT).setFundingShim(
                        FundingShim.newBuilder().setPsbtShim(PsbtShim.newBuilder().setPendingChanId(ID))).build());
        ByteString funded = client.walletKit().fundPsbt(FundPsbtRequest.newBuilder()
                .setPsbt(updates.next().getPsbtFund().getPsbt()).setSatPerVbyte(2).build()).getFundedPsbt();
        client.lightning().fundingStateStep(FundingTransitionMsg.newBuilder().setPsbtVerify(
                FundingPsbtVerify.newBuilder().setPendingChanId(ID).setFundedPsbt(funded)).build());
        client.lightning().fundingStateStep(FundingTransitionMsg.newBuilder().setPsbtFinalize(
                FundingPsbtFinalize.newBuilder().setPendingChanId(ID).setSignedPsbt(funded)).build());
        assertThat(updates.next().hasChanPending()).isTrue();
    }
}
