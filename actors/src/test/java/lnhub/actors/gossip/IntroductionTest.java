package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Clock;
import java.util.Iterator;
import java.util.function.Supplier;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.GossipMessage;
import lnhub.routing.gossip.GossipRules;
import lnhub.routing.gossip.LocalGossip;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;
import org.junit.jupiter.api.Test;

/**
 * Whoever connects is told of our channels. If all of them are gone through before the first is sent, a stranger costs
 * the one actor of gossip many times his handshake, and nothing bounds the connections that wait in its mailbox.
 */
class IntroductionTest {
    private static final Party US = Party.of(1);
    private static final Party OTHER = Party.of(2);
    private static final int CHANNELS = 10_000;

    private final OwnNode own = new OwnNode(new GossipServices(US.signer(), GossipRules.standard(Party.CHAIN, US.id()),
            null, null, null, Clock.systemUTC(), null, null, null, null, () -> false));

    @Test
    void whoTakesLittleOfItCostsLittle() {
        Graph ours = ours();
        Supplier<Graph> graph = () -> ours;
        Iterator<GossipMessage> all = own.introduction(graph, OTHER.id());
        assertThat(all).toIterable().hasSize(2 * CHANNELS);

        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        own.introduction(graph, OTHER.id()).next();
        long before = threads.getCurrentThreadAllocatedBytes();
        own.introduction(graph, OTHER.id()).next();

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).as("bytes for the first message")
                .isLessThan(20_000);
    }

    /** When a process dies thousands of peers connect anew, and none has asked for what it was told before. */
    @Test
    void ofChannelsWithOthersItIsToldOnlySome() {
        Graph ours = ours();
        assertThat(own.introduction(() -> ours, Party.of(3).id())).toIterable().hasSize(2 * OwnNode.INTRODUCED);
    }

    @Test
    void spentOnesTakeNoPlaceAmongThem() {
        Graph graph = ours();
        for (int i = 0; i < OwnNode.INTRODUCED; i++) {
            graph = graph.with(graph.channel(ShortChannelId.of(1, i, 0)).orElseThrow().spentAt(2));
        }
        Graph ours = graph;
        assertThat(own.introduction(() -> ours, Party.of(3).id())).hasNext();
    }

    /** Nobody looks at the signatures here. */
    private static Graph ours() {
        PublicKey us = US.id();
        PublicKey other = OTHER.id();
        ChannelUpdate update = US.updates(ShortChannelId.of(1, 0, 0), OTHER, 1);
        Graph graph = Graph.EMPTY;
        for (int i = 0; i < CHANNELS; i++) {
            graph = graph.with(Channel.announced(LocalGossip.unsigned(Party.CHAIN, ShortChannelId.of(1, i, 0),
                    Features.EMPTY, us, other, us, other), Party.CAPACITY_SAT)
                    .with(Direction.of(update), new Direction(update, null)));
        }
        return graph;
    }
}
