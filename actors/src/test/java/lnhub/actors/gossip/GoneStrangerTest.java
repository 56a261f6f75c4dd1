package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.QueryChannelRange;
import lnhub.protocol.wire.ReplyChannelRange;
import lnhub.protocol.wire.ReplyShortChannelIdsEnd;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * What a node says of itself is kept while a channel of it waits for the chain, and anybody can make up one such
 * after the other. The channels that its sender named when he was asked must not be kept with it.
 */
@Tag("ci")
@Isolated("it measures the heap, which all tests share")
class GoneStrangerTest extends GossipFixture {
    private static final int STRANGERS = 8;
    private static final int REPLIES = 20;
    private static final int IDS = 8_000;
    private static final int WRONGS = 10;

    @Test
    void leavesLittleBehind() {
        TestNode node = node(US);
        RawPeer witness = new RawPeer(kit, node, A, false);
        chain.slow = Optional.of(new CompletableFuture<>());
        witness.settled();
        long before = megabytesAlive();
        for (int i = 0; i < STRANGERS; i++) {
            Party party = Party.of(100 + i);
            RawPeer stranger = peer(node, party);
            stranger.awaits(QueryChannelRange.class);
            stranger.sends(party.announces(ShortChannelId.of(10, i, 0), B));
            stranger.sends(party.announcesItself(NOW));
            for (int reply = 0; reply < REPLIES; reply++) {
                stranger.sends(reply(reply));
            }
            stranger.settled();
            stranger.leaves();
        }
        witness.settled();
        assertThat(megabytesAlive() - before).as("megabytes of strangers who are gone").isLessThan(20);
    }

    /** The next one has his turn at once, but his connection lasts for seconds if he does not read our last words. */
    @Test
    void holdsLittleWhileHeIsSentAway() {
        TestNode node = node(US);
        RawPeer witness = new RawPeer(kit, node, A, false);
        witness.settled();
        long before = megabytesAlive();

        for (int i = 0; i < STRANGERS; i++) {
            RawPeer stranger = peer(node, Party.of(100 + i));
            stranger.awaits(QueryChannelRange.class);
            for (int reply = 0; reply < REPLIES; reply++) {
                stranger.sends(reply(reply));
            }
            for (int wrong = 0; wrong < WRONGS; wrong++) {
                stranger.sends(new ReplyShortChannelIdsEnd(Party.CHAIN, true, TlvStream.EMPTY));
            }
            stranger.awaitsClose();
        }

        witness.settled();
        assertThat(megabytesAlive() - before).as("megabytes of strangers who are sent away").isLessThan(20);
    }

    private static ReplyChannelRange reply(int number) {
        ByteBuffer ids = ByteBuffer.allocate(1 + IDS * Long.BYTES).put((byte) 0);
        for (int i = 0; i < IDS; i++) {
            ids.putLong(number * IDS + i);
        }
        return new ReplyChannelRange(Party.CHAIN, 0, 1, false, Bytes.wrap(ids.array()), TlvStream.EMPTY);
    }

    private static long megabytesAlive() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20;
    }
}
