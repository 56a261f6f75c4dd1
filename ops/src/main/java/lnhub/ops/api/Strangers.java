package lnhub.ops.api;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Connection;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Stream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The gRPC connections over which no macaroon has allowed a call yet. gRPC bounds neither their number nor what they
 * make it keep: requests that are never ended, refusals that are never read. So all that they have ever said counts,
 * and when that is too much, the address that has most loses its heaviest connection.
 */
final class Strangers implements ServerInterceptor {
    private static final long ROOM_BYTES = 64 << 20;
    static final int MAX_CONNECTIONS = 256;
    /** One that the transport refuses keeps its path three times over, and no interceptor hears of it. */
    private static final int CALL_BYTES = 16 << 10;
    /** A few bytes ask for an answer, which waits in objects of its own. */
    private static final int KEPT_PER_BYTE = 16;

    /** The oldest first. */
    private final Map<Ends, Connection> connections = new LinkedHashMap<>();
    private long allBytes;

    private record Ends(SocketAddress local, SocketAddress remote) {
        static Ends of(ServerCall<?, ?> call) {
            return new Ends(call.getAttributes().get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR),
                    call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
        }
    }

    /** Before anything is read from it. */
    void connected(Channel client, Http2Connection calls) {
        // Without an address it has ended already.
        if (client.remoteAddress() instanceof InetSocketAddress remote) {
            Connection connection = new Connection(new Ends(client.localAddress(), remote), remote.getAddress());
            calls.addListener(new Http2ConnectionAdapter() {
                @Override
                public void onStreamAdded(Http2Stream call) {
                    count(connection, CALL_BYTES);
                }
            });
            client.pipeline().addFirst(connection);
        }
    }

    /** From now on its connection is a client's. */
    void allowed(ServerCall<?, ?> call) {
        forget(find(call));
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(ServerCall<Q, A> call, Metadata headers,
            ServerCallHandler<Q, A> next) {
        ServerCall.Listener<Q> listener = next.startCall(call, headers);
        if (find(call) instanceof Connection still) {
            // Headers are compressed on their way.
            count(still, headers.toString().length());
        }
        return listener;
    }

    private synchronized Connection find(ServerCall<?, ?> call) {
        return connections.get(Ends.of(call));
    }

    private synchronized void admit(Connection connection) {
        forget(connections.get(connection.ends));
        connections.put(connection.ends, connection);
        count(connection, ROOM_BYTES / MAX_CONNECTIONS);
    }

    private synchronized void forget(Connection connection) {
        if (connection != null && connections.remove(connection.ends, connection)) {
            allBytes -= connection.bytes;
        }
    }

    private synchronized void count(Connection connection, long bytes) {
        if (connections.get(connection.ends) == connection) {
            connection.bytes += bytes;
            allBytes += bytes;
        }
        while (allBytes > ROOM_BYTES) {
            Connection leaving = nextToLeave();
            forget(leaving);
            // Not in the midst of what it reads.
            leaving.socket.executor().execute(leaving.socket::close);
        }
    }

    private Connection nextToLeave() {
        Map<InetAddress, Long> ofEach = connections.values().stream()
                .collect(Collectors.groupingBy(each -> each.from, Collectors.summingLong(each -> each.bytes)));
        // In whole places: by its handshake an honest newcomer is a little heavier than those who say nothing.
        long most = places(Collections.max(ofEach.values()));
        return connections.values().stream().filter(each -> places(ofEach.get(each.from)) == most)
                .reduce((older, next) -> places(next.bytes) > places(older.bytes) ? next : older).orElseThrow();
    }

    private static long places(long bytes) {
        return bytes * MAX_CONNECTIONS / ROOM_BYTES;
    }

    private final class Connection extends ChannelInboundHandlerAdapter {
        private final Ends ends;
        private final InetAddress from;
        /** Below TLS and HTTP/2, which would say goodbye and wait. */
        private ChannelHandlerContext socket;
        private long bytes;

        private Connection(Ends ends, InetAddress from) {
            this.ends = ends;
            this.from = from;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext client) {
            socket = client;
            admit(this);
            client.channel().closeFuture().addListener(closed -> forget(this));
        }

        @Override
        public void channelRead(ChannelHandlerContext client, Object said) {
            long length = ((ByteBuf) said).readableBytes();
            client.fireChannelRead(said);
            count(this, length * KEPT_PER_BYTE);
        }
    }
}
