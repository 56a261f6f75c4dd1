package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import lnhub.node.command.Hub;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.BakeMacaroonRequest;
import lnhub.ops.lnrpc.DeleteMacaroonIDRequest;
import lnhub.ops.lnrpc.GetInfoRequest;
import lnhub.ops.lnrpc.MacaroonPermission;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two processes of one node and a real PostgreSQL: the certificate and the macaroons of either open both. */
@Tag("cluster")
@Tag("proof")
@Timeout(600)
class SharedAccessIT {
    private static final List<String> SMALL = NodeProcess.SMALL;
    private static final long ROOT_KEY = 7;

    @TempDir
    private Path folder;

    @Test
    void whatOneProcessGivesAndTakesHoldsForAll() throws Exception {
        try (TestNetwork network = new TestNetwork(folder); LocalCluster cluster = LocalCluster.start(Hub.class, 2,
                folder, new LocalCluster.Settings(network.chainSettings(), LocalCluster.Settings.PATIENT, SMALL),
                Optional.empty())) {
            NodeFile first = cluster.running().getFirst();
            NodeFile second = cluster.running().getLast();
            try (NodeClient here = first.client(); NodeClient there = NodeClient.of(second.grpc(), first.folder())) {
                String little = there.lightning().bakeMacaroon(BakeMacaroonRequest.newBuilder().setRootKeyId(ROOT_KEY)
                        .addPermissions(MacaroonPermission.newBuilder().setEntity("info").setAction("read")).build())
                        .getMacaroon();
                try (NodeClient reader = new NodeClient(first.grpc(),
                        new ClientAccess(second.folder().resolve("tls.cert"), Optional.of(little)))) {
                    Await.until("the other process to know the root key", () -> asked(reader) == Status.Code.OK);
                    assertThat(there.lightning().deleteMacaroonID(DeleteMacaroonIDRequest.newBuilder()
                            .setRootKeyId(ROOT_KEY).build()).getDeleted()).isTrue();
                    Await.until("it to hear of the end", () -> asked(reader) == Status.Code.UNAUTHENTICATED);
                }
                assertThat(here.lightning().getInfo(GetInfoRequest.getDefaultInstance()).getIdentityPubkey())
                        .isEqualTo(second.nodeId().toHex());
            }
        }
    }

    private static Status.Code asked(NodeClient client) {
        try {
            client.lightning().getInfo(GetInfoRequest.getDefaultInstance());
            return Status.Code.OK;
        } catch (StatusRuntimeException refused) {
            return refused.getStatus().getCode();
        }
    }
}
