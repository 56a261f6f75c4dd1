package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.GossipMessage;
import lnhub.routing.gossip.GossipFilter;
import lnhub.routing.gossip.LocalGossip;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Graph;
import org.junit.jupiter.api.Test;

/** A process that has started has the whole graph in one round, and a flush is one message of the gossip actor. */
class RoundForNobodyTest {
    private static final int CHANNELS = 10_000;
    private static final int STRANGERS = 500;

    private Graph graph = Graph.EMPTY;
    private long looks;

    @Test
    void itIsNotGoneThroughForEachStrangerWhoHasSaidOnlyInit() {
        assertThat(looksOfOneFlush(GossipFilter.NOTHING)).isLessThan(100L * CHANNELS);
    }

    @Test
    void norForEachWhoseFilterLetsNothingPass() {
        assertThat(looksOfOneFlush(new GossipFilter(TestClock.START_SECONDS, 1))).isLessThan(100L * CHANNELS);
    }

    private long looksOfOneFlush(GossipFilter filter) {
        PublicKey one = Party.of(2).id();
        PublicKey other = Party.of(3).id();
        List<GossipMessage> news = new ArrayList<>();
        for (int i = 0; i < CHANNELS; i++) {
            ChannelAnnouncement m = LocalGossip.unsigned(Party.CHAIN, ShortChannelId.of(1, i, 0), Features.EMPTY,
                    one, other, one, other);
            graph = graph.with(Channel.announced(m, Party.CAPACITY_SAT));
            news.add(m);
        }
        List<GossipPeer> strangers = IntStream.range(0, STRANGERS).mapToObj(i -> new GossipPeer(
                TestInbox.<ConnectionCommand>create().getRef(), one, false, new EarlyChannels.Room())).toList();
        strangers.forEach(stranger -> stranger.filter = filter);
        RelayRound round = new RelayRound(Party.of(1).id(), () -> {
            looks++;
            return graph;
        });
        round.add(news, Optional.empty());
        round.flush(strangers);
        return looks;
    }
}
