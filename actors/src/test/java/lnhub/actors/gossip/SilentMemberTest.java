package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.util.Optional;
import lnhub.routing.graph.Direction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A process has waited in vain for another one to tell what it knows, and begins to speak for its channels. */
class SilentMemberTest extends GossipFixture {

    /** @param first whether the channel's word is the first that comes once the time is up */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatAChannelHasSaidMeanwhileDoesNotOutdoItsLastWord(boolean first) {
        RawMember silent = new RawMember(kit, US);
        TestNode node = new TestNode(kit, US, chain, clock, TestNode.LIMITS, Runnable::run,
                actor -> first ? timeIsUpWhenUsable(actor) : actor);
        silent.awaits(MemberMessage.Ask.class);
        RawPeer alice = peer(node, A);
        node.has(ID, A, false, false, Party.POLICY, Optional.empty());
        alice.settled();

        if (!first) {
            clock.advance(TestNode.LIMITS.syncTimeout());
            alice.settled();
        }
        node.has(ID, A, false, true, Party.POLICY, Optional.of(alice.connection()));
        alice.settled();
        passes(TestNode.LIMITS.disableDelay());
        alice.settled();

        assertThat(node.graph.ownUpdate(ID, US.id())).get().as("disabled").returns(false, Direction::isDisabled);
    }

    private Behavior<GossipCommand> timeIsUpWhenUsable(Behavior<GossipCommand> actor) {
        return Behaviors.intercept(() -> new BehaviorInterceptor<GossipCommand, GossipCommand>(GossipCommand.class) {
            @Override
            public Behavior<GossipCommand> aroundReceive(TypedActorContext<GossipCommand> context,
                    GossipCommand command, ReceiveTarget<GossipCommand> target) {
                if (command instanceof GossipCommand.LocalChannelUpdate update && update.usable()) {
                    clock.advance(TestNode.LIMITS.syncTimeout());
                }
                return target.apply(context, command);
            }
        }, actor);
    }
}
