package lnhub.ops.rest;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateEvent;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.ops.access.AccessCheck;
import lnhub.ops.access.PlaintextClients;
import lnhub.ops.access.UnreadAnswers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One connection of a client: its requests, one after the other. */
final class RestHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(RestHandler.class);
    /** Where lnd's gateway expects the macaroon, in hexadecimal. */
    static final String MACAROON = "Grpc-Metadata-macaroon";
    private static final String BEARER = "Bearer ";

    private final Map<String, MethodDescriptor<Message, Message>> methods;
    private final Channel services;
    private final UnreadAnswers unread;
    private Optional<Exchange> exchange = Optional.empty();

    /** @param methods that are served, by full name @param unread of all clients */
    RestHandler(Map<String, MethodDescriptor<Message, Message>> methods, Channel services, UnreadAnswers unread) {
        this.methods = methods;
        this.services = services;
        this.unread = unread;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext client, FullHttpRequest request) {
        if (exchange.isPresent()) {
            // Nobody that waits for its answers does this.
            client.close();
            return;
        }
        try {
            answer(client, request);
        } catch (StatusRuntimeException refused) {
            refuse(client, refused.getStatus());
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            refuse(client, Status.INVALID_ARGUMENT.withDescription(e.getMessage()));
        }
    }

    private void answer(ChannelHandlerContext client, FullHttpRequest request) throws InvalidProtocolBufferException {
        if (request.decoderResult().isFailure()) {
            throw new IllegalArgumentException(
                    "the request cannot be read: " + request.decoderResult().cause().getMessage());
        }
        String path = request.uri().split("\\?", 2)[0];
        Optional<HttpObject> file = PageFiles.find(request.method(), path);
        if (isWithoutTls(client) && !PageFiles.isForPage(request, path)) {
            PlaintextClients.refused("REST", client.channel().remoteAddress());
            refuse(client, Status.INVALID_ARGUMENT.withDescription("Client sent an HTTP request to an HTTPS server."));
            return;
        }
        if (file.isPresent()) {
            client.writeAndFlush(file.get());
            return;
        }
        if (Upgrade.isWanted(request.headers())) {
            Upgrade.begin(client, request, macaroons ->
                    new WebSocketHandler(methods, services, request.uri(), macaroons));
            return;
        }
        Question question = Question.of(methods, request.method().name(), request.uri());
        if (!question.method().getType().clientSendsOneMessage()) {
            throw Status.UNIMPLEMENTED.withDescription(question.method().getFullMethodName()
                    + " takes several requests: call it over a web socket, or over gRPC").asRuntimeException();
        }
        Message message = question.message(request.content().toString(StandardCharsets.UTF_8));
        // An answer that is owed waits beside no other.
        UnreadAnswers room = UnreadAnswers.isOwed(question.method().getFullMethodName()) ? new UnreadAnswers() : unread;
        Exchange next = new Exchange(client, services.newCall(question.method(), CallOptions.DEFAULT),
                !question.method().getType().serverSendsOneMessage(), room, () -> exchange = Optional.empty());
        exchange = Optional.of(next);
        next.start(message, headers(client, macaroons(request.headers())));
    }

    /** Only somebody on this machine gets so far. */
    private static boolean isWithoutTls(ChannelHandlerContext client) {
        return client.pipeline().get(SslHandler.class) == null;
    }

    private static void refuse(ChannelHandlerContext client, Status status) {
        client.writeAndFlush(Exchange.refusal(status));
    }

    static Metadata headers(ChannelHandlerContext client, List<String> macaroons) {
        Metadata headers = new Metadata();
        macaroons.forEach(macaroon -> headers.put(AccessCheck.MACAROON, macaroon));
        InetSocketAddress remote = (InetSocketAddress) client.channel().remoteAddress();
        headers.put(AccessCheck.BEHIND_GATEWAY, remote.getAddress().getHostAddress());
        return headers;
    }

    /** Prometheus before version 2.55 can send a secret in no other header than Authorization. */
    static List<String> macaroons(HttpHeaders headers) {
        List<String> given = headers.getAll(MACAROON);
        String authorization = headers.get(HttpHeaderNames.AUTHORIZATION, "");
        return given.isEmpty() && authorization.startsWith(BEARER)
                ? List.of(authorization.substring(BEARER.length())) : given;
    }

    @Override
    public void channelInactive(ChannelHandlerContext client) throws Exception {
        exchange.ifPresent(Exchange::clientHasGone);
        super.channelInactive(client);
    }

    /** A stream may be silent for long; a client that neither asks nor waits may not. */
    @Override
    public void userEventTriggered(ChannelHandlerContext client, Object event) throws Exception {
        // The first event comes even while a long answer is being read.
        if (event instanceof IdleStateEvent idle && exchange.isEmpty()
                && (!idle.isFirst() || client.channel().isWritable())) {
            client.close();
        } else {
            super.userEventTriggered(client, event);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext client, Throwable cause) {
        if (cause.getCause() instanceof NotSslRecordException) {
            PlaintextClients.refused("REST", client.channel().remoteAddress());
        }
        LOG.debug("a client of the REST API failed", cause);
        client.close();
    }
}
