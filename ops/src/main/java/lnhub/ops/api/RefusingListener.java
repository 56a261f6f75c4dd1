package lnhub.ops.api;

import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.function.Function;

/** Hands a call's requests to its service until the call is refused, which the service sees as a cancellation. */
class RefusingListener<I, Q> extends ServerCall.Listener<I> {
    private final ServerCall.Listener<Q> service;
    private final RefusableCall<Q, ?> call;
    private final Function<I, Q> read;
    private boolean ended;

    /** @param read makes a request of what arrives; a {@link StatusRuntimeException} from it refuses the call */
    RefusingListener(ServerCall.Listener<Q> service, RefusableCall<Q, ?> call, Function<I, Q> read) {
        this.service = service;
        this.call = call;
        this.read = read;
    }

    /** From any thread. The service is told at once, since a client that does not read never completes the call. */
    final synchronized void refuse(Status status) {
        end(() -> {
            call.refuse(status);
            service.onCancel();
        });
    }

    @Override
    public final synchronized void onMessage(I message) {
        if (ended) {
            return;
        }
        Q request;
        try {
            request = read.apply(message);
        } catch (StatusRuntimeException refused) {
            refuse(refused.getStatus());
            return;
        }
        service.onMessage(request);
    }

    @Override
    public synchronized void onHalfClose() {
        if (!ended) {
            service.onHalfClose();
        }
    }

    @Override
    public final synchronized void onReady() {
        if (!ended) {
            service.onReady();
        }
    }

    @Override
    public synchronized void onComplete() {
        end(service::onComplete);
    }

    @Override
    public synchronized void onCancel() {
        end(service::onCancel);
    }

    private void end(Runnable last) {
        if (!ended) {
            ended = true;
            last.run();
        }
    }
}
