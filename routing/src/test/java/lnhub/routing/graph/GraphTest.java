package lnhub.routing.graph;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.SplittableRandom;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.gossip.GossipRules;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class GraphTest {
    @Test
    void theNetworkOf2026FitsThreeTimes() {
        assertThat(3 * RandomNetwork.of(1, 17_324, 50_808).bytes()).isLessThan(GossipRules.MAX_GRAPH_BYTES);
    }

    @Test
    void theReckoningDoesNotDependOnWhatCameAndWent() {
        SplittableRandom random = new SplittableRandom(1);
        Graph graph = Graph.EMPTY;
        for (int step = 0; step < 5_000; step++) {
            int id = random.nextInt(200);
            Channel channel = channel(id, id % 7, 7 + id % 30);
            graph = random.nextBoolean() ? graph.without(channel.shortChannelId())
                    : graph.with(random.nextInt(9) == 0 ? channel.spentAt(1) : channel);
        }
        Graph anew = Graph.EMPTY;
        for (Channel channel : graph.channels()) {
            anew = anew.with(channel);
        }
        while (anew.channelCount() > 0) {
            assertThat(graph.bytes()).isEqualTo(anew.bytes());
            assertThat(graph.leastWorth(any -> true)).isEqualTo(anew.leastWorth(any -> true));
            ShortChannelId least = anew.leastWorth(any -> true).orElseThrow().shortChannelId();
            graph = graph.without(least);
            anew = anew.without(least);
        }
        assertThat(graph.bytes()).isZero();
    }

    @Test
    void aChannelOfANodeWithVeryManyComesAndGoesCheaply() {
        int channels = 40_000;
        Graph graph = Graph.EMPTY;
        for (int id = 0; id < channels; id++) {
            graph = graph.with(channel(id, 0, 1));
        }
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        graph.without(new ShortChannelId(0));
        long before = threads.getCurrentThreadAllocatedBytes();
        graph.with(channel(channels, 0, 1)).without(new ShortChannelId(0));
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(150_000);
    }

    private static Channel channel(int id, int one, int other) {
        return Channel.announced(
                RandomNetwork.announcement(id, RandomNetwork.nodeId(one), RandomNetwork.nodeId(other)), 1_000 + id % 9);
    }
}
