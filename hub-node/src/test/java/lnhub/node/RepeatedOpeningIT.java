package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.BatchOpenChannel;
import lnhub.ops.lnrpc.BatchOpenChannelRequest;
import lnhub.ops.lnrpc.OpenChannelRequest;
import lnhub.ops.lnrpc.PendingChannelsRequest;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.OpenChannel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A peer takes its time until the client has stopped waiting. The operator finds nothing among the pending channels and
 * asks again, and the peer agrees to all that it was offered.
 */
@Tag("proof")
@Isolated("it reads the log, which all tests share")
@Timeout(900)
class RepeatedOpeningIT {
    private static final long PUSH_SAT = 300_000;

    @Test
    void whoHasLeftTheStreamAndFindsNoChannelPushesOnce(@TempDir Path folder) throws Exception {
        pushesOnce(folder, (client, request) -> client.lightning().openChannel(request).next());
    }

    @Test
    void whoHasGivenUpTheCallAndFindsNoChannelPushesOnce(@TempDir Path folder) throws Exception {
        pushesOnce(folder, (client, request) -> client.lightning().openChannelSync(request));
    }

    /** A batch does not know a channel before its peer has accepted it. */
    @Test
    void whoHasGivenUpABatchAndFindsNoChannelPushesOnce(@TempDir Path folder) throws Exception {
        try (TestNetwork network = new TestNetwork(folder); TestPeer peer = new TestPeer(1, network::height)) {
            HubNode hub = network.start("hub");
            network.fund(hub, 2);
            network.awaitConnected(hub, peer.connect(hub).nodeId());
            ByteString key = ByteString.copyFrom(peer.nodeId().toArray());
            BatchOpenChannelRequest batch = BatchOpenChannelRequest.newBuilder().addChannels(BatchOpenChannel
                    .newBuilder().setNodePubkey(key).setLocalFundingAmount(1_000_000).setPushSat(PUSH_SAT)).build();
            try (NodeClient client = NodeClient.of(hub.grpcAddress(), hub.dataFolder());
                    Context.CancellableContext waiting = Context.current().withCancellation()) {
                peer.stalls = true;
                CompletableFuture.runAsync(waiting.wrap(() -> {
                    client.lightning().batchOpenChannel(batch);
                }), Thread.ofVirtual()::start);
                OpenChannel first = peer.expect(OpenChannel.class);
                GivenUp.by(waiting);
                assertThat(pushedSat(client)).isZero();

                peer.stalls = false;
                peer.accept(first);
                client.lightning().openChannelSync(OpenChannelRequest.newBuilder().setNodePubkey(key)
                        .setLocalFundingAmount(1_000_000).setPushSat(PUSH_SAT).build());

                assertThat(pushedSat(client)).isEqualTo(PUSH_SAT);
            }
        }
    }

    private static void pushesOnce(Path folder, BiConsumer<NodeClient, OpenChannelRequest> open) throws Exception {
        try (TestNetwork network = new TestNetwork(folder); TestPeer peer = new TestPeer(1, network::height)) {
            HubNode hub = network.start("hub");
            network.fund(hub, 2);
            network.awaitConnected(hub, peer.connect(hub).nodeId());
            OpenChannelRequest request = OpenChannelRequest.newBuilder().setLocalFundingAmount(1_000_000)
                    .setNodePubkey(ByteString.copyFrom(peer.nodeId().toArray())).setPushSat(PUSH_SAT).build();
            try (NodeClient client = NodeClient.of(hub.grpcAddress(), hub.dataFolder());
                    Context.CancellableContext waiting = Context.current().withCancellation()) {
                peer.stalls = true;
                CompletableFuture.runAsync(waiting.wrap(() -> open.accept(client, request)), Thread.ofVirtual()::start);
                OpenChannel first = peer.expect(OpenChannel.class);
                waiting.cancel(null);
                assertThat(pushedSat(client)).isZero();
                assertThat(peer.expect(ErrorMessage.class).channelId()).isEqualTo(first.temporaryChannelId());

                peer.accept(first);
                peer.stalls = false;
                open.accept(client, request);

                assertThat(pushedSat(client)).isEqualTo(PUSH_SAT);
            }
        }
    }

    private static long pushedSat(NodeClient client) {
        return client.lightning().pendingChannels(PendingChannelsRequest.getDefaultInstance())
                .getPendingOpenChannelsList().stream().mapToLong(each -> each.getChannel().getRemoteBalance()).sum();
    }
}
