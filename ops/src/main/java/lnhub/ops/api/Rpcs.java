package lnhub.ops.api;

import io.grpc.MethodDescriptor;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The method that answers each RPC. One of lnd's gRPC services spans many subjects, so the subjects register their
 * RPCs one by one, and this groups them into services again.
 *
 * <p>A method reports a caller's mistake as a refusal, which it throws or with which its stage fails.
 */
public final class Rpcs {
    private final Map<String, ServerServiceDefinition.Builder> services = new LinkedHashMap<>();

    public static Rpcs of(RpcService... subjects) {
        Rpcs rpcs = new Rpcs();
        for (RpcService subject : subjects) {
            subject.register(rpcs);
        }
        return rpcs;
    }

    /** One request, and one response later. */
    public <Q, A> Rpcs unary(MethodDescriptor<Q, A> rpc, Function<Q, CompletionStage<A>> method) {
        return streaming(rpc, (request, caller) -> {
            // Without this, writing to a call that its client has cancelled would throw.
            ((ServerCallStreamObserver<A>) caller).setOnCancelHandler(() -> { });
            CompletableFuture.completedStage(request).thenCompose(method).whenComplete((response, failure) -> {
                if (failure != null) {
                    caller.onError(Answers.status(failure));
                } else {
                    caller.onNext(response);
                    caller.onCompleted();
                }
            });
        });
    }

    /** One request, and one response at once. The method must not block. */
    public <Q, A> Rpcs immediate(MethodDescriptor<Q, A> rpc, Function<Q, A> method) {
        return unary(rpc, request -> CompletableFuture.completedStage(method.apply(request)));
    }

    /** One request. The method writes the responses and ends the call itself. */
    public <Q, A> Rpcs streaming(MethodDescriptor<Q, A> rpc, BiConsumer<Q, StreamObserver<A>> method) {
        return add(rpc, rpc.getType().serverSendsOneMessage() ? ServerCalls.asyncUnaryCall(method::accept)
                : ServerCalls.asyncServerStreamingCall(method::accept));
    }

    /** Both sides stream. The method returns where the client's messages go. */
    public <Q, A> Rpcs bidirectional(MethodDescriptor<Q, A> rpc,
            Function<StreamObserver<A>, StreamObserver<Q>> method) {
        return add(rpc, ServerCalls.asyncBidiStreamingCall(method::apply));
    }

    /** gRPC's builder refuses a second method for one RPC. */
    private <Q, A> Rpcs add(MethodDescriptor<Q, A> rpc, ServerCallHandler<Q, A> handler) {
        services.computeIfAbsent(rpc.getServiceName(), ServerServiceDefinition::builder)
                .addMethod(ServerMethodDefinition.create(rpc, handler));
        return this;
    }

    public List<ServerServiceDefinition> services() {
        return services.values().stream().map(ServerServiceDefinition.Builder::build).toList();
    }
}
