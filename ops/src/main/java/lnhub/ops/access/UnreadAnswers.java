package lnhub.ops.access;

import com.google.protobuf.MessageLite;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Answers that wait in memory until their clients read them: those of one address take only so much, and all together.
 * One that nothing else waits beside may be of any size. Streams are bounded where they are made.
 */
public final class UnreadAnswers implements ServerInterceptor {
    /** Several times the whole network, the largest answer that there is. */
    private static final long MAX_OF_ONE = 128L << 20;
    private static final long MAX = 2 * MAX_OF_ONE;
    private static final Set<Permission> SPENDING = Permission.all("onchain:write offchain:write");

    private final long maxOfOne;
    private final long max;
    private final Map<InetAddress, Long> ofEach = new HashMap<>();
    private long all;

    public UnreadAnswers() {
        this(MAX_OF_ONE, MAX);
    }

    /** In bytes. */
    UnreadAnswers(long maxOfOne, long max) {
        this.maxOfOne = maxOfOne;
        this.max = max;
    }

    /** @return false when there is no room for it; else {@link #gone} must follow */
    public synchronized boolean waits(InetAddress client, long bytes) {
        long others = ofEach.getOrDefault(client, 0L);
        if (others > 0 && others + bytes > maxOfOne || all > 0 && all + bytes > max) {
            return false;
        }
        if (bytes > 0) {
            ofEach.put(client, others + bytes);
            all += bytes;
        }
        return true;
    }

    /** It was read, or nobody will. */
    public synchronized void gone(InetAddress client, long bytes) {
        ofEach.computeIfPresent(client, (same, waiting) -> waiting == bytes ? null : waiting - bytes);
        all -= bytes;
    }

    /**
     * Whether its answer is sent whatever waits. It comes when the money is spent: who is refused then pays again. And
     * who may make such calls can do worse than fill the memory.
     */
    public static boolean isOwed(String fullMethod) {
        return CallPermissions.of(fullMethod).orElse(Set.of()).stream().anyMatch(SPENDING::contains);
    }

    public static Status refusal() {
        return Status.RESOURCE_EXHAUSTED.withDescription("too many answers wait to be read: read them first");
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(ServerCall<Q, A> call, Metadata headers,
            ServerCallHandler<Q, A> next) {
        if (!call.getMethodDescriptor().getType().serverSendsOneMessage()
                || isOwed(call.getMethodDescriptor().getFullMethodName())) {
            return next.startCall(call, headers);
        }
        Answer<Q, A> answer = new Answer<>(call, AccessCheck.CLIENT.get());
        return new SimpleForwardingServerCallListener<Q>(next.startCall(answer, headers)) {
            @Override
            public void onComplete() {
                answer.over();
                super.onComplete();
            }

            @Override
            public void onCancel() {
                answer.over();
                super.onCancel();
            }
        };
    }

    private final class Answer<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private final InetAddress client;
        private long bytes;
        private boolean over;
        private boolean refused;

        Answer(ServerCall<Q, A> call, InetAddress client) {
            super(call);
            this.client = client;
        }

        @Override
        public void sendMessage(A message) {
            if (hasRoom(((MessageLite) message).getSerializedSize())) {
                super.sendMessage(message);
            } else {
                super.close(refusal(), new Metadata());
            }
        }

        private synchronized boolean hasRoom(long size) {
            refused = !over && !waits(client, size);
            bytes = over || refused ? 0 : size;
            return !refused;
        }

        @Override
        public void close(Status status, Metadata trailers) {
            if (!refused) {
                super.close(status, trailers);
            }
        }

        /** All of it has left this process, or its client. */
        synchronized void over() {
            over = true;
            if (bytes > 0) {
                gone(client, bytes);
                bytes = 0;
            }
        }
    }
}
