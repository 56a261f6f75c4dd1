package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.routing.graph.Direction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After a start of all processes a public channel whose peer stays away is in no graph until others tell of it. */
class OwnChannelFromAMemberTest extends GossipFixture {

    /** @param elsewhere whether they tell a process that does not host it */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatItsHostHasSaidMeanwhileIsPublished(boolean elsewhere) {
        TestNode host = node(US);
        TestNode other = node(US);
        RawPeer bob = peer(host, B);
        bob.settled();
        passes(TestNode.LIMITS.syncTimeout());
        host.has(ID, A, true, false, Party.POLICY, Optional.empty());
        bob.settled();
        passes(TestNode.LIMITS.disableDelay());
        bob.settled();

        onChain(ID, US, A);
        RawPeer carol = peer(elsewhere ? other : host, C);
        carol.sends(US.announces(ID, A));
        carol.sends(US.updates(ID, A, NOW - 3_600));
        carol.sends(A.updates(ID, US, NOW - 3_600));
        eventually(() -> assertKnown(host, ID));
        passes(TestNode.LIMITS.disableDelay());

        int ours = US.id().compareTo(A.id()) < 0 ? 0 : 1;
        eventually(() -> assertThat(other.graph().channel(ID).flatMap(channel -> channel.direction(ours))
                .map(Direction::update)).get().as("disabled").returns(true, Direction::isDisabled));
    }
}
