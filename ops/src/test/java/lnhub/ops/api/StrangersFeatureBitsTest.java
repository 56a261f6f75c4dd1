package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import lnhub.actors.api.NodeApi;
import lnhub.ops.FakeNode;
import lnhub.protocol.wire.Features;
import org.junit.jupiter.api.Test;

/** A kilobyte of features is kept of anybody. In an answer each bit takes 16 bytes, and about 100 of the heap. */
class StrangersFeatureBitsTest {
    private static final int KEPT_BITS = 8 * 1_024;
    private static final int MOST_BYTES = 2_048;

    @Test
    void aStrangerTakesLittleOfTheListOfPeers() {
        Features optional = Features.of(IntStream.range(0, KEPT_BITS).filter(bit -> bit % 2 == 1).toArray());
        var stranger = new NodeApi.Peer(FakeNode.PEER, "192.0.2.1", 9735, true, 0, 0, 0, 0, Duration.ZERO, 0, optional);

        var listed = NodeMessages.peers(List.of(stranger));

        assertThat(listed.getPeers(0).containsFeatures(Features.ANCHORS + 1)).isTrue();
        assertThat(listed.getSerializedSize()).as("bytes for one of 5,000").isLessThan(MOST_BYTES);
    }

    @Test
    void aStrangersNodeTakesLittleOfTheGraph() {
        Features all = Features.of(IntStream.range(0, KEPT_BITS).toArray());
        var node = new NodeApi.GraphNode(FakeNode.PEER, "", 0, Instant.EPOCH, List.of(), all);

        assertThat(GraphMessages.node(node).getSerializedSize()).isLessThan(MOST_BYTES);
    }
}
