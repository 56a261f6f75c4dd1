package lnhub.ops.api;

import com.google.protobuf.Message;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.ops.access.AccessCheck;

/**
 * Streams that last until their clients leave. Each may leave {@link ClientStream#MAX_UNREAD_BYTES} unread, and there
 * are only so many: together they cannot use more memory than a node can spare.
 */
public final class OpenStreams {
    public static final int MAX_PER_CLIENT = 64;
    public static final int MAX = 256;

    private final Map<InetAddress, Integer> byClient = new HashMap<>();
    private int all;

    /** @param reply what the client gets of an update, if anything */
    public <A, B extends Message> void open(StreamObserver<B> observer, Function<Updates<A>, Subscription> start,
            Function<A, Optional<B>> reply) {
        var caller = (ServerCallStreamObserver<B>) observer;
        InetAddress client = AccessCheck.CLIENT.get();
        try {
            enter(client);
        } catch (Refused tooMany) {
            caller.onError(Answers.status(tooMany));
            return;
        }
        ClientStream<A, B> stream = new ClientStream<>(caller, reply, () -> leave(client));
        stream.start(start);
    }

    private synchronized void enter(InetAddress client) {
        int open = byClient.getOrDefault(client, 0);
        if (open >= MAX_PER_CLIENT || all >= MAX) {
            throw new Refused(Refused.Code.RESOURCE_EXHAUSTED, "you have " + open + " streams open, of " + all
                    + " in all; allowed are " + MAX_PER_CLIENT + " for each address, and " + MAX);
        }
        byClient.put(client, open + 1);
        all++;
    }

    private synchronized void leave(InetAddress client) {
        byClient.computeIfPresent(client, (same, open) -> open == 1 ? null : open - 1);
        all--;
    }
}
