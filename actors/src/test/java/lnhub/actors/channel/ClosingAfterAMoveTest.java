package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import lnhub.actors.gossip.GossipCommand;
import lnhub.actors.messages.ChannelCommand;
import lnhub.protocol.channel.Command;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Gossip disables a channel ten minutes after it was told that it cannot be used, unless it has left the process by
 * then. So its next host has to say it again, also of one that is not open any more: its end may take days.
 */
class ClosingAfterAMoveTest extends ChannelEntityFixture {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    static Stream<Command> ends() {
        return Stream.of(new Command.ForceClose("the operator's wish"), new Command.DeclareLost("an older database"));
    }

    @ParameterizedTest
    @MethodSource("ends")
    void itsNextHostTellsGossipThatItCannotBeUsed(Command end) {
        ActorRef<ChannelCommand> channel = openBesideASilentChain();
        channel.tell(new ChannelCommand.Tell(end));
        GossipCommand last = toldBy(channel).getLast();
        assertThat(last).isInstanceOfSatisfying(GossipCommand.LocalChannelUpdate.class, update -> {
            assertThat(update.announced()).isTrue();
            assertThat(update.usable()).isFalse();
        });
        kit.stop(channel, PATIENCE);
        gossip.expectMessageClass(GossipCommand.LocalChannelLeft.class, PATIENCE);

        assertThat(toldBy(spawned(REF))).as("what gossip hears from its next host").containsExactly(last);
    }

    private List<GossipCommand> toldBy(ActorRef<ChannelCommand> channel) {
        TestProbe<ChannelCommand.Snapshot> answered = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(answered.ref()));
        answered.receiveMessage(PATIENCE);
        GossipCommand mark = new GossipCommand.PeerDisconnected(kit.system().ignoreRef());
        gossip.ref().tell(mark);
        return Stream.generate(() -> gossip.receiveMessage(PATIENCE)).takeWhile(told -> told != mark).toList();
    }
}
