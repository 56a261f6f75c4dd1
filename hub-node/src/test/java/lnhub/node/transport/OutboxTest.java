package lnhub.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import lnhub.protocol.crypto.NoiseHandshake;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.TransportCipher;
import org.junit.jupiter.api.Test;

/** What is sent to somebody who does not read. */
class OutboxTest {
    /** Of gossip, on average. */
    private static final int MESSAGE_BYTES = 250;

    private static PrivateKey key(int number) {
        byte[] secret = new byte[32];
        Arrays.fill(secret, (byte) number);
        return PrivateKey.wrap(secret);
    }

    private static TransportCipher cipher() throws Exception {
        var initiator = new NoiseHandshake.Initiator(key(1), key(2).publicKey(), key(3));
        var responder = new NoiseHandshake.Responder(key(2), key(4));
        initiator.readActTwo(responder.actTwo(initiator.actOne()));
        return responder.readActThree(initiator.actThree()).cipher();
    }

    /** As for a peer that lets a graph be sent to it: any stranger can, over thousands of connections. */
    @Test
    void whatASlowPeerLeavesUnreadTakesLittleMoreThanItsOwnBytes() throws Exception {
        List<ByteBuf> unread = new ArrayList<>();
        EmbeddedChannel channel = new EmbeddedChannel(new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext context, Object batch, ChannelPromise never) {
                unread.add((ByteBuf) batch);
            }
        });
        Outbox outbox = new Outbox(channel, cipher(), () -> { });
        for (int i = 0; i < 1_000; i++) {
            outbox.add(new byte[MESSAGE_BYTES]);
            channel.runPendingTasks();
        }
        long bytes = unread.stream().mapToLong(ByteBuf::readableBytes).sum();
        long taken = unread.stream().mapToLong(ByteBuf::capacity).sum();
        unread.forEach(ByteBuf::release);
        assertThat(taken).as("bytes of memory for %s bytes", bytes).isLessThan(2 * bytes);
        assertThat(outbox.heldBytes()).isGreaterThan(taken);
    }
}
