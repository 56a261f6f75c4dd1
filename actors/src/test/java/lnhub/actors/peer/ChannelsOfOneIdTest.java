package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import java.util.List;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.Test;

/** A funder chooses the id of its channel, by the output that it names, and may name one twice. */
class ChannelsOfOneIdTest extends PeerFixture {
    /**
     * The connection forgets the id with the channel that it led to. What the peer says to the other one would go by
     * way of the peer's entity, where no credit limits how much waits for a channel.
     */
    @Test
    void whenOneHasEndedTheConnectionLeadsToTheOther() {
        ChannelRef second = new ChannelRef(UNKNOWN);
        connected();
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        peer.tell(new PeerCommand.Register(second, CHANNEL_ID));
        peer.tell(new PeerCommand.Ended(second));
        peer.tell(new PeerCommand.Disconnect(kit.<PeerCommand.Answer>createTestProbe().ref()));
        List<ConnectionCommand> told = connection.fishForMessage(SOON, message ->
                message instanceof ConnectionCommand.Close ? FishingOutcomes.complete()
                        : FishingOutcomes.continueAndCollect());
        assertThat(told).filteredOn(ConnectionCommand.Route.class::isInstance).last()
                .isEqualTo(new ConnectionCommand.Route(CHANNEL_ID, CHANNEL));
    }
}
