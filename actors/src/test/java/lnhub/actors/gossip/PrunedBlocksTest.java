package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.QueryChannelRange;
import lnhub.protocol.wire.QueryShortChannelIds;
import lnhub.protocol.wire.ReplyChannelRange;
import lnhub.protocol.wire.TlvStream;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Channels whose funding block bitcoind has pruned are kept as unchecked. */
@Tag("ci")
class PrunedBlocksTest extends GossipFixture {
    private final TestNode node = node(US);
    private final RawPeer sender = peer(node, A);

    @BeforeEach
    void prune() {
        chain.oldestBlock = TestChain.HEIGHT;
    }

    private void tells() {
        tellsOfAb(sender);
        sender.sends(A.announcesItself(NOW));
        sender.settled();
    }

    @Test
    void neitherTheChainNorAPeerIsAskedAgain() {
        tells();
        assertThat(node.graph().channel(ID).map(Channel::isChecked)).contains(false);
        RawPeer next = peer(node, B);
        next.lists(ID);
        tellsOfAb(next);
        assertThat(next.settled()).noneMatch(QueryShortChannelIds.class::isInstance);
        assertThat(chain.lookups).hasValue(1);
    }

    @Test
    void noPeerIsToldOfThemOrOfTheirNodes() {
        RawPeer early = peer(node, B);
        early.wants(0);
        flushed(early);
        tells();
        sender.sends(A.updates(ID, B, NOW + 1));
        sender.settled();
        assertThat(node.graph().node(A.id()).orElseThrow().announcement()).isPresent();
        assertThat(flushed(early)).as("relayed").isEmpty();
        RawPeer late = peer(node, C);
        late.wants(0);
        assertThat(flushed(late)).as("for a filter").isEmpty();
        late.sends(new QueryShortChannelIds(Party.CHAIN, RawPeer.encoded(ID), TlvStream.EMPTY));
        assertThat(flushed(late)).as("for a query").isEmpty();
        late.sends(new QueryChannelRange(Party.CHAIN, 0, TestChain.HEIGHT, TlvStream.EMPTY));
        assertThat(late.awaits(ReplyChannelRange.class).encodedShortIds()).isEqualTo(RawPeer.encoded());
    }

    @Test
    void otherMembersAreToldOfThemAndOfTheirUpdates() {
        TestNode member = node(US);
        tells();
        eventually(() -> assertThat(member.graph().channel(ID).map(Channel::isChecked)).contains(false));
        sender.sends(A.updates(ID, B, NOW + 1));
        int direction = Direction.of(A.updates(ID, B, NOW));
        eventually(() -> assertThat(member.graph().channel(ID).orElseThrow().direction(direction)
                .map(Direction::update)).contains(A.updates(ID, B, NOW + 1)));
    }

    @Test
    void noneTakesTheIdOfAChannelOfOurs() {
        ShortChannelId awake = ShortChannelId.of(ID.blockHeight(), 8, 1);
        node.ours.add(ID);
        node.has(awake, C, false, true, Party.POLICY, Optional.empty());
        eventually(() -> assertThat(node.graph.ownUpdate(awake, US.id())).isPresent());
        sender.sends(A.announces(awake, B));
        tells();
        assertThat(chain.lookups).hasValue(2);
        assertThat(node.graph().channelCount()).isZero();
    }
}
