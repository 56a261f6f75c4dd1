package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.BatchOpenChannel;
import lnhub.ops.lnrpc.BatchOpenChannelRequest;
import lnhub.ops.lnrpc.FundingPsbtFinalize;
import lnhub.ops.lnrpc.FundingPsbtVerify;
import lnhub.ops.lnrpc.FundingShim;
import lnhub.ops.lnrpc.FundingTransitionMsg;
import lnhub.ops.lnrpc.OpenChannelRequest;
import lnhub.ops.lnrpc.OpenStatusUpdate;
import lnhub.ops.lnrpc.PendingUpdate;
import lnhub.ops.lnrpc.PsbtShim;
import lnhub.ops.walletrpc.FinalizePsbtRequest;
import lnhub.ops.walletrpc.FundPsbtRequest;
import lnhub.protocol.crypto.PublicKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One transaction pays for channels with several peers, made by the hub or by a program as bos does it. */
@Tag("proof")
@Timeout(900)
class SharedFundingIT {
    private static final long CAPACITY_SAT = 2_000_000;
    private static final ByteString FIRST = ByteString.copyFrom(new byte[32]).substring(1).concat(id(1));
    private static final ByteString LAST = ByteString.copyFrom(new byte[32]).substring(1).concat(id(2));

    private static ByteString id(int n) {
        return ByteString.copyFrom(new byte[] {(byte) n});
    }

    private static ByteString key(PublicKey peer) {
        return ByteString.copyFrom(peer.toArray());
    }

    private interface Opening {
        void open(NodeClient client, List<PublicKey> peers);
    }

    private static void opens(Path folder, int withAlice, Opening opening) throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            HubNode hub = network.start("hub");
            HubNode alice = network.start("alice");
            HubNode bob = network.start("bob");
            network.fund(hub, 1);
            network.connect(hub, alice.nodeId(), alice.lightningAddress());
            network.connect(hub, bob.nodeId(), bob.lightningAddress());
            try (NodeClient client = NodeClient.of(hub.grpcAddress(), hub.dataFolder())) {
                opening.open(client, List.of(alice.nodeId(), bob.nodeId()));
            }
            network.mine(TestNetwork.DEPTH);
            network.awaitUsable(hub, 2);
            network.awaitUsable(alice, withAlice);
            network.awaitUsable(bob, 2 - withAlice);
        }
    }

    @Test
    void theHubPaysForSeveral(@TempDir Path folder) throws Exception {
        opens(folder, 1, SharedFundingIT::openBatch);
    }

    @Test
    void aProgramPaysForSeveral(@TempDir Path folder) throws Exception {
        opens(folder, 1, SharedFundingIT::openAsAProgram);
    }

    @Test
    void theHubPaysForTwoWithOnePeer(@TempDir Path folder) throws Exception {
        opens(folder, 2, (client, peers) -> openBatch(client, List.of(peers.getFirst(), peers.getFirst())));
    }

    private static void openBatch(NodeClient client, List<PublicKey> peers) {
        BatchOpenChannelRequest.Builder request = BatchOpenChannelRequest.newBuilder().setSatPerVbyte(2);
        peers.forEach(peer -> request.addChannels(BatchOpenChannel.newBuilder().setNodePubkey(key(peer))
                .setLocalFundingAmount(CAPACITY_SAT)));
        List<PendingUpdate> pending = client.lightning().batchOpenChannel(request.build()).getPendingChannelsList();
        assertThat(pending).extracting(PendingUpdate::getOutputIndex).containsExactly(0, 1);
        assertThat(pending.getFirst().getTxid()).isEqualTo(pending.getLast().getTxid());
    }

    private static Iterator<OpenStatusUpdate> open(NodeClient client, PublicKey peer, PsbtShim.Builder shim) {
        return client.lightning().openChannel(OpenChannelRequest.newBuilder().setNodePubkey(key(peer))
                .setLocalFundingAmount(CAPACITY_SAT).setFundingShim(FundingShim.newBuilder().setPsbtShim(shim))
                .build());
    }

    /** The coins are the hub's all the same: it is the program that makes the transaction. */
    private static void openAsAProgram(NodeClient client, List<PublicKey> peers) {
        Iterator<OpenStatusUpdate> first = open(client, peers.getFirst(),
                PsbtShim.newBuilder().setPendingChanId(FIRST).setNoPublish(true));
        ByteString begun = first.next().getPsbtFund().getPsbt();
        Iterator<OpenStatusUpdate> last = open(client, peers.getLast(),
                PsbtShim.newBuilder().setPendingChanId(LAST).setBasePsbt(begun));
        ByteString funded = client.walletKit().fundPsbt(FundPsbtRequest.newBuilder()
                .setPsbt(last.next().getPsbtFund().getPsbt()).setSatPerVbyte(2).build()).getFundedPsbt();
        ByteString signed = client.walletKit().finalizePsbt(FinalizePsbtRequest.newBuilder()
                .setFundedPsbt(funded).build()).getSignedPsbt();
        for (ByteString id : List.of(FIRST, LAST)) {
            client.lightning().fundingStateStep(FundingTransitionMsg.newBuilder().setPsbtVerify(
                    FundingPsbtVerify.newBuilder().setPendingChanId(id).setFundedPsbt(funded)).build());
        }
        for (ByteString id : List.of(FIRST, LAST)) {
            client.lightning().fundingStateStep(FundingTransitionMsg.newBuilder().setPsbtFinalize(
                    FundingPsbtFinalize.newBuilder().setPendingChanId(id).setSignedPsbt(signed)).build());
        }
        assertThat(first.next().getChanPending().getTxid()).isEqualTo(last.next().getChanPending().getTxid());
    }
}
