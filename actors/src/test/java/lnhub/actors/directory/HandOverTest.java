package lnhub.actors.directory;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.forward.HostedChannel;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.peer.Connections;
import lnhub.actors.peer.TestConnection;
import lnhub.actors.rpc.TestStates;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a process that stops waits for; the other one is played. */
@Timeout(300)
class HandOverTest {
    private static final RelayPolicy DEFAULTS = new RelayPolicy(1_000, 100, 80, 1, Long.MAX_VALUE);
    private static final String OTHER = "the other process";

    private final NodeChannels channels = new NodeChannels(DEFAULTS);
    private final Connections connections = new Connections(anybody -> true);

    /** The other process tells of channel n. */
    private void elsewhere(int n, boolean usable) {
        NodeChannels host = new NodeChannels(DEFAULTS);
        host.update(TestStates.ref(n), TestStates.normal(n), usable, 1);
        Optional<NodeChannel> open = host.get(TestStates.ref(n));
        channels.remote().here(OTHER, new HostedChannel(TestStates.ref(n), open, true, 1));
    }

    private void here(int n, boolean connected) {
        channels.update(TestStates.ref(n), TestStates.normal(n), connected, 1);
    }

    @Test
    void itIsOverWhenEachChannelOfThisProcessIsUsedInAnother() {
        here(1, true);
        here(2, true);
        here(3, false);
        HandOver handOver = new HandOver(channels, connections);
        assertThat(handOver.isOver()).as("nothing has happened yet").isFalse();
        channels.left(TestStates.ref(1));
        channels.left(TestStates.ref(2));
        channels.left(TestStates.ref(3));
        assertThat(handOver.isOver()).as("nobody has them").isFalse();
        elsewhere(1, true);
        elsewhere(2, false);
        assertThat(handOver.isOver()).as("the peer of one is not back").isFalse();
        elsewhere(1, false);
        elsewhere(2, true);
        assertThat(handOver.isOver()).as("each was back once, and that of channel 3 was away before").isTrue();
    }

    @Test
    void aChannelOfAnotherProcessWhosePeerIsConnectedHereIsWaitedForToo() {
        elsewhere(1, true);
        TestConnection.of(TestStates.PEER, 1, true, 0).openIn(connections);
        HandOver handOver = new HandOver(channels, connections);
        assertThat(handOver.isOver()).as("its host has not noticed yet").isFalse();
        elsewhere(1, false);
        assertThat(handOver.isOver()).isFalse();
        elsewhere(1, true);
        assertThat(handOver.isOver()).isTrue();
    }

    @Test
    void whoeverIsNotConnectedHereLosesNothing() {
        elsewhere(1, true);
        TestConnection.of(TestStates.NODE, 1, true, 0).openIn(connections);
        assertThat(new HandOver(channels, connections).isOver()).isTrue();
    }

    /** Nobody would take what it has. */
    @Test
    void theLastProcessWaitsForNobody() throws Exception {
        here(1, true);
        var system = TestClusters.ofOne();
        try {
            HandOver.begin(system, channels, connections, Duration.ofDays(1)).toCompletableFuture()
                    .get(60, TimeUnit.SECONDS);
        } finally {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().get(60, TimeUnit.SECONDS);
        }
    }
}
