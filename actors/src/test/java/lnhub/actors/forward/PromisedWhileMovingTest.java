package lnhub.actors.forward;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The HTLCs of a channel that no process hosts for the moment need the wallet's coins as much as before. */
class PromisedWhileMovingTest {
    private static final ChannelRef REF = TestStates.ref(1);
    private static final ChannelState BUSY = TestStates.withOutgoing(TestStates.normal(1), 30_000_000);
    private static final HostedChannel HOSTED = new HostedChannel(REF, Optional.empty(), true, 1);
    private static final long WEIGHT = BUSY.claimWeight();

    private final AtomicLong nanos = new AtomicLong();
    private final NodeChannels channels = new NodeChannels(new RelayPolicy(0, 0, 40, 1, Long.MAX_VALUE), nanos::get);
    private final RemoteChannels remote = channels.remote();

    private long promisedAfter(int seconds) {
        nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
        return channels.promisedWeight();
    }

    private void hostedBy(String member) {
        remote.here(member, HOSTED);
        remote.claimWeight(member, WEIGHT);
    }

    @Test
    void ownChannelsAndThoseOfOthersAddUpAndWhatIsSettledIsFreeAtOnce() {
        channels.update(TestStates.ref(2), TestStates.withOutgoing(TestStates.normal(2), 30_000_000), true, 1);
        hostedBy("a");
        assertThat(promisedAfter(0)).isPositive().isEqualTo(2 * WEIGHT);

        remote.claimWeight("a", 0);
        assertThat(promisedAfter(0)).isEqualTo(WEIGHT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itIsKeptUntilTheNewHostHasToldOfIt(boolean died) {
        hostedBy("a");
        if (died) {
            remote.removed("a");
        } else {
            remote.left("a", REF);
            remote.claimWeight("a", 0);
        }
        assertThat(promisedAfter(60)).as("nobody hosts it").isEqualTo(WEIGHT);

        remote.here("b", HOSTED);
        assertThat(promisedAfter(1)).as("its host has not told its weight yet").isEqualTo(WEIGHT);
        remote.claimWeight("b", WEIGHT);
        assertThat(promisedAfter(10)).isEqualTo(WEIGHT);
        remote.claimWeight("b", 0);
        assertThat(promisedAfter(0)).isZero();
    }

    @Test
    void theNewHostMayBeHeardOfBeforeTheOldOneHasLetGo() {
        hostedBy("a");
        nanos.addAndGet(Duration.ofHours(1).toNanos());
        remote.here("b", HOSTED);
        remote.left("a", REF);
        remote.claimWeight("a", 0);

        assertThat(promisedAfter(1)).isEqualTo(WEIGHT);
    }

    @Test
    void aChannelThatLeavesThisProcessCountsOnceWhenItIsBack() {
        channels.update(REF, BUSY, true, 1);
        channels.left(REF);
        assertThat(promisedAfter(60)).isEqualTo(WEIGHT);

        channels.update(REF, BUSY, true, 1);
        assertThat(promisedAfter(10)).isEqualTo(WEIGHT);
    }

    @Test
    void itOutlastsARestartOfTheDirectoryButNotAChannelThatHasEndedUnheard() {
        hostedBy("a");
        remote.clear();

        assertThat(promisedAfter(599)).isEqualTo(WEIGHT);
        assertThat(promisedAfter(1)).isZero();
    }
}
