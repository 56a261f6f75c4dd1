package lnhub.ops.rest;

import com.google.protobuf.Message;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.netty.handler.timeout.IdleStateHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import lnhub.ops.access.ServerAccess;
import lnhub.ops.access.ServerIdentity;
import lnhub.ops.access.UnreadAnswers;

/**
 * Serves gRPC services as lnd's gateway does: HTTP 1.1 and JSON, over TLS. On the same port it has the hub's page, for
 * browsers of this machine without TLS, too: they would not know its certificate.
 */
public final class RestServer implements AutoCloseable {
    private static final int IDLE_SECONDS = 120;
    private static final int THREADS = 1;
    private static final int MAX_LINE = 8_192;
    /** Macaroons that allow single calls are long. */
    private static final int MAX_HEADERS = 65_536;
    private static final int MAX_CHUNK = 8_192;

    private final io.netty.channel.Channel listening;
    private final EventLoopGroup threads;

    private RestServer(io.netty.channel.Channel listening, EventLoopGroup threads) {
        this.listening = listening;
        this.threads = threads;
    }

    /**
     * @param bind     port 0 takes any free one
     * @param access   what clients are shown, and what they must show
     * @param served   all services
     * @param services where they are called
     * @param maxBytes of a request
     */
    public static RestServer start(InetSocketAddress bind, ServerAccess access,
            Collection<ServerServiceDefinition> served, Channel services, int maxBytes) throws IOException {
        SslContext tls = tls(access.identity());
        Map<String, MethodDescriptor<Message, Message>> methods = methods(served);
        EventLoopGroup threads = new MultiThreadIoEventLoopGroup(THREADS,
                Thread.ofPlatform().daemon().name("rest-", 0).factory(), NioIoHandler.newFactory());
        Doorman.Connections connections = new Doorman.Connections();
        Semaphore ofStrangers = new Semaphore(StrangersBytes.SHARED_BYTES);
        UnreadAnswers unread = new UnreadAnswers();
        ChannelFuture bound = new ServerBootstrap().group(threads).channel(NioServerSocketChannel.class)
                // Who vanished without a word while it followed a stream is noticed in the end.
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel client) {
                        boolean isLocal = client.remoteAddress().getAddress().isLoopbackAddress();
                        StrangersBytes said = new StrangersBytes(ofStrangers);
                        client.pipeline().addLast(said,
                                isLocal ? new OptionalSslHandler(tls) : tls.newHandler(client.alloc()),
                                new IdleStateHandler(true, 0, 0, IDLE_SECONDS, TimeUnit.SECONDS),
                                new HttpServerCodec(limits()),
                                new HttpServerKeepAliveHandler(), new Doorman(connections, access.bakery(), said),
                                new BodyLimit(maxBytes),
                                new RestHandler(methods, services, unread));
                    }
                }).bind(bind).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            threads.shutdownGracefully(0, 0, TimeUnit.SECONDS);
            throw new IOException("cannot listen on " + bind + ": " + bound.cause().getMessage(), bound.cause());
        }
        return new RestServer(bound.channel(), threads);
    }

    private static HttpDecoderConfig limits() {
        return new HttpDecoderConfig().setMaxInitialLineLength(MAX_LINE).setMaxHeaderSize(MAX_HEADERS)
                .setMaxChunkSize(MAX_CHUNK).setHeadersFactory(new FewHeaders()).setTrailersFactory(new FewHeaders());
    }

    /** As Netty's builder does it; but that loads Bouncy Castle first, for a third of a second. */
    private static SslContext tls(ServerIdentity identity) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {identity}, null, null);
            return new JdkSslContext(context, false, null, SupportedCipherSuiteFilter.INSTANCE,
                    ApplicationProtocolConfig.DISABLED, ClientAuth.NONE, null, false);
        } catch (GeneralSecurityException e) {
            throw new IOException("there is no TLS for the API: " + e.getMessage(), e);
        }
    }

    /** Their messages are all of protobuf. */
    @SuppressWarnings("unchecked")
    private static Map<String, MethodDescriptor<Message, Message>> methods(Collection<ServerServiceDefinition> served) {
        return served.stream().flatMap(service -> service.getMethods().stream())
                .map(method -> (MethodDescriptor<Message, Message>) method.getMethodDescriptor())
                .collect(Collectors.toUnmodifiableMap(MethodDescriptor::getFullMethodName, method -> method));
    }

    /** Where it listens, with the port that was taken. */
    public InetSocketAddress address() {
        return (InetSocketAddress) listening.localAddress();
    }

    @Override
    public void close() {
        listening.close();
        threads.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
