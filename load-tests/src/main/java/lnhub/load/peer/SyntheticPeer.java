package lnhub.load.peer;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import lnhub.actors.peer.PeerConnection;
import lnhub.actors.peer.Transport;
import lnhub.node.transport.LightningTransport;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onionmessage.MessageOnion;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.AnnouncementSignatures;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.OnionMessage;
import lnhub.protocol.wire.Ping;
import lnhub.protocol.wire.Pong;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.Warning;

/** One node with its connection and its channels to the hub. It ignores gossip. */
public final class SyntheticPeer {
    /** Compulsory where a node without it has no channel with anybody; no gossip_queries, so nobody asks for it. */
    private static final Features FEATURES = Features.of(Features.DATA_LOSS_PROTECT, Features.VAR_ONION_OPTIN,
            Features.STATIC_REMOTEKEY, Features.PAYMENT_SECRET, Features.LARGE_CHANNELS + 1, Features.ANCHORS + 1,
            Features.SHUTDOWN_ANYSEGWIT + 1, Features.ATTRIBUTION_DATA + 1, Features.ONION_MESSAGES + 1,
            Features.CHANNEL_TYPE);
    /** What a peer that floods keeps queued. */
    private static final int FLOOD_BYTES = 1 << 18;
    static final Command.PeerFeatures CHANNEL_FEATURES = new Command.PeerFeatures(true, false, true, true);

    /** The hub spreads payments over a peer's channels, but not evenly; and what has ended is gone a moment later. */
    private static final int FILL_PERCENT = 75;
    /** Before a connection is made again that the hub has ended. */
    private static final long PAUSE_MS = 1_000;
    /** How often a hub that says nothing is asked for a sign of life. */
    private static final int SILENT_AT_MOST = 2;

    private final int number;
    private final PrivateKey key;
    private final Crowd crowd;
    private final AtomicInteger turns = new AtomicInteger();
    private final AtomicInteger connections = new AtomicInteger();
    private final LightningTransport transport;
    /** Those that are being opened or closed. */
    private final Map<Bytes32, PureChannel> changing = new ConcurrentHashMap<>();
    private final Map<Bytes32, SyntheticChannel> byId = new ConcurrentHashMap<>();
    private final List<SyntheticChannel> channels = new CopyOnWriteArrayList<>();
    private final Map<ShortChannelId, ChannelUpdate> policies = new ConcurrentHashMap<>();
    private int reserved;
    private long reservedMsat;
    private volatile Link link = new Link(Optional.empty(), new CompletableFuture<>(),
            CompletableFuture.completedFuture(null), new AtomicInteger());
    private volatile boolean leaving;
    /** Whether the hub can dial it, and may close a connection in order to. */
    private volatile boolean dialable;

    /** The one connection that there is, or the last one. @param greeted once the hub's init is there */
    private record Link(Optional<PeerConnection> connection, CompletableFuture<Void> greeted,
            CompletableFuture<Void> ended, AtomicInteger silent) {
        Link(PeerConnection connection) {
            this(Optional.of(connection), new CompletableFuture<>(), new CompletableFuture<>(), new AtomicInteger());
        }
    }

    SyntheticPeer(int number, PrivateKey key, Crowd crowd, LightningTransport threads) {
        this.number = number;
        this.key = key;
        this.crowd = crowd;
        this.transport = threads.sharing(key, this::accept);
    }

    public PublicKey nodeId() {
        return key.publicKey();
    }

    /** For looking into onions that came here. */
    public PrivateKey key() {
        return key;
    }

    public List<SyntheticChannel> channels() {
        return channels;
    }

    /** What the hub asks for forwarding over one of this peer's channels, once it has said so. */
    public Optional<ChannelUpdate> policy(SyntheticChannel channel) {
        return Optional.ofNullable(policies.get(channel.place()));
    }

    /** Each time another one is the first. */
    public List<SyntheticChannel> channelsInTurn() {
        List<SyntheticChannel> all = new ArrayList<>(channels());
        Collections.rotate(all, turns.getAndIncrement());
        return all;
    }

    void remember(ChannelUpdate policy) {
        policies.put(policy.shortChannelId(), policy);
    }

    // --- connections ---

    /** The hub has said its init, and nothing has ended since. */
    public boolean isConnected() {
        Link here = link;
        return here.greeted.isDone() && !here.ended.isDone();
    }

    /** How many connections it has had. */
    public int connections() {
        return connections.get();
    }

    /** From now on it accepts the hub's connections, on loopback. */
    InetSocketAddress listen() {
        dialable = true;
        return transport.listen("127.0.0.1", 0);
    }

    /** Like lnd it keeps the connection that it has, and closes a second one after the handshake. */
    private synchronized Transport.Inbound accept(PeerConnection connection) {
        if (!link.ended.isDone() || leaving) {
            connection.close("already connected, or away");
            return new Refused();
        }
        connections.incrementAndGet();
        return new Inbound(connection);
    }

    /** Completes when both have sent init; its channels then resume. An earlier connection must end first. */
    CompletableFuture<Void> connect() {
        InetSocketAddress hub = crowd.hub();
        Link former = link;
        if (dialable && !leaving && !former.ended.isDone()) {
            return former.greeted;
        }
        return former.ended.thenCompose(gone -> {
            leaving = false;
            return transport.dial(crowd.hubId(), hub.getHostString(), hub.getPort());
        }).thenCompose(connection -> link.greeted);
    }

    /** Gone, without a word. */
    public void leave() {
        leaving = true;
        link.connection.ifPresent(connection -> connection.close("leaves"));
    }

    /** As often as it takes. */
    public void comeBack() {
        if (!crowd.hubRuns()) {
            comeBackSoon();
            return;
        }
        connect().whenComplete((done, failed) -> {
            if (failed != null) {
                crowd.broken(this + " cannot connect again: " + failed.getMessage());
                comeBackSoon();
            }
        });
    }

    private void comeBackSoon() {
        crowd.habits().threads().schedule(this::comeBack, PAUSE_MS, TimeUnit.MILLISECONDS);
    }

    /** A hub that has said nothing since the last time is asked; one that has not even answered that is gone. */
    void lookAfterConnection() {
        Link here = link;
        if (here.silent.getAndIncrement() >= SILENT_AT_MOST) {
            here.connection.ifPresent(connection -> connection.close("the hub says nothing"));
        } else {
            send(new Ping(1, 0));
        }
    }

    /** One that the hub is to relay. */
    public OnionMessage onionMessageFor(SyntheticPeer other) {
        return MessageOnion.build(key, MessageOnion.path(key, List.of(crowd.hubId(), other.nodeId()), Optional.empty()),
                new TlvStream.Tlv(1, Bytes.EMPTY), Optional.empty());
    }

    /** Queues copies until much waits for the hub to read it. */
    public void fillWith(OnionMessage message) {
        link.connection.ifPresent(connection -> {
            for (long room = FLOOD_BYTES - connection.unflushedBytes(); room > 0; room -= message.packet().length()) {
                connection.send(message);
            }
        });
    }

    /** Without a connection it is dropped. */
    public void send(Message message) {
        link.connection.ifPresent(connection -> connection.send(message));
    }

    private static final class Refused implements Transport.Inbound {
        @Override
        public void message(Message message) {
            // The hub's init may arrive before the close.
        }

        @Override
        public void malformed(MalformedMessage why) {
            // The connection is closed anyway.
        }

        @Override
        public void closed(String why) {
            // The peer never used it.
        }
    }

    private final class Inbound implements Transport.Inbound {
        private final Link here;
        private boolean resumed;

        Inbound(PeerConnection connection) {
            here = new Link(connection);
            link = here;
            connection.send(new Init(FEATURES, List.of(crowd.chainHash()), TlvStream.EMPTY));
        }

        @Override
        public void message(Message message) {
            here.silent.set(0);
            resumed |= message instanceof ChannelMessage;
            try {
                hear(message, here);
            } catch (IllegalStateException | IllegalArgumentException broken) {
                crowd.wrong(SyntheticPeer.this + ": " + broken.getMessage());
            }
        }

        @Override
        public void malformed(MalformedMessage why) {
            crowd.wrong(SyntheticPeer.this + " heard what is no message: " + why.getMessage());
        }

        @Override
        public void closed(String why) {
            String reason = "the connection ended: " + why;
            // Who waits for the hub's init is told, and may dial again.
            boolean awaited = here.greeted.completeExceptionally(new IllegalStateException(reason));
            channels.forEach(SyntheticChannel::disconnected);
            changing.values().forEach(pure -> pure.failed(reason));
            // With the end of this connection the next one begins, if it was waited for.
            boolean unasked = !leaving && (!awaited || here.connection.orElseThrow().incoming());
            here.ended.complete(null);
            if (unasked) {
                // A cluster may close a connection over which no channel has resumed, to dial from their host.
                if (!dialable || resumed) {
                    crowd.broken(SyntheticPeer.this + ": " + reason);
                }
                comeBackSoon();
            }
        }
    }

    private void hear(Message message, Link here) {
        switch (message) {
            case Init init -> {
                resume();
                here.greeted.complete(null);
            }
            case Ping ping -> send(new Pong(ping.numPongBytes()));
            case AnnouncementSignatures half -> { }
            case ChannelMessage forChannel -> hear(forChannel);
            case ChannelUpdate update -> remember(update);
            case ErrorMessage error -> refused("error", error.channelId(), error.data());
            case Warning warning -> refused("warning", warning.channelId(), warning.data());
            default -> { }
        }
    }

    private void resume() {
        for (SyntheticChannel channel : channels) {
            Optional.ofNullable(changing.get(channel.channelId()))
                    .ifPresentOrElse(PureChannel::connected, () -> send(channel.reestablish()));
        }
    }

    private void hear(ChannelMessage message) {
        PureChannel pure = changing.get(message.channelId());
        SyntheticChannel channel = byId.get(message.channelId());
        if (pure != null) {
            pure.message(message);
            if (channel != null) {
                pure.closeWhenUp();
            }
        } else if (channel != null) {
            channel.message(message);
        } else {
            throw new IllegalStateException("the hub speaks of an unknown channel: " + message);
        }
    }

    private void refused(String kind, Bytes32 channelId, Bytes text) {
        String why = "the hub sent " + kind + " \"" + new String(text.toArray()) + "\"";
        Optional.ofNullable(changing.get(channelId)).ifPresent(opening -> opening.failed(why));
        crowd.wrong(this + ": " + why);
    }

    // --- channels ---

    void open(Command.Open open, PureChannel opening) {
        changing.put(open.temporaryChannelId(), opening);
        opening.open(open);
    }

    /** From now on the hub names the channel by its funding. */
    void fund(PureChannel opening, Bytes transaction, OutPoint funding) {
        changing.put(ChannelParams.channelId(funding), opening);
        opening.fund(transaction, funding);
    }

    void opened(PureChannel opening, Normal open, LocalChannelSigner signer, ShortChannelId place) {
        SyntheticChannel channel = new SyntheticChannel(open.funded().commitments(), signer, place, crowd.payments(),
                crowd.habits(), this::send);
        byId.put(channel.channelId(), channel);
        channels.add(channel);
        changing.values().removeIf(opening::equals);
    }

    /**
     * Closes its channels together with the hub, over a new connection.
     *
     * @param pure makes each of them one that follows all rules
     */
    CompletableFuture<Void> close(Function<SyntheticChannel, PureChannel> pure) {
        leave();
        return link.ended.thenCompose(gone -> {
            channels.forEach(channel -> changing.put(channel.channelId(), pure.apply(channel)));
            comeBack();
            return CompletableFuture.allOf(changing.values().stream().map(PureChannel::closed)
                    .toArray(CompletableFuture<?>[]::new));
        });
    }

    /** Makes sure that the hub can send so much here until {@link #release}. @return whether it can */
    public synchronized boolean reserve(long amountMsat) {
        long receivable = channels.stream().mapToLong(SyntheticChannel::receivableMsat).sum();
        int slots = channels.stream().mapToInt(SyntheticChannel::slots).sum();
        boolean room = reserved < slots * FILL_PERCENT / 100
                && reservedMsat + amountMsat <= receivable * FILL_PERCENT / 100;
        if (room) {
            reserved++;
            reservedMsat += amountMsat;
        }
        return room;
    }

    public synchronized void release(long amountMsat) {
        reserved--;
        reservedMsat -= amountMsat;
    }

    /** Leaves for good, and stops listening. */
    void end() {
        leave();
        if (dialable) {
            transport.stopListening();
        }
    }

    @Override
    public String toString() {
        return "peer " + number;
    }

    /** What its channels hold. */
    public long localMsat() {
        return channels.stream().mapToLong(SyntheticChannel::localMsat).sum();
    }
}
