package lnhub.ops.api;

import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.api.NodeApi;
import lnhub.ops.peersrpc.NodeAnnouncementUpdateRequest;
import lnhub.ops.peersrpc.NodeAnnouncementUpdateResponse;
import lnhub.ops.peersrpc.PeersGrpc;

/** Changes what the node tells others of itself. */
final class PeersService extends PeersGrpc.PeersImplBase {
    private final NodeApi node;

    PeersService(NodeApi node) {
        this.node = node;
    }

    @Override
    public void updateNodeAnnouncement(NodeAnnouncementUpdateRequest request,
            StreamObserver<NodeAnnouncementUpdateResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request, "feature_updates");
            PortraitChange change = new PortraitChange(node.portrait().now(), request);
            node.portrait().change(change.portrait());
            return CompletableFuture.completedStage(change);
        }, change -> NodeAnnouncementUpdateResponse.newBuilder().addAllOps(change.ops()).build());
    }
}
