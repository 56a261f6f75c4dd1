package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.routing.gossip.LocalGossip;
import lnhub.routing.graph.Direction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After a start of all processes, peers tell the host our last update, and another member the one before it. */
@Tag("ci")
class CrossedEchoesTest extends GossipFixture {
    private static final ChannelUpdate ENABLED = US.updates(ID, A, NOW - 7_200);
    private static final ChannelUpdate DISABLED =
            LocalGossip.channelUpdate(Party.CHAIN, ID, US.signer(), A.id(), Party.POLICY, false, true, NOW - 300);
    private static final SharedGossip OLDER = RawMember.tells(TestChain.HEIGHT, new SharedGossip.Funded(
            US.announces(ID, A), Party.CAPACITY_SAT, Optional.of(US.funds(ID, A).outPoint()), List.of(ENABLED)));

    private final RawMember member = new RawMember(kit, US);
    private final TestNode host = node(US);

    /** @param crossed whether the member passes the older one on before it has heard of the last */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aChannelIsEnabledWhenItsPeerIsBack(boolean crossed) {
        onChain(ID, US, A);
        ActorRef<MemberMessage> toHost = member.joins(1);
        host.has(ID, A, true, false, Party.POLICY, Optional.empty());
        RawPeer carol = peer(host, C);
        carol.sends(US.announces(ID, A));
        carol.sends(DISABLED);
        eventually(() -> assertThat(published()).isPresent());
        toHost.tell(new MemberMessage.Accepted(member.ref(), 1, 2, crossed ? OLDER : RawMember.NOTHING));
        member.awaitsAsk(2);

        RawPeer alice = peer(host, A);
        host.has(ID, A, true, true, Party.POLICY, Optional.of(alice.connection()));
        host.announces(ID, A);
        alice.settled();
        for (int minute = 0; minute < 20; minute++) {
            passes(TestNode.LIMITS.syncTimeout());
            alice.settled();
        }

        assertThat(published().map(Direction::isDisabled)).as("disabled").contains(false);
    }

    private Optional<ChannelUpdate> published() {
        return host.graph().channel(ID).flatMap(channel -> channel.direction(Direction.of(ENABLED)))
                .map(Direction::update);
    }
}
