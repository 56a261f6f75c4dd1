package lnhub.actors.wakeup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.actors.forward.HostedChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.Test;

class HeadStartTest {
    private static final ChannelRef BUSY = TestStates.ref(1);
    private static final ChannelRef IDLE = ChannelRef.with(TestStates.key(7).toArray(), TestStates.bytes32(2));
    private final WakingOrder order = new WakingOrder(never -> { }, never -> { });
    private final NodeChannels channels = new NodeChannels(new RelayPolicy(0, 0, 40, 1, 1_000_000));
    private final List<String> woken = new ArrayList<>();
    private HeadStart headStart;

    /** A peer connects before sharding has found any channel, and an idle one is found first. */
    private void start(int idle) {
        Set<ChannelRef> open = new HashSet<>(Set.of(BUSY, IDLE));
        for (int i = 0; i < idle; i++) {
            open.add(new ChannelRef(Hashes.sha256(new byte[] {(byte) i, (byte) (i >> 8)})));
        }
        order.busy(Set.of(BUSY));
        headStart = new HeadStart(order, channels, open);
        order.connected(TestStates.key(7), () -> woken.add("peer"));
        order.enter(IDLE, () -> woken.add("idle"));
    }

    private void readBusy() {
        order.enter(BUSY, () -> woken.add("busy"));
        channels.update(BUSY, TestStates.normal(1), false, 1);
        order.done(BUSY);
    }

    private void look(int times) {
        for (int i = 0; i < times; i++) {
            headStart.look();
        }
    }

    private void assertOthersBeginWithTheNextLook() {
        assertThat(woken).doesNotContain("peer", "idle");
        look(1);
        assertThat(woken).contains("peer", "idle");
        look(1);
        assertThat(order.mayPeersWait()).isFalse();
    }

    @Test
    void theOthersWaitUntilTheBusyOneCanForward() {
        start(1_000);
        readBusy();
        look(3);
        assertThat(woken).containsExactly("busy");
        channels.update(BUSY, TestStates.normal(1), true, 2);
        assertOthersBeginWithTheNextLook();
    }

    @Test
    void butNotLongForAPeerThatStaysAway() {
        start(1_000);
        readBusy();
        look(HeadStart.LOOKS_IN_VAIN);
        assertOthersBeginWithTheNextLook();
    }

    @Test
    void norForEverForOneThatCannotBeRead() {
        start(1_000);
        look(HeadStart.MOST_LOOKS - 1);
        assertOthersBeginWithTheNextLook();
    }

    @Test
    void norForOneInAnotherProcess() {
        start(1_000);
        channels.remote().here("another", new HostedChannel(BUSY, Optional.empty(), true, 1));
        assertOthersBeginWithTheNextLook();
    }

    @Test
    void whoSomebodyWaitsForIsNotHeld() {
        start(1_000);
        order.hurry(IDLE);
        assertThat(woken).containsExactly("idle");
        channels.update(IDLE, TestStates.normal(2), false, 1);
        look(1);
        order.connected(TestStates.key(7), () -> woken.add("peer again"));
        assertThat(woken).as("nor its peer").containsExactly("idle", "peer", "peer again");
    }

    @Test
    void norThePeerOfOneThatIsAwakeInAnotherProcess() {
        start(1_000);
        channels.remote().here("another", new HostedChannel(IDLE, Optional.empty(), true, 1));
        look(1);
        assertThat(woken).containsExactly("peer");
    }

    @Test
    void inASmallNodeNobodyIs() {
        start(10);
        assertThat(woken).containsExactly("peer", "idle");
    }

    /** Thousands may count as busy, and take longer to be read than the head start lasts. */
    @Test
    void thePeerOfAWantedChannelIsNotHeldAfterwardsEither() {
        start(1_000);
        order.enter(BUSY, () -> woken.add("busy"));
        order.enter(TestStates.ref(3), () -> woken.add("another"));
        order.hurry(IDLE);
        channels.update(IDLE, TestStates.withOutgoing(TestStates.normal(2), 30_000_000), false, 1);
        order.done(IDLE);
        look(HeadStart.MOST_LOOKS);
        order.connected(TestStates.key(7), () -> woken.add("peer comes late"));
        assertThat(woken).contains("peer comes late");
    }
}
