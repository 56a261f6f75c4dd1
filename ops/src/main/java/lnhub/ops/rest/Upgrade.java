package lnhub.ops.rest;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.codec.http.websocketx.WebSocketHandshakeException;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshakerFactory;
import io.netty.handler.timeout.IdleStateHandler;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Turns a connection of HTTP into a web socket (RFC 6455). */
final class Upgrade {
    private static final String VERSION = "13";
    /** Browsers cannot send headers of their own: they name this protocol, with the macaroon behind it. */
    private static final String PROTOCOL = "Grpc-Metadata-Macaroon+";
    /** Many times what a request needs that begins a stream or is part of one. */
    private static final int MAX_MESSAGE = 131_072;
    /** What is read of those that show no macaroon: they may only make calls that need no message. */
    private static final int MAX_UNKNOWN = 1_024;
    /** Then a client is asked whether it is still there, and has as long to answer. */
    private static final int SILENT_SECONDS = 30;

    private Upgrade() {
    }

    static boolean isWanted(HttpHeaders headers) {
        return headers.containsValue(HttpHeaderNames.CONNECTION, HttpHeaderValues.UPGRADE, true)
                && headers.containsValue(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true);
    }

    /**
     * @param next has the connection from then on; it is made of the macaroons that the client has shown
     * @throws IllegalArgumentException when the request lacks what web sockets need
     */
    static void begin(ChannelHandlerContext client, FullHttpRequest request,
            Function<List<String>, WebSocketHandler> next) {
        if (!request.headers().contains(HttpHeaderNames.SEC_WEBSOCKET_VERSION, VERSION, false)) {
            WebSocketServerHandshakerFactory.sendUnsupportedVersionResponse(client.channel());
            return;
        }
        List<String> macaroons = macaroons(request.headers());
        int most = macaroons.isEmpty() ? MAX_UNKNOWN : MAX_MESSAGE;
        // A browser breaks off unless the protocol that it names is named to it in return.
        var handshaker = new WebSocketServerHandshaker13(request.uri(), WebSocketServerHandshaker.SUB_PROTOCOL_WILDCARD,
                WebSocketDecoderConfig.newBuilder().maxFramePayloadLength(most).build());
        WebSocketHandler socket = next.apply(macaroons);
        try {
            handshaker.handshake(client.channel(), request).addListener(shaken -> {
                if (shaken.isSuccess()) {
                    handOver(client, socket, most);
                } else {
                    client.close();
                }
            });
        } catch (WebSocketHandshakeException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static void handOver(ChannelHandlerContext client, WebSocketHandler socket, int most) {
        ChannelPipeline line = client.pipeline();
        line.replace(IdleStateHandler.class, "silence", new IdleStateHandler(SILENT_SECONDS, 0, 0));
        line.addBefore(client.name(), "whole-messages", new WebSocketFrameAggregator(most));
        line.replace(client.name(), "web-socket", socket);
    }

    static List<String> macaroons(HttpHeaders headers) {
        List<String> named = headers.getAll(HttpHeaderNames.SEC_WEBSOCKET_PROTOCOL).stream()
                .flatMap(names -> Stream.of(names.split(","))).map(String::strip)
                .filter(name -> name.regionMatches(true, 0, PROTOCOL, 0, PROTOCOL.length()))
                .map(name -> name.substring(PROTOCOL.length())).toList();
        return named.isEmpty() ? headers.getAll(RestHandler.MACAROON) : named;
    }
}
