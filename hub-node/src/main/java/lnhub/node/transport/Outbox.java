package lnhub.node.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.util.concurrent.FastThreadLocal;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import lnhub.protocol.crypto.TransportCipher;

/**
 * What waits to be sent on one connection. Any thread adds; the connection's own thread encrypts, because the order of
 * encryption is the order on the wire, and puts up to 64 messages into one buffer and one system call.
 */
final class Outbox {
    private static final int MESSAGES_PER_WRITE = 64;
    private static final int BYTES_PER_WRITE = 64 * 1024;
    /** What Netty keeps for one write beside its buffer: a pong that is written alone is far smaller. */
    private static final int WRITE_BYTES = 256;
    private static final FastThreadLocal<byte[]> FRAME = new FastThreadLocal<>() {
        @Override
        protected byte[] initialValue() {
            return new byte[TransportCipher.MAX_MESSAGE_SIZE + TransportCipher.OVERHEAD];
        }
    };

    private final Channel channel;
    private final TransportCipher cipher;
    private final Runnable changed;
    private final Queue<byte[]> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicLong unflushedBytes = new AtomicLong();
    /** Of what is not encrypted yet: a buffer for more would stay as long as the peer does not read. */
    private final AtomicLong waitingBytes = new AtomicLong();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    /** Written by the connection's thread alone. */
    private volatile long sentBytes;
    private volatile long bufferBytes;

    /** @param changed run when {@link #heldBytes} has */
    Outbox(Channel channel, TransportCipher cipher, Runnable changed) {
        this.channel = channel;
        this.cipher = cipher;
        this.changed = changed;
    }

    long unflushedBytes() {
        return unflushedBytes.get();
    }

    /** The memory that it takes. */
    long heldBytes() {
        return waitingBytes.get() + bufferBytes;
    }

    long sentBytes() {
        return sentBytes;
    }

    /** Any thread. @return the bytes unflushed, this message included */
    long add(byte[] message) {
        long unflushed = unflushedBytes.addAndGet(message.length + TransportCipher.OVERHEAD);
        waitingBytes.addAndGet(message.length + TransportCipher.OVERHEAD);
        exclusively(() -> waiting.add(message));
        if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
            channel.eventLoop().execute(this::drain);
        }
        changed.run();
        return unflushed;
    }

    /** No other thread adds a message while this runs. */
    synchronized void exclusively(Runnable adding) {
        adding.run();
    }

    /** The connection's thread: writes until nothing waits or the socket has enough; the rest follows when it can. */
    void drain() {
        scheduled.set(false);
        boolean written = false;
        while (channel.isWritable() && !waiting.isEmpty()) {
            write();
            written = true;
        }
        if (written) {
            channel.flush();
            changed.run();
        }
    }

    /** The connection's thread: writes everything, however slow the peer, and closes once it is gone. */
    void drainAndClose() {
        while (!waiting.isEmpty()) {
            write();
        }
        channel.writeAndFlush(channel.alloc().buffer(0)).addListener(ChannelFutureListener.CLOSE);
    }

    private void write() {
        byte[] frame = FRAME.get();
        ByteBuf batch = channel.alloc().directBuffer((int) Math.min(waitingBytes.get(), BYTES_PER_WRITE));
        for (int i = 0; i < MESSAGES_PER_WRITE && batch.readableBytes() < BYTES_PER_WRITE; i++) {
            byte[] message = waiting.poll();
            if (message == null) {
                break;
            }
            waitingBytes.addAndGet(-message.length - TransportCipher.OVERHEAD);
            batch.writeBytes(frame, 0, cipher.encrypt(message, frame, 0));
        }
        int size = batch.readableBytes();
        int memory = batch.capacity() + WRITE_BYTES;
        bufferBytes += memory;
        channel.write(batch).addListener(done -> {
            bufferBytes -= memory;
            unflushedBytes.addAndGet(-size);
            if (done.isSuccess()) {
                sentBytes += size;
                changed.run();
            } else {
                channel.close();
            }
        });
    }
}
