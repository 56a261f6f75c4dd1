package lnhub.ops.api;

import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.ServerCall;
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
                    return new Parser<>(method.getServerCallHandler().startCall(refusable, headers), refusable);
                });
    }

    /** To its service a refused call looks like one that the client has cancelled. */
    private static final class Parser<Q> extends ServerCall.Listener<InputStream> {
        private final ServerCall.Listener<Q> service;
        private final RefusableCall<Q, ?> call;

        Parser(ServerCall.Listener<Q> service, RefusableCall<Q, ?> call) {
            this.service = service;
            this.call = call;
        }

        @Override
        public void onMessage(InputStream bytes) {
            if (call.isRefused()) {
                return;
            }
            Q request;
            try {
                request = call.getMethodDescriptor().parseRequest(bytes);
            } catch (RuntimeException unreadable) {
                Status status = Status.fromThrowable(unreadable);
                call.refuse(status.getCode() == Status.Code.RESOURCE_EXHAUSTED ? status : refusal(unreadable));
                return;
            }
            service.onMessage(request);
        }

        private static Status refusal(Throwable why) {
            return why.getCause() != null ? refusal(why.getCause())
                    : Status.INVALID_ARGUMENT.withDescription("the request cannot be read: " + why.getMessage());
        }

        @Override
        public void onHalfClose() {
            if (!call.isRefused()) {
                service.onHalfClose();
            }
        }

        @Override
        public void onComplete() {
            if (call.isRefused()) {
                service.onCancel();
            } else {
                service.onComplete();
            }
        }

        @Override
        public void onCancel() {
            service.onCancel();
        }

        @Override
        public void onReady() {
            service.onReady();
        }
    }
}
