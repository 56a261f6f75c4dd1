package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import lnhub.actors.rpc.TestStates;
import lnhub.actors.wakeup.WakingOrder;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each open_channel, valid or not, makes an entity that is hurried. For each that is refused strangers say another. */
class OpeningsWhileOthersWakeTest {
    /** Thirteen node ids may have begun so many, and all together a thousand. */
    private static final int BEING_READ = 100;
    private static final ChannelRef FUNDED = ref(0);

    private final Deque<Runnable> later = new ArrayDeque<>();
    private final WakingOrder order = new WakingOrder(neverReached -> { }, later::add);
    /** The journal reads them in the order in which they have woken up. */
    private final Deque<ChannelRef> beingRead = new ArrayDeque<>();
    private final List<String> hadTurn = new ArrayList<>();
    private int opened;

    private static ChannelRef ref(int number) {
        return new ChannelRef(Hashes.sha256(new byte[] {(byte) (number >> 8), (byte) number}));
    }

    @BeforeEach
    void strangersBegin() {
        for (int i = 0; i < BEING_READ; i++) {
            openChannel();
        }
    }

    /** As {@link UnreadChannel} does when it is told to accept. */
    private void openChannel() {
        ChannelRef ref = ref(++opened);
        order.enter(ref, () -> beingRead.add(ref));
        order.hurry(ref);
    }

    private void strangersGoOn() {
        for (int i = 0; i < 10_000; i++) {
            order.done(beingRead.remove());
            openChannel();
            while (!later.isEmpty()) {
                later.remove().run();
            }
        }
    }

    @Test
    void aBusyChannelOfADeadProcessWakesUp() {
        order.busy(Set.of(FUNDED));
        order.enter(FUNDED, () -> hadTurn.add("channel"));
        strangersGoOn();
        assertThat(hadTurn).containsExactly("channel");
    }

    @Test
    void soDoesAnIdleOneAndItsPeerIsLetIn() {
        order.enter(FUNDED, () -> hadTurn.add("channel"));
        order.connected(TestStates.PEER, () -> hadTurn.add("peer"));
        strangersGoOn();
        assertThat(hadTurn).containsExactlyInAnyOrder("channel", "peer");
    }
}
