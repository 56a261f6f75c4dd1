package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import lnhub.actors.chain.ChainWatcher;
import lnhub.actors.gossip.GossipCommand;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Live;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A channel that has thrown an exception is moved while it waits to be started again. */
@Timeout(300)
class DepartureTest extends ChannelEntityFixture {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    void itsProcessForgetsIt() {
        ActorRef<ChannelCommand> channel = recovered(TestStates.normalEvents(1));
        TestProbe<ConnectionCommand> connection = kit.createTestProbe();
        TestProbe<ChannelCommand.Snapshot> answered = kit.createTestProbe();
        connect(channel, connection);
        channel.tell(new ChannelCommand.Query(answered.ref()));
        answered.receiveMessage(PATIENCE);
        assertThat(directory.isHosted(REF)).isTrue();

        // Its clock throws from now on.
        later = null;
        channel.tell(new ChannelCommand.Tick());
        connection.expectMessageClass(ConnectionCommand.Close.class, PATIENCE);
        kit.stop(channel, PATIENCE);

        assertThat(directory.isHosted(REF)).as("shown as a channel of this process").isFalse();
        await(chain, new ChainWatcher.Forget(REF));
        Live live = (Live) TestStates.normal(1);
        await(gossip, new GossipCommand.LocalChannelLeft(live.funded().shortChannelId().orElseThrow()));
    }

    private static <T> void await(TestProbe<T> probe, T expected) {
        probe.fishForMessage(PATIENCE, message -> message.equals(expected)
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore());
    }
}
