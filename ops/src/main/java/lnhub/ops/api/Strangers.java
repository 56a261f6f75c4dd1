package lnhub.ops.api;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallExecutorSupplier;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import lnhub.ops.access.AccessCheck;

/**
 * The gRPC connections over which no macaroon has allowed a call yet. gRPC bounds neither their number nor what they
 * make it keep: requests that are never ended, refusals that are never read. So all that they have ever said counts,
 * and when that is too much, the address that has most loses its heaviest connection.
 */
final class Strangers implements ServerCallExecutorSupplier {
    private static final long ROOM_BYTES = 64 << 20;
    static final int MAX_CONNECTIONS = 256;
    private static final int CALL_BYTES = 16 << 10;
    /** A few bytes ask for an answer, which waits in objects of its own. */
    private static final int KEPT_PER_BYTE = 16;

    private final AccessCheck check;
    private final Executor handlers;
    private final Map<Ends, Connection> clients = new ConcurrentHashMap<>();
    /** The oldest first. */
    private final Map<Ends, Connection> connections = new LinkedHashMap<>();
    private long allBytes;
    /** Of those that were hung up on: their thread reads all its other connections before it lets go of that. */
    private long leavingBytes;

    private record Ends(SocketAddress local, SocketAddress remote) {
        static Ends of(ServerCall<?, ?> call) {
            return new Ends(call.getAttributes().get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR),
                    call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
        }
    }

    /** @param handlers for the calls of clients */
    Strangers(AccessCheck check, Executor handlers) {
        this.check = check;
        this.handlers = handlers;
    }

    /** Before anything is read from it. @return nothing if it has ended already */
    Optional<Connection> connected(Channel client) {
        if (!(client.remoteAddress() instanceof InetSocketAddress remote)) {
            return Optional.empty();
        }
        Connection connection = new Connection(new Ends(client.localAddress(), remote), remote.getAddress());
        client.pipeline().addFirst(connection);
        return Optional.of(connection);
    }

    /** A stranger is answered by the thread that reads him: in a queue his calls would outlast his connection. */
    @Override
    public <Q, A> Executor getExecutor(ServerCall<Q, A> call, Metadata headers) {
        Ends ends = Ends.of(call);
        if (clients.containsKey(ends)) {
            return handlers;
        }
        if (check.isOfAClient(call, headers)) {
            find(ends).ifPresent(this::becomesAClient);
            return handlers;
        }
        return null;
    }

    private void becomesAClient(Connection connection) {
        forget(connection);
        clients.put(connection.ends, connection);
        connection.socket.channel().closeFuture().addListener(closed -> clients.remove(connection.ends, connection));
    }

    private synchronized Optional<Connection> find(Ends ends) {
        return Optional.ofNullable(connections.get(ends));
    }

    private synchronized void admit(Connection connection) {
        // One that was reset may still be read by another thread.
        find(connection.ends).ifPresent(this::dismiss);
        clients.remove(connection.ends);
        connections.put(connection.ends, connection);
        count(connection, ROOM_BYTES / MAX_CONNECTIONS);
    }

    private synchronized void forget(Connection connection) {
        if (connections.remove(connection.ends, connection)) {
            allBytes -= connection.bytes;
        }
    }

    private synchronized void count(Connection connection, long bytes) {
        if (connections.get(connection.ends) == connection) {
            connection.bytes += bytes;
            allBytes += bytes;
        }
        if (leavingBytes > 2 * ROOM_BYTES) {
            dismiss(connection);
        }
        while (allBytes > ROOM_BYTES) {
            dismiss(nextToLeave());
        }
    }

    private synchronized void dismiss(Connection leaving) {
        if (connections.get(leaving.ends) == leaving) {
            forget(leaving);
            leavingBytes += leaving.bytes;
            // Not in the midst of what it reads.
            leaving.socket.executor().execute(() -> {
                leaving.socket.close();
                left(leaving);
            });
        }
    }

    private synchronized void left(Connection connection) {
        leavingBytes -= connection.bytes;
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

    /** Counts what comes over it. */
    final class Connection extends ChannelInboundHandlerAdapter {
        private final Ends ends;
        private final InetAddress from;
        /** Below TLS and HTTP/2, which would say goodbye and wait. */
        private ChannelHandlerContext socket;
        private long bytes;

        private Connection(Ends ends, InetAddress from) {
            this.ends = ends;
            this.from = from;
        }

        boolean isClient() {
            return clients.get(ends) == this;
        }

        boolean mayStay() {
            return find(ends).orElse(null) == this;
        }

        /** @param headerBytes as they are in memory: on their way they are compressed */
        void calls(int headerBytes) {
            count(this, CALL_BYTES + headerBytes);
        }

        void hangUp() {
            dismiss(this);
        }

        @Override
        public void handlerAdded(ChannelHandlerContext client) {
            socket = client;
            admit(this);
            client.channel().closeFuture().addListener(closed -> hangUp());
        }

        @Override
        public void channelRead(ChannelHandlerContext client, Object said) {
            if (isClient()) {
                client.fireChannelRead(said);
            } else if (mayStay()) {
                long length = ((ByteBuf) said).readableBytes();
                client.fireChannelRead(said);
                count(this, length * KEPT_PER_BYTE);
            } else {
                ((ByteBuf) said).release(); // he has to leave
            }
        }
    }
}
