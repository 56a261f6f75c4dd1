package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.InstantSource;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.Test;

/** Strangers can fill the places for nothing, and then say open_channel thousands of times a second. */
class CostOfARefusalTest {
    private static final int ASKED = 5_000;
    private static final PublicKey STRANGER = TestStates.key(77);

    private final NodeChannels channels = new NodeChannels(new RelayPolicy(0, 0, 40, 1, 1_000_000));
    private final Openings openings = new Openings(null, null, channels, peer -> false, InstantSource.system(), 0);

    @Test
    void itDoesNotGrowWithTheChannelsThatWait() {
        long alone = cpuNanos();
        ChannelState unconfirmed = TestStates.awaitingReady(1);
        for (int i = 0; i < 2 * Openings.MAX_UNCONFIRMED; i++) {
            channels.update(new ChannelRef(Hashes.sha256(Integer.toString(i).getBytes())), unconfirmed, true, 1);
        }

        assertThat(cpuNanos()).as("with all places taken").isLessThan(10 * alone + 50_000_000);
    }

    private long cpuNanos() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long began = threads.getCurrentThreadCpuTime();
        for (int i = 0; i < ASKED; i++) {
            openings.unconfirmed(STRANGER);
            openings.admits(STRANGER);
        }
        return threads.getCurrentThreadCpuTime() - began;
    }
}
