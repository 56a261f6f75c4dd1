package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import java.util.List;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * What reaches a channel by way of its peer's entity is under no connection's credit. A channel that is told more than
 * it can work off hears of blocks and preimages later and later.
 */
class RestlessPeerTest extends PeerFixture {
    @BeforeEach
    void hasAChannel() {
        told();
    }

    /** What the channel was told since this was last asked. */
    private List<ChannelCommand> told() {
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        return channel.fishForMessage(SOON, message -> message instanceof ChannelCommand.Registered
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndCollect());
    }

    /** For each the channel writes to the journal, which may take longer than a handshake. */
    @Test
    void aChannelHearsOfFewOfManyConnections() {
        // The entity remembers two, so the third is new to it.
        List<TestProbe<ConnectionCommand>> some = List.of(connection, kit.createTestProbe(), kit.createTestProbe());
        for (int i = 0; i < 300; i++) {
            connected(some.get(i % some.size()));
        }
        assertThat(told().stream().filter(ChannelCommand.PeerConnected.class::isInstance).count()).isBetween(10L, 100L);
    }

    @Test
    void aChannelHearsOfFewOfManyErrors() {
        connected();
        for (int i = 0; i < 5_000; i++) {
            peer.tell(new PeerCommand.Failed(connection.ref(), Bytes32.ZEROES, "all is wrong"));
        }
        assertThat(told().stream().filter(ChannelCommand.Tell.class::isInstance).count()).isBetween(100L, 1_100L);
    }
}
