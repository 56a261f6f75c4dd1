package lnhub.actors.peer;

import java.net.InetSocketAddress;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.wire.Message;

/** A connection of which everything that is asked is written down, in order. */
final class FakeSocket implements PeerConnection {
    private final PublicKey nodeId;
    private final Queue<Object> said;
    private final LongSupplier bytesRead;
    /** What waits for the peer to read. */
    volatile long unflushedBytes;
    final AtomicLong queuedBytes = new AtomicLong();
    volatile long keptBytes;
    volatile boolean strangerAgain;
    volatile long receivedBytes;
    volatile boolean incoming = true;
    private volatile boolean open = true;

    /** @param bytesRead what the peer has read */
    FakeSocket(PublicKey nodeId, Queue<Object> said, LongSupplier bytesRead) {
        this.nodeId = nodeId;
        this.said = said;
        this.bytesRead = bytesRead;
    }

    @Override
    public PublicKey nodeId() {
        return nodeId;
    }

    @Override
    public boolean incoming() {
        return incoming;
    }

    @Override
    public boolean isWanted() {
        return false;
    }

    @Override
    public InetSocketAddress remote() {
        return new InetSocketAddress("127.0.0.1", 1);
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public void send(Message message) {
        said.add(message);
    }

    @Override
    public void pauseReading() {
        said.add("pause");
    }

    @Override
    public void resumeReading() {
        said.add("resume");
    }

    @Override
    public void queued(int bytes) {
        queuedBytes.addAndGet(bytes);
    }

    @Override
    public void keeps(long bytes) {
        keptBytes = bytes;
    }

    @Override
    public void mayBeStrangerAgain() {
        strangerAgain = true;
    }

    @Override
    public long unflushedBytes() {
        return unflushedBytes;
    }

    @Override
    public long bytesSent() {
        return bytesRead.getAsLong();
    }

    @Override
    public long bytesReceived() {
        return receivedBytes;
    }

    @Override
    public void close(String why) {
        open = false;
        said.add("closed: " + why);
    }
}
