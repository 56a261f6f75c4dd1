package lnhub.ops.access;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

/**
 * Tells the node's refusals from a proxy's, by a trailer. A proxy says UNAVAILABLE too, in words of its own, when the
 * node has died during a call: that call may have been carried out.
 */
public final class OwnRefusal {
    private static final Metadata.Key<String> KEY = Metadata.Key.of("hub-refused", Metadata.ASCII_STRING_MARSHALLER);

    private OwnRefusal() {
    }

    public static StatusRuntimeException of(Status status) {
        Metadata trailers = new Metadata();
        trailers.put(KEY, "1");
        return status.asRuntimeException(trailers);
    }

    public static boolean is(StatusRuntimeException failure) {
        return failure.getTrailers() != null && failure.getTrailers().containsKey(KEY);
    }
}
