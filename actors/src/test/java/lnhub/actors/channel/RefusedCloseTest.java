package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Somebody wants to close a channel that waits for its funding to confirm, and cannot. */
@Timeout(60)
class RefusedCloseTest extends ChannelEntityFixture {

    /** Whoever opened it would open another one. */
    @Test
    void itIsRefusedToWhoAskedForItAlone() {
        ActorRef<ChannelCommand> channel = recovered(TestStates.normalEvents(1).subList(0, 2));
        TestProbe<Effect.Outcome> opener = kit.createTestProbe();
        TestProbe<Effect.Outcome> closer = kit.createTestProbe();
        // Any command that is asked for leaves its caller waiting, as that to open does until the channel is ready.
        channel.tell(new ChannelCommand.Ask(new Command.PayDebts(), opener.ref()));
        channel.tell(new ChannelCommand.Ask(new Command.Close(), closer.ref()));
        assertThat(closer.receiveMessage(SOON)).isInstanceOf(Effect.Outcome.Refused.class);
        opener.expectNoMessage(Duration.ofMillis(200));
    }

    /** It is told that nothing was done. */
    @Test
    void whoFindsNoRoomToWaitHasNothingDone() {
        ActorRef<ChannelCommand> channel = recovered(TestStates.normalEvents(1));
        TestProbe<Effect.Outcome> others = kit.createTestProbe();
        for (int i = 0; i < 16; i++) {
            channel.tell(new ChannelCommand.Ask(new Command.PayDebts(), others.ref()));
        }
        TestProbe<Effect.Outcome> closer = kit.createTestProbe();
        channel.tell(new ChannelCommand.Ask(new Command.ForceClose("a test"), closer.ref()));
        assertThat(closer.receiveMessage(SOON)).isInstanceOf(Effect.Outcome.Refused.class);
        TestProbe<ChannelCommand.Snapshot> shown = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(shown.ref()));
        assertThat(shown.receiveMessage(SOON).state()).isInstanceOf(Normal.class);
    }

    /** The operator has raised the limit of the fee step by step, and has given each call up: the peer stays away. */
    @Test
    void callersThatHaveGoneLeaveRoomToCloseByForce() {
        List<Event> closing = new ArrayList<>(TestStates.normalEvents(1));
        closing.add(new Event.ShutdownDecided(Bytes.wrap(new byte[22]), OptionalInt.empty(), OptionalInt.empty()));
        ActorRef<ChannelCommand> channel = besideASilentChain(closing);
        TestProbe<ChannelCommand.Snapshot> shown = kit.createTestProbe();
        for (int step = 1; step <= 16; step++) {
            ActorRef<Effect.Outcome> call = kit.spawn(Behaviors.ignore());
            channel.tell(new ChannelCommand.Ask(
                    new Command.Close(OptionalInt.empty(), OptionalInt.of(500 * step)), call));
            channel.tell(new ChannelCommand.Query(shown.ref()));
            shown.receiveMessage(SOON);
            kit.stop(call);
        }
        TestProbe<Effect.Outcome> closer = kit.createTestProbe();
        channel.tell(new ChannelCommand.Ask(new Command.ForceClose("a test"), closer.ref()));
        channel.tell(new ChannelCommand.Query(shown.ref()));
        assertThat(shown.receiveMessage(SOON).state().getClass()).isEqualTo(OnChain.class);
    }
}
