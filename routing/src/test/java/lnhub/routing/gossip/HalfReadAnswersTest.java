package lnhub.routing.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.GossipMessage;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.protocol.wire.QueryShortChannelIds;
import lnhub.protocol.wire.TlvStream;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;
import lnhub.routing.graph.RandomNetwork;
import lnhub.routing.graph.UpdateBudget;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A stranger asks for channels that lead to most nodes of the network, and stops reading just before the end. */
@Tag("ci")
@Isolated("it measures the heap, which all tests share")
class HalfReadAnswersTest {
    private static final int STRANGERS = 100;
    private static final int CHANNELS = EncodedShortIds.MAX_COUNT;
    private static final int NODES = 10_000;
    private static final int UNREAD = 500;

    @Test
    void holdLittle() {
        List<ShortChannelId> ids = new ArrayList<>();
        Graph graph = Graph.EMPTY;
        for (int i = 0; i < CHANNELS; i++) {
            ids.add(ShortChannelId.of(1, i, 0));
            graph = with(graph, ids.getLast(), RandomNetwork.nodeId(2 * i % NODES),
                    RandomNetwork.nodeId(2 * i % NODES + 1));
        }
        QueryShortChannelIds query =
                new QueryShortChannelIds(Bytes32.ZEROES, EncodedShortIds.encode(ids), TlvStream.EMPTY);
        List<Iterator<GossipMessage>> answers = new ArrayList<>();
        Graph whole = graph;
        long before = kilobytesAlive();
        for (int i = 0; i < STRANGERS; i++) {
            answers.add(new GossipAnswers(Bytes32.ZEROES, () -> whole).answer(query).orElseThrow());
            for (int read = 0; read < 2 * CHANNELS + NODES - UNREAD; read++) {
                answers.getLast().next();
            }
        }
        assertThat((kilobytesAlive() - before) / STRANGERS).as("kilobytes for each").isLessThan(200);
        assertThat(answers).allMatch(Iterator::hasNext);
    }

    private static Graph with(Graph graph, ShortChannelId id, PublicKey one, PublicKey other) {
        Channel channel = Channel.announced(RandomNetwork.announcement(id.value(), one, other), 1_000_000);
        return graph.with(RandomNetwork.with(channel, 0, Party.POLICY, true))
                .with(announced(one)).with(announced(other));
    }

    private static Node.Announced announced(PublicKey node) {
        return new Node.Announced(new NodeAnnouncement(Signature.wrap(new byte[64]), Features.EMPTY,
                RandomNetwork.TIMESTAMP, node, Bytes.fromHex("000000"), Bytes32.ZEROES, Bytes.EMPTY, Bytes.EMPTY),
                UpdateBudget.full(1, 0));
    }

    private static long kilobytesAlive() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 10;
    }
}
