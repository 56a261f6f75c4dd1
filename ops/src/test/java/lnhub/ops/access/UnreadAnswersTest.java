package lnhub.ops.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.SendCoinsRequest;
import lnhub.ops.lnrpc.SendCoinsResponse;
import lnhub.ops.lnrpc.SignMessageRequest;
import lnhub.ops.lnrpc.SignMessageResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A client that asks for much and reads nothing. */
@Timeout(120)
class UnreadAnswersTest {
    private static final int ANSWER_BYTES = 1_000_000;
    private static final int ROOM_FOR = 5;
    private static final long MOST = (ROOM_FOR + 1L) * ANSWER_BYTES;

    private final UnreadAnswers answers = new UnreadAnswers(MOST, 2 * MOST);
    private final AtomicInteger payments = new AtomicInteger();
    private Server server;
    private ManagedChannel channel;

    @BeforeEach
    void start() throws Exception {
        var service = new LightningGrpc.LightningImplBase() {
            @Override
            public void signMessage(SignMessageRequest request, StreamObserver<SignMessageResponse> caller) {
                caller.onNext(SignMessageResponse.newBuilder().setSignature("x".repeat(ANSWER_BYTES)).build());
                caller.onCompleted();
            }

            @Override
            public void sendCoins(SendCoinsRequest request, StreamObserver<SendCoinsResponse> caller) {
                caller.onNext(SendCoinsResponse.newBuilder().setTxid("paid " + payments.incrementAndGet()).build());
                caller.onCompleted();
            }
        };
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(ServerInterceptors.intercept(service, answers)).build().start();
        channel = NettyChannelBuilder.forAddress(server.getListenSockets().getFirst())
                .flowControlWindow(1 << 16).usePlaintext().build();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    private final class Idle extends ClientCall.Listener<SignMessageResponse> {
        private final CompletableFuture<Status> ended = new CompletableFuture<>();
        private final ClientCall<SignMessageRequest, SignMessageResponse> call =
                channel.newCall(LightningGrpc.getSignMessageMethod(), CallOptions.DEFAULT);

        Idle() {
            call.start(this, new Metadata());
            call.sendMessage(SignMessageRequest.getDefaultInstance());
            call.halfClose();
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            ended.complete(status);
        }
    }

    @Test
    void whatNobodyReadsTakesOnlySoMuchMemory() throws Exception {
        List<Idle> idle = new ArrayList<>();
        for (int i = 0; i < 2 * ROOM_FOR; i++) {
            idle.add(new Idle());
        }
        // Those without room end by themselves, the others once they are read.
        CompletableFuture.anyOf(idle.stream().map(each -> each.ended).toArray(CompletableFuture[]::new))
                .get(60, TimeUnit.SECONDS);
        idle.forEach(each -> each.call.request(2));
        List<Status.Code> ends = new ArrayList<>();
        for (Idle each : idle) {
            ends.add(each.ended.get(60, TimeUnit.SECONDS).getCode());
        }
        assertThat(ends).contains(Status.Code.RESOURCE_EXHAUSTED).filteredOn(Status.Code.OK::equals)
                .hasSizeGreaterThanOrEqualTo(ROOM_FOR);
    }

    @Test
    void whoReadsMayAskAsOftenAsHeLikes() {
        var reader = LightningGrpc.newBlockingStub(channel);
        for (int i = 0; i < 4 * ROOM_FOR; i++) {
            assertThat(reader.signMessage(SignMessageRequest.getDefaultInstance()).getSignature())
                    .hasSize(ANSWER_BYTES);
        }
    }

    @Test
    void whoHasPaidIsToldSo() {
        assertThat(LightningGrpc.newBlockingStub(channel).sendCoins(SendCoinsRequest.getDefaultInstance()).getTxid())
                .isEqualTo("paid 1");
    }

    /** Told that he is refused, he would pay again. */
    @Test
    void whoHasPaidIsToldSoThoughOthersHaveTakenAllRoom() {
        assertThat(answers.waits(InetAddress.ofLiteral("192.0.2.1"), MOST)).isTrue();
        assertThat(answers.waits(InetAddress.ofLiteral("192.0.2.2"), MOST)).isTrue();
        assertThatCode(this::whoHasPaidIsToldSo).as(() -> "payments made: " + payments).doesNotThrowAnyException();
    }

    @Test
    void oneAnswerMayBeOfAnySize() {
        InetAddress client = InetAddress.getLoopbackAddress();
        UnreadAnswers unread = new UnreadAnswers(10, 20);
        assertThat(unread.waits(client, 100)).isTrue();
        assertThat(unread.waits(client, 1)).isFalse();
        unread.gone(client, 100);
        assertThat(unread.waits(client, 1)).isTrue();
    }
}
