package lnhub.node.signer.client;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import lnhub.actors.signer.RemoteSigner;
import lnhub.node.signer.wire.Call;
import lnhub.node.signer.wire.Frame;
import lnhub.node.signer.wire.Reply;
import lnhub.node.signer.wire.TlsFiles;
import lnhub.node.signer.wire.Wire;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.SignerStatus;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.units.ChannelRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The hub's stream to the active signer. While there is none it tries all addresses at once, so that a frozen signer
 * does not delay finding its standby. Futures complete on Netty's threads: what depends on them must not block.
 */
public final class SignerClient implements RemoteSigner, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SignerClient.class);
    private static final int TICK_MS = 250;
    private static final int STATUS_TICKS = 2;
    /** Counted in ticks, so that a pause of this process is not taken for the signer's silence. */
    private static final int SILENT_TICKS = 12;
    /** The first TLS handshake on a busy machine takes seconds. The other addresses do not wait for it. */
    private static final int CONNECT_TICKS = 60;
    private static final long STATUS_ID = 0;
    private static final Frame GET_STATUS = new Frame(STATUS_ID, Wire.CALL.encode(new Call.GetStatus()));

    private final List<InetSocketAddress> addresses;
    private final SslContext tls;
    private final String hello;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("signer-client").factory());
    private final PendingCalls pending = new PendingCalls();
    private final Map<InetSocketAddress, Connection> connections = new HashMap<>();
    /** Why each address has failed last, since the signer went away. */
    private final Map<InetSocketAddress, String> failures = new LinkedHashMap<>();
    /** Null while the signer is away. */
    private Connection active;
    private boolean loggedAway;
    private boolean closed;
    private volatile Optional<SignerStatus> status = Optional.empty();
    private volatile Optional<String> mismatch = Optional.empty();

    /**
     * Connects in the background.
     *
     * @param addresses of the signer and its standby; names are resolved for each attempt
     * @param network as {@code hub.network} names it
     * @throws IllegalArgumentException if there is no address, or a file cannot be used
     */
    public SignerClient(List<InetSocketAddress> addresses, TlsFiles files, PublicKey nodeId, String network) {
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("the signer has no address");
        }
        this.addresses = addresses.stream().distinct().toList();
        this.tls = files.forClient();
        this.hello = Wire.hello(nodeId, network);
        timer.scheduleWithFixedDelay(this::tick, 0, TICK_MS, TimeUnit.MILLISECONDS);
    }

    @Override
    public CompletableFuture<List<SignerAnswer>> ask(ChannelRef channel, List<SignerRequest> requests) {
        return send(() -> new Call.ForChannel(channel, requests), requests.size(), Function.identity());
    }

    @Override
    public CompletableFuture<SignerAnswer> ask(WalletRequest request) {
        return send(() -> new Call.ForWallet(request), 1, List::getFirst);
    }

    @Override
    public Optional<SignerStatus> status() {
        return status;
    }

    /** Of the signer that answers now. */
    public synchronized Optional<InetSocketAddress> address() {
        return Optional.ofNullable(active).map(connection -> connection.address);
    }

    /** Why waiting will not help: the signer has another node id, network or version, or the certificates differ. */
    public Optional<String> mismatch() {
        return mismatch;
    }

    /** Returns the pending call's own future and no stage of it, so that we see when the caller gives up. */
    private <A> CompletableFuture<A> send(Supplier<Call> call, int requests, Function<List<SignerAnswer>, A> result) {
        CompletableFuture<A> future = new CompletableFuture<>();
        try {
            byte[] body = Wire.CALL.encode(call.get());
            synchronized (this) {
                if (closed) {
                    throw new IllegalStateException("the signer's client is closed");
                }
                pending.add(new PendingCalls.Pending<>(body, requests, result, future));
                flush();
            }
        } catch (IllegalArgumentException | IllegalStateException e) {
            future.completeExceptionally(e);
        }
        return future;
    }

    private void flush() {
        if (active != null) {
            pending.send(active.call::sendMessage);
        }
    }

    private synchronized void tick() {
        try {
            pending.dropAbandoned();
            List.copyOf(connections.values()).forEach(Connection::tick);
            if (active == null && !closed) {
                addresses.stream().filter(address -> !connections.containsKey(address)).toList()
                        .forEach(address -> new Connection(address).open());
            }
        } catch (RuntimeException e) {
            LOG.error("cannot connect to the signer", e);
        }
    }

    @Override
    public void close() {
        List<PendingCalls.Pending<?>> unanswered;
        synchronized (this) {
            closed = true;
            List.copyOf(connections.values()).forEach(Connection::drop);
            unanswered = pending.removeAll();
        }
        timer.shutdown();
        unanswered.forEach(call -> call.future().completeExceptionally(
                new IllegalStateException("the signer's client is closed")));
    }

    /** One attempt, with a gRPC channel of its own: that has no backoff, and no connection that has gone silent. */
    private final class Connection extends ClientCall.Listener<Frame> {
        private final InetSocketAddress address;
        private final ManagedChannel channel;
        private final ClientCall<Frame, Frame> call;
        private int ticks;
        private int silentTicks;

        Connection(InetSocketAddress address) {
            this.address = address;
            this.channel = TlsFiles.connect(address, tls, Wire.MAX_MESSAGE_BYTES);
            this.call = channel.newCall(Wire.CALLS, CallOptions.DEFAULT);
        }

        void open() {
            connections.put(address, this);
            Metadata headers = new Metadata();
            headers.put(Wire.HELLO, hello);
            call.start(this, headers);
            call.request(Integer.MAX_VALUE);
            call.sendMessage(GET_STATUS);
        }

        void tick() {
            int limit = this == active ? SILENT_TICKS : CONNECT_TICKS;
            if (++silentTicks > limit) {
                fail("no answer for " + limit * TICK_MS + " ms");
            } else if (this == active && ++ticks % STATUS_TICKS == 0) {
                call.sendMessage(GET_STATUS);
            }
        }

        @Override
        public void onMessage(Frame frame) {
            Reply reply = Wire.REPLY.decode(frame.body());
            Optional<PendingCalls.Pending<?>> answered;
            synchronized (SignerClient.this) {
                if (connections.get(address) != this) {
                    return;
                }
                silentTicks = 0;
                if (reply instanceof Reply.Current(SignerStatus current)) {
                    activate();
                    status = Optional.of(current);
                }
                answered = pending.answered(frame.id());
                flush();
            }
            answered.ifPresent(each -> each.complete(reply));
        }

        private void activate() {
            if (active == null) {
                active = this;
                connections.values().stream().filter(other -> other != this).toList().forEach(Connection::drop);
                LOG.info(loggedAway ? "the signer is back, at {}" : "connected to the signer at {}", name());
                loggedAway = false;
                mismatch = Optional.empty();
                failures.clear();
            }
        }

        @Override
        public void onClose(Status end, Metadata trailers) {
            synchronized (SignerClient.this) {
                if (connections.get(address) != this) {
                    return;
                }
                String reason = Wire.reason(end);
                boolean lasting = end.getCode() == Status.Code.FAILED_PRECONDITION
                        || end.getCause() instanceof SSLException && active != this;
                if (lasting && mismatch.isEmpty()) {
                    mismatch = Optional.of("the signer at " + name() + " does not fit this hub: " + reason);
                    LOG.error("{}", mismatch.get());
                }
                fail(reason);
            }
        }

        private void fail(String reason) {
            failures.put(address, name() + ": " + reason);
            if (!loggedAway && (this == active || failures.size() == addresses.size())) {
                loggedAway = true;
                LOG.warn("the signer is away, and channels pause until it is back ({})",
                        String.join("; ", failures.values()));
            }
            drop();
        }

        void drop() {
            connections.remove(address);
            if (this == active) {
                active = null;
                status = Optional.empty();
                pending.sendAgain();
            }
            channel.shutdownNow();
        }

        private String name() {
            return address.getHostString() + ":" + address.getPort();
        }
    }
}
