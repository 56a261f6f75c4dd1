package lnhub.ops.service.channels;

import io.grpc.stub.StreamObserver;
import java.util.function.Function;
import lnhub.actors.rpc.NodeQueries;
import lnhub.actors.rpc.PendingChannelQueries;
import lnhub.ops.api.Answers;
import lnhub.ops.api.Feerates;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.hubrpc.HubGrpc;
import lnhub.ops.hubrpc.PendingClaimsRequest;
import lnhub.ops.hubrpc.PendingClaimsResponse;
import lnhub.ops.walletrpc.PendingSweepsRequest;
import lnhub.ops.walletrpc.PendingSweepsResponse;
import lnhub.ops.walletrpc.WalletKitGrpc;

/** What closed channels have still to claim on chain. */
public final class SweepService implements RpcService {
    private final NodeQueries node;
    private final PendingChannelQueries pendingChannels;
    private final Feerates feerates;

    public SweepService(NodeQueries node, PendingChannelQueries pendingChannels, Feerates feerates) {
        this.node = node;
        this.pendingChannels = pendingChannels;
        this.feerates = feerates;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(WalletKitGrpc.getPendingSweepsMethod(), this::pendingSweeps);
        rpcs.streaming(HubGrpc.getPendingClaimsMethod(), this::pendingClaims);
    }

    private void pendingSweeps(PendingSweepsRequest request, StreamObserver<PendingSweepsResponse> caller) {
        Answers.one(caller, pendingChannels::pending, SweepMessages::pendingSweeps);
    }

    private void pendingClaims(PendingClaimsRequest request, StreamObserver<PendingClaimsResponse> caller) {
        Answers.one(caller, () -> node.info().thenCombine(pendingChannels.pending(),
                (info, pending) -> SweepMessages.claims(pending, info.blockHeight(),
                        feerates.minimum())), Function.identity());
    }
}
