package lnhub.ops.rest;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Answers the probes of load balancers and orchestrators, in plain HTTP and to anybody: {@code /livez} while the
 * process runs, {@code /readyz} while it should get connections. An answer is its status and nothing else. The port is
 * not REST's, which opens only at the end of a start and which clients can fill.
 */
public final class HealthServer implements AutoCloseable {
    static final int MAX_CONNECTIONS = 256;
    private static final int CONNECTION_SECONDS = 3;

    private final EventLoopGroup thread = new MultiThreadIoEventLoopGroup(1,
            Thread.ofPlatform().daemon().name("health").factory(), NioIoHandler.newFactory());
    private final BooleanSupplier ready;
    /** The oldest first. Used by that one thread only. */
    private final SequencedSet<Channel> connections = new LinkedHashSet<>();
    private Channel listening;

    private HealthServer(BooleanSupplier ready) {
        this.ready = ready;
    }

    /**
     * @param bind  port 0 takes any free one
     * @param ready never blocks
     */
    public static HealthServer start(InetSocketAddress bind, BooleanSupplier ready) throws IOException {
        HealthServer server = new HealthServer(ready);
        ChannelFuture bound = new ServerBootstrap().group(server.thread).channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel client) {
                        server.accept(client);
                    }
                }).bind(bind).awaitUninterruptibly();
        server.listening = bound.channel();
        if (!bound.isSuccess()) {
            server.close();
            throw new IOException("cannot listen for health probes on " + bind + ", see hub.health: "
                    + bound.cause().getMessage(), bound.cause());
        }
        return server;
    }

    /** The oldest connection makes room: idle ones must not keep out a probe whose failure ends the process. */
    private void accept(SocketChannel client) {
        if (connections.size() == MAX_CONNECTIONS) {
            connections.removeFirst().close();
        }
        connections.add(client);
        Future<?> limit = thread.schedule(() -> client.close(), CONNECTION_SECONDS, TimeUnit.SECONDS);
        client.closeFuture().addListener(_ -> {
            connections.remove(client);
            limit.cancel(false);
        });
        client.pipeline().addLast(new HttpServerCodec(), new Probe());
    }

    private HttpResponseStatus status(HttpRequest request) {
        if (request.decoderResult().isFailure()) {
            return HttpResponseStatus.BAD_REQUEST;
        }
        return switch (request.uri().split("\\?", 2)[0]) {
            case "/livez" -> HttpResponseStatus.OK;
            case "/readyz" -> ready.getAsBoolean() ? HttpResponseStatus.OK : HttpResponseStatus.SERVICE_UNAVAILABLE;
            default -> HttpResponseStatus.NOT_FOUND;
        };
    }

    /** One request, by any method: HAProxy's default is OPTIONS. */
    private final class Probe extends SimpleChannelInboundHandler<HttpRequest> {
        @Override
        protected void channelRead0(ChannelHandlerContext client, HttpRequest request) {
            FullHttpResponse answer = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status(request));
            HttpUtil.setContentLength(answer, 0);
            HttpUtil.setKeepAlive(answer, false);
            client.writeAndFlush(answer).addListener(ChannelFutureListener.CLOSE);
        }

        /** Balancers end their checks with a reset. */
        @Override
        public void exceptionCaught(ChannelHandlerContext client, Throwable cause) {
            client.close();
        }
    }

    /** Where it listens, with the port that was taken. */
    public InetSocketAddress address() {
        return (InetSocketAddress) listening.localAddress();
    }

    @Override
    public void close() {
        listening.close().awaitUninterruptibly();
        thread.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
