package lnhub.actors.peer;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import java.util.Optional;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.channel.Effect.Outcome;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A peer's entity moves together with its channels: then nobody is left to look after an opening. */
class OpeningWhileItsPeerMovesTest extends PeerFixture {
    private TestProbe<Outcome> first;

    @BeforeEach
    void oneHasBegun() {
        connected();
        first = open();
        channel.fishForMessage(SOON, message -> message instanceof ChannelCommand.Ask
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore());
    }

    @Test
    void whoWaitsForItIsTold() {
        kit.stop(peer, SOON);

        first.expectMessageClass(Outcome.Uncertain.class, SOON);
    }

    @Test
    void whoWaitsBehindItIsToldNo() {
        TestProbe<Outcome> second = open();
        awaitChannels(0);

        kit.stop(peer, SOON);

        second.expectMessageClass(Outcome.Refused.class, SOON);
    }

    private TestProbe<Outcome> open() {
        TestProbe<Outcome> operator = kit.createTestProbe();
        peer.tell(new PeerCommand.Open(1_000_000, 0, true, true, Optional.empty(), operator.ref()));
        return operator;
    }
}
