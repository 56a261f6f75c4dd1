package lnhub.ops.api;

import static lnhub.ops.api.TransportFixture.assertStatus;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.ops.TestAccess;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.access.KeyIds;
import lnhub.ops.access.ServerAccess;
import lnhub.ops.hubrpc.HubGrpc;
import lnhub.ops.hubrpc.RotateMacaroonsRequest;
import lnhub.ops.lnrpc.BakeMacaroonRequest;
import lnhub.ops.lnrpc.DeleteMacaroonIDRequest;
import lnhub.ops.lnrpc.GetInfoRequest;
import lnhub.ops.lnrpc.GetInfoResponse;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.MacaroonPermission;
import lnhub.ops.lnrpc.PeerEventSubscription;
import lnhub.ops.routerrpc.RouterGrpc;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Rotated and deleted root keys, in processes that share the table of their ids. */
@Tag("ci")
@Timeout(120)
class MacaroonRevocationTest {
    private static final BakeMacaroonRequest BAKE = BakeMacaroonRequest.newBuilder()
            .addPermissions(MacaroonPermission.newBuilder().setEntity("info").setAction("read"))
            .addPermissions(MacaroonPermission.newBuilder().setEntity("peers").setAction("read")).build();

    @TempDir
    private Path root;
    private final KeyIds table = new TestAccess.Ids();
    private final Deque<Runnable> ends = new ArrayDeque<>();

    private record HubProcess(Path folder, ApiServer server) {
        Optional<String> admin() throws IOException {
            return ClientAccess.of(folder).macaroon();
        }
    }

    @AfterEach
    void stop() {
        ends.forEach(Runnable::run);
    }

    private HubProcess start(String name, KeyIds ids) throws IOException {
        Path folder = Files.createDirectories(root.resolve(name));
        ServerAccess access = TestAccess.open(folder, "seed", ids);
        ends.push(access::close);
        Rpcs rpcs = TransportFixture.macaroonRpcs(access).immediate(LightningGrpc.getGetInfoMethod(),
                _ -> GetInfoResponse.newBuilder().setIdentityPubkey(name).build());
        ApiServer server = ApiServer.start(TestAccess.ANY_PORT, TestAccess.ANY_PORT,
                TransportFixture.withAllOthers(rpcs, _ -> { }), access);
        ends.push(server::close);
        return new HubProcess(folder, server);
    }

    private ManagedChannel client(HubProcess to, Optional<String> macaroon) throws IOException {
        ManagedChannel channel = TestAccess.channel(to.server().address(),
                new ClientAccess(to.folder().resolve("tls.cert"), macaroon));
        ends.push(channel::shutdownNow);
        return channel;
    }

    private List<Long> rotate(HubProcess at) throws IOException {
        return HubGrpc.newBlockingStub(client(at, at.admin()))
                .rotateMacaroons(RotateMacaroonsRequest.getDefaultInstance()).getOtherRootKeyIdsList();
    }

    private static String nodeId(ManagedChannel client) {
        return LightningGrpc.newBlockingStub(client).getInfo(GetInfoRequest.getDefaultInstance()).getIdentityPubkey();
    }

    private void assertRevoked(HubProcess at, Optional<String> macaroon) throws IOException {
        ManagedChannel client = client(at, macaroon);
        assertStatus(() -> nodeId(client), Status.Code.UNAUTHENTICATED, "signature mismatch");
    }

    /** Opens a call, and sends the request if there is one. The server has read its headers when this returns. */
    private static <Q, A> CompletableFuture<Status> open(ManagedChannel client, MethodDescriptor<Q, A> method,
            Optional<Q> request) {
        CompletableFuture<Status> ended = new CompletableFuture<>();
        ClientCall<Q, A> call = client.newCall(method, CallOptions.DEFAULT);
        nodeId(client);
        call.start(new ClientCall.Listener<>() {
            @Override
            public void onClose(Status status, Metadata trailers) {
                ended.complete(status);
            }
        }, new Metadata());
        call.request(Integer.MAX_VALUE);
        request.ifPresent(message -> {
            call.sendMessage(message);
            call.halfClose();
        });
        nodeId(client);
        return ended;
    }

    private static CompletableFuture<Status> subscribe(ManagedChannel client) {
        return open(client, LightningGrpc.getSubscribePeerEventsMethod(),
                Optional.of(PeerEventSubscription.getDefaultInstance()));
    }

    @Test
    void aRotationEndsTheOldMacaroonsAndTheirCallsInEveryProcess() throws Exception {
        HubProcess asked = start("asked", table);
        HubProcess other = start("other", table);
        Optional<String> leaked = asked.admin();
        ManagedChannel old = client(other, leaked);
        ManagedChannel tool = client(other, Optional.of(LightningGrpc.newBlockingStub(old)
                .bakeMacaroon(BAKE.toBuilder().setRootKeyId(7).build()).getMacaroon()));
        CompletableFuture<Status> ofTheTool = subscribe(tool);
        List<CompletableFuture<Status>> calls = List.of(subscribe(old),
                open(old, RouterGrpc.getHtlcInterceptorMethod(), Optional.empty()),
                open(old, LightningGrpc.getBakeMacaroonMethod(), Optional.empty()));

        assertThat(rotate(asked)).containsExactly(7L);

        assertRevoked(asked, leaked);
        assertThat(calls).allSatisfy(call -> assertThat(call.get().getCode()).isEqualTo(Status.Code.UNAUTHENTICATED));
        assertRevoked(other, leaked);
        assertThat(nodeId(client(other, asked.admin()))).isNotEmpty();
        assertThat(nodeId(client(asked, other.admin()))).isNotEmpty();
        assertThat(ofTheTool).isNotDone();

        LightningGrpc.newBlockingStub(client(other, other.admin()))
                .deleteMacaroonID(DeleteMacaroonIDRequest.newBuilder().setRootKeyId(7).build());
        assertThat(ofTheTool.get().getCode()).isEqualTo(Status.Code.UNAUTHENTICATED);
    }

    @Test
    void aProcessThatWasOffWritesNewFilesWithTheirOldModes() throws Exception {
        TestAccess.open(Files.createDirectory(root.resolve("off")), "seed", table).close();
        Path readonly = root.resolve("off/data/chain/bitcoin/regtest/readonly.macaroon");
        Files.setPosixFilePermissions(readonly, PosixFilePermissions.fromString("rw-r-----"));
        rotate(start("on", table));

        HubProcess back = start("off", table);

        assertThat(nodeId(client(back, ClientAccess.of(readonly, readonly).macaroon()))).isNotEmpty();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(readonly))).isEqualTo("rw-r-----");
    }

    @Test
    void aRestoredDatabaseUndoesNoRotation() throws Exception {
        HubProcess before = start("hub", table);
        Optional<String> leaked = before.admin();
        rotate(before);
        Optional<String> current = before.admin();

        HubProcess restored = start("hub", new TestAccess.Ids());

        assertRevoked(restored, leaked);
        assertThat(nodeId(client(restored, current))).isNotEmpty();
        rotate(restored);
        assertRevoked(restored, current);
    }
}
