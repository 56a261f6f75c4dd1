package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.ops.FakeUpgrades;
import lnhub.ops.TestAccess;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.access.ServerAccess;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.service.node.MacaroonService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * The API server on loopback with no node behind it, and a gRPC client that may do everything. An RPC that the test
 * does not stub records its request and answers with an empty message.
 */
public abstract class TransportFixture {
    /** For all calls of a test together. */
    private static final long DEADLINE_SECONDS = 100;

    /** What has reached the RPCs that the test does not stub. */
    protected final BlockingQueue<Received> received = new LinkedBlockingQueue<>();
    @TempDir
    protected Path folder;
    protected ApiServer server;
    ServerAccess access;
    List<ServerServiceDefinition> services;
    ManagedChannel channel;
    LightningGrpc.LightningBlockingStub lightning;

    /** @param rpc its full name */
    public record Received(String rpc, Message request) {
        /** @param request in protobuf's text format */
        public static Received of(String rpc, String request) throws IOException {
            var marshaller = (PrototypeMarshaller<?>) method(rpc).getRequestMarshaller();
            Message.Builder builder = ((Message) marshaller.getMessagePrototype()).newBuilderForType();
            TextFormat.merge(request, builder);
            return new Received(rpc, builder.build());
        }
    }

    /** Registers the RPCs whose answers matter to the test. */
    protected void stub(Rpcs rpcs) {
    }

    @BeforeEach
    protected final void startServer() throws IOException {
        access = TestAccess.open(folder, "seed", new TestAccess.Ids());
        Rpcs rpcs = macaroonRpcs(access);
        stub(rpcs);
        services = withAllOthers(rpcs, received::add);
        server = ApiServer.start(TestAccess.ANY_PORT, TestAccess.ANY_PORT, services, access);
        channel = TestAccess.channel(server.address(), ClientAccess.of(folder));
        lightning = LightningGrpc.newBlockingStub(channel).withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS);
    }

    @AfterEach
    protected final void stopServer() throws InterruptedException {
        channel.shutdownNow().awaitTermination(5, TimeUnit.SECONDS);
        server.close();
        access.close();
    }

    /** The real ones, since they need no node. */
    static Rpcs macaroonRpcs(ServerAccess access) {
        return Rpcs.of(new MacaroonService(access, new FakeUpgrades(Integer.MAX_VALUE)));
    }

    static List<ServerServiceDefinition> withAllOthers(Rpcs rpcs, Consumer<Received> received) {
        Set<String> stubbed = rpcs.services().stream().flatMap(service -> service.getMethods().stream())
                .map(method -> method.getMethodDescriptor().getFullMethodName()).collect(Collectors.toSet());
        allMethods().filter(rpc -> !stubbed.contains(rpc.getFullMethodName()))
                .forEach(rpc -> answerEmpty(rpcs, rpc, received));
        return rpcs.services();
    }

    /** A stream stays open until its client leaves. */
    private static <Q, A> void answerEmpty(Rpcs rpcs, MethodDescriptor<Q, A> rpc, Consumer<Received> received) {
        Consumer<Q> record = request -> received.accept(new Received(rpc.getFullMethodName(), (Message) request));
        if (!rpc.getType().clientSendsOneMessage()) {
            rpcs.bidirectional(rpc, _ -> reading(record));
            return;
        }
        rpcs.streaming(rpc, (request, caller) -> {
            ((ServerCallStreamObserver<A>) caller).setOnCancelHandler(() -> { });
            record.accept(request);
            caller.onNext(rpc.parseResponse(InputStream.nullInputStream()));
            if (rpc.getType().serverSendsOneMessage()) {
                caller.onCompleted();
            }
        });
    }

    protected static <Q> StreamObserver<Q> reading(Consumer<Q> messages) {
        return new StreamObserver<>() {
            @Override
            public void onNext(Q message) {
                messages.accept(message);
            }

            @Override
            public void onError(Throwable cause) {
            }

            @Override
            public void onCompleted() {
            }
        };
    }

    static Stream<MethodDescriptor<?, ?>> allMethods() {
        return UnknownMethods.SERVICES.stream().flatMap(service -> service.getMethods().stream());
    }

    static MethodDescriptor<?, ?> method(String fullName) {
        return allMethods().filter(rpc -> rpc.getFullMethodName().equals(fullName)).findFirst().orElseThrow();
    }

    /** Sends one request to an RPC of any type, and waits for the first response. */
    static <Q, A> void call(ManagedChannel client, MethodDescriptor<Q, A> rpc, Message request) {
        ClientCalls.blockingServerStreamingCall(client,
                rpc.toBuilder().setType(MethodDescriptor.MethodType.SERVER_STREAMING).build(),
                CallOptions.DEFAULT.withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS),
                rpc.parseRequest(request.toByteString().newInput())).next();
    }

    static void assertStatus(Runnable call, Status.Code code, String text) {
        assertThatThrownBy(call::run).isInstanceOfSatisfying(StatusRuntimeException.class, e -> {
            assertThat(e.getStatus().getCode()).isEqualTo(code);
            assertThat(e.getStatus().getDescription()).contains(text);
        });
    }
}
