package lnhub.ops.api;

import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.io.InputStream;

/**
 * Refuses, with the cause, a request that cannot be parsed or is too large once it is unzipped. gRPC would take that
 * for a fault of the service: it logs a stack trace and tells the client only UNKNOWN.
 */
final class UnreadableRequests {
    /** Leaves the parsing to the listener, which can end the call. */
    private static final Marshaller<InputStream> UNPARSED = new Marshaller<>() {
        @Override
        public InputStream parse(InputStream request) {
            return request;
        }

        @Override
        public InputStream stream(InputStream request) {
            return request;
        }
    };

    private UnreadableRequests() {
    }

    static ServerServiceDefinition refusedIn(ServerServiceDefinition service) {
        ServerServiceDefinition.Builder refusing =
                ServerServiceDefinition.builder(service.getServiceDescriptor().getName());
        service.getMethods().forEach(method -> refusing.addMethod(refusedIn(method)));
        return refusing.build();
    }

    private static <Q, A> ServerMethodDefinition<InputStream, A> refusedIn(ServerMethodDefinition<Q, A> method) {
        MethodDescriptor<Q, A> usual = method.getMethodDescriptor();
        return ServerMethodDefinition.create(usual.toBuilder(UNPARSED, usual.getResponseMarshaller()).build(),
                (call, headers) -> {
                    RefusableCall<Q, A> refusable = new RefusableCall<>(call, usual);
                    return new RefusingListener<>(method.getServerCallHandler().startCall(refusable, headers),
                            refusable, bytes -> parse(usual, bytes));
                });
    }

    private static <Q> Q parse(MethodDescriptor<Q, ?> method, InputStream bytes) {
        try {
            return method.parseRequest(bytes);
        } catch (RuntimeException unreadable) {
            Status status = Status.fromThrowable(unreadable);
            throw (status.getCode() == Status.Code.RESOURCE_EXHAUSTED ? status : refusal(unreadable))
                    .asRuntimeException();
        }
    }

    private static Status refusal(Throwable why) {
        return why.getCause() != null ? refusal(why.getCause())
                : Status.INVALID_ARGUMENT.withDescription("the request cannot be read: " + why.getMessage());
    }
}
