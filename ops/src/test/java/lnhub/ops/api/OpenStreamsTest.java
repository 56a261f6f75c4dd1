package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import lnhub.actors.api.Updates;
import lnhub.ops.lnrpc.Payment;
import lnhub.ops.routerrpc.RouterGrpc;
import lnhub.ops.routerrpc.TrackPaymentsRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The bounds on streams that last until their client leaves, over real gRPC on loopback. */
@Timeout(120)
class OpenStreamsTest extends TransportFixture {
    private static final Payment UPDATE = Payment.newBuilder().setPaymentRequest("x".repeat(500)).build();

    private final OpenStreams streams = new OpenStreams();
    private final BlockingQueue<Updates<Payment>> subscribed = new LinkedBlockingQueue<>();
    private final Semaphore unsubscribed = new Semaphore(0);
    /** Counted by the stream, which ignores updates from its end until it has unsubscribed. */
    private final AtomicInteger accepted = new AtomicInteger();

    @Override
    protected void stub(Rpcs rpcs) {
        rpcs.streaming(RouterGrpc.getTrackPaymentsMethod(), (_, caller) ->
                streams.<Payment, Payment>open(caller, updates -> {
                    subscribed.add(updates);
                    updates.next(UPDATE);
                    return unsubscribed::release;
                }, update -> {
                    accepted.incrementAndGet();
                    return Optional.of(update);
                }));
    }

    /** A client that subscribes and reads nothing until it is told to. */
    private final class Idle extends ClientCall.Listener<Payment> {
        private final CompletableFuture<Status> ended = new CompletableFuture<>();
        private final ClientCall<TrackPaymentsRequest, Payment> call =
                channel.newCall(RouterGrpc.getTrackPaymentsMethod(), CallOptions.DEFAULT);

        Idle() {
            call.start(this, new Metadata());
            call.sendMessage(TrackPaymentsRequest.getDefaultInstance());
            call.halfClose();
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            ended.complete(status);
        }
    }

    @Test
    void whoDoesNotReadIsEndedAndToldWhy() throws Exception {
        Idle idle = new Idle();
        Updates<Payment> updates = subscribed.take();
        while (!unsubscribed.tryAcquire()) {
            updates.next(UPDATE);
        }
        // Beside what waits here the connection itself takes some.
        assertThat(accepted.get()).isBetween(100, 10_000);
        idle.call.request(Integer.MAX_VALUE);
        Status status = idle.ended.get(60, TimeUnit.SECONDS);
        assertThat(status.getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        assertThat(status.getDescription()).contains("updates were not read");
    }

    @Test
    void aClientHasOnlySoManyStreamsAndGetsThemBack() throws Exception {
        List<Idle> idle = new ArrayList<>();
        for (int i = 0; i < OpenStreams.MAX_PER_CLIENT; i++) {
            idle.add(new Idle());
            subscribed.take();
        }
        Status status = new Idle().ended.get(60, TimeUnit.SECONDS);
        assertThat(status.getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        assertThat(status.getDescription()).contains("you have 64 streams open");
        idle.getFirst().call.cancel("enough", null);
        unsubscribed.acquire();
        while (!isTakenIn()) {
            // The place is given back right after the subscription has ended: the next may still come too early.
            continue;
        }
        assertThat(isTakenIn()).isFalse();
    }

    private boolean isTakenIn() {
        try {
            return RouterGrpc.newBlockingStub(channel).trackPayments(TrackPaymentsRequest.getDefaultInstance())
                    .hasNext();
        } catch (StatusRuntimeException refused) {
            assertThat(refused.getStatus().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
            return false;
        }
    }
}
