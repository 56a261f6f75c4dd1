package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import java.util.Optional;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Effect;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What a new channel is told first is gone when the journal takes too long to read it, or to remember it, or when its
 * shard moves just then. The entity that comes next knows of no opening, and of nobody who waits for one.
 */
@Tag("ci")
class LostOpeningTest extends PeerFixture {

    @Test
    void theConnectionEndsAndWhoeverWantedTheChannelIsNotToldNo() {
        connected();
        TestProbe<Effect.Outcome> operator = kit.createTestProbe();
        peer.tell(new PeerCommand.Open(1_000_000, 0, true, true, Optional.empty(), operator.ref()));
        next(channel, ChannelCommand.Ask.class);

        next(channel, ChannelCommand.Query.class).replyTo().tell(new ChannelCommand.Snapshot(ChannelState.NEW, false));

        assertThat(operator.receiveMessage(SOON)).as("the entity before may only be frozen")
                .isInstanceOf(Effect.Outcome.Uncertain.class);
        next(connection, ConnectionCommand.Close.class);
    }

    private static <M, T extends M> T next(TestProbe<M> probe, Class<T> type) {
        return type.cast(probe.fishForMessage(SOON, message -> type.isInstance(message)
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore()).getLast());
    }
}
