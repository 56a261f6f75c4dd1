package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.rpc.TestStates;
import lnhub.actors.wakeup.HeadStart;
import lnhub.actors.wakeup.WakingOrder;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.Test;

class HeadStartAfterMovesTest {
    private static final ChannelRef BUSY = TestStates.ref(1);
    private static final ChannelState OPEN = TestStates.normal(1);

    private final WakingOrder order = new WakingOrder(never -> { }, never -> { });
    private final NodeChannels channels = new NodeChannels(new RelayPolicy(0, 0, 40, 1, 1_000_000));
    private final HeadStart headStart = new HeadStart(order, channels, Set.of());

    private void forwardsBeside(int idle) {
        ChannelState other = TestStates.normal(2);
        IntStream.range(0, idle).forEach(i ->
                channels.update(new ChannelRef(Hashes.sha256(new byte[] {(byte) i, (byte) (i >> 8)})), other, true, 1));
        order.busy(Set.of(BUSY));
        channels.update(BUSY, OPEN, true, 1);
        assertThat(peersWaitAfter(1)).isFalse();
    }

    private boolean peersWaitAfter(int looks) {
        IntStream.range(0, looks).forEach(each -> headStart.look());
        AtomicBoolean introduced = new AtomicBoolean();
        order.connected(TestStates.key(7), () -> introduced.set(true)).run();
        return !introduced.get();
    }

    @Test
    void theOthersWaitUntilItForwardsAgain() {
        forwardsBeside(600);
        channels.left(BUSY);
        assertThat(peersWaitAfter(1)).isTrue();
        channels.update(BUSY, OPEN, false, 2);
        assertThat(peersWaitAfter(1)).as("it is only read").isTrue();
        channels.update(BUSY, OPEN, true, 3);
        assertThat(peersWaitAfter(1)).isFalse();
    }

    @Test
    void butNotLong() {
        forwardsBeside(600);
        channels.left(BUSY);
        assertThat(peersWaitAfter(HeadStart.AWAITED_LOOKS)).isTrue();
        assertThat(peersWaitAfter(1)).isFalse();
    }

    @Test
    void aPeerHoldsNobodyByHangingUp() {
        forwardsBeside(600);
        channels.update(BUSY, OPEN, false, 2);
        assertThat(peersWaitAfter(1)).isFalse();
        peersWaitAfter(HeadStart.AWAITED_LOOKS);
        channels.left(BUSY);
        assertThat(peersWaitAfter(1)).as("nor when its channel moves later").isFalse();
    }

    @Test
    void oneThatFailsAgainAndAgainLeavesThemHalfOfTheTime() {
        forwardsBeside(600);
        long waited = 0;
        for (int round = 0; round < 20; round++) {
            channels.left(BUSY);
            waited += IntStream.range(0, 49).filter(each -> peersWaitAfter(1)).count();
            channels.update(BUSY, OPEN, true, 2 + round);
            peersWaitAfter(1);
        }
        assertThat(waited).isBetween(500L, 500L + HeadStart.MOST_LOOKS);
    }

    @Test
    void inASmallNodeNobodyWaits() {
        forwardsBeside(10);
        channels.left(BUSY);
        assertThat(peersWaitAfter(1)).isFalse();
    }

    @Test
    void thePeerOfOneWithAnHtlcInAnotherProcessIsNotHeld() {
        ChannelRef wanted = ChannelRef.with(TestStates.key(7).toArray(), TestStates.bytes32(3));
        NodeChannels other = new NodeChannels(channels.policy(wanted));
        forwardsBeside(600);
        channels.left(BUSY);
        other.update(wanted, TestStates.normal(3), false, 1);
        channels.remote().here("another", other.hosted(wanted).orElseThrow());
        assertThat(peersWaitAfter(1)).as("without one").isTrue();
        other.update(wanted, TestStates.withOutgoing(TestStates.normal(3), 30_000_000), false, 2);
        channels.remote().here("another", other.hosted(wanted).orElseThrow());
        assertThat(peersWaitAfter(1)).isFalse();
    }

    /** Its deadlines run from the moment at which it is read: the next block may close it. */
    @Test
    void thePeerOfAWantedChannelWithAnHtlcIsNotHeld() {
        ChannelRef wanted = ChannelRef.with(TestStates.key(7).toArray(), TestStates.bytes32(3));
        forwardsBeside(600);
        channels.left(BUSY);
        assertThat(peersWaitAfter(1)).isTrue();
        order.enter(wanted, () -> { });
        order.hurry(wanted);
        channels.update(wanted, TestStates.withOutgoing(TestStates.normal(3), 30_000_000), false, 1);
        order.done(wanted);
        assertThat(peersWaitAfter(1)).isFalse();
    }
}
