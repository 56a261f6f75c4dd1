package lnhub.ops.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Map;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import lnhub.ops.access.UnreadAnswers;
import lnhub.ops.lnrpc.GetInfoRequest;
import lnhub.ops.lnrpc.GetInfoResponse;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.SendCoinsRequest;
import lnhub.ops.lnrpc.SendCoinsResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a client is told while others of its address, as behind a proxy, leave as much unread as they may. */
class UnreadRoomTest {
    private static final InetAddress CLIENT = InetAddress.getLoopbackAddress();
    private static final long ALL_ROOM = 128L << 20;

    private final UnreadAnswers unread = new UnreadAnswers();
    private int payments;
    private Server server;
    private ManagedChannel services;

    private final class Service extends LightningGrpc.LightningImplBase {
        @Override
        public void sendCoins(SendCoinsRequest request, StreamObserver<SendCoinsResponse> caller) {
            caller.onNext(SendCoinsResponse.newBuilder().setTxid("paid " + ++payments).build());
            caller.onCompleted();
        }

        @Override
        public void getInfo(GetInfoRequest request, StreamObserver<GetInfoResponse> caller) {
            caller.onNext(GetInfoResponse.getDefaultInstance());
            caller.onCompleted();
        }
    }

    @BeforeEach
    void start() throws Exception {
        String name = InProcessServerBuilder.generateName();
        server = InProcessServerBuilder.forName(name).directExecutor().addService(new Service()).build().start();
        services = InProcessChannelBuilder.forName(name).directExecutor().build();
    }

    @AfterEach
    void stop() {
        services.shutdownNow();
        server.shutdownNow();
    }

    @SuppressWarnings("unchecked")
    private int status(HttpMethod verb, String path) throws Exception {
        Map<String, MethodDescriptor<Message, Message>> methods = LightningGrpc.getServiceDescriptor().getMethods()
                .stream().collect(Collectors.toMap(MethodDescriptor::getFullMethodName,
                        method -> (MethodDescriptor<Message, Message>) method));
        // TLS is there, behind the handler, where nothing passes it.
        EmbeddedChannel client = new EmbeddedChannel(new RestHandler(methods, services, unread),
                new SslHandler(SSLContext.getDefault().createSSLEngine())) {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress(CLIENT, 1);
            }
        };
        client.writeInbound(new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, verb, path));
        client.runPendingTasks();
        return client.<FullHttpResponse>readOutbound().status().code();
    }

    @Test
    void whoHasPaidIsToldSo() throws Exception {
        assertThat(status(HttpMethod.POST, "/v1/transactions")).isEqualTo(200);
    }

    /** Clients repeat by themselves what is answered with 429. */
    @Test
    void whoHasPaidIsToldSoThoughOthersHaveTakenAllRoom() throws Exception {
        assertThat(unread.waits(CLIENT, ALL_ROOM)).isTrue();
        assertThat(status(HttpMethod.POST, "/v1/transactions")).as("payments made: %d", payments).isEqualTo(200);
    }

    @Test
    void whoOnlyAsksIsRefused() throws Exception {
        assertThat(unread.waits(CLIENT, ALL_ROOM)).isTrue();
        assertThat(status(HttpMethod.GET, "/v1/getinfo")).isEqualTo(429);
    }
}
