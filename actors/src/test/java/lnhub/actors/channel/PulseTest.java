package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import lnhub.actors.messages.ChannelCommand;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PulseTest {
    private static final Duration TICK = Duration.ofSeconds(5);

    private final ActorTestKit kit = ActorTestKit.create("pulse", ManualTime.config().withFallback(
            ConfigFactory.parseString("akka.actor.provider = local")).withFallback(ConfigFactory.load()));
    private final ManualTime time = ManualTime.get(kit.system());
    private final TestProbe<ChannelCommand> looks = kit.createTestProbe(ChannelCommand.class);
    private volatile boolean idle;

    /** Whatever else than a tick it is told has happened to it. */
    private ActorRef<ChannelCommand> channel() {
        return kit.spawn(Behaviors.<ChannelCommand>withTimers(timers -> {
            Pulse pulse = new Pulse(timers, TICK, asleep -> { });
            pulse.begin();
            return Behaviors.receiveMessage(message -> {
                if (message instanceof ChannelCommand.Tick) {
                    pulse.onTick(idle);
                } else {
                    pulse.onActivity(() -> idle);
                }
                looks.ref().tell(message);
                return Behaviors.same();
            });
        }));
    }

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    private void awaitTick(Duration after) {
        time.timePasses(after);
        looks.expectMessageClass(ChannelCommand.Tick.class);
    }

    /** Two looks are a silence of the peer's, after which it is offered twice the closing fee. */
    @Test
    void onlyOneLookWaitsForAWrite() {
        assertThat(ChannelCommand.repeated(new ChannelCommand.Tick())).isPresent()
                .isEqualTo(ChannelCommand.repeated(new ChannelCommand.Tick()));
    }

    @Test
    void aLateLookIsFollowedByAWholePause() {
        ActorRef<ChannelCommand> channel = channel();
        channel.tell(new ChannelCommand.Next());
        looks.expectMessageClass(ChannelCommand.Next.class);
        time.timePasses(TICK.minusSeconds(1));
        channel.tell(new ChannelCommand.Tick());
        looks.expectMessageClass(ChannelCommand.Tick.class);

        time.timePasses(TICK.minusSeconds(1));
        channel.tell(new ChannelCommand.Next());
        looks.expectMessageClass(ChannelCommand.Next.class);
        awaitTick(Duration.ofSeconds(1));
    }

    @Test
    void whoIsIdleLooksSeldomUntilSomethingHappens() {
        ActorRef<ChannelCommand> channel = channel();
        channel.tell(new ChannelCommand.Next());
        looks.expectMessageClass(ChannelCommand.Next.class);
        awaitTick(TICK);
        idle = true;
        awaitTick(TICK);
        time.expectNoMessageFor(TICK.multipliedBy(11), looks);
        awaitTick(TICK);
        idle = false;
        channel.tell(new ChannelCommand.Next());
        looks.expectMessageClass(ChannelCommand.Next.class);
        awaitTick(TICK);
    }
}
