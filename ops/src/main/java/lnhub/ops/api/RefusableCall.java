package lnhub.ops.api;

import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;

/** A call that can be ended without its service, which may still be writing to it from any thread. */
final class RefusableCall<Q, A> extends ServerCall<Q, A> {
    private final ServerCall<?, A> call;
    private final MethodDescriptor<Q, A> method;
    private volatile boolean refused;
    private boolean closed;

    /** @param method as the service knows it */
    RefusableCall(ServerCall<?, A> call, MethodDescriptor<Q, A> method) {
        this.call = call;
        this.method = method;
    }

    synchronized void refuse(Status status) {
        if (!closed) {
            close(status, new Metadata());
        }
        refused = true;
    }

    @Override
    public synchronized void sendHeaders(Metadata headers) {
        if (!refused) {
            call.sendHeaders(headers);
        }
    }

    @Override
    public synchronized void sendMessage(A answer) {
        if (!refused) {
            call.sendMessage(answer);
        }
    }

    @Override
    public synchronized void close(Status status, Metadata trailers) {
        if (!refused) {
            closed = true;
            call.close(status, trailers);
        }
    }

    @Override
    public void request(int messages) {
        call.request(messages);
    }

    @Override
    public boolean isReady() {
        return call.isReady();
    }

    @Override
    public void setOnReadyThreshold(int bytes) {
        call.setOnReadyThreshold(bytes);
    }

    @Override
    public boolean isCancelled() {
        return refused || call.isCancelled();
    }

    @Override
    public Attributes getAttributes() {
        return call.getAttributes();
    }

    @Override
    public MethodDescriptor<Q, A> getMethodDescriptor() {
        return method;
    }
}
