package lnhub.ops.api;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import lnhub.ops.access.AccessCheck;
import lnhub.ops.access.ServerAccess;
import lnhub.ops.access.UnreadAnswers;
import lnhub.ops.rest.RestServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves a node's API: over gRPC, and the same calls over REST. Both speak only TLS, and ask for macaroons. */
public final class ApiServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ApiServer.class);
    /** Calls that one connection may have open; a client that wants more waits. */
    static final int MAX_CALLS_PER_CONNECTION = 8_192;
    /** No request that we know of comes near it. */
    static final int MAX_REQUEST_BYTES = 1 << 20;
    /** Macaroons that allow single calls are long. */
    static final int MAX_HEADER_BYTES = 65_536;
    /** How often clients may ask whether we are still there, and how often we ask them: as lnd. */
    private static final int ASKED_SECONDS = 5;
    private static final int ASKING_SECONDS = 60;
    /** All of it is waited for while somebody follows a payment that its payee holds. */
    private static final long GRACE_MS = 1_000;

    private final Deque<Runnable> ends = new ArrayDeque<>();
    private InetSocketAddress address;
    private InetSocketAddress restAddress;

    private ApiServer() {
    }

    /**
     * Port 0 takes any free one.
     *
     * @param rpc  for gRPC
     * @param rest for REST
     * @throws IOException when a port cannot be listened on
     */
    public static ApiServer start(InetSocketAddress rpc, InetSocketAddress rest, List<ServerServiceDefinition> services,
            ServerAccess access) throws IOException {
        GrpcLog.install();
        ApiServer server = new ApiServer();
        try {
            server.serve(rpc, rest, services, access);
            return server;
        } catch (IOException | RuntimeException e) {
            server.close();
            throw e;
        }
    }

    private void serve(InetSocketAddress rpc, InetSocketAddress rest, List<ServerServiceDefinition> unguarded,
            ServerAccess access) throws IOException {
        ExecutorService handlers = Executors.newFixedThreadPool(
                Math.max(2, Runtime.getRuntime().availableProcessors()),
                Thread.ofPlatform().daemon().name("api-", 0).factory());
        ends.push(handlers::shutdown);
        AccessCheck check = new AccessCheck(access.bakery());
        Strangers strangers = new Strangers(check, handlers);
        UnreadAnswers unread = new UnreadAnswers();
        RevokedCalls revoked = new RevokedCalls(access.bakery().keys());
        List<ServerServiceDefinition> services = unguarded.stream().map(UnreadRequest::withoutMacaroon)
                .map(service -> ServerInterceptors.intercept(service, unread, new UnsignedNumbers(), revoked, check))
                .toList();
        SslContext tls = GrpcSslContexts.configure(SslContextBuilder.forServer(access.identity())).build();
        Server server = NettyServerBuilder.forAddress(rpc)
                .protocolNegotiator(new OptionalTls(tls, access.plaintextHere(), strangers))
                .directExecutor().callExecutor(strangers)
                .maxInboundMessageSize(MAX_REQUEST_BYTES)
                .maxConcurrentCallsPerConnection(MAX_CALLS_PER_CONNECTION)
                .maxInboundMetadataSize(MAX_HEADER_BYTES)
                .permitKeepAliveTime(ASKED_SECONDS, TimeUnit.SECONDS).permitKeepAliveWithoutCalls(true)
                .keepAliveTime(ASKING_SECONDS, TimeUnit.SECONDS)
                .addServices(services.stream().map(UnreadableRequests::refusedIn).toList())
                .fallbackHandlerRegistry(new UnknownMethods())
                .build()
                .start();
        ends.push(() -> end(server::shutdown, server::awaitTermination, server::shutdownNow));
        address = (InetSocketAddress) server.getListenSockets().getFirst();
        restAddress = gateway(rest, services, access, handlers);
    }

    /** It calls the services as any client does, but without a network in between. */
    private InetSocketAddress gateway(InetSocketAddress rest, List<ServerServiceDefinition> services,
            ServerAccess access, ExecutorService handlers) throws IOException {
        String name = InProcessServerBuilder.generateName();
        Server behind = InProcessServerBuilder.forName(name).executor(handlers).addServices(services).build().start();
        ends.push(behind::shutdownNow);
        ManagedChannel calls = InProcessChannelBuilder.forName(name).executor(handlers).build();
        ends.push(calls::shutdownNow);
        RestServer gateway = gateway(rest, port ->
                RestServer.start(port, access, services, calls, MAX_REQUEST_BYTES));
        ends.push(gateway::close);
        // First, so that the gateway can still say how they have ended.
        ends.push(() -> end(calls::shutdown, calls::awaitTermination, calls::shutdownNow));
        return gateway.address();
    }

    private interface Listening {
        RestServer on(InetSocketAddress address) throws IOException;
    }

    /** Many programs like port 8080: no reason for a node not to run. */
    private static RestServer gateway(InetSocketAddress wanted, Listening listening) throws IOException {
        try {
            return listening.on(wanted);
        } catch (IOException taken) {
            if (wanted.getPort() == 0) {
                throw taken;
            }
            RestServer gateway = listening.on(new InetSocketAddress(wanted.getAddress(), 0));
            LOG.warn("REST is served on port {}, since {}; choose another one with hub.rest.port",
                    gateway.address().getPort(), taken.getMessage());
            return gateway;
        }
    }

    /** Where it listens for gRPC, with the port that was taken. */
    public InetSocketAddress address() {
        return address;
    }

    /** Where it listens for REST, with the port that was taken. */
    public InetSocketAddress restAddress() {
        return restAddress;
    }

    /** Answers what has been asked, for a moment, then ends the streams. */
    @Override
    public void close() {
        while (!ends.isEmpty()) {
            ends.pop().run();
        }
    }

    private interface Waiting {
        boolean isOver(long time, TimeUnit unit) throws InterruptedException;
    }

    private static void end(Runnable takeNoMore, Waiting waiting, Runnable cut) {
        takeNoMore.run();
        try {
            if (!waiting.isOver(GRACE_MS, TimeUnit.MILLISECONDS)) {
                cut.run();
                // What the clients are told of it takes a moment, and needs the threads that end next.
                waiting.isOver(GRACE_MS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            cut.run();
            Thread.currentThread().interrupt();
        }
    }
}
