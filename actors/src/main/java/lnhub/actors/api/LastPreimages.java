package lnhub.actors.api;

import akka.actor.typed.ActorSystem;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;
import lnhub.actors.forward.HoldingRelay;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * The preimages that a program has given shortly before its stream ends. One may be lost with the process that hosted
 * its channel, or with a failed write, and nobody hears that channel ask any more. So they are told again for as long
 * as channels wait for the program. One that has its preimage does nothing.
 */
final class LastPreimages {
    /** It doubles each time: most channels are back within seconds. */
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(15);

    private final ActorSystem<?> system;
    private final BiConsumer<ChannelRef, Command> tell;
    private final Deque<Given> given = new ArrayDeque<>();

    private record Given(ChannelRef channel, Command end, long atNanos) {
    }

    LastPreimages(ActorSystem<?> system, BiConsumer<ChannelRef, Command> tell) {
        this.system = system;
        this.tell = tell;
    }

    synchronized void given(ChannelRef channel, long htlcId, Bytes32 preimage) {
        given.add(new Given(channel, new Command.EndHeld(htlcId, new Settlement.Fulfilled(preimage)),
                System.nanoTime()));
        if (given.size() > ForwardDecider.MOST) {
            given.remove();
        }
    }

    /** The stream has ended. */
    synchronized void repeat() {
        long now = System.nanoTime();
        List<Given> lately = given.stream()
                .filter(each -> now - each.atNanos() < HoldingRelay.BACK_WITHIN.toNanos()).toList();
        given.clear();
        repeat(lately, FIRST_PAUSE, HoldingRelay.BACK_WITHIN);
    }

    private void repeat(List<Given> all, Duration pause, Duration left) {
        if (all.isEmpty() || !left.isPositive() || system.whenTerminated().isCompleted()) {
            return;
        }
        system.scheduler().scheduleOnce(pause, () -> {
            all.forEach(each -> tell.accept(each.channel(), each.end()));
            Duration twice = pause.multipliedBy(2);
            repeat(all, twice.compareTo(LONGEST_PAUSE) < 0 ? twice : LONGEST_PAUSE, left.minus(pause));
        }, system.executionContext());
    }
}
