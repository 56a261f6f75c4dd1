package lnhub.ops.api;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import lnhub.ops.access.AccessCheck;
import lnhub.ops.access.Grant;
import lnhub.ops.access.RootKeys;

/**
 * Ends the open calls of a macaroon that is revoked: its streams, and calls whose request it still holds back. A single
 * request that is being carried out is answered.
 */
public final class RevokedCalls implements ServerInterceptor {
    public static final Status REVOKED = Status.UNAUTHENTICATED.withDescription(
            "the macaroon of this call was revoked; a"
            + " payment, opening or close that the call has begun goes on");

    private final Map<RefusingListener<?, ?>, Grant> open = new ConcurrentHashMap<>();

    public RevokedCalls(RootKeys keys) {
        keys.afterEachRead(() -> open.forEach(RevokedCalls::endIfRevoked));
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(ServerCall<Q, A> call, Metadata headers,
            ServerCallHandler<Q, A> next) {
        RefusableCall<Q, A> refusable = new RefusableCall<>(call, call.getMethodDescriptor());
        RefusingListener<Q, Q> listener = new OpenCall<>(next.startCall(refusable, headers), refusable);
        Grant grant = AccessCheck.GRANT.get();
        open.put(listener, grant);
        endIfRevoked(listener, grant);
        return listener;
    }

    private static void endIfRevoked(RefusingListener<?, ?> listener, Grant grant) {
        if (grant.isRevoked()) {
            listener.refuse(REVOKED);
        }
    }

    private final class OpenCall<Q> extends RefusingListener<Q, Q> {
        private final boolean unary;

        OpenCall(ServerCall.Listener<Q> service, RefusableCall<Q, ?> call) {
            super(service, call, Function.identity());
            unary = call.getMethodDescriptor().getType().serverSendsOneMessage();
        }

        @Override
        public void onHalfClose() {
            if (unary) {
                open.remove(this);
            }
            super.onHalfClose();
        }

        @Override
        public void onComplete() {
            open.remove(this);
            super.onComplete();
        }

        @Override
        public void onCancel() {
            open.remove(this);
            super.onCancel();
        }
    }
}
