package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.util.HexFormat;
import java.util.Optional;
import lnhub.ops.TestAccess;
import lnhub.ops.access.CallPermissions;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.access.ServerAccess;
import lnhub.ops.lnrpc.CheckMacPermRequest;
import lnhub.ops.lnrpc.GetInfoRequest;
import lnhub.ops.lnrpc.GetStateRequest;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.ListPermissionsRequest;
import lnhub.ops.lnrpc.MacaroonPermission;
import lnhub.ops.lnrpc.StateGrpc;
import lnhub.ops.lnrpc.StopRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Who is let in over gRPC, with which macaroon. */
class AccessTest extends ApiFixture {
    private Optional<ManagedChannel> visitor = Optional.empty();

    @AfterEach
    void leave() {
        visitor.ifPresent(ManagedChannel::shutdownNow);
    }

    private ManagedChannel with(Optional<String> macaroon) throws Exception {
        visitor.ifPresent(ManagedChannel::shutdownNow);
        visitor = Optional.of(TestAccess.channel(server.address(),
                new ClientAccess(folder.resolve("tls.cert"), macaroon)));
        return visitor.get();
    }

    private LightningGrpc.LightningBlockingStub as(String role) throws Exception {
        return LightningGrpc.newBlockingStub(with(ClientAccess.of(folder.resolve("tls.cert"),
                folder.resolve("data/chain/bitcoin/regtest/" + role + ".macaroon")).macaroon()));
    }

    @Test
    void everyCallThatIsServedHasPermissions() {
        assertThat(UnknownMethods.SERVICES).flatExtracting(service -> service.getMethods().stream()
                .map(MethodDescriptor::getFullMethodName).toList())
                .allSatisfy(method -> assertThat(CallPermissions.of(method)).as(method).isPresent());
    }

    @Test
    void withoutAMacaroonOnlyTheStateIsTold() throws Exception {
        ManagedChannel nobody = with(Optional.empty());
        StateGrpc.newBlockingStub(nobody).getState(GetStateRequest.getDefaultInstance());
        assertStatus(() -> LightningGrpc.newBlockingStub(nobody).getInfo(GetInfoRequest.getDefaultInstance()),
                Status.Code.UNAUTHENTICATED, "expected 1 macaroon, got 0");
        ManagedChannel nonsense = with(Optional.of("xyz"));
        assertStatus(() -> LightningGrpc.newBlockingStub(nonsense).getInfo(GetInfoRequest.getDefaultInstance()),
                Status.Code.UNAUTHENTICATED, "hexadecimal");
    }

    /** Whatever is asked: who may not ask is told nothing else. */
    @Test
    void noCallIsAnsweredToTheWrongMacaroon() throws Exception {
        String signer = ClientAccess.of(folder.resolve("tls.cert"),
                folder.resolve("data/chain/bitcoin/regtest/signer.macaroon")).macaroon().orElseThrow();
        String forged = signer.substring(0, signer.length() - 2) + (signer.endsWith("00") ? "01" : "00");
        assertEnd(with(Optional.of(forged)), Status.Code.UNAUTHENTICATED);
        assertEnd(with(Optional.of(signer)), Status.Code.PERMISSION_DENIED);
    }

    private static void assertEnd(ManagedChannel client, Status.Code code) {
        UnknownMethods.SERVICES.stream().flatMap(service -> service.getMethods().stream())
                .filter(call -> CallPermissions.of(call.getFullMethodName()).orElseThrow().stream()
                        .anyMatch(needed -> !needed.entity().equals("signer")))
                .forEach(call -> assertStatus(() -> ask(client, call), code, ""));
    }

    @SuppressWarnings("unchecked")
    private static void ask(ManagedChannel client, MethodDescriptor<?, ?> method) {
        var call = (MethodDescriptor<Message, Message>) method;
        ClientCalls.blockingServerStreamingCall(client, call.toBuilder().setType(MethodType.SERVER_STREAMING).build(),
                CallOptions.DEFAULT, ((PrototypeMarshaller<Message>) call.getRequestMarshaller()).getMessagePrototype())
                .hasNext();
    }

    @Test
    void aPortThatIsTakenKeepsNobodyFromRunning() throws Exception {
        try (ServerAccess access = TestAccess.open(folder, "seed", new TestAccess.Ids());
                ApiServer second = ApiServer.start(TestAccess.ANY_PORT, server.restAddress(),
                        new Services(node, access, TestAccess.PROCESS).all(), access)) {
            assertThat(second.restAddress().getPort()).isNotIn(0, server.restAddress().getPort());
        }
    }

    /** On the same port as everybody else. */
    @Test
    void programsHereComeWithoutTlsWhereThatIsAllowed() throws Exception {
        assertStatus(() -> plaintext(server).getInfo(GetInfoRequest.getDefaultInstance()),
                Status.Code.UNAVAILABLE, "");
        try (ServerAccess access = TestAccess.open(folder, "seed", new TestAccess.Ids()).plaintextHere(true);
                ApiServer open = ApiServer.start(TestAccess.ANY_PORT, TestAccess.ANY_PORT,
                        new Services(node, access, TestAccess.PROCESS).all(), access)) {
            assertThat(plaintext(open).getInfo(GetInfoRequest.getDefaultInstance()).getIdentityPubkey()).isNotEmpty();
            visitor.ifPresent(ManagedChannel::shutdownNow);
            visitor = Optional.of(TestAccess.channel(open.address(),
                    new ClientAccess(folder.resolve("tls.cert"), Optional.empty())));
            assertStatus(() -> LightningGrpc.newBlockingStub(visitor.get()).getInfo(
                    GetInfoRequest.getDefaultInstance()), Status.Code.UNAUTHENTICATED, "expected 1 macaroon, got 0");
        }
    }

    private LightningGrpc.LightningBlockingStub plaintext(ApiServer to) {
        visitor.ifPresent(ManagedChannel::shutdownNow);
        visitor = Optional.of(NettyChannelBuilder.forAddress(to.address()).usePlaintext().build());
        return LightningGrpc.newBlockingStub(visitor.get());
    }

    @Test
    void whoMayReadMayNotStopTheNode() throws Exception {
        as("admin").getInfo(GetInfoRequest.getDefaultInstance());
        var reader = as("readonly");
        reader.getInfo(GetInfoRequest.getDefaultInstance());
        assertThat(reader.listPermissions(ListPermissionsRequest.getDefaultInstance()).getMethodPermissionsMap())
                .containsKey("/routerrpc.Router/SendPaymentV2").doesNotContainKey("/lnrpc.State/GetState");
        assertStatus(() -> reader.stopDaemon(StopRequest.getDefaultInstance()), Status.Code.PERMISSION_DENIED,
                "permission denied");
        var seller = as("invoice");
        assertStatus(() -> seller.getInfo(GetInfoRequest.getDefaultInstance()), Status.Code.PERMISSION_DENIED,
                "permission denied");
    }

    @Test
    void othersMayAskWhatAMacaroonAllows() throws Exception {
        var admin = as("admin");
        ByteString reader = ByteString.copyFrom(HexFormat.of().parseHex(ClientAccess.of(folder.resolve("tls.cert"),
                folder.resolve("data/chain/bitcoin/regtest/readonly.macaroon")).macaroon().orElseThrow()));
        var question = CheckMacPermRequest.newBuilder().setMacaroon(reader);
        assertThat(admin.checkMacaroonPermissions(question.clone().setCheckDefaultPermsFromFullMethod(true)
                .setFullMethod("/lnrpc.Lightning/GetInfo").build()).getValid()).isTrue();
        assertStatus(() -> admin.checkMacaroonPermissions(question.clone().addPermissions(
                MacaroonPermission.newBuilder().setEntity("info").setAction("write")).build()),
                Status.Code.INVALID_ARGUMENT, "permission denied");
    }
}
