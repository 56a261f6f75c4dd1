package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Clock;
import java.util.Iterator;
import java.util.List;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.Features;
import lnhub.routing.gossip.GossipRules;
import lnhub.routing.gossip.LocalGossip;
import lnhub.routing.gossip.NetworkView;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Graph;
import org.junit.jupiter.api.Test;

/** He pays once for channels of dust with himself, and connects as often as he likes. */
class StrangerWithManyChannelsTest {
    private static final Party US = Party.of(1);
    private static final PublicKey STRANGER = Party.of(2).id();
    private static final int CHANNELS = 10_000;
    private static final int LITTLE = 20_000;

    private final GossipServices services = new GossipServices(US.signer(),
            GossipRules.standard(Party.CHAIN, US.id()), null, null, null, Clock.systemUTC(), null, null, null, null,
            () -> false);
    private final Graph graph = his();

    @Test
    void theyAreNotGoneThroughForHisIntroduction() {
        OwnNode own = new OwnNode(services);
        assertThat(bytesFor(() -> own.introduction(() -> graph, STRANGER).hasNext())).isLessThan(LITTLE);
    }

    @Test
    void norToSeeWhetherHeIsAPartner() {
        NetworkView view = NetworkView.of(services.rules(), graph);
        PeerSyncs syncs = new PeerSyncs(services, () -> view);
        GossipPeer peer = new GossipPeer(TestInbox.<ConnectionCommand>create().getRef(), STRANGER, false,
                new EarlyChannels.Room());
        assertThat(bytesFor(() -> syncs.connected(peer))).isLessThan(LITTLE);
    }

    @Test
    void aChannelThatHeOpensWithUsIsFoundAllTheSame() {
        Partners partners = new Partners(US.id());
        ShortChannelId id = ShortChannelId.of(3, 0, 0);
        assertThat(partners.channelsWith(STRANGER, graph)).isEmpty();
        assertThat(partners.channelsWith(STRANGER, graph.with(channel(id, US.id(), STRANGER)))).containsExactly(id);
    }

    /** Here the node with many channels is ours: they enter the graph one by one, and between two others connect. */
    @Test
    void norAreOursForEachConnectionAfterAStart() {
        Graph growing = graph;
        for (int i = 0; i < 100; i++) {
            growing = growing.with(channel(ShortChannelId.of(3, i, 0), US.id(), Party.of(3).id()));
        }
        Iterator<Graph> graphs =
                List.of(growing, growing.with(channel(ShortChannelId.of(4, 0, 0), STRANGER, US.id()))).iterator();
        Partners partners = new Partners(STRANGER);
        assertThat(bytesFor(() -> partners.channelsWith(US.id(), graphs.next()))).isLessThan(LITTLE);
    }

    private static Channel channel(ShortChannelId id, PublicKey one, PublicKey other) {
        return Channel.announced(LocalGossip.unsigned(Party.CHAIN, id, Features.EMPTY, one, other, one, other), 330);
    }

    private static long bytesFor(Runnable work) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        work.run();
        long before = threads.getCurrentThreadAllocatedBytes();
        work.run();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    private static Graph his() {
        PublicKey other = Party.of(3).id();
        Graph graph = Graph.EMPTY.with(channel(ShortChannelId.of(2, 0, 0), US.id(), other));
        for (int i = 0; i < CHANNELS; i++) {
            graph = graph.with(channel(ShortChannelId.of(1, i, 0), STRANGER, other));
        }
        return graph;
    }
}
