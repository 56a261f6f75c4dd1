package lnhub.node.sandbox.processes;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one address that peers dial, in front of all processes: each connection goes to the next one that answers. What
 * a load balancer does in production.
 */
public final class LoadBalancer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LoadBalancer.class);
    private static final int CONNECT_WITHIN_MS = 2_000;
    private static final int MAX_CONNECTIONS = 10_000;
    /**
     * One for all. A payment passes them some fifty times, to peers, the database and other processes: with a thread
     * for each connection it waited for a core twice each time.
     */
    private static final EventLoopGroup THREAD = new MultiThreadIoEventLoopGroup(1,
            Thread.ofPlatform().daemon().name("load-balancer").factory(), NioIoHandler.newFactory());

    private final Channel server;
    private final InetSocketAddress address;
    /** With the way on from each, once there is one; until then with itself. */
    private final Map<SocketChannel, Channel> accepted = new ConcurrentHashMap<>();
    private final Map<Integer, InetSocketAddress> led = new ConcurrentHashMap<>();
    private int turn;
    private volatile List<InetSocketAddress> behind = List.of();
    private volatile Predicate<InetAddress> refused = source -> false;

    /** Writes to the other end what one end says, no faster than that reads. When one is closed, both are. */
    private static final class Relay extends ChannelInboundHandlerAdapter {
        private final Channel other;

        private Relay(Channel other) {
            this.other = other;
        }

        @Override
        public void channelRead(ChannelHandlerContext end, Object bytes) {
            other.write(bytes).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext end) {
            other.flush();
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext end) {
            other.config().setAutoRead(end.channel().isWritable());
        }

        @Override
        public void channelInactive(ChannelHandlerContext end) {
            other.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext end, Throwable why) {
            LOG.debug("a connection has ended", why);
            end.close();
        }
    }

    /** Listens on a free port of the loopback address. */
    public LoadBalancer() {
        server = new ServerBootstrap().group(THREAD).channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.AUTO_READ, false)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel peer) {
                        accept(peer);
                    }
                }).bind(InetAddress.getLoopbackAddress(), 0).syncUninterruptibly().channel();
        address = (InetSocketAddress) server.localAddress();
    }

    public InetSocketAddress address() {
        return address;
    }

    /** From now on connections go to these. Those there are stay where they are. */
    public void behind(List<InetSocketAddress> processes) {
        behind = List.copyOf(processes);
    }

    /** Where the connections that there are have gone, by the port that the process sees them come from. */
    Map<Integer, InetSocketAddress> led() {
        return new HashMap<>(led);
    }

    /** From now on connections from there are closed, those that there are too. */
    public void refuse(Predicate<InetAddress> sources) {
        refused = sources;
        THREAD.submit(() -> accepted.forEach((peer, process) -> {
            if (isRefused(peer)) {
                process.close();
                peer.close();
            }
        })).syncUninterruptibly();
    }

    private boolean isRefused(SocketChannel peer) {
        return refused.test(peer.remoteAddress().getAddress());
    }

    private void accept(SocketChannel peer) {
        if (accepted.size() >= MAX_CONNECTIONS || isRefused(peer)) {
            peer.close();
            return;
        }
        accepted.put(peer, peer);
        peer.closeFuture().addListener(_ -> accepted.remove(peer));
        List<InetSocketAddress> processes = new ArrayList<>(behind);
        Collections.rotate(processes, -turn++);
        lead(peer, processes);
    }

    /** To the first of these that answers. */
    private void lead(SocketChannel peer, List<InetSocketAddress> processes) {
        if (processes.isEmpty() || !peer.isOpen()) {
            peer.close();
            return;
        }
        ChannelFuture dialled = new Bootstrap().group(THREAD).channel(NioSocketChannel.class)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_WITHIN_MS).handler(new Relay(peer))
                .connect(processes.getFirst());
        dialled.addListener(_ -> {
            if (dialled.isSuccess()) {
                join(peer, (SocketChannel) dialled.channel());
            } else {
                LOG.debug("a process does not answer, the next one is tried", dialled.cause());
                lead(peer, processes.subList(1, processes.size()));
            }
        });
    }

    private void join(SocketChannel peer, SocketChannel process) {
        if (!peer.isOpen()) {
            process.close();
            return;
        }
        int port = process.localAddress().getPort();
        InetSocketAddress to = process.remoteAddress();
        accepted.put(peer, process);
        led.put(port, to);
        process.closeFuture().addListener(_ -> led.remove(port, to));
        peer.pipeline().addLast(new Relay(process));
        peer.config().setAutoRead(true);
    }

    @Override
    public void close() {
        server.close().syncUninterruptibly();
        refuse(anybody -> true);
    }
}
