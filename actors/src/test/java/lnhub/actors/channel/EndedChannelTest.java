package lnhub.actors.channel;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.List;
import lnhub.actors.gossip.GossipCommand;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What was on its way to a channel when it came to its end. */
@Timeout(60)
class EndedChannelTest extends ChannelEntityFixture {

    /** The peer's other channels use the same connection. */
    @Test
    void costsNoConnection() {
        List<Event> opening = TestStates.normalEvents(1);
        ActorRef<ChannelCommand> ended = recovered(List.of(opening.get(0), opening.get(1),
                new Event.FundingAbandoned("it never came")));
        TestProbe<ConnectionCommand> connection = kit.createTestProbe();
        ended.tell(new ChannelCommand.FromPeer(connection.ref(), 1, new Shutdown(
                TestStates.params(1).channelId(), Bytes.EMPTY, TlvStream.EMPTY)));
        ended.tell(new ChannelCommand.Count(connection.ref(), 1));
        TestProbe<ChannelCommand.Snapshot> answered = kit.createTestProbe();
        ended.tell(new ChannelCommand.Query(answered.ref()));
        answered.receiveMessage(SOON);
        connection.expectNoMessage(Duration.ZERO);
    }

    /** The peer's entity may not have heard it. */
    @Test
    void wokenItSaysAgainThatItHasEnded() {
        List<Event> opening = TestStates.normalEvents(1);
        recovered(List.of(opening.get(0), opening.get(1), new Event.FundingAbandoned("it never came")));

        peers.expectMessage(SOON, new PeerCommand.Ended(REF));
    }

    /** Else this process would keep it, and sign updates for it, for as long as it runs. */
    @Test
    void leavesGossipThoughAnExceptionFollowedItsLastWrite() {
        ActorRef<ChannelCommand> channel = recovered(TestStates.normalEvents(1));
        TestProbe<ChannelCommand.Snapshot> answered = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(answered.ref()));
        Live live = (Live) answered.receiveMessage(SOON).state();

        journal(List.of(new Event.FundingAbandoned("it has ended")));
        starting = () -> later = Duration.ZERO;
        // Its clock throws until it starts again.
        later = null;
        channel.tell(new ChannelCommand.Tick());
        passivated.expectMessage(SOON, channel);
        kit.stop(channel);

        GossipCommand closed = new GossipCommand.LocalChannelClosed(live.funded().shortChannelId().orElseThrow());
        gossip.fishForMessage(SOON, told -> told.equals(closed)
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore());
    }
}
