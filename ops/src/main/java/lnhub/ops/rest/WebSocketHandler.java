package lnhub.ops.rest;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.timeout.IdleStateEvent;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A web socket as lnd's gateway has them: it carries one call. The first message of the client is the request, unless
 * that stands in the address; a call that takes several requests takes every message. Each answer is a message.
 */
final class WebSocketHandler extends SimpleChannelInboundHandler<WebSocketFrame> {
    private static final Logger LOG = LoggerFactory.getLogger(WebSocketHandler.class);
    /** Web sockets always begin with GET: this parameter of their address says which verb is meant. */
    private static final String VERB = "method";
    /** How long a client has to say goodbye, too. */
    private static final int GOODBYE_SECONDS = 5;

    private final Map<String, MethodDescriptor<Message, Message>> methods;
    private final Channel services;
    private final String uri;
    private final List<String> macaroons;
    private Optional<Question> question = Optional.empty();
    private Optional<SocketCall> call = Optional.empty();
    private boolean over;

    /**
     * @param methods   that are served, by full name
     * @param uri       to which the client has come
     * @param macaroons that it has shown
     */
    WebSocketHandler(Map<String, MethodDescriptor<Message, Message>> methods, Channel services, String uri,
            List<String> macaroons) {
        this.methods = methods;
        this.services = services;
        this.uri = uri;
        this.macaroons = macaroons;
    }

    private interface Step {
        void run() throws InvalidProtocolBufferException;
    }

    private void orRefuse(ChannelHandlerContext client, Step step) {
        try {
            step.run();
        } catch (StatusRuntimeException refused) {
            refuse(client, refused.getStatus());
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            refuse(client, Status.INVALID_ARGUMENT.withDescription(e.getMessage()));
        }
    }

    /** The socket is open. */
    @Override
    public void handlerAdded(ChannelHandlerContext client) {
        orRefuse(client, () -> {
            String verb = new QueryStringDecoder(uri).parameters().getOrDefault(VERB, List.of("GET")).getFirst();
            Question meant = Question.of(methods, verb, uri);
            question = Optional.of(meant);
            if (!meant.hasBody()) {
                ask(client, meant, "");
            } else if (!meant.method().getType().clientSendsOneMessage()) {
                begin(client, meant);
            }
        });
    }

    private SocketCall begin(ChannelHandlerContext client, Question meant) {
        SocketCall begun = new SocketCall(client, services.newCall(meant.method(), CallOptions.DEFAULT),
                meant.method().getType(), why -> end(client, why));
        call = Optional.of(begun);
        begun.start(RestHandler.headers(client, macaroons));
        return begun;
    }

    private void ask(ChannelHandlerContext client, Question meant, String text) throws InvalidProtocolBufferException {
        Message request = meant.message(text);
        call.orElseGet(() -> begin(client, meant)).ask(request);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext client, WebSocketFrame frame) {
        switch (frame) {
            case PingWebSocketFrame ping when client.channel().isWritable() ->
                    client.writeAndFlush(new PongWebSocketFrame(ping.content().retain()));
            // It asks and does not read.
            case PingWebSocketFrame ping -> client.close();
            case PongWebSocketFrame pong -> { }
            case CloseWebSocketFrame goodbye when over -> client.close();
            case CloseWebSocketFrame goodbye ->
                    client.writeAndFlush(goodbye.retain()).addListener(ChannelFutureListener.CLOSE);
            default -> read(client, frame.content().toString(StandardCharsets.UTF_8));
        }
    }

    /** What a client says after its only request has no meaning. */
    private void read(ChannelHandlerContext client, String text) {
        question.filter(meant -> !over && (call.isEmpty() || !meant.method().getType().clientSendsOneMessage()))
                .ifPresent(meant -> orRefuse(client, () -> ask(client, meant, text)));
    }

    private void refuse(ChannelHandlerContext client, Status status) {
        end(client, Optional.of(Exchange.json(Exchange.error(status))));
        call.ifPresent(SocketCall::cancel);
    }

    private void end(ChannelHandlerContext client, Optional<ByteBuf> why) {
        if (over) {
            return;
        }
        over = true;
        client.channel().config().setAutoRead(true);
        why.ifPresent(words -> client.write(new TextWebSocketFrame(words)));
        client.writeAndFlush(new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE));
        var patience = client.executor().schedule(() -> client.close(), GOODBYE_SECONDS, TimeUnit.SECONDS);
        client.channel().closeFuture().addListener(closed -> patience.cancel(false));
    }

    /** A client may be silent for long, but must answer when it is asked whether it is still there. */
    @Override
    public void userEventTriggered(ChannelHandlerContext client, Object event) throws Exception {
        if (!(event instanceof IdleStateEvent silent)) {
            super.userEventTriggered(client, event);
        } else if (call.isPresent() && silent.isFirst()) {
            client.writeAndFlush(new PingWebSocketFrame());
        } else {
            client.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext client) throws Exception {
        call.ifPresent(SocketCall::cancel);
        super.channelInactive(client);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext client, Throwable cause) {
        LOG.debug("a client of a web socket failed", cause);
        client.close();
    }
}
