package lnhub.ops.api;

import com.google.protobuf.Message;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;

/**
 * One stream to a client that reads when it likes. What it has not read waits here; when that is too much the stream
 * ends, and says why.
 */
final class ClientStream<A, B extends Message> implements Updates<A> {
    static final int MAX_UNREAD_BYTES = 256 * 1024;
    /** What a waiting message takes beside its own bytes, roughly. */
    private static final int OVERHEAD_BYTES = 100;

    private final ServerCallStreamObserver<B> caller;
    private final Function<A, Optional<B>> reply;
    private final Runnable left;
    private final AtomicBoolean open = new AtomicBoolean(true);
    private final Queue<B> unread = new ArrayDeque<>();
    private final List<Runnable> whenRead = new ArrayList<>();
    private int unreadBytes;
    private Optional<Subscription> subscription = Optional.empty();
    private boolean completed;
    private boolean over;

    /** @param left run once, when nothing of the stream uses memory any more */
    ClientStream(ServerCallStreamObserver<B> caller, Function<A, Optional<B>> reply, Runnable left) {
        this.caller = caller;
        this.reply = reply;
        this.left = left;
    }

    /** On the thread on which gRPC has made the call: later it does not take handlers any more. */
    void start(Function<Updates<A>, Subscription> source) {
        caller.setOnReadyHandler(this::ready);
        caller.setOnCancelHandler(this::closed);
        caller.setOnCloseHandler(this::closed);
        try {
            subscribed(source.apply(this));
        } catch (RuntimeException refused) {
            failed(refused);
        }
    }

    private void subscribed(Subscription given) {
        synchronized (this) {
            subscription = Optional.of(given);
        }
        cancelIfOver();
    }

    /** Holding no lock: whoever tells of updates holds its own, and is asked for it here. */
    private void cancelIfOver() {
        Optional<Subscription> ended = Optional.empty();
        synchronized (this) {
            if (over) {
                ended = subscription;
                subscription = Optional.empty();
            }
        }
        ended.ifPresent(Subscription::cancel);
    }

    private void closed() {
        if (open.getAndSet(false)) {
            synchronized (this) {
                over = true;
                unread.clear();
                whenRead.clear();
            }
            cancelIfOver();
            left.run();
        }
    }

    @Override
    public void next(A update) {
        synchronized (this) {
            if (!over) {
                try {
                    reply.apply(update).ifPresent(this::add);
                } catch (RuntimeException fault) {
                    fail(fault);
                }
            }
        }
        cancelIfOver();
    }

    private void add(B message) {
        int bytes = message.getSerializedSize() + OVERHEAD_BYTES;
        if (!unread.isEmpty() && unreadBytes + bytes > MAX_UNREAD_BYTES) {
            fail(new Refused(Refused.Code.RESOURCE_EXHAUSTED, "the stream has ended, since " + unread.size()
                    + " updates were not read; begin another one, and read faster"));
            return;
        }
        unread.add(message);
        unreadBytes += bytes;
        send();
    }

    private synchronized void send() {
        while (!over && caller.isReady() && !unread.isEmpty()) {
            B message = unread.remove();
            unreadBytes -= message.getSerializedSize() + OVERHEAD_BYTES;
            caller.onNext(message);
        }
        if (!over && completed && unread.isEmpty()) {
            over = true;
            caller.onCompleted();
        }
    }

    private void ready() {
        send();
        goOn();
    }

    @Override
    public void whenRead(Runnable next) {
        synchronized (this) {
            whenRead.add(next);
        }
        goOn();
    }

    /** Holding no lock, as above: whoever goes on tells of more. */
    private void goOn() {
        List<Runnable> next = List.of();
        synchronized (this) {
            if (!over && unread.isEmpty()) {
                next = List.copyOf(whenRead);
                whenRead.clear();
            }
        }
        next.forEach(Runnable::run);
    }

    /** What waits is sent first. */
    @Override
    public synchronized void completed() {
        completed = true;
        send();
    }

    /** What waits is sent first: it may name the transaction that the operation has published. */
    @Override
    public void failed(Throwable cause) {
        synchronized (this) {
            if (!over) {
                unread.forEach(caller::onNext);
            }
            fail(cause);
        }
        cancelIfOver();
    }

    private void fail(Throwable cause) {
        if (!over) {
            over = true;
            unread.clear();
            caller.onError(Answers.status(cause));
        }
    }
}
