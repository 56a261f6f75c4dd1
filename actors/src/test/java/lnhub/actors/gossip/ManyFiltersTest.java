package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * For each new filter the whole graph is gone through, even if nothing passes: with 50,000 channels that takes 10 to
 * 25 ms. If 5,000 strangers can have that at every flush, the actor falls behind for good, and its mailbox grows.
 */
class ManyFiltersTest extends GossipFixture {
    private static final int STRANGERS = 300;

    @Test
    void oneFlushGoesThroughTheGraphForSomeOnlyAndNobodyIsPassedOver() {
        TestNode node = node(US);
        RawPeer witness = new RawPeer(kit, node, A, false);
        tellsOfAb(witness);
        eventually(() -> assertKnown(node, ID));
        flushed(witness);
        List<RawPeer> strangers = IntStream.range(0, STRANGERS).mapToObj(i -> new RawPeer(kit, node, C, false))
                .toList();

        strangers.forEach(stranger -> stranger.wants(0));
        flushed(witness);
        assertThat(strangers.stream().filter(ManyFiltersTest::wasTold).count()).isBetween(1L, 250L);

        strangers.forEach(stranger -> stranger.wants(0));
        flushed(witness);
        assertThat(wasTold(strangers.getLast())).isTrue();
    }

    private static boolean wasTold(RawPeer peer) {
        return !updates(peer.settled()).isEmpty();
    }
}
