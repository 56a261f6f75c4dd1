package lnhub.node.signer.client;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import lnhub.node.signer.wire.Frame;
import lnhub.node.signer.wire.Reply;
import lnhub.node.signer.wire.Wire;
import lnhub.protocol.signer.SignerAnswer;

/** The calls that the signer has not answered, which outlive a connection. Not thread-safe. */
final class PendingCalls {
    /** Each channel has one call at a time, so only a fault or a flood of API calls reaches these. */
    static final int MAX_CALLS = 200_000;
    private static final long MAX_BYTES = 256 << 20;

    /** By id, which is the order in which they were asked. */
    private final NavigableMap<Long, Pending<?>> unsent = new TreeMap<>();
    private final Map<Long, Pending<?>> sent = new HashMap<>();
    private long lastId;
    private long unsentBytes;
    private long sentBytes;

    record Pending<A>(byte[] body, int requests, Function<List<SignerAnswer>, A> result, CompletableFuture<A> future) {
        void complete(Reply reply) {
            switch (reply) {
                case Reply.Answers(List<SignerAnswer> answers) when answers.size() == requests ->
                        future.complete(result.apply(answers));
                case Reply.Malformed(SignerAnswer refused) ->
                        future.complete(result.apply(Collections.nCopies(requests, refused)));
                default -> future.completeExceptionally(
                        new IllegalStateException("the signer's reply does not fit " + requests + " requests"));
            }
        }
    }

    /** @throws IllegalStateException if it is too large, or too much waits */
    void add(Pending<?> call) {
        if (call.body.length + Long.BYTES > Wire.MAX_MESSAGE_BYTES) {
            throw new IllegalStateException("a request of " + call.body.length + " bytes is too large for the signer");
        }
        if (unsent.size() >= MAX_CALLS || unsentBytes >= MAX_BYTES) {
            throw new IllegalStateException(unsent.size() + " requests wait for the signer already");
        }
        unsent.put(++lastId, call);
        unsentBytes += call.body.length;
    }

    /** The oldest first, and so few that the signer always reads the next message. */
    void send(Consumer<Frame> stream) {
        while (!unsent.isEmpty() && sent.size() + 1 < Wire.MAX_OPEN_CALLS
                && sentBytes + unsent.firstEntry().getValue().body.length < Wire.MAX_OPEN_BYTES) {
            Map.Entry<Long, Pending<?>> next = unsent.pollFirstEntry();
            Pending<?> call = next.getValue();
            unsentBytes -= call.body.length;
            if (!call.future.isDone()) {
                sent.put(next.getKey(), call);
                sentBytes += call.body.length;
                stream.accept(new Frame(next.getKey(), call.body));
            }
        }
    }

    Optional<Pending<?>> answered(long id) {
        Optional<Pending<?>> call = Optional.ofNullable(sent.remove(id));
        call.ifPresent(each -> sentBytes -= each.body.length);
        return call;
    }

    /** After the connection was lost. The signer answers a repeated request as it did the first time. */
    void sendAgain() {
        unsent.putAll(sent);
        unsentBytes += sentBytes;
        sent.clear();
        sentBytes = 0;
    }

    void dropAbandoned() {
        if (unsent.values().removeIf(call -> call.future.isDone())) {
            unsentBytes = unsent.values().stream().mapToLong(call -> call.body.length).sum();
        }
    }

    List<Pending<?>> removeAll() {
        sendAgain();
        List<Pending<?>> all = List.copyOf(unsent.values());
        unsent.clear();
        unsentBytes = 0;
        return all;
    }
}
