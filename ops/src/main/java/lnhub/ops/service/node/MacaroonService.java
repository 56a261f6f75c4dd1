package lnhub.ops.service.node;

import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import lnhub.ops.api.Answers;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.hubrpc.HubGrpc;
import lnhub.ops.hubrpc.RotateMacaroonsRequest;
import lnhub.ops.hubrpc.RotateMacaroonsResponse;
import lnhub.ops.lnrpc.BakeMacaroonRequest;
import lnhub.ops.lnrpc.BakeMacaroonResponse;
import lnhub.ops.lnrpc.CheckMacPermRequest;
import lnhub.ops.lnrpc.CheckMacPermResponse;
import lnhub.ops.lnrpc.DeleteMacaroonIDRequest;
import lnhub.ops.lnrpc.DeleteMacaroonIDResponse;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.ListMacaroonIDsRequest;
import lnhub.ops.lnrpc.ListMacaroonIDsResponse;
import lnhub.ops.lnrpc.ListPermissionsRequest;
import lnhub.ops.lnrpc.ListPermissionsResponse;

/** Bakes, checks and revokes macaroons. */
public final class MacaroonService implements RpcService {
    private final MacaroonCalls macaroons;

    public MacaroonService(MacaroonCalls macaroons) {
        this.macaroons = macaroons;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(LightningGrpc.getBakeMacaroonMethod(), this::bakeMacaroon);
        rpcs.streaming(LightningGrpc.getListMacaroonIDsMethod(), this::listMacaroonIDs);
        rpcs.streaming(LightningGrpc.getDeleteMacaroonIDMethod(), this::deleteMacaroonID);
        rpcs.streaming(LightningGrpc.getListPermissionsMethod(), this::listPermissions);
        rpcs.streaming(LightningGrpc.getCheckMacaroonPermissionsMethod(), this::checkMacaroonPermissions);
        rpcs.streaming(HubGrpc.getRotateMacaroonsMethod(), this::rotateMacaroons);
    }

    private void bakeMacaroon(BakeMacaroonRequest request, StreamObserver<BakeMacaroonResponse> caller) {
        Answers.one(caller, () -> macaroons.bake(request), baked -> baked);
    }

    private void listMacaroonIDs(ListMacaroonIDsRequest request, StreamObserver<ListMacaroonIDsResponse> caller) {
        Answers.one(caller, macaroons::ids, ids -> ids);
    }

    private void deleteMacaroonID(DeleteMacaroonIDRequest request, StreamObserver<DeleteMacaroonIDResponse> caller) {
        Answers.one(caller, () -> macaroons.delete(request.getRootKeyId()), deleted -> deleted);
    }

    private void listPermissions(ListPermissionsRequest request, StreamObserver<ListPermissionsResponse> caller) {
        Answers.one(caller, () -> CompletableFuture.completedStage(MacaroonCalls.permissions()), all -> all);
    }

    private void checkMacaroonPermissions(CheckMacPermRequest request, StreamObserver<CheckMacPermResponse> caller) {
        Answers.one(caller, () -> CompletableFuture.completedStage(macaroons.check(request)), checked -> checked);
    }

    private void rotateMacaroons(RotateMacaroonsRequest request, StreamObserver<RotateMacaroonsResponse> caller) {
        Answers.one(caller, macaroons::rotate, Function.identity());
    }
}
