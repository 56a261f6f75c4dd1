package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import lnhub.node.transport.RawPeer;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.GossipTimestampFilter;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.MessageCodec;
import lnhub.protocol.wire.Ping;
import lnhub.protocol.wire.Pong;
import lnhub.protocol.wire.QueryChannelRange;
import lnhub.protocol.wire.ReplyChannelRange;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** One stranger keeps gossip busy with the answer that he is asked for, and says much more meanwhile. */
@Timeout(600)
@Tag("proof")
@Isolated("it measures the heap, which all tests share")
class GossipFloodIT {
    private static final int REPLIES = 1_999;
    private static final int IDS = 8_000;
    private static final int LONG_MESSAGES = 3_000;

    @TempDir
    private Path folder;

    @Test
    void littleOfItWaitsInMemory() throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            HubNode hub = network.start("hub");
            long before = megabytesAlive();
            try (RawPeer stranger = new RawPeer(hub.lightningAddress())) {
                PrivateKey key = PrivateKey.wrap(Hashes.sha256(new byte[] {1}).toArray());
                stranger.send(stranger.actThree(key, hub.nodeId()));
                stranger.send(stranger.frame(next(stranger, Init.class)));
                flood(stranger, next(stranger, QueryChannelRange.class).chainHash());
                stranger.send(stranger.frame(new Ping(7, 0)));
                next(stranger, Pong.class);
                assertThat(megabytesAlive() - before).as("megabytes that one stranger has taken").isLessThan(100);
            }
        }
    }

    private static long megabytesAlive() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20;
    }

    private static void flood(RawPeer stranger, Bytes32 chain) throws Exception {
        for (int reply = 0; reply < REPLIES; reply++) {
            ByteBuffer ids = ByteBuffer.allocate(1 + IDS * Long.BYTES).put((byte) 0);
            for (int i = 0; i < IDS; i++) {
                // Never so many different ones that no more are looked at.
                ids.putLong(i * 60L + reply % 60);
            }
            stranger.send(stranger.frame(
                    new ReplyChannelRange(chain, 0, 1, false, Bytes.wrap(ids.array()), TlvStream.EMPTY)));
        }
        byte[] padded = MessageCodec.encode(
                new GossipTimestampFilter(chain, 0, 0, TlvStream.of(1, Bytes.wrap(new byte[65_000]))));
        for (int i = 0; i < LONG_MESSAGES; i++) {
            stranger.send(stranger.frame(padded));
        }
    }

    private static <T extends Message> T next(RawPeer peer, Class<T> kind) throws Exception {
        Message message = peer.read();
        return kind.isInstance(message) ? kind.cast(message) : next(peer, kind);
    }
}
