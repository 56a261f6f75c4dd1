package lnhub.ops.service.node;

import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.StreamSupport;
import lnhub.actors.api.Refused;
import lnhub.actors.services.Refusals;
import lnhub.ops.access.AccessCheck;
import lnhub.ops.access.Bakery;
import lnhub.ops.access.CallPermissions;
import lnhub.ops.access.Grant;
import lnhub.ops.access.Macaroon;
import lnhub.ops.access.MacaroonFiles;
import lnhub.ops.access.Permission;
import lnhub.ops.access.ServerAccess;
import lnhub.ops.api.RevokedCalls;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.api.UnknownMethods;
import lnhub.ops.api.Upgrades;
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
import lnhub.ops.lnrpc.MacaroonPermission;
import lnhub.ops.lnrpc.MacaroonPermissionList;

/** Bakes, checks and revokes macaroons. */
public final class MacaroonService implements RpcService {
    private final Bakery bakery;
    private final MacaroonFiles files;
    private final Upgrades upgrades;

    public MacaroonService(ServerAccess access, Upgrades upgrades) {
        this.bakery = access.bakery();
        this.files = access.macaroons();
        this.upgrades = upgrades;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(LightningGrpc.getBakeMacaroonMethod(), this::bakeMacaroon);
        rpcs.unary(LightningGrpc.getListMacaroonIDsMethod(), this::listMacaroonIDs);
        rpcs.unary(LightningGrpc.getDeleteMacaroonIDMethod(), this::deleteMacaroonID);
        rpcs.immediate(LightningGrpc.getListPermissionsMethod(), MacaroonService::listPermissions);
        rpcs.immediate(LightningGrpc.getCheckMacaroonPermissionsMethod(), this::checkMacaroonPermissions);
        rpcs.unary(HubGrpc.getRotateMacaroonsMethod(), this::rotateMacaroons);
    }

    /** The database is asked: that takes a thread which may wait. */
    private static <T> CompletionStage<T> waiting(Callable<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread.ofVirtual().name("macaroons").start(() -> {
            try {
                result.complete(work.call());
            } catch (Exception e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    private CompletionStage<BakeMacaroonResponse> bakeMacaroon(BakeMacaroonRequest request) {
        if (request.getPermissionsCount() == 0) {
            throw Refusals.invalid("permission list cannot be empty. specify at least one action/entity pair. "
                    + supported());
        }
        List<Permission> permissions = request.getPermissionsList().stream().map(MacaroonService::permission)
                .toList();
        if (!request.getAllowExternalPermissions()) {
            permissions.forEach(MacaroonService::requireKnown);
        }
        Grant caller = AccessCheck.GRANT.get();
        return waiting(() -> {
            Macaroon baked = bakery.bake(request.getRootKeyId(), permissions);
            // After the baking: a rotation since the caller was checked would give it a macaroon of the new key.
            if (caller.isRevoked()) {
                throw RevokedCalls.REVOKED.asRuntimeException();
            }
            return BakeMacaroonResponse.newBuilder().setMacaroon(HexFormat.of().formatHex(baked.encode())).build();
        });
    }

    private CompletionStage<RotateMacaroonsResponse> rotateMacaroons(RotateMacaroonsRequest request) {
        if (!upgrades.allowsMacaroonRotation()) {
            throw new Refused(Refused.Code.FAILED_PRECONDITION, "nothing was revoked, since a process of the previous"
                    + " release would still take the old macaroons: upgrade all, and run \"hub cluster"
                    + " commit-version\" first");
        }
        return waiting(() -> {
            if (!files.rotate()) {
                throw new Refused(Refused.Code.DEADLINE_EXCEEDED, "the old macaroons are revoked, but this process"
                        + " cannot write the new files: its log says why, and it keeps trying");
            }
            var response = RotateMacaroonsResponse.newBuilder();
            StreamSupport.stream(bakery.keys().list().spliterator(), false).filter(id -> id != 0)
                    .forEach(response::addOtherRootKeyIds);
            return response.build();
        });
    }

    private static String supported() {
        return "supported actions are " + Permission.ACTIONS + ", supported entities are " + Permission.ENTITIES;
    }

    private static void requireKnown(Permission permission) {
        String action = permission.action();
        if (!Permission.ENTITIES.contains(permission.entity())) {
            throw Refusals.invalid("invalid permission entity. " + supported());
        }
        if (permission.entity().equals(Permission.CALL)) {
            if (!action.startsWith("/") || CallPermissions.of(action.substring(1)).isEmpty()) {
                throw Refusals.invalid("invalid permission action, must be an existing URI in the format"
                        + " /package.Service/MethodName");
            }
        } else if (!Permission.ACTIONS.contains(action)) {
            throw Refusals.invalid("invalid permission action. " + supported());
        }
    }

    private CompletionStage<ListMacaroonIDsResponse> listMacaroonIDs(ListMacaroonIDsRequest request) {
        return waiting(() -> ListMacaroonIDsResponse.newBuilder().addAllRootKeyIds(bakery.keys().list()).build());
    }

    private CompletionStage<DeleteMacaroonIDResponse> deleteMacaroonID(DeleteMacaroonIDRequest request) {
        long id = request.getRootKeyId();
        if (id == 0) {
            throw Refusals.invalid("the specified ID cannot be deleted");
        }
        return waiting(() -> DeleteMacaroonIDResponse.newBuilder().setDeleted(bakery.keys().delete(id)).build());
    }

    /** Of all calls that there are here. */
    private static ListPermissionsResponse listPermissions(ListPermissionsRequest request) {
        var response = ListPermissionsResponse.newBuilder();
        for (ServiceDescriptor service : UnknownMethods.SERVICES) {
            service.getMethods().forEach(method -> CallPermissions.of(method.getFullMethodName())
                    .filter(needed -> !needed.isEmpty()).ifPresent(needed ->
                            response.putMethodPermissions("/" + method.getFullMethodName(), list(needed))));
        }
        return response.build();
    }

    private static MacaroonPermissionList list(Set<Permission> permissions) {
        return MacaroonPermissionList.newBuilder().addAllPermissions(permissions.stream().map(permission ->
                MacaroonPermission.newBuilder().setEntity(permission.entity()).setAction(permission.action()).build())
                .toList()).build();
    }

    private static Permission permission(MacaroonPermission message) {
        return new Permission(message.getEntity(), message.getAction());
    }

    /** As if the macaroon had come with a call of this client. */
    private CheckMacPermResponse checkMacaroonPermissions(CheckMacPermRequest request) {
        Collection<Permission> needed = request.getPermissionsList().stream().map(MacaroonService::permission)
                .toList();
        if (request.getCheckDefaultPermsFromFullMethod()) {
            if (!needed.isEmpty() || request.getFullMethod().isEmpty()) {
                throw Refusals.invalid("check_default_perms_from_full_method needs fullMethod and no permissions");
            }
            needed = CallPermissions.of(request.getFullMethod().substring(1)).orElseThrow(() ->
                    Refusals.invalid("no permissions found for full method " + request.getFullMethod()));
        }
        try {
            bakery.check(request.getMacaroon().toByteArray(), needed, request.getFullMethod(),
                    AccessCheck.CLIENT.get());
        } catch (StatusRuntimeException refused) {
            throw Status.INVALID_ARGUMENT.withDescription(refused.getStatus().getDescription()).asRuntimeException();
        }
        return CheckMacPermResponse.newBuilder().setValid(true).build();
    }
}
