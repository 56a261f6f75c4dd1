package lnhub.node.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.handler.proxy.ProxyHandler;
import io.netty.handler.proxy.Socks5ProxyHandler;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Where an outgoing connection leads, directly or through a SOCKS5 proxy (RFC 1928).
 *
 * @param address a name in it is unresolved if there is a proxy
 */
record Destination(InetSocketAddress address, Optional<InetSocketAddress> proxy) {
    /** Tor may have to fetch a descriptor and build several circuits before the first byte is sent. */
    private static final int TIMES_SLOWER_THROUGH_TOR = 6;

    /** How long an exchange may take that gets {@code direct} without a proxy. */
    Duration timeout(Duration direct) {
        return proxy.isPresent() ? direct.multipliedBy(TIMES_SLOWER_THROUGH_TOR) : direct;
    }

    /**
     * With a proxy the channel is active once that is reached. What is written waits for its answer, a refusal arrives
     * as an exception in the pipeline, and the deadline is the caller's.
     *
     * @param within for the TCP connection
     */
    ChannelFuture connect(Bootstrap bootstrap, Duration within, Consumer<Channel> initialise) {
        return bootstrap.disableResolver()
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) within.toMillis())
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        proxy.map(Socks5ProxyHandler::new).ifPresent(socks -> {
                            socks.setConnectTimeoutMillis(0);
                            channel.pipeline().addLast(socks);
                        });
                        initialise.accept(channel);
                    }
                })
                .connect(address);
    }

    /** The other end of a channel: not the proxy, since a peer is dialled again where it was reached. */
    static InetSocketAddress remote(Channel channel) {
        ProxyHandler proxy = channel.pipeline().get(ProxyHandler.class);
        return proxy == null ? (InetSocketAddress) channel.remoteAddress() : proxy.destinationAddress();
    }
}
