package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import lnhub.actors.forward.HostedChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Command;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.Test;

/** Anybody can say open_channel every few seconds and hang up. Other processes must keep nothing for them. */
class AbandonedOpeningsTest extends ChannelEntityFixture {
    private static final String HOST = "host";
    private static final long PEAK = 1_000_000;
    private static final long USUAL = 3_000;

    private final AtomicLong nanos = new AtomicLong();
    private final NodeChannels other = new NodeChannels(new RelayPolicy(0, 0, 40, 1, Long.MAX_VALUE), nanos::get);

    @Test
    void theyKeepNoCoinsPromisedForHtlcsThatAreLongSettled() {
        HostedChannel opening = begun();
        other.remote().claimWeight(HOST, PEAK);
        abandon(opening);
        other.remote().claimWeight(HOST, USUAL);

        for (int seconds = 0; seconds < 3_600; seconds += 4) {
            nanos.addAndGet(Duration.ofSeconds(4).toNanos());
            other.promisedWeight();
            abandon(opening);
        }

        assertThat(other.promisedWeight()).as("an hour after the peak").isEqualTo(USUAL);
    }

    /** What its process tells of a channel without a record: no more than this, and only if we fund it. */
    private HostedChannel begun() {
        ActorRef<ChannelCommand> channel = spawned(TestStates.ref(2));
        channel.tell(new ChannelCommand.PeerConnected(kit.<ConnectionCommand>createTestProbe().ref(),
                new Command.PeerFeatures(true, true, true, true)));
        chain.awaitAssert(Duration.ofMinutes(1), () -> directory.seen(TestStates.ref(2)).orElseThrow());
        assertThat(directory.hosted()).isEmpty();
        return new HostedChannel(TestStates.ref(2), Optional.empty(), false, 0);
    }

    private void abandon(HostedChannel opening) {
        other.remote().here(HOST, opening);
        other.remote().left(HOST, opening.ref());
    }
}
