package lnhub.ops.rest;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.Semaphore;

/**
 * Bounds all that is said over a connection until it has shown a macaroon of ours. Below TLS, which keeps up to ten
 * times that: changes of keys, and what comes behind a goodbye.
 */
final class StrangersBytes extends ChannelInboundHandlerAdapter {
    /** What all connections share beyond their own. */
    static final int SHARED_BYTES = 4 << 20;
    /** For a handshake and a whole record, whatever others do. */
    private static final int OWN_BYTES = 24 << 10;
    private static final int MAX_BYTES = 256 << 10;

    private final Semaphore shared;
    private long saidBytes;
    private int borrowedBytes;
    private boolean known;

    StrangersBytes(Semaphore shared) {
        this.shared = shared;
    }

    boolean isKnown() {
        return known;
    }

    void known() {
        known = true;
        shared.release(borrowedBytes);
        borrowedBytes = 0;
    }

    @Override
    public void channelRead(ChannelHandlerContext client, Object said) {
        saidBytes += ((ByteBuf) said).readableBytes();
        client.fireChannelRead(said);
        if (!known && !client.channel().isWritable()) {
            // An answer that he does not read takes far more, and none that he may have is long.
            client.close();
        } else if (!known && saidBytes > OWN_BYTES) {
            int more = (int) (saidBytes - OWN_BYTES - borrowedBytes);
            if (saidBytes <= MAX_BYTES && shared.tryAcquire(more)) {
                borrowedBytes += more;
            } else {
                client.close();
            }
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext client) {
        shared.release(borrowedBytes);
        borrowedBytes = 0;
    }
}
