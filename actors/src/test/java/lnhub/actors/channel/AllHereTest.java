package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import lnhub.actors.messages.ChannelCommand;
import org.junit.jupiter.api.Test;

/** Until all channels have woken up a node calls none unknown, and looks into its tables for each list of them. */
class AllHereTest extends ChannelEntityFixture {

    @Test
    void aChannelThatAStrangerBeginsIsNoneThatWakesUp() {
        long before = System.nanoTime();
        ActorRef<ChannelCommand> channel = spawned(REF);
        TestProbe<ChannelCommand.Snapshot> answers = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(answers.ref()));
        answers.receiveMessage(SOON);

        assertThat(localEntities.has(REF)).isTrue();
        assertThat(localEntities.areAllHere(Duration.ofNanos(System.nanoTime() - before))).isTrue();
    }
}
