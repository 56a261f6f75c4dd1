package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.GossipMessage;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.routing.gossip.LocalGossip;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Node;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The clock was two hours ahead and was put right: since then each word of ours is one second after the last. After a
 * start a peer that lags tells the last but one, and our answer has the timestamp of the last.
 */
@Tag("ci")
class EchoOfTheSameSecondTest extends GossipFixture {
    private static final long AHEAD = NOW + 7_200;

    private final TestNode us = node(US);
    private final RawPeer lagging = peer(us, B);
    private final RawPeer current = peer(us, C);

    @BeforeEach
    void starts() {
        us.has(ID, A, true, true, Party.POLICY, Optional.empty());
        us.announces(ID, A);
        eventually(() -> assertThat(announcement()).isPresent());
    }

    /** @param apart seconds between our last two words; at 2 all is well */
    @ParameterizedTest
    @ValueSource(ints = {2, 1})
    void aUsableChannelDoesNotStayDisabled(int apart) {
        ChannelUpdate disabled = LocalGossip.channelUpdate(
                Party.CHAIN, ID, US.signer(), A.id(), Party.POLICY, false, true, AHEAD + apart);

        comeBack(US.updates(ID, A, AHEAD), disabled);

        ChannelUpdate ours = us.graph().channel(ID).flatMap(channel -> channel.direction(Direction.of(disabled)))
                .orElseThrow().update();
        assertThat(Direction.isDisabled(ours)).isFalse();
        assertThat(ours.timestamp()).as("newer than what the network has").isGreaterThan(disabled.timestamp());
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 1})
    void aFormerAddressDoesNotStay(int apart) {
        NodeAnnouncement before = US.announcesItself(AHEAD);
        NodeAnnouncement last = LocalGossip.nodeAnnouncement(US.signer(), before.features(), before.rgbColor(),
                before.alias(), Bytes.fromHex("017f0000010001"), AHEAD + apart);

        comeBack(before, last);

        NodeAnnouncement ours = announcement().orElseThrow();
        assertThat(ours.addresses().length()).isZero();
        assertThat(ours.timestamp()).as("newer than what the network has").isGreaterThan(last.timestamp());
    }

    private void comeBack(GossipMessage lastButOne, GossipMessage last) {
        lagging.sends(lastButOne);
        lagging.settled();
        current.sends(last);
        for (int hour = 0; hour < 4; hour++) {
            current.settled();
            clock.advance(TestNode.LIMITS.resync());
            passes(TestNode.LIMITS.syncTimeout());
        }
        current.settled();
    }

    private Optional<NodeAnnouncement> announcement() {
        return us.graph().node(US.id()).flatMap(Node::announcement);
    }
}
