package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.Empty;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.util.HexFormat;
import java.util.Optional;
import lnhub.ops.TestAccess;
import lnhub.ops.access.CallPermissions;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.lnrpc.CheckMacPermRequest;
import lnhub.ops.lnrpc.GetInfoRequest;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.ListPermissionsRequest;
import lnhub.ops.lnrpc.MacaroonPermission;
import lnhub.ops.lnrpc.StopRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who is let in over gRPC, with which macaroon. */
class AccessTest extends TransportFixture {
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
        assertThat(allMethods().map(MethodDescriptor::getFullMethodName))
                .allSatisfy(method -> assertThat(CallPermissions.of(method)).as(method).isPresent());
    }

    /** Parsing would let anybody fill the heap with unknown fields. */
    @ParameterizedTest
    @ValueSource(strings = {"lnrpc.State/GetState", "lnrpc.State/SubscribeState"})
    void theStateIsAnsweredWithoutAMacaroonAndWithoutReadingTheRequest(String rpc) throws Exception {
        call(with(Optional.empty()), method(rpc), BytesValue.of(ByteString.copyFromUtf8("an unknown field")));
        assertThat(received).containsExactly(Received.of(rpc, ""));
    }

    @Test
    void otherCallsNeedAMacaroon() throws Exception {
        ManagedChannel nobody = with(Optional.empty());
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
        assertThat(received).isEmpty();
    }

    private static void assertEnd(ManagedChannel client, Status.Code code) {
        allMethods().filter(rpc -> CallPermissions.of(rpc.getFullMethodName()).orElseThrow().stream()
                        .anyMatch(needed -> !needed.entity().equals("signer")))
                .forEach(rpc -> assertStatus(() -> call(client, rpc, Empty.getDefaultInstance()), code, ""));
    }

    @Test
    void aPortThatIsTakenKeepsNobodyFromRunning() throws Exception {
        try (ApiServer second = ApiServer.start(TestAccess.ANY_PORT, server.restAddress(), services, access)) {
            assertThat(second.restAddress().getPort()).isNotIn(0, server.restAddress().getPort());
        }
    }

    /** On the same port as everybody else. */
    @Test
    void programsHereComeWithoutTlsWhereThatIsAllowed() throws Exception {
        assertStatus(() -> plaintext(server).getInfo(GetInfoRequest.getDefaultInstance()),
                Status.Code.UNAVAILABLE, "");
        try (ApiServer open = ApiServer.start(TestAccess.ANY_PORT, TestAccess.ANY_PORT, services,
                access.plaintextHere(true))) {
            plaintext(open).getInfo(GetInfoRequest.getDefaultInstance());
            assertThat(received).hasSize(1);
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
