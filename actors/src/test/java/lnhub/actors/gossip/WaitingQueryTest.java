package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.stream.IntStream;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.MessageCodec;
import lnhub.protocol.wire.QueryChannelRange;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * An answer waits for as long as its peer leaves a little unread, and only that little counts as what a stranger holds.
 * His query, which in memory can be many times what it was on the wire, must not wait with it.
 */
@Isolated("it measures the heap, which all tests share")
class WaitingQueryTest extends GossipFixture {
    private static final int STRANGERS = 300;
    /** As many as a message may have, and as long as fit into it. */
    private static final int RECORDS = 1_000;
    private static final Bytes VALUE = Bytes.wrap(new byte[61]);

    @Test
    void aStrangerWhoDoesNotReadHoldsLittleByWhatHeAsks() throws MalformedMessage {
        TestNode node = node(US);
        RawPeer witness = new RawPeer(kit, node, A, false);
        byte[] query = MessageCodec.encode(new QueryChannelRange(Party.CHAIN, 0, 1, new TlvStream(
                IntStream.range(0, RECORDS).mapToObj(i -> new TlvStream.Tlv(3 + 2 * i, VALUE)).toList())));
        witness.settled();
        long before = megabytesAlive();
        for (int i = 0; i < STRANGERS; i++) {
            RawPeer stranger = new RawPeer(kit, node, Party.of(100 + i), false);
            stranger.unsentBytes = 32 * 1024;
            stranger.sends(new QueryChannelRange(Party.CHAIN, 0, 1, TlvStream.EMPTY));
            stranger.readsUntilAsked();
            stranger.sends((QueryChannelRange) MessageCodec.decode(query));
            witness.settled();
        }
        assertThat(megabytesAlive() - before).as("megabytes for %s strangers", STRANGERS).isLessThan(10);
    }

    private static long megabytesAlive() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20;
    }
}
