package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.GossipMessage;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Graph;
import org.junit.jupiter.api.Test;

class RelayRoundTest {
    private static final Party US = Party.of(1);

    @Test
    void whoLagsFarBehindMissesTheOldestAndGetsTheRest() {
        ChannelAnnouncement old = US.announces(ShortChannelId.of(1, 0, 0), Party.of(2));
        ChannelAnnouncement recent = US.announces(ShortChannelId.of(2, 0, 0), Party.of(2));
        Graph graph = Graph.EMPTY.with(Channel.announced(old, 1)).with(Channel.announced(recent, 1));
        TestInbox<ConnectionCommand> connection = TestInbox.create();
        GossipPeer peer = new GossipPeer(connection.getRef(), Party.of(3).id(), true, new EarlyChannels.Room());
        peer.outbox.unsent(Long.MAX_VALUE);
        RelayRound round = new RelayRound(US.id(), () -> graph);
        for (List<GossipMessage> messages : List.<List<GossipMessage>>of(List.of(old), others(old), List.of(recent))) {
            round.add(messages, Optional.empty());
            round.flush(List.of(peer));
        }
        peer.outbox.unsent(0);
        assertThat(connection.getAllReceived())
                .containsExactly(new ConnectionCommand.Send(recent), new ConnectionCommand.ReportUnsent());
    }

    /** Of channels that have left the graph again. */
    private static List<GossipMessage> others(ChannelAnnouncement m) {
        return IntStream.range(0, 200_000).<GossipMessage>mapToObj(i -> new ChannelAnnouncement(m.nodeSignature1(),
                m.nodeSignature2(), m.bitcoinSignature1(), m.bitcoinSignature2(), m.features(), m.chainHash(),
                ShortChannelId.of(3, i, 0), m.nodeId1(), m.nodeId2(), m.bitcoinKey1(), m.bitcoinKey2(), m.extra()))
                .toList();
    }
}
