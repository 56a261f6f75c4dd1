package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The other members hear an update twice: when it is signed, and when it is in the graph. */
@Tag("ci")
class LastWordOfADeadHostTest extends GossipFixture {
    private final AtomicBoolean judges = new AtomicBoolean(true);

    /** @param between whether the host dies between the two */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void payersAreNotToldThatAUsableChannelIsDisabled(boolean between) {
        TestNode former = new TestNode(kit, US, chain, clock, TestNode.LIMITS, this::judge);
        TestNode next = node(US);
        former.has(ID, A, true, true, Party.POLICY, Optional.empty());
        eventually(() -> assertThat(isDisabledForPayers(next)).contains(false));
        former.announces(ID, A);
        eventually(() -> assertThat(next.graph().channel(ID).filter(Channel::hasUpdate)).isPresent());
        former.has(ID, A, true, false, Party.POLICY, Optional.empty());
        peer(former, C).settled();

        judges.set(!between);
        passes(TestNode.LIMITS.disableDelay());
        eventually(() -> assertThat(isDisabledForPayers(next)).contains(true));
        eventually(() -> assertThat(isDisabledInGraph(next)).contains(!between));
        kit.stop(former.gossip);

        next.has(ID, A, true, false, Party.POLICY, Optional.empty());
        RawPeer alice = peer(next, A);
        next.has(ID, A, true, true, Party.POLICY, Optional.of(alice.connection()));
        next.announces(ID, A);
        for (int minute = 0; minute < 10; minute++) {
            passes(TestNode.LIMITS.syncTimeout());
            alice.settled();
        }

        assertThat(isDisabledInGraph(next)).contains(false);
        assertThat(isDisabledForPayers(next)).as("disabled, in the update of a failure").contains(false);
    }

    private void judge(Runnable turn) {
        if (judges.get()) {
            turn.run();
        }
    }

    private static Optional<Boolean> isDisabledForPayers(TestNode node) {
        return node.graph.ownUpdate(ID, US.id()).map(Direction::isDisabled);
    }

    private static Optional<Boolean> isDisabledInGraph(TestNode node) {
        int ours = US.id().compareTo(A.id()) < 0 ? 0 : 1;
        return node.graph().channel(ID).flatMap(channel -> channel.direction(ours)).map(Direction::update)
                .map(Direction::isDisabled);
    }
}
