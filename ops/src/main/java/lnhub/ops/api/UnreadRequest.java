package lnhub.ops.api;

import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import java.io.InputStream;
import lnhub.ops.lnrpc.StateGrpc;

/**
 * A request without fields that anybody may make. What he sends is not looked at: one zipped packet of unknown fields
 * would become hundreds of megabytes.
 */
record UnreadRequest<Q>(PrototypeMarshaller<Q> usual) implements PrototypeMarshaller<Q> {
    /** Changes only the service that needs no macaroon. */
    static ServerServiceDefinition withoutMacaroon(ServerServiceDefinition usual) {
        if (!usual.getServiceDescriptor().getName().equals(StateGrpc.SERVICE_NAME)) {
            return usual;
        }
        var unread = ServerServiceDefinition.builder(usual.getServiceDescriptor().getName());
        usual.getMethods().forEach(method -> unread.addMethod(in(method)));
        return unread.build();
    }

    private static <Q, A> ServerMethodDefinition<Q, A> in(ServerMethodDefinition<Q, A> method) {
        MethodDescriptor<Q, A> usual = method.getMethodDescriptor();
        var request = new UnreadRequest<>((PrototypeMarshaller<Q>) usual.getRequestMarshaller());
        return ServerMethodDefinition.create(usual.toBuilder().setRequestMarshaller(request).build(),
                method.getServerCallHandler());
    }

    @Override
    public Q parse(InputStream ignored) {
        return getMessagePrototype();
    }

    @Override
    public InputStream stream(Q request) {
        return usual.stream(request);
    }

    @Override
    public Q getMessagePrototype() {
        return usual.getMessagePrototype();
    }

    @Override
    public Class<Q> getMessageClass() {
        return usual.getMessageClass();
    }
}
