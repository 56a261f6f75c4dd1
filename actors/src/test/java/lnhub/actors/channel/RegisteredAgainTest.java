package lnhub.actors.channel;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Command;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The peer's entity has said that it knows the channel, and a failover of the database has lost that record. When the
 * entity is read again it would call the channel unknown, and the peer would close it.
 */
@Timeout(300)
class RegisteredAgainTest extends ChannelEntityFixture {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    void aChannelWhosePeersEntityMayHaveStartedAgainTellsItThatItIsThere() {
        ActorRef<ChannelCommand> channel = recovered(TestStates.normalEvents(1));
        TestProbe<ConnectionCommand> connection = kit.createTestProbe();
        channel.tell(new ChannelCommand.Tell(new Command.CaughtUp(600)));
        connect(channel, connection);
        channel.tell(new ChannelCommand.Registered());
        TestProbe<ChannelCommand.Snapshot> answered = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(answered.ref()));
        answered.receiveMessage(PATIENCE);
        // What it has said until now comes before this.
        PeerCommand mark = new PeerCommand.Ended(TestStates.ref(77));
        entities.peer(TestStates.params(1).remoteNodeId()).tell(mark);
        await(mark);

        // The entity that starts again ends the connection that it knew.
        channel.tell(new ChannelCommand.PeerDisconnected(connection.ref()));
        await(new PeerCommand.Register(REF, TestStates.params(1).channelId()));
    }

    private void await(PeerCommand expected) {
        peers.fishForMessage(PATIENCE, message -> message.equals(expected)
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore());
    }
}
