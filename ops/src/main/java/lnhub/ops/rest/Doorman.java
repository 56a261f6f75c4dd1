package lnhub.ops.rest;

import io.grpc.StatusRuntimeException;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.util.ReferenceCountUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import lnhub.ops.access.AccessCheck;
import lnhub.ops.access.Bakery;

/**
 * What is held of requests in memory before anybody reads them: of so many connections at most, of one address and of
 * all, and nothing of those that show no macaroon of ours.
 */
final class Doorman extends ChannelInboundHandlerAdapter {
    static final int MAX_CONNECTIONS = 300;
    /** One that wants them all leaves room for the others. */
    static final int MAX_OF_ONE = 100;

    private final Connections connections;
    private final Bakery bakery;
    private final StrangersBytes said;
    private InetAddress from;
    private boolean refused;

    /** @param connections of all clients */
    Doorman(Connections connections, Bakery bakery, StrangersBytes said) {
        this.said = said;
        this.bakery = bakery;
        this.connections = connections;
    }

    /** How many there are. */
    static final class Connections {
        private final Map<InetAddress, Integer> ofEach = new HashMap<>();
        private int all;

        private synchronized boolean hasRoom(InetAddress from) {
            all++;
            return ofEach.merge(from, 1, Integer::sum) <= MAX_OF_ONE && all <= MAX_CONNECTIONS;
        }

        private synchronized void ended(InetAddress from) {
            all--;
            ofEach.computeIfPresent(from, (address, count) -> count == 1 ? null : count - 1);
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext client) throws Exception {
        // Without an address it has ended already.
        from = client.channel().remoteAddress() instanceof InetSocketAddress remote ? remote.getAddress() : null;
        if (!connections.hasRoom(from)) {
            client.close();
        }
        super.channelActive(client);
    }

    @Override
    public void channelInactive(ChannelHandlerContext client) throws Exception {
        connections.ended(from);
        super.channelInactive(client);
    }

    @Override
    public void channelRead(ChannelHandlerContext client, Object message) throws Exception {
        // Files and refusals are answered at once. Who asks on without reading would have them pile up.
        if (message instanceof HttpRequest && !client.channel().isWritable()) {
            refused = true;
            client.pipeline().firstContext().close();
        }
        if (!refused && message instanceof HttpRequest request && hasBody(request)) {
            requireMacaroon(client, request);
        }
        if (!refused && message instanceof HttpRequest request && !said.isKnown() && isOfAClient(request)) {
            said.known();
        }
        if (refused) {
            ReferenceCountUtil.release(message);
        } else {
            super.channelRead(client, message);
        }
    }

    private boolean isOfAClient(HttpRequest request) {
        try {
            AccessCheck.requireKnown(bakery, Upgrade.isWanted(request.headers()) ? Upgrade.macaroons(request.headers())
                    : RestHandler.macaroons(request.headers()), from);
            return true;
        } catch (StatusRuntimeException unknown) {
            return false;
        }
    }

    /** No call with a body is open to everybody. */
    private void requireMacaroon(ChannelHandlerContext client, HttpRequest request) {
        try {
            AccessCheck.requireKnown(bakery, request.headers().getAll(RestHandler.MACAROON), from);
        } catch (StatusRuntimeException unknown) {
            refused = true;
            FullHttpResponse refusal = Exchange.refusal(unknown.getStatus());
            HttpUtil.setKeepAlive(refusal, false);
            client.writeAndFlush(refusal).addListener(ChannelFutureListener.CLOSE);
        }
    }

    private static boolean hasBody(HttpRequest request) {
        return HttpUtil.isTransferEncodingChunked(request) || HttpUtil.getContentLength(request, 0L) > 0;
    }
}
