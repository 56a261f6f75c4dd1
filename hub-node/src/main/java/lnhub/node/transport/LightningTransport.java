package lnhub.node.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.ChannelMatchers;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import lnhub.actors.peer.PeerAddress;
import lnhub.actors.peer.PeerConnection;
import lnhub.actors.peer.Transport;
import lnhub.node.transport.NoiseConnection.Opener;
import lnhub.protocol.crypto.Ecdh;
import lnhub.protocol.crypto.NoiseHandshake;
import lnhub.protocol.crypto.NoiseHandshake.Established;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@link Transport} over TCP, on Netty; by native epoll where there is one. */
public final class LightningTransport implements Transport {
    private static final Logger LOG = LoggerFactory.getLogger(LightningTransport.class);
    /** Below the first, a socket that was full is written to again; above the second, it is full. */
    private static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(64 * 1024, 256 * 1024);
    /**
     * What the kernel may hold back for one connection. By itself it takes four megabytes, to Tor for example: HTLCs
     * and pongs would wait behind a peer's gossip for most of a minute, and the peer would hang up.
     */
    private static final long UNSENT_BYTES = 128 * 1024;
    /** Without the word of the operator: any stranger can announce names, and each lookup takes a thread. */
    private static final int MAX_LOOKUPS = 256;
    /** Likewise of dials through the proxy, which keep a socket of Tor's for up to a minute. */
    private static final int MAX_PROXIED = 1_024;

    private final Ecdh nodeKey;
    private final Acceptor acceptor;
    private final TransportSettings settings;
    private final SecureRandom random;
    private final AdmissionLimit strangers;
    private final StrangersMemory memory;
    /** Of those who are no strangers: as much again, and all that one of them may leave unread. */
    private final StrangersMemory othersMemory;
    private final Semaphore lookups = new Semaphore(MAX_LOOKUPS);
    private final Semaphore proxied = new Semaphore(MAX_PROXIED);
    private final DialsNearby nearby = new DialsNearby();
    private final AtomicInteger incoming = new AtomicInteger();
    /** Incoming connections over which no message has come, half-open ones too, or none will; the oldest first. */
    private final Set<Channel> silent = Collections.synchronizedSet(new LinkedHashSet<>());
    private final MultiThreadIoEventLoopGroup threads;
    private final boolean ownThreads;
    private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
    private volatile boolean closing;
    private volatile BooleanSupplier mayBeReplaced = () -> false;
    private volatile TorProxy tor = TorProxy.NONE;

    /** @param random for ephemeral keys: it must be unpredictable */
    public LightningTransport(
            Ecdh nodeKey, Acceptor acceptor, TransportSettings settings, SecureRandom random) {
        this(nodeKey, acceptor, settings, random, new MultiThreadIoEventLoopGroup(settings.ioThreads(),
                Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory()), true);
    }

    private LightningTransport(Ecdh nodeKey, Acceptor acceptor, TransportSettings settings, SecureRandom random,
            MultiThreadIoEventLoopGroup threads, boolean ownThreads) {
        this.nodeKey = nodeKey;
        this.acceptor = acceptor;
        this.settings = settings;
        this.random = random;
        this.strangers = new AdmissionLimit(settings.maxUnauthenticated(), settings.maxUnauthenticatedPerAddress());
        this.memory = new StrangersMemory(settings.maxStrangersBytes(), settings.maxIncoming(), System::nanoTime);
        this.othersMemory = new StrangersMemory(settings.maxStrangersBytes() + settings.maxUnflushedBytes(),
                settings.maxIncoming(), System::nanoTime);
        this.threads = threads;
        this.ownThreads = ownThreads;
    }

    /** Another node's, on the threads of this one, which must outlive it: one process can play thousands of nodes. */
    public LightningTransport sharing(Ecdh otherNodeKey, Acceptor otherAcceptor) {
        return new LightningTransport(otherNodeKey, otherAcceptor, settings, random, threads, false);
    }

    /** Connects with another key than the node's, as to a watchtower. The connection is nobody's but the caller's. */
    public CompletionStage<PeerConnection> dialAs(Ecdh key, PeerAddress other, Inbound inbound) {
        return sharing(key, _ -> inbound).through(tor).dial(other.nodeId(), other.host(), other.port());
    }

    /** Meanwhile it dials only on the operator's word: for each new connection a peer would end the successor's. */
    public LightningTransport yielding(BooleanSupplier mayBeReplaced) {
        this.mayBeReplaced = mayBeReplaced;
        return this;
    }

    /** Before the first dial. */
    public LightningTransport through(TorProxy proxy) {
        this.tor = proxy;
        return this;
    }

    @Override
    public InetSocketAddress listen(String host, int port) {
        ChannelFuture bound = new ServerBootstrap()
                .group(threads)
                .channel(Epoll.isAvailable() ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, settings.maxUnauthenticated())
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        keepQueueShort(channel);
                        answer(channel);
                    }
                })
                .bind(host, port)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new UncheckedIOException(new IOException("cannot listen on " + host + ":" + port + " ("
                    + bound.cause().getMessage() + "): stop what is there, or change hub.listen", bound.cause()));
        }
        channels.add(bound.channel());
        return (InetSocketAddress) bound.channel().localAddress();
    }

    private static void keepQueueShort(Channel channel) {
        if (Epoll.isAvailable()) {
            channel.config().setOption(EpollChannelOption.TCP_NOTSENT_LOWAT, UNSENT_BYTES);
        }
    }

    private void answer(Channel channel) {
        InetSocketAddress remote = (InetSocketAddress) channel.remoteAddress();
        if (remote == null || !hasRoom()) {
            channel.close();
            return;
        }
        AdmissionLimit.Admission admission = strangers.admit(remote.getAddress(), channel::close);
        incoming.incrementAndGet();
        silent.add(channel);
        channel.closeFuture().addListener(_ -> {
            incoming.decrementAndGet();
            silent.remove(channel);
            admission.release();
        });
        channels.add(channel);
        NoiseHandshake.Responder noise = new NoiseHandshake.Responder(nodeKey, ephemeralKey());
        channel.pipeline().addLast(new HandshakeHandler.Responder(noise, settings.handshakeTimeout(),
                new HandshakeHandler.Outcome() {
                    @Override
                    public void established(ChannelHandlerContext context, Established established) {
                        admission.release();
                        open(context, established, Opener.PEER);
                    }

                    @Override
                    public void failed(Throwable why) {
                        LOG.debug("handshake from {} failed", remote, why);
                    }
                }));
    }

    /** A peer begins to speak at once: whoever has said nothing for longest makes room, if he must. */
    private boolean hasRoom() {
        if (incoming.get() < settings.maxIncoming()) {
            return true;
        }
        Optional<Channel> oldest;
        synchronized (silent) {
            oldest = silent.stream().findFirst();
            oldest.ifPresent(silent::remove);
        }
        oldest.ifPresent(Channel::close);
        return oldest.isPresent();
    }

    @Override
    public CompletionStage<PeerConnection> dial(PublicKey nodeId, String host, int port) {
        return dial(nodeId, host, port, Opener.OPERATOR);
    }

    @Override
    public CompletionStage<PeerConnection> dialAgain(PublicKey nodeId, String host, int port) {
        return dial(nodeId, host, port, Opener.NODE);
    }

    @Override
    public CompletionStage<Void> probe(PublicKey nodeId, String host, int port) {
        return this.<Void>reach(host, port, Opener.NODE, (timeout, answered, failed) -> new HandshakeHandler.Probe(
                new NoiseHandshake.Initiator(nodeKey, nodeId, ephemeralKey()), timeout,
                () -> answered.complete(null), failed));
    }

    @Override
    public Route route(String host) {
        return tor.route(host);
    }

    private CompletionStage<PeerConnection> dial(PublicKey nodeId, String host, int port, Opener opener) {
        return reach(host, port, opener, (timeout, dialled, failed) ->
                initiator(nodeId, opener, timeout, dialled, failed));
    }

    /** What is done once the TCP connection stands. It completes the result, or reports the failure. */
    @FunctionalInterface
    private interface Handshake<T> {
        HandshakeHandler begin(Duration timeout, CompletableFuture<T> result, Consumer<Throwable> failed);
    }

    private <T> CompletionStage<T> reach(String host, int port, Opener opener, Handshake<T> handshake) {
        if (opener == Opener.NODE && mayBeReplaced.getAsBoolean()) {
            return CompletableFuture.failedStage(new IOException("another process may run this node by now"));
        }
        CompletableFuture<T> dialled = new CompletableFuture<>();
        boolean isName = tor.looksUp(host);
        int places = isName && opener == Opener.NODE ? 1 : 0;
        if (!lookups.tryAcquire(places)) {
            return CompletableFuture.failedStage(new IOException("too many names are being looked up"));
        }
        Consumer<Throwable> failed = why -> dialled.completeExceptionally(tor.explained(host, why));
        // Looking a name up blocks for as long as its owner likes, and a virtual thread would keep its carrier.
        Thread.Builder thread = isName ? Thread.ofPlatform().daemon() : Thread.ofVirtual();
        thread.name("dial").start(() -> {
            try {
                connect(tor.destination(host, port), opener, handshake, dialled, failed);
            } catch (IOException | RuntimeException cannotConnect) {
                failed.accept(cannotConnect);
            } finally {
                lookups.release(places);
            }
        });
        return dialled;
    }

    private <T> void connect(Destination destination, Opener opener, Handshake<T> handshake,
            CompletableFuture<T> dialled, Consumer<Throwable> failed) throws IOException {
        if (closing) {
            throw new IllegalStateException("this node shuts down");
        }
        if (opener == Opener.NODE && !admits(destination, dialled)) {
            throw new IOException("too many others are being dialled at this address");
        }
        Bootstrap bootstrap = new Bootstrap()
                .group(threads)
                .channel(Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK);
        Duration timeout = destination.timeout(settings.handshakeTimeout());
        destination.connect(bootstrap, settings.handshakeTimeout(), channel -> {
            keepQueueShort(channel);
            channels.add(channel);
            channel.pipeline().addLast(handshake.begin(timeout, dialled, failed));
        }).addListener(done -> {
            if (!done.isSuccess()) {
                failed.accept(done.cause());
            }
        });
    }

    /** @param dialled the place is kept until this is complete */
    private boolean admits(Destination destination, CompletionStage<?> dialled) {
        if (destination.proxy().isEmpty()) {
            return nearby.admits(destination.address(), dialled);
        }
        boolean admitted = proxied.tryAcquire();
        if (admitted) {
            dialled.whenComplete((_, _) -> proxied.release());
        }
        return admitted;
    }

    private HandshakeHandler initiator(PublicKey nodeId, Opener opener, Duration timeout,
            CompletableFuture<PeerConnection> dialled, Consumer<Throwable> failed) {
        NoiseHandshake.Initiator noise = new NoiseHandshake.Initiator(nodeKey, nodeId, ephemeralKey());
        return new HandshakeHandler.Initiator(noise, timeout, new HandshakeHandler.Outcome() {
            @Override
            public void established(ChannelHandlerContext context, Established established) {
                dialled.complete(open(context, established, opener));
            }

            @Override
            public void failed(Throwable why) {
                failed.accept(why);
            }
        });
    }

    private PeerConnection open(ChannelHandlerContext context, Established established, Opener opener) {
        NoiseConnection connection = new NoiseConnection(context.channel(), established, opener, settings);
        // First in the pipeline, then shown around: whoever sees it must be able to close it.
        context.pipeline().addLast(connection);
        if (connection.incoming()) {
            connection.whenClosing(() -> silentAgain(context.channel()));
        }
        connection.deliverTo(acceptor.opened(connection), () -> silent.remove(context.channel()), memory, othersMemory);
        return connection;
    }

    /** Who was turned away must not keep a place by leaving our last words unread. */
    private void silentAgain(Channel channel) {
        silent.add(channel);
        channel.closeFuture().addListener(_ -> silent.remove(channel));
    }

    /** What the connections of strangers hold now, together. */
    long strangersBytes() {
        return memory.heldBytes();
    }

    private PrivateKey ephemeralKey() {
        PrivateKey key;
        do {
            byte[] secret = new byte[32];
            random.nextBytes(secret);
            key = PrivateKey.wrap(secret);
        } while (!Secp256k1.isValid(key));
        return key;
    }

    @Override
    public void stopListening() {
        channels.close(ChannelMatchers.isServerChannel()).awaitUninterruptibly();
    }

    /**
     * Lets every connection say its last words first, within the time that one gets for that. Whoever has heard them is
     * not dialled again meanwhile.
     */
    @Override
    public void close() {
        closing = true;
        for (Channel channel : channels) {
            NoiseConnection connection = channel.pipeline().get(NoiseConnection.class);
            if (connection == null) {
                channel.close();
            } else {
                connection.close("this node shuts down");
            }
        }
        channels.newCloseFuture().awaitUninterruptibly(settings.closeTimeout().toMillis());
        channels.close().awaitUninterruptibly();
        if (ownThreads) {
            // Netty says so on a new thread, and never if the machine has none.
            threads.shutdownGracefully(0, 5, TimeUnit.SECONDS).awaitUninterruptibly(5, TimeUnit.SECONDS);
        }
    }
}
