package lnhub.actors.forward;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.Test;

/** Thousands of channels have no host, while the others forward and strangers open new ones. */
class ManyMovingChannelsTest {
    private static final RelayPolicy POLICY = new RelayPolicy(0, 0, 40, 1, Long.MAX_VALUE);
    private static final int CHANNELS = 10_000;
    private static final int FORWARDS = 100;

    private final AtomicLong nanos = new AtomicLong();
    private final NodeChannels channels = new NodeChannels(POLICY, nanos::get);
    private final RemoteChannels remote = channels.remote();

    @Test
    void aForwardDoesNotLookForEachOfThem() {
        for (int n = 0; n < CHANNELS; n++) {
            remote.moves(new ChannelRef(Bytes32.fromHex("%08x".formatted(n).repeat(8))), true);
        }
        remote.keep("dead", 1_000);
        nanos.addAndGet(Duration.ofSeconds(6).toNanos());

        AtomicLong lookedFor = new AtomicLong();
        for (int n = 0; n < FORWARDS; n++) {
            assertThat(remote.movingWeight(ref -> lookedFor.incrementAndGet() < 0)).isEqualTo(1_000);
        }
        assertThat(lookedFor.get()).isLessThan(2L * CHANNELS);
    }

    /** For each of those every funding_created derives five points. */
    @Test
    void oneThatWasOpenIsNotTakenForOneThatIsBeingFunded() {
        NodeChannels host = new NodeChannels(POLICY);
        host.update(TestStates.ref(1), TestStates.normal(1), true, 1);
        remote.replace("dead", host.hosted());
        assertThat(channels.mayBeFunding()).isEmpty();

        remote.removed("dead");
        assertThat(channels.mayBeFunding()).isEmpty();
    }
}
