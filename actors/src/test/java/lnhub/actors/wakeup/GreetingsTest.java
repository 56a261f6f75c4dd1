package lnhub.actors.wakeup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GreetingsTest {
    private static final PublicKey BUSY = TestStates.key(6);
    private static final PublicKey IDLE = TestStates.key(7);

    private final WakingOrder order = new WakingOrder(never -> { }, never -> { });
    private long nanos;
    private final Greetings greetings = new Greetings(order, () -> nanos);
    private final List<PublicKey> greeted = new ArrayList<>();

    @BeforeEach
    void beginAHeadStart() {
        order.busy(Set.of(channelWith(BUSY)));
        order.holdOthers(true);
    }

    private static ChannelRef channelWith(PublicKey peer) {
        return ChannelRef.with(peer.toArray(), TestStates.bytes32(2));
    }

    private Runnable idleDials() {
        assertThat(greetings.mustWait(IDLE, 0)).isTrue();
        return greetings.await(IDLE, () -> greeted.add(IDLE));
    }

    private void assertGreetedOnceAfter(Runnable change) {
        greetings.look();
        assertThat(greeted).isEmpty();
        change.run();
        greetings.look();
        greetings.look();
        assertThat(greeted).containsExactly(IDLE);
    }

    @Test
    void aBusyPeerNeverWaitsAndNobodyWithoutAHeadStart() {
        assertThat(greetings.mustWait(BUSY, 0)).isFalse();
        order.holdOthers(false);
        assertThat(greetings.mustWait(IDLE, 0)).isFalse();
    }

    @Test
    void norAnybodyWhereRoomGetsScarce() {
        assertThat(greetings.mustWait(IDLE, Greetings.MOST_CONNECTIONS - 1)).isTrue();
        assertThat(greetings.mustWait(IDLE, Greetings.MOST_CONNECTIONS)).isFalse();
    }

    @Test
    void anIdleOneWaitsUntilTheHeadStartIsOver() {
        idleDials();
        assertGreetedOnceAfter(() -> order.holdOthers(false));
    }

    @Test
    void orUntilAChannelNeedsIt() {
        idleDials();
        assertGreetedOnceAfter(() -> order.letPeersIn(List.of(channelWith(IDLE))));
    }

    @Test
    void andNeverSoLongThatItWouldHangUp() {
        idleDials();
        nanos += Greetings.AT_MOST.toNanos() - 1;
        assertGreetedOnceAfter(() -> nanos++);
    }

    @Test
    void whoHasLeftIsNotGreetedAndKeepsNoPlace() {
        List<Runnable> ends = new ArrayList<>();
        for (int i = 0; i < Greetings.MOST_CONNECTIONS; i++) {
            nanos++;
            ends.add(idleDials());
        }
        assertThat(greetings.mustWait(IDLE, 0)).isFalse();
        ends.forEach(Runnable::run);
        idleDials();
        assertGreetedOnceAfter(() -> order.holdOthers(false));
    }
}
