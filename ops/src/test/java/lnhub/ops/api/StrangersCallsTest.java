package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import lnhub.ops.TestAccess;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.lnrpc.GetInfoRequest;
import lnhub.ops.lnrpc.GetStateRequest;
import lnhub.ops.lnrpc.GetStateResponse;
import lnhub.ops.lnrpc.StateGrpc;
import lnhub.ops.lnrpc.SubscribeStateRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The state is told without a macaroon: anybody who reaches the port can keep such calls open. */
@Tag("proof")
@Timeout(200)
class StrangersCallsTest extends TransportFixture {
    private static final int CALLS = 200;

    private ManagedChannel stranger;

    @BeforeEach
    void come() throws Exception {
        stranger = TestAccess.channel(server.address(), new ClientAccess(folder.resolve("tls.cert"), Optional.empty()));
    }

    @AfterEach
    void leave() {
        stranger.shutdownNow();
    }

    /** gRPC keeps a request, with its unknown fields, until the client says that no other follows. */
    @Test
    void requestsThatAreNeverEndedDoNotFillTheHeap() throws Exception {
        GetStateRequest megabyte = GetStateRequest.parseFrom(
                BytesValue.of(ByteString.copyFrom(new byte[1_000_000])).toByteArray());
        List<Unended> calls = new ArrayList<>();
        for (int count = 0; count < CALLS; count++) {
            calls.add(new Unended());
            calls.getLast().send(megabyte);
        }
        assertThat(calls.stream().filter(call -> !call.closed).count()).as("megabytes kept").isLessThan(CALLS / 2);
    }

    @Test
    void heFollowsTheStateOnlySoOften() {
        var first = StateGrpc.newBlockingStub(stranger).subscribeState(SubscribeStateRequest.getDefaultInstance());
        first.next();
        assertThat(IntStream.range(0, 5_000).takeWhile(count -> follows()).count()).isGreaterThan(1_000);
        assertThatThrownBy(first::hasNext).isInstanceOf(StatusRuntimeException.class);
    }

    @Test
    void theOldestOfManySilentOnesGivesWayAndNoClient() throws Exception {
        lightning.getInfo(GetInfoRequest.getDefaultInstance());
        List<Socket> silent = new ArrayList<>();
        try {
            silent.add(shaken());
            while (silent.size() < 3 * Strangers.MAX_CONNECTIONS) {
                silent.add(new Socket(server.address().getAddress(), server.address().getPort()));
            }
            silent.getFirst().setSoTimeout(60_000);
            assertThat(catchThrowable(silent.getFirst().getInputStream()::readAllBytes)
                    instanceof SocketTimeoutException).as("it stays").isFalse();
            assertThat(channel.getState(false)).isEqualTo(ConnectivityState.READY);
        } finally {
            for (Socket each : silent) {
                each.close();
            }
        }
    }

    /** Then the server has it before all others. */
    private Socket shaken() throws Exception {
        SSLSocket socket = (SSLSocket) TestAccess.tls(folder).getSocketFactory()
                .createSocket(server.address().getAddress(), server.address().getPort());
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    private boolean follows() {
        try {
            return StateGrpc.newBlockingStub(stranger).subscribeState(SubscribeStateRequest.getDefaultInstance())
                    .hasNext();
        } catch (StatusRuntimeException refused) {
            return false;
        }
    }

    private final class Unended extends ClientCall.Listener<GetStateResponse> {
        private final Semaphore news = new Semaphore(0);
        private volatile boolean closed;

        /** Returns when the server has taken it, or has ended the call. */
        void send(GetStateRequest request) throws InterruptedException {
            // Of a unary call the client would send the rest only with its end.
            var method = StateGrpc.getGetStateMethod().toBuilder().setType(MethodType.BIDI_STREAMING).build();
            var call = stranger.newCall(method, CallOptions.DEFAULT);
            call.start(this, new Metadata());
            call.request(2);
            call.sendMessage(request);
            while (!closed && !call.isReady()) {
                news.acquire();
            }
        }

        @Override
        public void onReady() {
            news.release();
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            closed = true;
            news.release();
        }
    }
}
