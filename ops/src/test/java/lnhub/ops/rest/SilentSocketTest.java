package lnhub.ops.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.timeout.IdleStateEvent;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Map;
import lnhub.ops.access.UnreadAnswers;
import lnhub.ops.lnrpc.LightningGrpc;
import org.junit.jupiter.api.Test;

/** Clients of web sockets that say nothing for long. */
class SilentSocketTest {

    /** Nothing ever happens in its calls. */
    private static final Channel QUIET = new Channel() {
        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            return new ClientCall<>() {
                @Override
                public void start(Listener<A> listener, Metadata headers) {
                }

                @Override
                public void request(int messages) {
                }

                @Override
                public void cancel(String message, Throwable cause) {
                }

                @Override
                public void halfClose() {
                }

                @Override
                public void sendMessage(Q message) {
                }
            };
        }

        @Override
        public String authority() {
            return "";
        }
    };

    @SuppressWarnings("unchecked") // its messages are of protobuf, as all are
    private static EmbeddedChannel client(MethodDescriptor<?, ?> method, String uri) {
        EmbeddedChannel client = new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
            }
        };
        client.pipeline().addLast(new WebSocketHandler(Map.of(method.getFullMethodName(),
                (MethodDescriptor<Message, Message>) method), QUIET, uri, List.of()));
        return client;
    }

    private static void silence(EmbeddedChannel client, IdleStateEvent event) {
        client.pipeline().fireUserEventTriggered(event);
        client.runPendingTasks();
    }

    @Test
    void whoFollowsAStreamIsAskedWhetherItIsThere() {
        EmbeddedChannel client = client(LightningGrpc.getSubscribePeerEventsMethod(), "/v1/peers/subscribe");
        silence(client, IdleStateEvent.FIRST_READER_IDLE_STATE_EVENT);
        assertThat(client.<Object>readOutbound()).isInstanceOf(PingWebSocketFrame.class);
        client.writeInbound(new PongWebSocketFrame());
        silence(client, IdleStateEvent.FIRST_READER_IDLE_STATE_EVENT);
        assertThat(client.isOpen()).isTrue();
        silence(client, IdleStateEvent.READER_IDLE_STATE_EVENT);
        assertThat(client.isOpen()).isFalse();
    }

    @Test
    void whoNeverAsksIsSentAway() {
        EmbeddedChannel client = client(LightningGrpc.getOpenChannelMethod(), "/v1/channels/stream?method=POST");
        assertThat(client.isOpen()).isTrue();
        silence(client, IdleStateEvent.FIRST_READER_IDLE_STATE_EVENT);
        assertThat(client.isOpen()).isFalse();
    }

    /** Netty tells of the first silence though an answer is flowing out, of further ones only when that is stuck. */
    @Test
    void whoStillReadsALongAnswerIsNotSentAway() {
        EmbeddedChannel client = new EmbeddedChannel(new RestHandler(Map.of(), QUIET, new UnreadAnswers()));
        client.write(Unpooled.wrappedBuffer(new byte[1 << 20]));
        silence(client, IdleStateEvent.FIRST_ALL_IDLE_STATE_EVENT);
        assertThat(client.isOpen()).isTrue();
        silence(client, IdleStateEvent.ALL_IDLE_STATE_EVENT);
        assertThat(client.isOpen()).isFalse();
    }
}
