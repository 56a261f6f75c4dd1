package lnhub.node.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.concurrent.FastThreadLocal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import javax.crypto.AEADBadTagException;
import lnhub.actors.peer.PeerConnection;
import lnhub.actors.peer.PeerMessage;
import lnhub.actors.peer.Transport;
import lnhub.protocol.crypto.NoiseHandshake.Established;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.TransportCipher;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.MessageCodec;
import lnhub.protocol.wire.OnionMessage;
import lnhub.protocol.wire.UnknownMessage;
import lnhub.protocol.wire.Warning;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A connection after its handshake: frames in become messages, messages out become frames. */
final class NoiseConnection extends ByteToMessageDecoder implements PeerConnection {
    private static final Logger LOG = LoggerFactory.getLogger(NoiseConnection.class);
    private static final int NO_LENGTH = -1;
    /** What may wait to be looked at, in the mailbox of the connection's actor; and the message that exceeds it. */
    static final int MAX_QUEUED_BYTES = 64 * 1024;
    /** For so much a peer with a channel is never cut off, and takes no lock that all share. Gossip stays below it. */
    private static final long FREE_BYTES = 256 * 1024;

    /** Frames are decrypted here; messages copy what they keep. For each thread, so idle connections stay small. */
    private record Scratch(byte[] encrypted, byte[] message) {
        static final FastThreadLocal<Scratch> OF_THREAD = new FastThreadLocal<>() {
            @Override
            protected Scratch initialValue() {
                int size = TransportCipher.MAX_MESSAGE_SIZE + TransportCipher.MAC_SIZE;
                return new Scratch(new byte[size], new byte[size]);
            }
        };
    }

    private final Channel channel;
    private final PublicKey nodeId;
    private final Opener opener;
    private final TransportCipher cipher;
    private final TransportSettings settings;
    private final Outbox outbox;
    private final InetSocketAddress remote;
    private final AtomicReference<String> closeReason = new AtomicReference<>();
    private final AtomicLong queuedBytes = new AtomicLong();
    private Transport.Inbound inbound;
    private StrangersMemory strangers;
    /** Null before anything is delivered, and while the peer is no stranger. */
    private volatile StrangersMemory.Share share;
    /** What counts instead, once the peer is no stranger. */
    private volatile StrangersMemory.Share shareWithChannel;
    private volatile long keptBytes;
    private Runnable spoken;
    private volatile Runnable closing = () -> { };
    private volatile boolean paused;
    /** Written by the connection's thread alone. */
    private volatile long receivedBytes;
    private volatile int undecodedBytes;
    private int nextLength = NO_LENGTH;

    /** Who has made it. */
    enum Opener { PEER, OPERATOR, NODE }

    NoiseConnection(Channel channel, Established established, Opener opener, TransportSettings settings) {
        this.channel = channel;
        this.nodeId = established.remoteNodeId();
        this.cipher = established.cipher();
        this.opener = opener;
        this.settings = settings;
        this.outbox = new Outbox(channel, cipher, this::count);
        this.remote = Destination.remote(channel);
    }

    /**
     * To be called once, on the connection's thread, in the same turn that put it into the pipeline.
     *
     * @param spoken run when the peer has said something
     * @param others of all who are no strangers
     */
    void deliverTo(Transport.Inbound inbound, Runnable spoken, StrangersMemory strangers, StrangersMemory others) {
        this.inbound = inbound;
        this.spoken = spoken;
        this.strangers = strangers;
        share = shareOf(strangers, this::heldBytes, this::giveWay);
        shareWithChannel = shareOf(others, () -> share == null ? Math.max(0, heldBytes() - FREE_BYTES) : 0,
                () -> closeAtOnce("others need the memory"));
    }

    private StrangersMemory.Share shareOf(StrangersMemory memory, LongSupplier holds, Runnable giveWay) {
        StrangersMemory.Share opened = memory.open(holds, () -> receivedBytes + outbox.sentBytes(), giveWay);
        channel.closeFuture().addListener(_ -> opened.release());
        return opened;
    }

    @Override
    public void mayBeStrangerAgain() {
        if (shareWithChannel != null && share == null && channel.isOpen() && inbound.isStranger()) {
            share = shareOf(strangers, this::heldBytes, this::giveWay);
            shareWithChannel.count();
            count();
        }
    }

    /** @param then run, in any thread, when only our last words are left to be read */
    void whenClosing(Runnable then) {
        closing = then;
    }

    private long heldBytes() {
        return undecodedBytes + queuedBytes.get() + keptBytes + outbox.heldBytes();
    }

    private void count() {
        StrangersMemory.Share own = share;
        if (own == null) {
            if (shareWithChannel != null) {
                shareWithChannel.count();
            }
        } else if (inbound.isStranger()) {
            own.count();
        } else {
            own.release();
            share = null;
        }
    }

    /** Its channel may have become known since it was counted last. */
    private void giveWay() {
        if (inbound.isStranger()) {
            closeAtOnce("others need the memory");
        }
    }

    @Override
    public PublicKey nodeId() {
        return nodeId;
    }

    @Override
    public boolean incoming() {
        return opener == Opener.PEER;
    }

    @Override
    public boolean isWanted() {
        return opener == Opener.OPERATOR;
    }

    @Override
    public InetSocketAddress remote() {
        return remote;
    }

    @Override
    public boolean isOpen() {
        return closeReason.get() == null;
    }

    @Override
    public long unflushedBytes() {
        return outbox.unflushedBytes();
    }

    @Override
    public long bytesSent() {
        return outbox.sentBytes();
    }

    @Override
    public long bytesReceived() {
        return receivedBytes;
    }

    @Override
    public void send(Message message) {
        byte[] encoded = MessageCodec.encode(message);
        if (closeReason.get() != null) {
            return;
        }
        long unflushed = outbox.add(encoded);
        if (unflushed > settings.maxUnflushedBytes()
                && closeReason.compareAndSet(null, "peer does not read: " + unflushed + " bytes wait for it")) {
            channel.close();
        }
    }

    @Override
    public void sendTogether(List<Message> messages) {
        outbox.exclusively(() -> messages.forEach(this::send));
    }

    @Override
    public void close(String why) {
        if (closeReason.compareAndSet(null, why)) {
            closing.run();
            channel.eventLoop().execute(this::closeGently);
        }
    }

    private void closeGently() {
        outbox.drainAndClose();
        Future<?> deadline = channel.eventLoop().schedule(
                () -> channel.close(), settings.closeTimeout().toMillis(), TimeUnit.MILLISECONDS);
        channel.closeFuture().addListener(_ -> deadline.cancel(false));
    }

    @Override
    public void pauseReading() {
        paused = true;
        // In its turn among those that read on. Without epoll Netty would else stop later, and not know that it has.
        if (channel.isOpen()) {
            channel.eventLoop().execute(() -> channel.config().setAutoRead(false));
        }
    }

    @Override
    public void resumeReading() {
        paused = false;
        readOn();
    }

    @Override
    public void queued(int bytes) {
        long queued = queuedBytes.addAndGet(bytes);
        if (queued < MAX_QUEUED_BYTES && queued - bytes >= MAX_QUEUED_BYTES) {
            readOn();
        }
        count();
    }

    @Override
    public void keeps(long bytes) {
        if (keptBytes != bytes) {
            keptBytes = bytes;
            count();
        }
    }

    /**
     * Frames that have arrived already are not announced again: an empty read looks at them. In the same turn, so that
     * nothing more is taken from the socket if they are enough to stop us again.
     */
    private void readOn() {
        if (channel.isOpen()) {
            channel.eventLoop().execute(() -> {
                channel.config().setAutoRead(true);
                channel.pipeline().fireChannelRead(Unpooled.EMPTY_BUFFER);
            });
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) throws Exception {
        if (bytes != Unpooled.EMPTY_BUFFER) {
            // Or the buffer would grow to keep what is decoded already.
            internalBuffer().discardReadBytes();
        }
        super.channelRead(context, bytes);
        undecodedBytes = internalBuffer().capacity();
        count();
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (closeReason.get() != null) {
            in.skipBytes(in.readableBytes());
        } else if (paused || queuedBytes.get() >= MAX_QUEUED_BYTES) {
            channel.config().setAutoRead(false);
        } else {
            try {
                readFrame(in);
            } catch (AEADBadTagException notAuthentic) {
                closeAtOnce("frame is not authentic");
            } catch (MalformedMessage malformed) {
                // The warning first: whoever is told may close the connection at once.
                refuse(malformed.getMessage());
                inbound.malformed(malformed);
            }
        }
    }

    /** Takes the next header or the next message off the buffer, if it is there as a whole. */
    private void readFrame(ByteBuf in) throws AEADBadTagException, MalformedMessage {
        Scratch scratch = Scratch.OF_THREAD.get();
        if (nextLength == NO_LENGTH) {
            if (in.readableBytes() >= TransportCipher.HEADER_SIZE) {
                in.readBytes(scratch.encrypted, 0, TransportCipher.HEADER_SIZE);
                receivedBytes += TransportCipher.HEADER_SIZE;
                nextLength = cipher.decryptLength(scratch.encrypted);
            }
            return;
        }
        int size = nextLength + TransportCipher.MAC_SIZE;
        if (in.readableBytes() >= size) {
            in.readBytes(scratch.encrypted, 0, size);
            receivedBytes += size;
            cipher.decrypt(scratch.encrypted, size, scratch.message);
            int length = nextLength;
            nextLength = NO_LENGTH;
            read(scratch.message, length);
        }
    }

    /**
     * Gossip is somebody else's: a peer may pass on what we cannot read, and would say it again at each connection. The
     * path key of an onion message is somebody else's too.
     */
    private void read(byte[] bytes, int length) throws MalformedMessage {
        try {
            deliver(MessageCodec.decode(bytes, 0, length));
        } catch (MalformedMessage malformed) {
            int type = length < 2 ? 0 : (bytes[0] & 0xff) << 8 | bytes[1] & 0xff;
            if ((type < ChannelAnnouncement.TYPE || type > ChannelUpdate.TYPE) && type != OnionMessage.TYPE) {
                throw malformed;
            }
            LOG.debug("a message from {} is left unread: {}", nodeId, malformed.getMessage());
        }
    }

    /**
     * Those of applications are delivered, once the peer has said who it is. Their even types too, as by lnd: bos and
     * LNDg speak 32768, and all channels with a peer would be cut off for it.
     */
    private void deliver(Message message) {
        if (!(message instanceof UnknownMessage unknown) || inbound.takesAllTypes()) {
            if (spoken != null) {
                spoken.run();
                spoken = null;
            }
            inbound.message(message);
        } else if (unknown.type() >= PeerMessage.FIRST_TYPE) {
            if (spoken == null) {
                inbound.message(unknown);
            }
        } else if (unknown.type() % 2 == 0) {
            refuse("unknown even message type " + unknown.type());
        }
    }

    /** BOLT 1: such a peer is told and the connection closed; its channels are not failed for it. */
    private void refuse(String why) {
        send(new Warning(Bytes32.ZEROES, Bytes.wrap(why.getBytes(StandardCharsets.US_ASCII))));
        close(why);
    }

    private void closeAtOnce(String why) {
        closeReason.compareAndSet(null, why);
        channel.close();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        outbox.drain();
    }

    /**
     * Netty's own asks for more, paused or not, whenever nothing was handed to a handler behind it; and there is none.
     * What a paused peer sends would all be kept here.
     */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        discardSomeReadBytes();
        context.fireChannelReadComplete();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) throws Exception {
        closeReason.compareAndSet(null, "closed by the peer");
        super.channelInactive(context);
        inbound.closed(closeReason.get());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof IOException) {
            closeAtOnce("connection lost: " + cause.getMessage());
        } else {
            LOG.error("connection to {} failed", nodeId, cause);
            closeAtOnce("internal error");
        }
    }
}
