package lnhub.ops.service.node;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.lnrpc.GetStateResponse;
import lnhub.ops.lnrpc.StateGrpc;
import lnhub.ops.lnrpc.SubscribeStateRequest;
import lnhub.ops.lnrpc.SubscribeStateResponse;
import lnhub.ops.lnrpc.WalletState;

/** lnd's State service. The API listens only once the node works, so there is one state. */
public final class StateService implements RpcService {
    @Override
    public void register(Rpcs rpcs) {
        rpcs.immediate(StateGrpc.getGetStateMethod(),
                _ -> GetStateResponse.newBuilder().setState(WalletState.SERVER_ACTIVE).build());
        rpcs.streaming(StateGrpc.getSubscribeStateMethod(), StateService::subscribeState);
    }

    /** Stays open, as in lnd: its end tells the client that the node has gone. */
    private static void subscribeState(SubscribeStateRequest request, StreamObserver<SubscribeStateResponse> caller) {
        ((ServerCallStreamObserver<SubscribeStateResponse>) caller).setOnCancelHandler(() -> { });
        caller.onNext(SubscribeStateResponse.newBuilder().setState(WalletState.SERVER_ACTIVE).build());
    }
}
