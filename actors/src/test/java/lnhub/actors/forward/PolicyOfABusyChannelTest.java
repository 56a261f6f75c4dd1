package lnhub.actors.forward;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A channel that is told of a new policy reads it from the picture, and tells the network what it finds, once. */
@Tag("ci")
class PolicyOfABusyChannelTest {
    private static final ChannelState OPEN = TestStates.normal(1);
    private static final int UPDATES = 300_000;

    private final NodeChannels channels = new NodeChannels(policy(0));
    private final AtomicLong setMsat = new AtomicLong();
    private final AtomicLong former = new AtomicLong();

    private static RelayPolicy policy(long feeBaseMsat) {
        return new RelayPolicy(feeBaseMsat, 100, 80, 1, Long.MAX_VALUE);
    }

    /** With more threads than processors, so that a channel is interrupted anywhere. */
    @ParameterizedTest(name = "channels record something meanwhile: {0}")
    @ValueSource(booleans = {false, true})
    void aPolicyThatIsSetIsNotReplacedByTheOneBefore(boolean busy) {
        List<ChannelRef> refs = IntStream.rangeClosed(1, 2 * Runtime.getRuntime().availableProcessors())
                .mapToObj(TestStates::ref).toList();
        List<Thread> threads = refs.stream().map(ref -> Thread.ofPlatform().unstarted(() -> {
            for (int i = 0; i < UPDATES; i++) {
                update(ref);
            }
        })).toList();
        threads.stream().filter(thread -> busy).forEach(Thread::start);
        do {
            refs.forEach(ref -> channels.setStored(ref, StoredPolicy.pinned(policy(setMsat.get() + 1))));
            setMsat.incrementAndGet();
        } while (threads.stream().anyMatch(Thread::isAlive));
        refs.forEach(this::update);
        assertThat(former).as("times that a former policy was found").hasValue(0);
    }

    private void update(ChannelRef ref) {
        channels.update(ref, OPEN, true, 1);
        long leastMsat = setMsat.get();
        if (channels.get(ref).orElseThrow().policy().feeBaseMsat() < leastMsat) {
            former.incrementAndGet();
        }
    }
}
